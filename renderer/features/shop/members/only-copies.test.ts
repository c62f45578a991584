import { expect, it } from 'vitest';
import { fileRecord } from '#shared/domain/testing/files.ts';
import { countOnlyCopies } from './only-copies.ts';

it('counts the files that no other member holds', () => {
  const files = [['a'], ['a', 'removed'], ['a', 'b'], ['b'], []].map((holders) =>
    fileRecord(holders.join(), { holders }),
  );
  expect(
    countOnlyCopies(new Map(files.map((file) => [file.id, file])), [{ id: 'a' }, { id: 'b' }], 'a'),
  ).toBe(2);
});

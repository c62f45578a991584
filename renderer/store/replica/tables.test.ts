import { expect, it } from 'vitest';
import { Tables } from '#shared/domain/state/tables.ts';
import { aJob, aPrinter } from '../../test/support/records.ts';
import { file, fileId } from '#shared/domain/testing/files.ts';
import { job, ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { withChanges } from './tables.ts';

const before = new Tables();
before.commit([
  { table: 'printers', id: 'a', entity: aPrinter({ id: 'a' }) },
  { table: 'jobs', id: 'j', entity: aJob({ id: 'j' }) },
]);

it('applies inserts, updates and deletes in order', () => {
  const after = withChanges(before, [
    { table: 'printers', id: 'b', entity: aPrinter({ id: 'b' }) },
    { table: 'printers', id: 'a', entity: null },
    { table: 'printers', id: 'b', entity: aPrinter({ id: 'b', note: 'later' }) },
  ]);
  expect([...after.printers.values()].map(({ id, note }) => [id, note])).toEqual([['b', 'later']]);
});

it('does not mutate its input', () => {
  withChanges(before, [{ table: 'printers', id: 'a', entity: null }]);
  expect([...before.printers.keys()]).toEqual(['a']);
});

it('preserves the identity of untouched tables', () => {
  const after = withChanges(before, [{ table: 'printers', id: 'b', entity: aPrinter({ id: 'b' }) }]);
  expect(after.jobs).toBe(before.jobs);
  expect(after.printers).not.toBe(before.printers);
  expect(withChanges(before, [])).toBe(before);
});

it('preserves the identity of unchanged records and nested arrays', () => {
  const withNote = (note: string) => structuredClone({ ...before.printers.get('a')!, note });
  expect(withChanges(before, [{ table: 'printers', id: 'a', entity: withNote('') }])).toBe(before);
  const after = withChanges(before, [{ table: 'printers', id: 'a', entity: withNote('hot') }]);
  expect(after.printers.get('a')!.note).toBe('hot');
  expect(after.printers.get('a')!.loaded).toBe(before.printers.get('a')!.loaded);
  expect(withChanges(before, [{ table: 'printers', id: 'nobody', entity: null }])).toBe(before);
});

it('treats Object.prototype names as ordinary ids', () => {
  const after = withChanges(before, [
    { table: 'printers', id: '__proto__', entity: aPrinter({ id: '__proto__' }) },
  ]);
  expect(after.printers.has('__proto__')).toBe(true);
  expect(after.printers.get('toString')).toBeUndefined();
});

it('replaces only the jobs whose name or figures change with the library', () => {
  const shop = new ShopFixture().do(file('clip'), job('manual'), {
    type: 'job.create',
    id: 'J',
    fileId: fileId('clip'),
  });
  const part = shop.parts.get('PT-0001') ?? expect.unreachable();
  const edited = (fields: object) =>
    withChanges(shop, [{ table: 'parts', id: part.id, entity: { ...part, ...fields } }]).jobs;
  expect(edited({ printed: 1 })).toBe(shop.jobs);
  const jobs = edited({ name: 'Peg' });
  expect(jobs.get('J')).not.toBe(shop.jobs.get('J'));
  expect(jobs.get('manual')).toBe(shop.jobs.get('manual'));
});

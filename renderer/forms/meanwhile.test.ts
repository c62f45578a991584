import { expect, it } from 'vitest';
import { changedMeanwhile } from './meanwhile.ts';

it("findConcurrentEdits returns the fields that changed since the form opened", () => {
  const atFirst = { note: '', group: 'Hall 1', model: 'XL' };
  expect(changedMeanwhile(atFirst, atFirst)).toEqual({});
  expect(changedMeanwhile(atFirst, { note: 'Oiled', group: '', model: 'XL' })).toEqual({
    note: 'Oiled',
    group: '',
  });
});

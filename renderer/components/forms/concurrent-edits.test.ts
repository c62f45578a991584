import { expect, it } from 'vitest';
import { findConcurrentEdits } from './concurrent-edits.ts';

it('findConcurrentEdits returns the fields that changed since the form opened', () => {
  const initial = { note: '', group: 'Hall 1', model: 'XL' };
  expect(findConcurrentEdits(initial, initial)).toEqual({});
  expect(findConcurrentEdits(initial, { note: 'Oiled', group: '', model: 'XL' })).toEqual({
    note: 'Oiled',
    group: '',
  });
});

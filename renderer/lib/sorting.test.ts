import { expect, it } from 'vitest';
import { sortRows, toggleSort } from './sorting.ts';

it('reverses the order when the same column is chosen again', () => {
  const first = toggleSort({ column: 'id', descending: true }, 'free');
  expect(first).toEqual({ column: 'free', descending: false });
  expect(toggleSort(first, 'free')).toEqual({ column: 'free', descending: true });
});

it('keeps ties in order and rows without a value last, in either direction', () => {
  const values = { none: null, first: 2, high: 10, second: 2 };
  const rows = ['none', 'first', 'high', 'second'] as const;
  expect(sortRows(rows, (row) => values[row], false)).toEqual(['first', 'second', 'high', 'none']);
  expect(sortRows(rows, (row) => values[row], true)).toEqual(['high', 'first', 'second', 'none']);
});

it('sorts text in natural order', () => {
  expect(sortRows(['P-10', 'p-3', 'P-2'], String, false)).toEqual(['P-2', 'p-3', 'P-10']);
});

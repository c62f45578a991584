import { expect, it } from 'vitest';
import { addTo, groupBy } from './maps.ts';

it('preserves input order within groups', () => {
  expect([...groupBy([1, 2, 3, 4], (value) => value % 2)]).toEqual([
    [1, [1, 3]],
    [0, [2, 4]],
  ]);
});

it('adds to a total, which starts at 0', () => {
  const totals = new Map([['a', 1]]);
  addTo(totals, 'a', 2);
  addTo(totals, 'b', -4);
  expect(Object.fromEntries(totals)).toEqual({ a: 3, b: -4 });
});

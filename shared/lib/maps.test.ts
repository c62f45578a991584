import { expect, it } from 'vitest';
import { addTo } from './maps.ts';

it('adds to a total, which starts at 0', () => {
  const totals = new Map([['a', 1]]);
  addTo(totals, 'a', 2);
  addTo(totals, 'b', -4);
  expect(Object.fromEntries(totals)).toEqual({ a: 3, b: -4 });
});

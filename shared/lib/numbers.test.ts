import { expect, it } from 'vitest';
import { clamp } from './numbers.ts';

it('limits a value to a range, and prefers the maximum', () => {
  expect([-1, 3, 9].map((value) => clamp(value, 0, 5))).toEqual([0, 3, 5]);
  expect(clamp(3, 0, -2)).toBe(-2);
});

import { expect, it } from 'vitest';
import { hasTooManyValues } from './json-bounds.ts';

const many = <T>(count: number, make: (n: number) => T) => Array.from({ length: count }, (_, n) => make(n));
const keyed = (count: number, prefix = '', value: unknown = 0) =>
  Object.fromEntries(many(count, (n) => [`${prefix}k${n}`, value]));

it.each([
  ['keys in one object', JSON.stringify(keyed(50_001))],
  ['kinds of objects', JSON.stringify(many(101, (n) => keyed(100, `${n}`)))],
  ['empty objects', `[${'{},'.repeat(100_000)}{}]`],
  ['lists in one another', '['.repeat(100_001)],
  ['numbers', `[${'0,'.repeat(500_001)}0]`],
  ['what follows a text that ends in a backslash', `["\\\\",${'{},'.repeat(100_000)}{}]`],
])('JSON can have too many %s', (_what, text) => {
  expect(hasTooManyValues(text)).toBe(true);
});

it('what stands in a text does not count', () => {
  expect(hasTooManyValues(JSON.stringify({ note: '"[{,'.repeat(600_000) }))).toBe(false);
});

it('records that are alike are few kinds, in a list or by their ids', () => {
  const record = { ...keyed(9), within: keyed(9) };
  expect(hasTooManyValues(JSON.stringify(many(20_000, () => record)))).toBe(false);
  expect(hasTooManyValues(JSON.stringify({ jobs: keyed(20_000, 'J', record) }))).toBe(false);
});

import { expect, it } from 'vitest';
import { hasTooManyValues } from './json-bounds.ts';

const many = <T>(count: number, make: (n: number) => T) => Array.from({ length: count }, (_, n) => make(n));
const keyed = (count: number, prefix = '', value: unknown = 0) =>
  Object.fromEntries(many(count, (n) => [`${prefix}k${n}`, value]));

it.each([
  ['keys in one object', JSON.stringify(keyed(50_001))],
  ['object shapes', JSON.stringify(many(101, (n) => keyed(100, `${n}`)))],
  ['empty objects', `[${'{},'.repeat(100_000)}{}]`],
  ['nested arrays', '['.repeat(100_001)],
  ['numbers', `[${'0,'.repeat(500_001)}0]`],
  ['objects after a string ending in a backslash', `["\\\\",${'{},'.repeat(100_000)}{}]`],
])('rejects JSON with too many %s', (_what, text) => {
  expect(hasTooManyValues(text)).toBe(true);
});

it('ignores the contents of strings', () => {
  expect(hasTooManyValues(JSON.stringify({ note: '"[{,'.repeat(600_000) }))).toBe(false);
});

it('accepts many records of the same shape, in an array or keyed by id', () => {
  const record = { ...keyed(9), within: keyed(9) };
  expect(hasTooManyValues(JSON.stringify(many(20_000, () => record)))).toBe(false);
  expect(hasTooManyValues(JSON.stringify({ jobs: keyed(20_000, 'J', record) }))).toBe(false);
});

import { expect, it } from 'vitest';
import { hasTooManyValues } from './json-bounds.ts';

it.each([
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

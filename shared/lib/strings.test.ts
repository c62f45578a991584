import { expect, it } from 'vitest';
import { compareNatural, tryDecodeUri } from './strings.ts';

it('sorts numbers by value, and letters before their case', () => {
  expect(['P-10', 'b', 'P-2', 'A'].sort(compareNatural)).toEqual(['A', 'b', 'P-2', 'P-10']);
});

it('decodes only what is well formed', () => {
  expect(['a%20b', '100%'].map(tryDecodeUri)).toEqual(['a b', '100%']);
});

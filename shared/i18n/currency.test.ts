import { expect, it } from 'vitest';
import { localCurrency } from './currency.ts';

it.each([
  ['en-US', 'USD'],
  ['en-US@posix', 'USD'],
  ['en-GB', 'GBP'],
  ['en-IE', 'EUR'],
  ['de', 'EUR'],
  ['de-CH', 'CHF'],
  ['sv', 'SEK'],
  ['zh-Hant-TW', 'TWD'],
  ['C', 'USD'],
])('gives %s the currency %s', (tag, currency) => {
  expect(localCurrency(tag)).toBe(currency);
});

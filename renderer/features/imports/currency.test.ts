import { expect, it } from 'vitest';
import { fileMessage } from '#shared/contract/file-issues.ts';
import type { SingleInput } from '#shared/domain/commands.ts';
import { ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { currencyOfImport, hasAmounts } from './currency.ts';

const order = (currency: string | null): SingleInput => ({
  type: 'order.create',
  customer: 'Ada',
  currency,
  lines: [{ sku: 'MUG', quantity: 1, priceCents: 900 }],
});

it('finds no amounts in a shop whose only prices are in another currency', () => {
  expect(hasAmounts(new ShopFixture().do(spool('S'), order('USD')))).toBe(false);
});

it.each([
  ['a spool’s price', spool('S', { priceCents: 2_000 })],
  ['an hourly rate', { type: 'settings.edit', hourlyRateCents: 40 } as const],
  ['an order in its own currency', order(null)],
])('counts %s as an amount', (_, command) => {
  expect(hasAmounts(new ShopFixture().do(command))).toBe(true);
});

it('names the currency of a file only if it has just one', () => {
  const of = (...currencies: string[]) => currencyOfImport({ commands: currencies.map(order), errors: [] });
  expect([of('USD', 'USD'), of('USD', 'EUR'), of()]).toEqual(['USD', null, null]);
});

it.each([
  ['£', 'GBP'],
  ['CHF', 'CHF'],
  ['KR', null],
])('takes prices marked %s to be in %s', (sign, currency) => {
  const errors = [fileMessage('foreignPrice', { sign, currency: 'EUR' })];
  expect(currencyOfImport({ commands: [], errors })).toBe(currency);
});

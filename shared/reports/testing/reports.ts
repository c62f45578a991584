/** Reads a test shop's reports. Its clock starts on 1 January 1970. */
import type { ProfitFigures, ProfitScope } from '../../contract/profit.ts';
import { drain } from '../../domain/steps.ts';
import type { ShopFixture } from '../../domain/testing/shop-fixture.ts';
import { profitReport } from '../profit.ts';
import { aggregate } from '../report.ts';

const YEAR = { from: '1970-01-01', to: '1970-12-31' };

export const profitOf = (shop: ShopFixture, by: ProfitScope['by'] = 'product', days = YEAR) =>
  drain(profitReport(shop, { by, ...days }, shop.now));

/** Each row's name, income, cost and profit. */
export const profitRows = (shop: ShopFixture, by: ProfitScope['by']) =>
  profitOf(shop, by).rows.map(({ name, income, cost, profit }) => [
    name,
    income.cents,
    cost.cents,
    profit.cents,
  ]);

/** The cents of each kind of cost that is not 0. */
export const costsIn = ({ costs }: ProfitFigures) =>
  Object.fromEntries(
    Object.entries(costs).flatMap(([kind, { cents }]) => (cents === 0 ? [] : [[kind, cents]])),
  );

export function printingByCustomer(shop: ShopFixture, days = YEAR) {
  const { rows } = drain(aggregate(shop, { by: 'customer', ...days }, shop.now));
  return Object.fromEntries(Array.from(rows, ({ name, totalCost }) => [name, totalCost.cents]));
}

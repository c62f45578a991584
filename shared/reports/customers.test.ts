import { expect, it } from 'vitest';
import { ReportScope } from '../contract/reports.ts';
import { drain } from '../domain/steps.ts';
import { order, OrderShop, product } from '../domain/testing/orders.ts';
import { aggregate } from './report.ts';

it('charges each customer what their order costs, and the stock the rest', () => {
  const shop = new OrderShop().do({ type: 'settings.edit', hourlyRateCents: 100, powerWatts: 0 }, product());
  shop.do(
    order('A', [{ sku: 'LID', quantity: 1 }]),
    order('B', [{ sku: 'LID', quantity: 2 }], { customer: 'Bo' }),
  );
  shop.printPlates('J-0001');
  const { rows, total } = drain(aggregate(shop, ReportScope.parse({ by: 'customer' }), shop.now));
  const costs = Object.fromEntries([...rows].map(({ name, totalCost }) => [name, totalCost]));
  expect(costs).toEqual({
    Ada: shop.order('A').cost,
    Bo: shop.order('B').cost,
    Stock: { cents: 75, complete: true },
  });
  expect([costs['Ada']?.cents, costs['Bo']?.cents, total.totalCost.cents]).toEqual([75, 150, 300]);
});

import { expect, it } from 'vitest';
import { ReportScope } from '../contract/reports.ts';
import { drain } from '../domain/steps.ts';
import { order, OrderShop, product } from '../domain/testing/orders.ts';
import { reportCsv } from '../transfer/report-csv.ts';
import { aggregate } from './report.ts';
import { printingByCustomer } from './testing/reports.ts';

it('charges each customer the printing of what they were sent, and the stock the rest', () => {
  const shop = new OrderShop().do({ type: 'settings.edit', hourlyRateCents: 100, powerWatts: 0 }, product());
  shop.do(
    order('A', [{ sku: 'LID', quantity: 1 }]),
    order('B', [{ sku: 'LID', quantity: 2 }], { customer: 'Bo' }),
  );
  shop.printPlates('J-0001');
  expect(printingByCustomer(shop)).toEqual({ Ada: 0, Stock: 300 });
  shop.do({ type: 'order.deliver', id: 'A' }, { type: 'order.deliver', id: 'B' });
  const { rows, total } = drain(aggregate(shop, ReportScope.parse({ by: 'customer' }), shop.now));
  const costs = Object.fromEntries([...rows].map(({ name, totalCost }) => [name, totalCost]));
  expect(costs).toEqual({
    Ada: shop.order('A').cost,
    Bo: shop.order('B').cost,
    Stock: { cents: 75, complete: true },
  });
  expect([costs['Ada']?.cents, costs['Bo']?.cents, total.totalCost.cents]).toEqual([75, 150, 300]);
});

it("exports an order's printing cost under that name, since its cost also has labour and fees", () => {
  const shop = new OrderShop().do(
    { type: 'settings.edit', hourlyRateCents: 100, powerWatts: 0, labourRateCents: 600 },
    product({ labourMinutes: 10 }),
    order('A', [{ sku: 'LID', quantity: 4 }], { feeCents: 50 }),
  );
  expect(shop.printPlates('J-0001').do({ type: 'order.deliver', id: 'A' }).order('A').cost.cents).toBe(750);
  const report = drain(aggregate(shop, ReportScope.parse({ by: 'customer' }), shop.now));
  const [header = [], ...rows] = [...reportCsv(report)].slice(1).map((line) => line.split(','));
  const column = header.findIndex((name) => name.startsWith('Printing cost'));
  expect(rows.find(([name]) => name === 'Ada')?.[column]).toBe('3.00');
});

it('says which kind of cost lacks a price', () => {
  const shop = new OrderShop().do(product(), order('A', [{ sku: 'LID', quantity: 4 }]));
  shop.printPlates('J-0001').do({ type: 'order.deliver', id: 'A' });
  const { rows } = drain(aggregate(shop, ReportScope.parse({ by: 'customer' }), shop.now));
  expect([...rows]).toMatchObject([
    { name: 'Ada', materialCost: { cents: 200, complete: true }, machineCost: { cents: null } },
  ]);
});

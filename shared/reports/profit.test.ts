import { describe, expect, it } from 'vitest';
import { ProfitScope } from '../contract/profit.ts';
import { drain } from '../domain/steps.ts';
import { BOX, order, OrderShop, product } from '../domain/testing/orders.ts';
import { DAY_MS } from '../lib/time.ts';
import { planFileSteps } from '../transfer/import-file.ts';
import { writeOrders } from '../transfer/orders/export.ts';
import { profitCsv } from '../transfer/report-csv.ts';
import { etsyCsv, shopifyCsv } from '../transfer/testing/order-files.ts';
import { profitReport } from './profit.ts';
import { aggregate } from './report.ts';

const DAYS = { from: '1970-01-01', to: '1970-12-31' };
const report = (shop: OrderShop, by: string, days = DAYS) =>
  drain(profitReport(shop, ProfitScope.parse({ by, ...days }), shop.now));
const table = (shop: OrderShop, by: string) =>
  report(shop, by).rows.map((row) => [
    row.name,
    row.income.cents,
    row.cost.cents,
    row.profit.cents,
    row.profitPerHour.cents,
  ]);
const read = (shop: OrderShop, csv: string) => shop.do(...drain(planFileSteps('orders', csv, shop)).commands);
const deliver = (id: string) => ({ type: 'order.deliver', id }) as const;
const openJob = (shop: OrderShop) => shop.openJobs()[0]?.id ?? '';

/** A plate takes an hour at 1.00, and 2.00 of filament. */
const pricedShop = () =>
  new OrderShop().do({ type: 'settings.edit', hourlyRateCents: 100, powerWatts: 0 }, product());

/**
 * Lids: a plate of Ada's fails, which is 3.00 and 1 h. Two more make 8, at 0.75 and 1 / 4 h each. One stays in stock.
 * Boxes: one costs 3.00 and takes 1 h, with 4 magnets at 0.05, and 10 minutes at 18.00 an hour: 6.20.
 *
 * | Order | Paid | Cost | Hours |
 * |---|---|---|---|
 * | Ada, Shopify | 5 lids at 4.00 and a box at 20.00, less 4.00 and later 6.00: 30.00 | 3.00 + 3.75 + 6.20 + 3% of 36.00 + 0.30 = 14.33 | 3.25 |
 * | Grace, Etsy | a lid at 4.50, less 0.50: 4.00 | 0.75 + 10% of 4.00 + 0.20 = 1.35 | 0.25 |
 * | Ada, a quote, in February | a box at 25.00, and 5.00 to set up: 30.00 | 6.20 | 1 |
 * | Charles, in USD | left out | 0.75 | |
 */
function tradingShop() {
  const shop = pricedShop().do(
    {
      type: 'settings.edit',
      labourRateCents: 1_800,
      storeFees: [
        { store: 'shopify', percent: 3, perOrderCents: 30 },
        { store: 'etsy', percent: 10, perOrderCents: 20 },
      ],
    },
    { type: 'part.create', id: 'M', name: 'Magnet', bought: { priceCents: 500, packSize: 100 } },
    product({
      id: 'PB',
      sku: 'BOX',
      name: '=Box',
      labourMinutes: 10,
      parts: [{ fileId: BOX, quantity: 1 }],
      boughtParts: [{ part: 'M', quantity: 4 }],
    }),
  );
  const ada = (fields: object) =>
    shopifyCsv(
      {
        'Lineitem quantity': '5',
        'Lineitem price': '4.00',
        Subtotal: '36.00',
        'Discount Amount': '4.00',
        ...fields,
      },
      { 'Lineitem sku': 'BOX', 'Lineitem name': 'Box', 'Lineitem price': '20.00' },
    );
  read(shop, ada({}));
  read(shop, etsyCsv({ 'Discount Amount': '0.50' }));
  shop
    .start('J-0001')
    .do({ type: 'job.fail', id: 'J-0001', usedMg: 100_000 })
    .clear()
    .do({ type: 'order.requeue', id: 'O-0001' });
  shop.printPlates('J-0001', 2).printPlates('J-0002').do(deliver('O-0001'), deliver('O-0002'));
  shop.advance(5 * DAY_MS).archiveOrders();
  read(shop, ada({ 'Fulfillment Status': 'fulfilled', 'Refunded Amount': '6.00' }));
  shop.advance(31 * DAY_MS).do(
    order('USD', [{ sku: 'LID', quantity: 1 }], { customer: 'Charles', currency: 'USD' }),
    deliver('USD'),
    order('Q', [{ sku: 'BOX', quantity: 1, priceCents: 2_500 }], {
      customer: 'ada lovelace',
      quote: true,
      setupCents: 500,
      taxPercent: 19,
    }),
    order('Unaccepted', [{ sku: 'BOX', quantity: 9, priceCents: 2_500 }], { quote: true }),
    { type: 'order.accept', id: 'Q' },
  );
  shop.printPlates(openJob(shop)).do(deliver('Q'));
  // Later prices leave the past alone.
  return shop.do({ type: 'settings.edit', labourRateCents: 9_900, storeFees: [] });
}

describe('two months of trade', () => {
  const shop = tradingShop();

  it('are reported by month and by customer', () => {
    expect(table(shop, 'month')).toEqual([
      ['1970-01', 3_400, 1_568, 1_832, 523],
      ['1970-02', 3_000, 620, 2_380, 2_380],
    ]);
    expect(table(shop, 'customer')).toEqual([
      ['Ada Lovelace', 6_000, 2_053, 3_947, 929],
      ['Grace Hopper', 400, 135, 265, 1_060],
    ]);
  });

  it("share an order's discount, refund and fees among its products by their price", () => {
    expect(table(shop, 'product')).toEqual([
      ['=Box', 4_500, 1_309, 3_191, 1_596],
      ['Lid', 1_900, 879, 1_021, 408],
    ]);
  });

  it.each(['product', 'customer', 'month'])(
    'have one total by %s, with the other currency beside it',
    (by) => {
      expect(report(shop, by)).toMatchObject({
        total: {
          orders: 3,
          income: { cents: 6_400, complete: true },
          cost: { cents: 2_188, complete: true },
          profit: { cents: 4_212, complete: true },
          printSeconds: 4.5 * 3_600,
          profitPerHour: { cents: 936, complete: true },
        },
        missing: [],
        otherCurrencies: [{ currency: 'USD', orders: 1, income: { cents: 500 }, cost: { cents: 75 } }],
        stock: { cents: 75, complete: true },
      });
    },
  );

  it("agree with the orders' pages, their export and the cost of the prints", () => {
    expect(['O-0001', 'O-0002', 'Q'].map((id) => shop.order(id).margin.cents)).toEqual([1_567, 265, 2_380]);
    expect([...writeOrders(shop, 'O-0001')].join('')).toContain(',30.00,14.33,14.33,15.67,');
    expect(drain(aggregate(shop, { ...DAYS, by: 'printer' }, shop.now)).total.totalCost.cents).toBe(1_500);
  });

  it('are exported with names as text', () => {
    expect([...profitCsv(report(shop, 'product'))].slice(2)).toEqual([
      "'=Box,2,2,45.00,13.09,31.91,15.96,2.00,,4.00,2.00,0.00,6.00,0.40,0.00,0.00,0.69,0.00,\r\n",
      'Lid,2,6,19.00,8.79,10.21,4.08,2.50,,3.00,1.50,0.00,0.00,0.00,0.00,0.00,1.29,3.00,\r\n',
      'Left out: in USD,1,,,,,,,,,,,,,,,,,0.75\r\n',
    ]);
  });

  it('count only in the period of their delivery', () => {
    expect(report(shop, 'month', { from: '1970-02-01', to: '1970-02-28' }).total.profit.cents).toBe(2_380);
  });
});

describe('what is missing', () => {
  it('is named, and counts once it is set', () => {
    const shop = read(pricedShop().do({ type: 'product.edit', id: 'PD', labourMinutes: 6 }), etsyCsv({}));
    shop.printPlates('J-0001').do(deliver('O-0001'));
    expect(report(shop, 'product')).toMatchObject({
      total: { cost: { cents: 75, complete: false }, profit: { complete: false } },
      missing: ['labourRate', 'storeFees'],
    });
    shop.do(
      { type: 'settings.edit', labourRateCents: 1_000 },
      { type: 'order.edit', id: 'O-0001', feeCents: 40 },
    );
    expect(report(shop, 'product').total.cost).toEqual({ cents: 215, complete: true });
  });

  it('is postage only if the buyer has paid for shipping', () => {
    const lid = [{ sku: 'LID', quantity: 1 }];
    const shop = pricedShop().do(order('Free', lid), order('Paid', lid, { shippingCents: 495 }));
    expect(report(shop.printPlates('J-0001').do(deliver('Free')), 'product').missing).toEqual([]);
    expect(report(shop.do(deliver('Paid')), 'product')).toMatchObject({
      total: { income: { cents: 1_495 }, costs: { postage: { cents: null } } },
      missing: ['postage'],
      missingIn: { postage: 'Paid' },
    });
    shop.do({ type: 'order.setPostage', id: 'Paid', postageCents: 420 });
    expect(report(shop, 'product').total.cost).toEqual({ cents: 570, complete: true });
  });

  it('is never zero', () => {
    const shop = new OrderShop({}).do(order('A', [{ fileId: BOX, quantity: 1 }])).printPlates('J-0001');
    const unknown = { cents: null, complete: false };
    expect(report(shop.do(deliver('A')), 'month')).toMatchObject({
      total: { income: unknown, cost: unknown, profit: unknown, profitPerHour: unknown },
      missing: ['parts', 'price'],
    });
  });
});

it('takes the estimate for a print that was recorded as started and finished within seconds', () => {
  const shop = new OrderShop().do(order('A', [{ fileId: BOX, quantity: 1, priceCents: 1_200 }]));
  shop.do({ type: 'job.start', id: 'J-0001', printer: 'P1', spool: 'S1', anyway: true }).advance(5_000);
  const { total } = report(shop.finish('J-0001').do(deliver('A')), 'month');
  expect([total.printSeconds, total.profitPerHour.cents]).toEqual([3_600, total.profit.cents]);
});

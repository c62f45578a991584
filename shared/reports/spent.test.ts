/** What was spent equals what the reports charge. */
import { describe, expect, it } from 'vitest';
import { sumBy } from '../lib/arrays.ts';
import { COST_KINDS } from '../domain/costing/entries.ts';
import { file, fileId, plate } from '../domain/testing/files.ts';
import { BOX, order, OrderShop, product } from '../domain/testing/orders.ts';
import { DAY_MS, HOUR_MS } from '../lib/time.ts';
import { costsIn, printingByCustomer, profitOf, profitRows } from './testing/reports.ts';

const deliver = (id: string) => ({ type: 'order.deliver', id }) as const;
const box = (id: string, fields: object = {}) => order(id, [{ sku: 'BOX', quantity: 1 }], fields);
const openJob = (shop: OrderShop) => shop.openJobs()[0]?.id ?? '';
const FREE_MACHINES = { type: 'settings.edit', hourlyRateCents: 0, powerWatts: 0 } as const;

/** A box sells for 10.00, and takes 100 g at 10.00 a kilogram. */
const boxShop = () =>
  new OrderShop({ priceCents: 10_000 }).do(
    FREE_MACHINES,
    product({ sku: 'BOX', name: 'Box', priceCents: 1_000, parts: [{ fileId: BOX, quantity: 1 }] }),
  );

function fail(shop: OrderShop, id: string, usedMg = 100_000) {
  const job = openJob(shop);
  return shop.start(job).do({ type: 'job.fail', id: job, usedMg }).clear().do({ type: 'order.requeue', id });
}
const make = (shop: OrderShop) => shop.printPlates(openJob(shop));

describe('a part that is replaced 40 days later', () => {
  const replaced = (restock: boolean) => {
    const shop = make(boxShop().do(box('A')))
      .do(deliver('A'))
      .advance(40 * DAY_MS);
    shop.do({ type: 'order.return', id: 'A', items: [{ item: 0, parts: 1 }], replace: true, restock });
    return (restock ? shop : make(shop)).do(deliver('A'));
  };

  it('leaves the sale in its month, and costs what it cost', () => {
    expect(profitRows(replaced(false), 'month')).toEqual([
      ['1970-01', 1_000, 100, 900],
      ['1970-02', 0, 100, -100],
    ]);
  });

  it('costs nothing if the returned one goes out again', () => {
    expect(profitRows(replaced(true), 'month')).toEqual([['1970-01', 1_000, 100, 900]]);
  });
});

describe('two orders that take five prints of 1.00', () => {
  it.each([
    [3, 0],
    [1, 2],
  ])('cost 5.00, if %d fail for one and %d for the other', (first, second) => {
    const shop = boxShop();
    for (const [id, failures] of [['Ada', first] as const, ['Bo', second] as const]) {
      shop.do(box(id, { customer: id }));
      for (let n = 0; n < failures; n++) fail(shop, id);
      make(shop).do(deliver(id));
    }
    for (const archive of [() => shop, () => shop.archiveJobs().archiveOrders()]) {
      expect(costsIn(profitOf(archive()).total)).toEqual({ filament: 200, writeOffs: 300 });
      expect(profitRows(shop, 'product')).toEqual([['Box', 2_000, 500, 1_500]]);
      expect(printingByCustomer(shop)).toEqual({ Ada: 100 + 100 * first, Bo: 100 + 100 * second });
    }
  });
});

describe('a print of a delivered order that is corrected from 100 g to 600 g', () => {
  it.each([
    ['failed', 'P-0001', { filament: 100, writeOffs: 600 }],
    ['good', 'P-0002', { filament: 600, writeOffs: 100 }],
  ])('adds to the order and to its month, if it is the %s one', (_, id, costs) => {
    const shop = make(fail(boxShop().do(box('A')), 'A'))
      .do(deliver('A'))
      .advance(40 * DAY_MS);
    shop.do({ type: 'print.correct', id, usage: [{ usedMg: 600_000 }] });
    expect(costsIn(profitOf(shop).total)).toEqual(costs);
    expect(profitRows(shop, 'month')).toEqual([['1970-01', 1_000, 700, 300]]);
    expect([shop.order('A').cost.cents, printingByCustomer(shop)]).toEqual([700, { Ada: 700 }]);
  });
});

/**
 * Filament gets its price of 20.00 only afterwards. An hour takes 1.00 of machine time and 0.05 of energy.
 * A hook is 50 g, 2 hours and 1.00 of labour: 4.10. A vase is 200 g, 5 hours and 3.00 of labour: 12.25.
 */
function week() {
  const shop = new OrderShop({}).do({
    type: 'settings.edit',
    hourlyRateCents: 100,
    powerWatts: 200,
    electricityCentsPerMwh: 25_000,
    labourRateCents: 600,
  });
  const figures = { Hook: [50_000, 2, 1_000, 10], Vase: [200_000, 5, 4_000, 30] } as const;
  for (const [name, [weightMg, hours, priceCents, labourMinutes]] of Object.entries(figures)) {
    const filaments = [{ tool: 0, material: 'PLA', colourHex: null, weightMg, lengthMm: null }];
    const parts = [{ fileId: fileId(name), quantity: 1 }];
    shop.do(
      file(name, { plates: [plate({ filaments, estimateSeconds: hours * 3_600 })] }),
      product({ id: name, sku: name, name, priceCents, labourMinutes, parts }),
    );
  }
  const printAll = () => {
    for (let job = openJob(shop); job !== ''; job = openJob(shop))
      shop
        .start(job)
        .advance(4 * HOUR_MS)
        .finish(job);
  };
  const sell = (id: string) => {
    printAll();
    shop.do(deliver(id)).advance(DAY_MS - (shop.now % DAY_MS));
  };
  const vase = { sku: 'Vase', quantity: 1 };
  shop.do(order('Ann', [{ sku: 'Hook', quantity: 2 }], { customer: 'Ann', discountCents: 300 }));
  sell('Ann');
  shop.do(order('Bob', [vase], { customer: 'Bob', feeCents: 250 }));
  const failing = openJob(shop);
  shop
    .start(failing)
    .advance(1.5 * HOUR_MS)
    .do({ type: 'job.fail', id: failing, usedMg: 100_000 });
  shop.clear().do({ type: 'order.requeue', id: 'Bob' });
  sell('Bob');
  shop.do(
    order('Cy', [{ sku: 'Hook', quantity: 1, discountCents: 500 }, vase], { customer: 'Cy', feeCents: 500 }),
  );
  sell('Cy');
  shop.do(order('Di', [vase], { customer: 'Di', feeCents: 430 }));
  sell('Di');
  shop.do(
    { type: 'order.refund', id: 'Di', cents: 1_500 },
    { type: 'filament.edit', id: 'F-0001', priceCents: 2_000, netMg: 1_000_000 },
  );
  return { shop, sell };
}

describe('a week that was worked out by hand', () => {
  it('has spent 65.48', () => {
    const { shop } = week();
    const { total, missing, stock } = profitOf(shop);
    expect([total.income.cents, total.cost.cents, total.profit.cents]).toEqual([12_700, 6_548, 6_152]);
    expect(costsIn(total)).toEqual({
      filament: 1_500,
      machine: 2_100,
      energy: 105,
      labour: 1_200,
      fees: 1_180,
      writeOffs: 463,
    });
    expect([missing, stock.cents]).toEqual([[], 0]);
    expect(profitRows(shop, 'product')).toEqual([
      ['Vase', 10_500, 5_218, 5_282],
      ['Hook', 2_200, 1_330, 870],
    ]);
    expect(printingByCustomer(shop)).toEqual({ Ann: 620, Bob: 1_388, Cy: 1_235, Di: 925 });
  });

  it('gains 3.10 for a replaced hook, and 10.00 for a corrected failure', () => {
    const { shop, sell } = week();
    shop.do({ type: 'order.return', id: 'Ann', items: [{ item: 0, parts: 1 }], replace: true });
    sell('Ann');
    const day = (date: string) => profitOf(shop, 'product', { from: date, to: date }).total;
    expect([day('1970-01-01').profit.cents, day('1970-01-05').cost.cents]).toEqual([880, 310]);
    shop.do({ type: 'print.correct', id: 'P-0003', usage: [{ usedMg: 600_000 }] });
    expect(profitOf(shop).total.cost.cents).toBe(6_548 + 310 + 1_000);
  });
});

describe('spares', () => {
  /** A plate of four lids costs 2.00, and one of them is sold. */
  const withSpares = () =>
    make(new OrderShop().do(FREE_MACHINES, product(), order('A', [{ sku: 'LID', quantity: 1 }]))).do(
      deliver('A'),
    );

  it('are stock, as an uncleared plate is work in progress, and neither is charged', () => {
    const shop = withSpares().do(order('B', [{ fileId: BOX, quantity: 1 }]));
    const job = openJob(shop);
    const report = profitOf(shop.start(job).do({ type: 'job.finish', id: job }));
    expect([report.total.cost.cents, report.stock.cents, report.workInProgress.cents]).toEqual([
      50, 150, 200,
    ]);
    expect(report.rows.map(({ name }) => name)).toEqual(['Lid']);
    expect(printingByCustomer(shop)).toEqual({ Ada: 50, Stock: 350 });
  });

  it.each(['product', 'customer'] as const)('that are lost get a row of their own by %s', (by) => {
    const report = profitOf(withSpares().do({ type: 'part.count', id: 'PT-0001', stock: 1 }), by);
    expect(report.rows.map((row) => [row.isStock, costsIn(row)])).toEqual([
      [false, { filament: 50 }],
      [true, { writeOffs: 100 }],
    ]);
    expect(report.stock.cents).toBe(50);
  });

  it('that are sold in a later month leave the stock then', () => {
    const shop = withSpares().advance(40 * DAY_MS);
    shop.do(order('B', [{ sku: 'LID', quantity: 2 }], { customer: 'Bo' }), deliver('B'));
    expect(printingByCustomer(shop, { from: '1970-02-01', to: '1970-02-28' })).toEqual({
      Bo: 100,
      Stock: -100,
    });
    expect(printingByCustomer(shop)).toEqual({ Ada: 50, Bo: 100, Stock: 50 });
  });
});

it('rounds so that the kinds add up to the cost, and the rows to the total', () => {
  const shop = new OrderShop({ priceCents: 13_370 }).do(
    { type: 'settings.edit', hourlyRateCents: 37, powerWatts: 113, electricityCentsPerMwh: 28_500 },
    product(),
  );
  for (let n = 0; n < 11; n++) {
    shop.do(order(`O${n}`, [{ sku: 'LID', quantity: 1 }], { customer: `Customer ${n}` }));
    if (n % 4 === 0) make(shop);
    shop.do(deliver(`O${n}`));
  }
  const { total, rows } = profitOf(shop, 'customer');
  // A plate costs 1.337 + 0.37 + 0.032205, and 11 of 12 lids are sold.
  expect([rows.length, total.cost.cents]).toEqual([11, 478]);
  for (const { cost, costs } of [total, ...rows])
    expect(sumBy(COST_KINDS, (kind) => costs[kind].cents ?? 0)).toBe(cost.cents);
  for (const kind of COST_KINDS)
    expect(sumBy(rows, ({ costs }) => costs[kind].cents ?? 0)).toBe(total.costs[kind].cents);
  expect(profitOf(shop, 'month').total).toEqual(total);
});

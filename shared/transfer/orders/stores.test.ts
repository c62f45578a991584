/** Orders with the same number from two stores, and rows that must not be printed. */
import { describe, expect, it } from 'vitest';
import { type ImportOptions, MAX_LISTED } from '../../contract/import-export.ts';
import { drain } from '../../domain/steps.ts';
import { Draft } from '../../domain/state/draft.ts';
import type { StoreOrder } from '../../domain/stores/schema.ts';
import { findOrder } from '../../domain/stores/sync.ts';
import { OrderShop, product } from '../../domain/testing/orders.ts';
import { planFileSteps } from '../import-file.ts';
import { etsyCsv, shopifyCsv } from '../testing/order-files.ts';

const newShop = () => new OrderShop().do({ type: 'settings.edit', currency: 'EUR' }, product());

function run(shop: OrderShop, csv: string, options?: ImportOptions) {
  const plan = drain(planFileSteps('orders', csv, shop, options));
  if (plan.commands.length > 0) shop.do({ type: 'batch', commands: plan.commands });
  const texts = (notes: typeof plan.errors) => notes.map(({ line, message }) => `${line}: ${message}`);
  return { ...plan, errors: texts(plan.errors), warnings: texts(plan.warnings) };
}

const refunded = (shop: OrderShop) =>
  [...shop.orders.values()].map(({ externalId, refunds }) => [externalId, refunds.length]);

const woo = (...rows: string[]) =>
  [
    'Order Number,Order Status,Order Date,First Name (Billing),SKU,Quantity (- Refund),Item Cost',
    ...rows,
  ].join('\n');

describe('two stores', () => {
  const FIRST = { Id: '7410991464714' };
  const SECOND = { Id: '5829104820331' };
  const OTHER = { ...SECOND, 'Billing Name': 'Grace Hopper', 'Created at': '2027-01-06 10:15:00 +0100' };
  const REFUNDED = { 'Financial Status': 'refunded' };

  it('each get their #1001, and its refund', () => {
    const shop = newShop();
    for (const row of [FIRST, SECOND, FIRST, SECOND]) expect(run(shop, shopifyCsv(row)).warnings).toEqual([]);
    run(shop, shopifyCsv({ ...SECOND, ...REFUNDED }));
    expect(refunded(shop)).toEqual([
      ['shopify:#1001', 0],
      ['shopify:#1001@2', 1],
    ]);
  });

  it('book no refund for an order that was never imported', () => {
    const shop = newShop();
    run(shop, shopifyCsv(FIRST));
    expect(run(shop, shopifyCsv({ ...SECOND, ...REFUNDED }))).toMatchObject({
      commands: [],
      warnings: ['2: skipped: #1001 is refunded'],
    });
  });

  it('may share a file', () => {
    const shop = newShop();
    run(shop, shopifyCsv(FIRST, {}, SECOND, {}, {}));
    expect([...shop.orders.values()].map(({ lines }) => lines.length)).toEqual([2, 3]);
  });

  it.each([{}, { customer: 'Ada (collects)' }, { dueAt: 0 }])(
    'recognise an order that was imported without its id and edited to %o',
    (edit) => {
      const shop = newShop();
      run(shop, shopifyCsv({}));
      shop.do({ type: 'order.edit', id: 'O-0001', note: 'Fragile', ...edit });
      expect(run(shop, shopifyCsv(FIRST)).commands).toEqual([]);
      expect(run(shop, shopifyCsv(OTHER)).warnings).toEqual([
        expect.stringContaining('added as another store’s order'),
      ]);
      run(shop, shopifyCsv({ ...FIRST, ...REFUNDED }));
      expect(refunded(shop)).toEqual([
        ['shopify:#1001', 1],
        ['shopify:#1001@2', 0],
      ]);
    },
  );

  it.each(['5.8291E+12', '5829100000000'])(
    'recognise an order whose id a spreadsheet has rounded to %s',
    (Id) => {
      const shop = newShop();
      for (const row of [FIRST, OTHER, { ...OTHER, ...REFUNDED, Id }]) run(shop, shopifyCsv(row));
      expect(refunded(shop)).toEqual([
        ['shopify:#1001', 0],
        ['shopify:#1001@2', 1],
      ]);
    },
  );

  it('are told apart in WooCommerce, whose file has no id', () => {
    const shop = newShop();
    const rows = [
      '7,Processing,2027-01-02,Ada,LID,1,4',
      '7,Processing,2027-01-06,Grace,LID,1,4',
      '7,Refunded,2027-01-06,Grace,LID,0,4',
    ];
    for (const row of rows) run(shop, woo(row));
    expect(refunded(shop)).toEqual([
      ['woocommerce:7', 0],
      ['woocommerce:7@2', 1],
    ]);
  });

  it('each adopt their own order once they are connected', () => {
    const shop = newShop();
    for (const row of [FIRST, SECOND]) run(shop, shopifyCsv(row));
    const adopted = (ref: string) =>
      findOrder(new Draft(shop), { id: 'store', kind: 'shopify' }, {
        ref,
        number: '#1001',
        customer: 'Ada Lovelace',
        paidAt: 0,
      } as StoreOrder).order?.id;
    expect([FIRST.Id, SECOND.Id, '99'].map(adopted)).toEqual(['O-0001', 'O-0002', undefined]);
  });
});

it('saves an unticked order as cancelled, so that the next file does not print it', () => {
  const shop = newShop();
  const csv = etsyCsv({ 'Order ID': '1', Quantity: '9' }, { 'Order ID': '2' });
  expect(run(shop, csv, { cancelled: ['1'] }).creates).toMatchObject([{ number: '1' }, { number: '2' }]);
  expect(run(shop, csv)).toMatchObject({
    commands: [],
    warnings: ['2: 1 was imported as O-0001, which is cancelled and stays so'],
  });
  expect([...shop.orders.values()].map(({ state }) => state)).toEqual(['cancelled', 'open']);
  expect(shop.openJobs()).toMatchObject([{ order: 'O-0002' }]);
});

it('imports nothing if an order to cancel is not in the file, since a slip would print it', () => {
  expect(run(newShop(), shopifyCsv({ Name: '#1001' }), { cancelled: ['1001'] })).toMatchObject({
    commands: [],
    errors: ['1: the file has no order “1001” to save as cancelled: write its number as the file does'],
  });
});

it('says that an order to cancel was imported earlier, and is still printed', () => {
  const shop = newShop();
  const csv = etsyCsv({ 'Order ID': '1' });
  run(shop, csv);
  expect(run(shop, csv, { cancelled: ['1'] }).warnings).toEqual([
    '2: 1 was imported earlier as O-0001, which stays open: cancel that order',
  ]);
});

describe('order dates', () => {
  const dueDays = (csv: string, options?: ImportOptions) => {
    const shop = newShop();
    expect(run(shop, csv, options).errors).toEqual([]);
    return [...shop.orders.values()].map(({ dueAt }) => dueAt && new Date(dueAt).toISOString().slice(0, 10));
  };
  const on = (...dates: string[]) =>
    woo(...dates.map((date, n) => `${n + 1},Processing,${date},Ada,LID,1,4`));

  it('are read in one order', () => {
    expect(dueDays(on('03/04/2031', '18/03/2031'))).toEqual(['2031-04-06', '2031-03-21']);
    expect(dueDays(on('03/04/2031', '03/18/2031'))).toEqual(['2031-03-07', '2031-03-21']);
    expect(dueDays(on('03/04/2031'), { dateOrder: 'dmy' })).toEqual(['2031-04-06']);
  });

  it.each([[['03/04/2031']], [['03/04/2031', '18/03/2031', '03/18/2031']]])(
    'are a question for %j',
    (dates) => {
      expect(run(newShop(), on(...dates)).errors).toEqual([
        expect.stringMatching(/^2: .+choose the date order$/),
      ]);
    },
  );

  it('have the month first in Etsy, unless the file shows otherwise', () => {
    expect(dueDays(etsyCsv({ 'Sale Date': '03/04/31' }))).toEqual(['2031-03-07']);
    expect(dueDays(etsyCsv({ 'Sale Date': '03/04/31', 'Date Paid': '18/04/2031' }))).toEqual(['2031-04-06']);
  });

  it('are no question where they decide nothing, and a warning if they cannot be read', () => {
    expect(dueDays('Order,Order date,SKU,Quantity\n1,03/04/2031,LID,1')).toEqual([null]);
    expect(run(newShop(), on('Tuesday')).warnings).toEqual(['2: is not a date, so 1 gets no due date']);
  });
});

describe('a row that is not printed', () => {
  it.each([
    ['Shipped', 'yes', 'no', 'has been shipped'],
    ['Versendet', 'WAHR', 'FALSCH', 'has been shipped'],
    ['Sent', 'x', 'not yet', 'has been shipped'],
    ['Date shipped', '2031-03-04', 'pending', 'has been shipped'],
    ['Cancelled', 'Y', 'N', 'is cancelled'],
    ['Paid', 'no', 'yes', 'is not paid'],
    ['Paid', '0.00', '12.50', 'is not paid'],
  ])('may have %s: %s, but not %s', (header, skipped, wanted, reason) => {
    const csv = `Order,SKU,Quantity,${header}\n1,LID,1,${skipped}\n2,LID,1,${wanted}`;
    expect(run(newShop(), csv)).toMatchObject({
      creates: [{ number: '2' }],
      warnings: [`2: skipped: 1 ${reason}`],
    });
  });

  it.each(['3', 'partly'])('is not guessed from Shipped: %s', (cell) => {
    expect(run(newShop(), `Order,SKU,Quantity,Shipped\n1,LID,5,${cell}`).errors).toEqual([
      '2: must be yes or no',
    ]);
  });

  it('is shown if it is a total, and a customer is not taken for one', () => {
    expect(run(newShop(), 'Customer,Order,SKU,Quantity\nSum Ltd,1042,5501,2\nTotal,,,2')).toMatchObject({
      creates: [{ number: '1042' }],
      warnings: ['3: skipped: a total', expect.stringContaining('“5501” is not a known product')],
    });
  });

  it('is shown if it has replaced another since the order was imported', () => {
    const shop = newShop();
    run(shop, shopifyCsv({}, {}));
    expect(run(shop, shopifyCsv({}, { 'Lineitem sku': 'BOX', 'Lineitem name': 'Box' })).warnings).toEqual([
      expect.stringMatching(/^3: not printed: O-0001 was imported without this line/),
    ]);
  });

  it('is listed before the shipped ones', () => {
    const shipped = Array.from({ length: MAX_LISTED }, () => '1,LID,1,shipped');
    const csv = ['Order,SKU,Quantity,Line status', '1,LID,1,open', ...shipped, '2,LID,1,unpaid'].join('\n');
    expect(run(newShop(), csv).warnings[0]).toBe('503: skipped: 2 is not paid');
  });
});

it.each([
  ['1,LID,1\n'.repeat(1_001), /at most 1,?000 lines/],
  ['1,LID,99999999', /at most \d/],
  [`${'1'.repeat(121)},LID,1`, /at most 120 characters/],
])('names the limit that order %# is past', (rows, message) => {
  expect(run(newShop(), `Order,SKU,Quantity\n${rows}`).errors).toContainEqual(expect.stringMatching(message));
});

it("takes a price with a sign only in the order's currency", () => {
  expect(run(newShop(), 'Order,SKU,Quantity,Unit price\n1,LID,1,£4').errors).toEqual([
    expect.stringContaining('is in £, not in EUR'),
  ]);
  const shop = newShop();
  run(shop, 'Order,SKU,Quantity,Unit price,Currency\n1,LID,1,£4,GBP\n1,LID,1,£5,');
  expect(shop.orders.get('O-0001')).toMatchObject({
    currency: 'GBP',
    lines: [{ priceCents: 400 }, { priceCents: 500 }],
  });
});

describe('a file that a spreadsheet has saved', () => {
  it.each(['1901.0', '"1,901"', '1.901', '1\u00a0901'])(
    'adds no order twice that it numbers %s',
    (number) => {
      for (const csvOf of [
        (cell: string) => woo(`${cell},Processing,2027-01-02,Ada,LID,1,4`),
        (cell: string) => `Order,Customer,SKU,Quantity\n${cell},Ada,LID,1`,
      ]) {
        const shop = newShop();
        run(shop, csvOf('1901'));
        expect(run(shop, csvOf(number))).toMatchObject({ commands: [], errors: [], warnings: [] });
      }
    },
  );

  it("keeps a shop's own number 27.001, and Shopify's id", () => {
    const shop = newShop();
    run(shop, 'Order,SKU,Quantity\n27.001,LID,1');
    run(shop, shopifyCsv({ Id: '7410991464714.0' }));
    expect([...shop.orders.values()]).toMatchObject([
      { externalId: '27.001' },
      { storeRef: '7410991464714' },
    ]);
  });

  it('keeps the variant after a long dash, and a status with a full stop', () => {
    const shop = newShop();
    run(shop, shopifyCsv({ 'Lineitem name': 'Lid – Red', 'Financial Status': 'Paid.' }));
    expect(shop.orders.get('O-0001')?.lines).toMatchObject([{ values: [{ value: 'Red' }] }]);
  });

  it('is refused for a NUL character, by that name', () => {
    expect(run(newShop(), shopifyCsv({ 'Billing Name': 'A\0da' })).errors).toEqual([
      expect.stringContaining('NUL'),
    ]);
  });
});

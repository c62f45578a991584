import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatItem } from '../../attention/messages.ts';
import { orderItems } from '../../attention/orders.ts';
import { ENGLISH } from '../../i18n/translator.ts';
import { sumBy } from '../../lib/arrays.ts';
import { DAY_MS } from '../../lib/time.ts';
import { fuzzRuns } from '../../testing/depth.ts';
import type { CommandInput } from '../commands.ts';
import { type Order, soldUnits } from '../orders/schema.ts';
import { fileId } from '../testing/files.ts';
import { ledgerViolations } from '../testing/ledger-invariants.ts';
import { plateFile } from '../testing/parts.ts';
import { salesByLine } from '../testing/sales.ts';
import { connected, line } from '../testing/stores.ts';
import { earnedOf, NOTHING_PAID } from './payment.ts';
import type { Payment, StoreLine, StoreOrder } from './schema.ts';

const id = 'O-0001';

/** The store has sold `quantity` lids for `cents`. `read` reports the order as the test has changed it. */
function sold(quantity: number, cents: number, fields: Partial<StoreLine> = {}, ...setup: CommandInput[]) {
  const { shop, sync } = connected();
  const paid = { key: 'LID', quantity, refundedUnits: 0, cents, refundedCents: 0 };
  const payment: Payment = { ...NOTHING_PAID, lines: [paid] };
  const ordered = { ...line('LID', quantity), priceCents: 1_000, ...fields };
  const read = (status: StoreOrder['status'] = 'paid') =>
    sync(status, status === 'paid' ? [{ ...ordered, quantity: paid.quantity - paid.refundedUnits }] : [], {
      payment: structuredClone(payment),
    });
  function refund(units: number, status?: StoreOrder['status']) {
    paid.refundedUnits += units;
    paid.refundedCents = Math.round((paid.cents * paid.refundedUnits) / paid.quantity);
    return read(status);
  }
  shop.do(...setup);
  read();
  return {
    shop,
    paid,
    payment,
    ordered,
    read,
    refund,
    price: () => shop.order(id).price.cents,
    notices: () => shop.stores.get('S')?.notices.map(({ reason }) => reason),
    ship: (units: number) => shop.do({ type: 'order.ship', id, lines: [{ line: 1, units }] }).advance(DAY_MS),
  };
}

describe('before shipping', () => {
  it('prices follow the store, and what a person enters stays until they change', () => {
    const { shop, payment, read, refund, price } = sold(4, 3_600);
    refund(1);
    expect(shop.order(id)).toMatchObject({
      refunds: [],
      lines: [{ line: { quantity: 3, discountCents: 300 } }],
    });
    shop.do({ type: 'order.edit', id, refundedCents: 50 });
    read();
    expect(price()).toBe(2_650);
    payment.shippingCents = 490;
    read();
    expect(price()).toBe(3_190);
  });

  it.each([
    ['a third unit', [{ id: 1, quantity: 3 }]],
    [
      'another line',
      [
        { id: 1, quantity: 2 },
        { sku: 'LID', quantity: 1 },
      ],
    ],
    ['a line in its place', [{ sku: 'LID', quantity: 5 }]],
  ])('an order that paid 20.00 earns that with %s', (_, lines) => {
    const { shop, payment, read, price } = sold(2, 2_000);
    shop.do({ type: 'order.edit', id, lines });
    expect(price()).toBe(2_000);
    payment.refundedCents = 100;
    read();
    expect(price()).toBe(1_900);
  });

  it('a unit that was cancelled here and then refunded in the store goes once', () => {
    const { shop, refund, price } = sold(3, 3_000);
    shop.do({ type: 'order.refund', id, line: 1, units: 1 });
    expect([refund(1).order(id).wanted, price()]).toEqual([2, 2_000]);
  });

  it('a unit that is refunded as the store completes the order is not shipped', () => {
    const { shop, refund, price } = sold(3, 3_000);
    shop.printPlates('J-0001');
    expect([refund(1, 'shipped').order(id).state, shop.stock(), price()]).toEqual(['delivered', 2, 2_000]);
  });

  it.each([
    ['text', 'REX', 2],
    ['nothing', 'rex', 1],
  ] as const)('a change of capitals in an option of the kind %s gives %s', (kind, value, lineId) => {
    const answer: CommandInput = { type: 'product.answer', id: 'PD', options: [{ name: 'Dog', kind }] };
    const { shop, ordered, read, price } = sold(
      1,
      800,
      { values: [{ option: 'Dog', value: 'rex' }] },
      answer,
    );
    ordered.values = [{ option: 'Dog', value: 'REX' }];
    read();
    expect([shop.orders.get(id)?.lines, price()]).toMatchObject([[{ id: lineId, values: [{ value }] }], 800]);
  });
});

describe('after shipping', () => {
  it('an amount that was refunded for the rest counts once when the store cancels it, and reinstates it', () => {
    const { shop, ship, payment, read, price } = sold(4, 4_000);
    shop.printPlates('J-0001');
    ship(1);
    payment.refundedCents = 3_000;
    read();
    expect([read('cancelled').order(id).state, price()]).toEqual(['cancelled', 1_000]);
    expect([read().order(id).state, price()]).toEqual(['ready', 1_000]);
  });

  it('a refund cancels what is unshipped, and the rest counts on its own day', () => {
    const { shop, ship, refund, notices } = sold(10, 10_000);
    shop.printPlates('J-0001');
    ship(4);
    const yesterday = shop.now - 1;
    expect(refund(2).order(id)).toMatchObject({ wanted: 8, state: 'open', price: { cents: 8_000 } });
    expect(refund(5).order(id)).toMatchObject({ wanted: 4, state: 'delivered' });
    expect([salesByLine(shop, id, yesterday), salesByLine(shop, id), notices()]).toEqual([
      [4_000],
      [3_000],
      [],
    ]);
  });

  it('a unit that the store has taken back does not cancel one that is due', () => {
    const { shop, ship, ordered, refund, price } = sold(10, 10_000);
    shop.printPlates('J-0001');
    ship(4);
    ordered.shipped = 3;
    expect([refund(1).order(id).wanted, price()]).toEqual([10, 9_000]);
  });

  it('a lower price is a refund, and more units are for a person to look at', () => {
    const { shop, paid, ship, read, price, notices } = sold(4, 4_000);
    shop.printPlates('J-0001');
    ship(2);
    paid.cents = 3_000;
    read();
    expect([salesByLine(shop, id, shop.now - 100), price(), notices()]).toEqual([[2_000], 3_000, []]);
    paid.quantity = 6;
    expect([read().order(id).wanted, notices()]).toEqual([4, ['conflict']]);
  });

  it('a full refund of a reopened order leaves its sale, and makes no stock appear', () => {
    const { shop, payment, ship, read } = sold(8, 8_000);
    shop.printPlates('J-0001', 2);
    ship(8).do({ type: 'order.return', id, items: [{ item: 0, parts: 2 }], replace: true });
    const before = shop.now;
    Object.assign(payment, NOTHING_PAID);
    expect([read('cancelled').order(id).state, shop.stock(), shop.openJobs()]).toEqual(['cancelled', 0, []]);
    expect([salesByLine(shop, id, before - 100), salesByLine(shop, id)]).toEqual([[8_000], [0]]);
  });

  describe.each(['paid', 'shipped'] as const)(
    'in an order that the store calls %s, a refunded unit',
    (status) => {
      function delivered() {
        const store = sold(8, 8_000);
        store.shop.printPlates('J-0001', 2);
        store.ship(8);
        store.read(status);
        const takeBack = (parts: number, replace: boolean) =>
          store.shop.do({ type: 'order.return', id, items: [{ item: 0, parts }], replace });
        const toPrint = () =>
          sumBy(store.shop.openJobs(), ({ parts, goodParts }) => (parts ?? 0) - goodParts);
        return { ...store, takeBack, toPrint };
      }

      it('is no longer replaced', () => {
        const { shop, refund, read, price, takeBack, toPrint } = delivered();
        takeBack(2, true);
        const after = () => [shop.order(id).state, toPrint(), price(), shop.stock(), ledgerViolations(shop)];
        refund(1, status);
        read(status);
        expect(after()).toEqual(['open', 1, 7_000, 0, []]);
        refund(1, status);
        expect(after()).toEqual(['delivered', 0, 6_000, 0, []]);
      });

      it.each([1, 2])('stays refunded, since calling off %i of 2 replacements cannot be undone', (units) => {
        const { shop, refund, takeBack } = delivered();
        takeBack(2, true);
        const undo = { type: 'activity.undo', id: refund(units, status).lastActivity() } as const;
        expect(shop.refusal(undo)).toMatchObject({ code: 'notUndoable' });
      });

      it('leaves a replacement that is printed already in stock', () => {
        const { shop, refund, takeBack } = delivered();
        takeBack(2, true).printPlates(shop.openJobs()[0]?.id ?? '');
        expect([refund(2, status).order(id).state, shop.stock()]).toEqual(['delivered', 4]);
      });

      it('is first one that came back for a refund', () => {
        const { refund, takeBack, toPrint } = delivered();
        takeBack(1, false);
        takeBack(1, true);
        refund(1, status);
        expect(toPrint()).toBe(1);
      });

      it('leaves a replacement that was promised later', () => {
        const { refund, read, takeBack, toPrint } = delivered();
        refund(1, status);
        takeBack(1, true);
        read(status);
        expect(toPrint()).toBe(1);
      });
    },
  );

  it('a refund that was entered here and then made in the store counts once', () => {
    const { shop, ship, refund } = sold(4, 4_000);
    shop.printPlates('J-0001');
    ship(4).do({ type: 'order.refund', id, cents: 1_000 });
    expect(refund(1).order(id).refunds).toHaveLength(1);
  });

  it('a refund reaches an archived order', () => {
    const { shop, ship, refund } = sold(4, 4_000);
    shop.printPlates('J-0001');
    ship(4).archiveOrders();
    expect(refund(1, 'shipped').order(id).price.cents).toBe(3_000);
  });

  it.each([true, false])('"shipped" sends no replacement (shipped in the store first: %s)', (isFirst) => {
    const { shop, ship, read, notices } = sold(3, 3_000);
    shop.printPlates('J-0001');
    if (isFirst) read('shipped');
    else ship(3);
    shop.do({ type: 'order.reject', id, item: 0, parts: 1, reason: 'Cracked' });
    expect([read('shipped').order(id), notices()]).toMatchObject([{ state: 'ready', shipments: [{}] }, []]);
  });

  it('"parts are missing" goes when the order is cancelled', () => {
    const { shop, read, notices } = sold(3, 3_000);
    read('shipped');
    expect(notices()).toEqual(['shipped']);
    shop.do({ type: 'order.cancel', id });
    expect(notices()).toEqual([]);
  });
});

describe('an order whose amounts are all order-wide, as format 13 had them', () => {
  /** Four lids at 10.00 were sold for 36.00 and 4.90 of shipping, and 5.00 was paid back. */
  function migrated(isShipped: boolean) {
    const store = sold(4, 3_600);
    const { shop, paid, payment } = store;
    shop.printPlates('J-0001');
    if (isShipped) store.ship(4);
    const order = shop.orders.get(id) as Order;
    const entity: Order = {
      ...order,
      lines: order.lines.map((own) => ({ ...own, discountCents: 0 })),
      discountCents: 400,
      refunds: [{ at: shop.now, line: null, units: 0, cents: 500 }],
      source: order.source && { ...order.source, paymentChecksum: 'old', hasStorePrices: undefined },
    };
    shop.commit([{ table: 'orders', id, entity }]);
    paid.refundedCents = 500;
    payment.shippingCents = 490;
    return store;
  }

  it('gains its shipping if it has not been shipped', () => {
    expect(migrated(false).read().order(id)).toMatchObject({ refunds: [{}], price: { cents: 3_590 } });
  });

  it('keeps its income otherwise, and follows further refunds', () => {
    const { paid, read, notices } = migrated(true);
    expect([read().order(id), notices()]).toMatchObject([{ refunds: [{}], price: { cents: 3_100 } }, []]);
    paid.refundedCents += 900;
    expect(read('shipped').order(id).price.cents).toBe(2_200);
  });
});

describe('a refund of one of three named tags', () => {
  const NAMES = ['Emma', 'Liam', 'Noah'];
  const split: CommandInput = { type: 'order.edit', id, lines: [{ id: 1, quantity: 3, texts: 'oneEach' }] };
  const tags = () => sold(3, 3_000, { values: [{ option: 'Personalization', value: NAMES.join(', ') }] });
  const asked = ({ shop }: ReturnType<typeof tags>) =>
    orderItems(shop).filter((item) => item.kind === 'whichRefunded');

  /** Emma's and Liam's are printed, and Noah's is queued. */
  function printed() {
    const store = tags();
    store.shop.do(split);
    for (const [position, name] of NAMES.entries())
      store.shop.do(plateFile(name), { type: 'order.fill', id, line: position + 2, fileId: fileId(name) });
    store.shop.printPlates('J-0001').printPlates('J-0002');
    return store;
  }

  it('keeps all three, and starts and ships none until a person has chosen', () => {
    const store = printed();
    const { shop, refund, read, price } = store;
    refund(1);
    expect(asked(store)).toMatchObject([{ count: 1, lines: NAMES.map((text) => ({ text })) }]);
    expect(asked(store).map((item) => formatItem(ENGLISH, item).title)).toEqual(['Which one was refunded?']);
    expect(shop.try({ type: 'order.ship', id })).toMatchObject({ refusal: { code: 'nothingToShip' } });
    expect(() => shop.start('J-0003')).toThrow(/held/);
    shop.do({ type: 'order.refund', id, line: 3, units: 1 });
    expect([asked(store), shop.openJobs(), price()]).toMatchObject([[], [{ held: false }], 2_000]);
    shop.undo();
    expect([asked(store).length, shop.openJobs(), shop.order(id).good]).toMatchObject([
      1,
      [{ held: true }],
      2,
    ]);
    shop.do({ type: 'order.refund', id, line: 4, units: 1 });
    expect([read().order(id).state, price()]).toEqual(['ready', 2_000]);
    expect(salesByLine(read('shipped'), id)).toEqual([1_000, 1_000, 0]);
  });

  it.each([
    [1, 2],
    [2, 0],
  ])('with two to be replaced, a refund of %i leaves %i to print', (units, left) => {
    const { shop, refund } = printed();
    const items = [0, 1].map((position) => ({ item: shop.order(id).items.length - 3 + position, parts: 1 }));
    shop
      .printPlates('J-0003')
      .do({ type: 'order.ship', id }, { type: 'order.return', id, items, replace: true });
    expect(refund(units).openJobs()).toHaveLength(left);
  });

  it('ships with the answer if the store has completed the order', () => {
    const { shop, refund, notices, price } = printed();
    shop.printPlates('J-0003');
    expect(refund(1, 'shipped').order(id).state).toBe('open');
    shop.do({ type: 'order.refund', id, line: 2, units: 1 });
    expect([shop.order(id).state, notices(), price()]).toEqual(['delivered', [], 2_000]);
  });

  it('finds each tag at its own price', () => {
    const { lines } = tags().shop.do(split).order(id);
    expect(lines.map(({ totalCents }) => totalCents)).toEqual([1_000, 1_000, 1_000]);
  });

  it('is asked about once the names have a line each', () => {
    const store = tags();
    store.refund(1);
    expect(asked(store)).toEqual([]);
    store.shop.do(split);
    expect(asked(store)).toMatchObject([{ count: 1, lines: { length: 3 } }]);
  });

  it('needs no question if only one is left to ship, or if the refund is deleted', () => {
    const store = printed();
    store.refund(1);
    store.refund(-1);
    expect([asked(store), store.notices(), store.price()]).toEqual([[], [], 3_000]);
    store.shop.do({ type: 'order.ship', id });
    expect([store.refund(1).order(id).state, asked(store), store.price()]).toEqual(['delivered', [], 2_000]);
  });
});

it('follows any changes without failing, changing an earlier day, or writing twice', async () => {
  const step = fc.tuple(
    fc.constantFrom('units', 'amount', 'price', 'shipping', 'ship', 'return', 'cancel', 'hold', 'complete'),
    fc.integer({ min: 1, max: 3 }),
  );
  const property = fc.property(fc.array(step, { minLength: 4, maxLength: 10 }), (steps) => {
    const { shop, paid, payment, read, refund } = sold(7, 6_500);
    shop.printPlates('J-0001', 2);
    for (const [kind, count] of steps) {
      const yesterday = shop.now;
      const before = salesByLine(shop.advance(DAY_MS), id);
      const status = kind === 'hold' ? 'unpaid' : kind === 'complete' ? 'shipped' : 'paid';
      if (kind === 'units') refund(Math.min(count, paid.quantity - paid.refundedUnits));
      if (kind === 'amount') payment.refundedCents += count * 333;
      if (kind === 'price') paid.cents += (count - 2) * 101;
      if (kind === 'shipping') payment.shippingCents = count * 250;
      if (kind === 'ship') shop.try({ type: 'order.ship', id, lines: [{ line: 1, units: count }] });
      if (kind === 'return')
        shop.try({ type: 'order.return', id, items: [{ item: 0, parts: 1 }], replace: true });
      if (kind === 'cancel') shop.try({ type: 'order.cancel', id });
      const order = read(status).orders.get(id) as Order;
      expect(read(status).orders.get(id)).toBe(order);
      expect([salesByLine(shop, id, yesterday), ledgerViolations(shop)]).toEqual([before, []]);
      if (order.state !== 'cancelled') {
        expect(shop.order(id).price.cents).toBe(Math.max(0, earnedOf(payment)));
        expect(sumBy(order.lines, soldUnits)).toBeGreaterThanOrEqual(paid.quantity - paid.refundedUnits);
      }
    }
  });
  await fc.assert(property, { numRuns: fuzzRuns(100, 25) });
});

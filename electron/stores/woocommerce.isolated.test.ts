import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { StoreConnection } from '#shared/contract/stores.ts';
import { BOX, LID, order, type OrderShop, product } from '#shared/domain/testing/orders.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#shared/lib/time.ts';
import { createStoreShop } from './testing/service.ts';
import { PERSONAL, type WooLine, WooStore } from './testing/woo-store.ts';

vi.mock('../platform/deadline.ts', () => ({ sleep: () => Promise.resolve(null) }));

const lid = (quantity: number, fields: Partial<WooLine> = {}): WooLine => ({
  name: 'Lid',
  sku: 'LID',
  quantity,
  ...fields,
});
const RED = { attributes: { Colour: 'Red' } };
const EARLIER = { paidAt: Date.now() - DAY_MS };

async function start() {
  const store = await WooStore.start();
  return { ...createStoreShop(store.cert), store };
}

/** Connected, with one order that has arrived as `O-0001`. */
async function withOrder(lines: readonly WooLine[], settings: object = {}) {
  const own = await start();
  await own.connect(own.store.connection, settings);
  const id = own.store.place(lines);
  await own.poll();
  return { ...own, id };
}

describe('new orders', () => {
  it('arrive as they were ordered, with a due date and without personal details', async () => {
    const lines = [
      lid(5),
      lid(1, RED),
      lid(3, {
        name: 'Tag & ring',
        price: 10 / 3,
        texts: { Back: 'Rex &amp; Jo', Address: '1 Secret Lane' },
      }),
    ];
    const { shop, store, entries, id } = await withOrder(lines, { leadDays: 2 });
    expect(shop.orders.get('O-0001')).toMatchObject({
      externalId: 'woocommerce:101',
      customer: 'Ada Lovelace',
      dueAt: store.orders.get(id)!.paidAt! + 2 * DAY_MS,
      lines: [
        { product: 'PD', quantity: 5, priceCents: 450 },
        { product: 'PD', colour: 'Red', name: 'Lid', values: [{ option: 'Colour', value: 'Red' }] },
        {
          product: null,
          name: 'Tag & ring',
          priceCents: 333,
          values: [
            { option: 'Back', value: 'Rex & Jo' },
            { option: 'Address', value: '' },
          ],
        },
      ],
    });
    expect(shop.openJobs().map(({ colour }) => colour)).toEqual([expect.anything(), 'Red']);
    expect(JSON.stringify(entries)).not.toMatch(PERSONAL);
  });

  it('are only those that wait to be made, including cash on delivery', async () => {
    const { store, connect, poll, orders, today } = await start();
    await connect(store.connection);
    for (const status of ['pending', 'on-hold', 'failed', 'cancelled', 'refunded', 'completed', 'trash'])
      store.place([lid(1)], { status });
    store.place([lid(2)], { paidAt: null });
    store.place([lid(3)], { status: 'packing', paidAt: Date.now() + 2_000 });
    await poll();
    expect(orders()).toEqual(['woocommerce:108, open, 2 LID']);
    expect(today()).toEqual([expect.stringMatching(/unknown status 109/)]);
  });

  it('wait for a person if they were paid before the store was connected', async () => {
    const { shop, store, connect, send, poll, orders, today } = await start();
    const first = store.place([lid(1)], EARLIER);
    const second = store.place([lid(2)], EARLIER);
    const test = await send({ action: 'test', connection: store.connection });
    expect(test).toMatchObject({ orders: [{ number: '101' }, { number: '102' }] });
    await connect(store.connection);
    expect([orders(), today()]).toEqual([[], [expect.stringContaining('2 orders were paid before')]]);
    await send({
      action: 'save',
      id: [...shop.stores.keys()][0],
      change: { orderRefsToImport: [String(second)] },
    });
    store.refund(first, 0, 0);
    await poll();
    expect([orders(), today()]).toEqual([['woocommerce:102, open, 2 LID'], []]);
  });

  it('are all found, although many share a second and one moves between two pages', async () => {
    const { store, connect, poll, shop } = await start();
    await connect(store.connection);
    const time = Math.floor(Date.now() / 1_000) * 1_000;
    for (let n = 0; n < 230; n += 1)
      store.place([lid(1, { sku: 'NEW' })], { modifiedAt: time - 1_000 * Math.max(0, 110 - n) });
    let pages = 0;
    store.onRequest = (request) =>
      request.includes('status=any') && ++pages === 2 && store.setStatus(101, 'processing');
    await poll();
    expect(shop.orders.size).toBe(230);
  });

  it('are all listed, although some move between two pages of the same second', async () => {
    const { store, send } = await start();
    for (let n = 0; n < 230; n += 1) store.place([lid(1)], { modifiedAt: Date.parse('2026-01-01') });
    let moving = 100;
    store.onRequest = () => moving < 105 && store.setStatus(++moving, 'processing');
    expect(await send({ action: 'test', connection: store.connection })).toHaveProperty('orders.length', 230);
  });

  it('are not held up by a bad one, which is shown until it is put right', async () => {
    const { shop, store, id, poll, orders, today, entries } = await withOrder([lid(1.5)]);
    store.place(Array.from({ length: 1_001 }, () => lid(1)));
    store.place([lid(1_000_000)]);
    store.place([lid(1)]);
    await poll();
    expect([orders(), today()]).toEqual([
      ['woocommerce:104, open, 1 LID'],
      [
        expect.stringContaining('cannot be read 101'),
        expect.stringMatching(/102: an order can have at most 1,?000 lines/),
        expect.stringContaining('103: a line can take at most 10,000 plates'),
      ],
    ]);
    for (const notices of ['unreadable', 'tooManyLines', 'tooManyPlates'] as const)
      shop.do({ type: 'store.dismiss', store: [...shop.stores.keys()][0]!, notices });
    entries.length = 0;
    await poll();
    expect([today(), entries]).toEqual([[], []]);
    store.edit(id, ({ lines }) => (lines[0]!.quantity = 2));
    await poll();
    expect(orders()).toHaveLength(2);
  });

  const texts = (count: number, length: number) =>
    Object.fromEntries(Array.from({ length: count }, (_, n) => [`Text ${n}`, 'x'.repeat(length)]));

  it.each([
    [/at most 2,?000 characters/, [lid(1, { texts: texts(1, 2_001) })]],
    [/at most 20 options and texts/, [lid(1, { texts: texts(21, 1) })]],
    [/quantity can be at most 1,000,000/, [lid(1_000_001)]],
    [/price can be at most 10,000,000/, [lid(1, { price: 10_000_001 })]],
    [/at most 600 KiB/, Array.from({ length: 20 }, () => lid(1, { texts: texts(20, 2_000) }))],
  ])('name the limit that they are past: %s', async (limit, lines) => {
    const { orders, today } = await withOrder(lines);
    expect([orders(), today()]).toEqual([[], [expect.stringMatching(limit)]]);
  });

  it('are shown if they have only a fee, or a note, which stays in the store', async () => {
    const { store, connect, poll, orders, today, entries } = await start();
    await connect(store.connection);
    store.place([], { fees: [40] });
    store.place([lid(1)], { buyersNote: 'Leave it at 1 Secret Lane' });
    await poll();
    expect([orders(), today()]).toEqual([
      ['woocommerce:102, open, 1 LID'],
      [expect.stringContaining('has no items 101'), expect.stringContaining('Note from the buyer 102')],
    ]);
    expect(JSON.stringify(entries)).not.toMatch(PERSONAL);
  });

  it('are not held up by one that makes the store crash', async () => {
    const { store, connect, poll, orders, today } = await start();
    await connect(store.connection);
    store.place([lid(1)], { isBroken: true });
    store.place([lid(2)]);
    await poll();
    expect([orders(), today(HOUR_MS)]).toEqual([
      ['woocommerce:102, open, 2 LID'],
      [expect.stringContaining('cannot be read 101')],
    ]);
  });

  it('leave out what a person has said is not printed', async () => {
    const card = { name: 'Gift card', sku: 'GIFT', quantity: 1 };
    const { shop, store, poll, orders, today } = await withOrder([lid(1), card]);
    shop.do(
      { type: 'order.edit', id: 'O-0001', lines: [{ id: 1, quantity: 1 }] },
      { type: 'store.ignore', sku: 'GIFT' },
    );
    store.place([card]);
    store.place([card, lid(2)]);
    await poll();
    expect([orders(), today()]).toEqual([
      ['woocommerce:101, open, 1 LID', 'woocommerce:103, open, 2 LID'],
      [],
    ]);
  });

  it('stay ready without that item when the store is connected again', async () => {
    const { shop, store, connect, send, orders } = await withOrder([
      lid(1),
      { name: 'Card', sku: 'GIFT', quantity: 1 },
    ]);
    shop.do(
      { type: 'order.edit', id: 'O-0001', lines: [{ id: 1, quantity: 1 }] },
      { type: 'store.ignore', sku: 'GIFT' },
    );
    shop.do({ type: 'part.count', id: 'PT-0001', stock: 2 });
    const second = store.place([lid(1), { name: 'Card', sku: 'GIFT', quantity: 1 }]);
    await send({ action: 'poll', id: [...shop.stores.keys()][0] });
    await send({ action: 'remove', id: [...shop.stores.keys()][0] });
    await connect(store.connection, { orderRefsToImport: ['101', String(second)] });
    expect(orders()).toEqual(['woocommerce:101, ready, 1 LID', 'woocommerce:102, ready, 1 LID']);
  });

  it.each(['before', 'after'])(
    "make a bundle's contents once, if their product is added %s",
    async (when) => {
      const { shop, store, connect, poll } = await start();
      const hook = product({ id: 'H', sku: 'HOOK' });
      shop.do(
        product({
          id: 'K',
          sku: 'KIT',
          parts: [
            { fileId: LID, quantity: 3 },
            { fileId: BOX, quantity: 1 },
          ],
        }),
      );
      if (when === 'before') shop.do(hook);
      await connect(store.connection);
      const id = store.place([
        { name: 'Kit', sku: 'KIT', quantity: 1 },
        { name: 'Hook', sku: 'HOOK', quantity: 3 },
      ]);
      store.edit(id, ({ lines: [kit, contents] }) => Object.assign(contents!, { bundled_by: kit!.id }));
      await poll();
      if (when === 'after') shop.do(hook);
      expect(shop.order('O-0001').items.map(({ wanted, name }) => `${wanted} ${name}`)).toEqual([
        '1 box',
        '3 lid',
      ]);
    },
  );

  it('keep two stores with the same numbers apart', async () => {
    const { store, connect, orders, poll } = await withOrder([lid(1)]);
    // The stand-in under a second name has the same numbers.
    await connect({ ...store.connection, url: store.connection.url.replace('127.0.0.1', 'localhost') });
    await poll();
    expect(orders()).toEqual([
      'woocommerce:101, open, 1 LID',
      expect.stringMatching(/^woocommerce:101@\S+, open/),
    ]);
  });
});

it('adds a store at the former address of another', async () => {
  const { shop, store, connect, send } = await start();
  await connect(store.connection);
  const connection = { ...store.connection, url: 'https://moved.example' };
  await send({ action: 'save', id: [...shop.stores.keys()][0], change: { connection } });
  await send({ action: 'save', change: { connection: store.connection } });
  expect(shop.stores.size).toBe(2);
});

describe('changes', () => {
  it('are followed through a refund, an edit, a cancellation and a reinstatement', async () => {
    const { shop, store, id, poll, orders, today, failOver } = await withOrder([lid(12), lid(1, RED)]);
    const after = async (change: () => void) => {
      change();
      failOver();
      await poll();
      return [
        ...orders(),
        shop
          .openJobs()
          .map(({ copies }) => copies)
          .join(),
      ];
    };
    expect(await after(() => store.refund(id, 0, 4))).toEqual([
      'woocommerce:101, open, 8 LID, 1 LID Red',
      '2,1',
    ]);
    const recolour = () => store.edit(id, ({ lines }) => (lines[1]!.attributes = { Colour: 'Blue' }));
    expect(await after(recolour)).toEqual(['woocommerce:101, open, 8 LID, 1 LID Blue', '2,1']);
    expect(await after(() => store.refund(id, 1, 1))).toEqual(['woocommerce:101, open, 8 LID', '2']);
    for (const status of ['cancelled', 'trash', 'on-hold']) {
      expect(await after(() => store.setStatus(id, status))).toEqual([
        'woocommerce:101, cancelled, 8 LID',
        '',
      ]);
      expect(await after(() => store.setStatus(id, 'processing'))).toEqual([
        'woocommerce:101, open, 8 LID',
        '2',
      ]);
    }
    expect(await after(() => store.refund(id, 0, 8))).toEqual(['woocommerce:101, cancelled, 8 LID', '']);
    // That does not change the order's date.
    const undoRefunds = () => store.orders.get(id)?.refunds.splice(0);
    expect(await after(undoRefunds)).toEqual(['woocommerce:101, open, 12 LID, 1 LID Blue', '3,1']);
    expect(today()).toEqual([]);
  });

  it("leave a person's answers alone, and ignore a renamed or deleted product", async () => {
    const { shop, store, id, poll, orders, today } = await withOrder([lid(5, { sku: 'CAP' }), lid(2)]);
    const lines = [
      { id: 1, sku: 'LID', colour: 'Green', quantity: 5 },
      { id: 2, quantity: 3 },
    ];
    shop.do({ type: 'order.edit', id: 'O-0001', lines });
    store.edit(id, (edited) => Object.assign(edited.lines[0]!, { sku: null, product_id: 0 }));
    store.edit(id, (edited) => (edited.lines[1]!.sku = 'LID-NEW'));
    store.refund(id, 0, 1);
    await poll();
    expect([orders(), today()]).toEqual([['woocommerce:101, open, 4 LID Green, 3 LID'], []]);
    shop.do({ type: 'order.cancel', id: 'O-0001' });
    await poll();
    expect([shop.openJobs(), today()]).toEqual([[], []]);
    store.refund(id, 1, 1);
    await poll();
    expect(today()).toEqual([expect.stringContaining('differs from the store')]);
  });

  it('are shown to a person once they meet printed parts', async () => {
    const { shop, store, id, poll, today } = await withOrder([lid(12)]);
    shop.printPlates('J-0001');
    store.refund(id, 0, 4);
    await poll();
    expect(today()).toEqual([]);
    store.setStatus(id, 'cancelled');
    await poll();
    expect([shop.stock(), today()]).toEqual([4, [expect.stringContaining('after printing began 101')]]);
    store.setStatus(id, 'processing');
    await poll();
    expect(shop.order('O-0001')).toMatchObject({ good: 4, openJobs: [{ copies: 1 }] });
  });

  it('deliver a ready order that the store has completed, and ask about an open one', async () => {
    const { shop, store, id, poll, orders, today } = await withOrder([lid(4)]);
    shop.printPlates('J-0001');
    const second = store.place([lid(1)]);
    await poll();
    for (const orderId of [id, second]) store.setStatus(orderId, 'completed');
    await poll();
    expect(orders()).toEqual(['woocommerce:101, delivered, 4 LID', 'woocommerce:102, open, 1 LID']);
    expect(today()).toEqual([expect.stringContaining('parts are missing 102')]);
    shop.printPlates('J-0002');
    expect([orders()[1], today()]).toEqual(['woocommerce:102, delivered, 1 LID', []]);
  });

  it('cancel an order that was deleted for good, within an hour', async () => {
    const { store, id, poll, orders, clock } = await withOrder([lid(1)]);
    store.orders.delete(id);
    clock.ms += HOUR_MS;
    await poll();
    expect(orders()).toEqual(['woocommerce:101, cancelled, 1 LID']);
  });

  it('reach the orders that came from a file', async () => {
    const { shop, store, connect, orders, today } = await start();
    const line = (quantity: number, colour?: string) => ({ sku: 'LID', quantity, colour });
    shop.do(
      order('A', [line(1, 'Red'), line(5)], { externalId: 'woocommerce:101' }),
      order('B', [line(1)], { externalId: 'woocommerce:102' }),
    );
    store.refund(store.place([lid(5), lid(1, RED)], EARLIER), 0, 2);
    store.place([lid(1)], { ...EARLIER, status: 'cancelled' });
    await connect(store.connection);
    expect(orders()).toEqual([
      'woocommerce:101, open, 1 LID Red, 3 LID',
      'woocommerce:102, cancelled, 1 LID',
    ]);
    expect([shop.jobs.size, today()]).toEqual([3, []]);
  });

  it('write nothing if there are none, and are soon no longer read', async () => {
    const { store, id, poll, entries, clock, failOver } = await withOrder([lid(2)]);
    store.refund(id, 0, 1);
    await poll();
    entries.length = 0;
    failOver();
    const requests: string[] = [];
    for (let n = 0; n < 3; n += 1) {
      requests.length = 0;
      store.onRequest = (request) => requests.push(request);
      await poll();
      clock.ms += 3 * MINUTE_MS;
    }
    expect([entries, requests.length]).toEqual([[], 2]);
  });
});

describe("the buyer's text", () => {
  const PHONE = { name: 'Phone number', kind: 'text' } as const;
  const tag = (phone: string) => lid(1, { texts: { 'Phone number': phone } });
  const textsIn = ({ orders }: OrderShop) =>
    orders.get('O-0001')?.lines.map(({ id, values }) => `${id}: ${values[0]?.value}`);

  it('is fetched at the next poll once the product asks for it, and follows the store from then on', async () => {
    const { shop, store, id, poll, entries, clock } = await withOrder([tag('0100 000000')]);
    for (const minutes of [3, 3]) {
      clock.ms += minutes * MINUTE_MS;
      await poll();
    }
    expect(JSON.stringify(entries)).not.toContain('0100 000000');
    shop.do({ type: 'product.answer', id: 'PD', options: [PHONE] });
    await poll();
    expect(textsIn(shop)).toEqual(['2: 0100 000000']);
    store.edit(id, ({ lines }) => Object.assign(lines[0]!, tag('0200 000000')));
    clock.ms += HOUR_MS;
    await poll();
    expect(textsIn(shop)).toEqual(['3: 0200 000000']);
  });

  it('is fetched at once, since Today meanwhile offers to leave it out', async () => {
    const { shop, answer } = await withOrder([tag('0100 000000')]);
    answer({ type: 'product.answer', id: 'PD', options: [PHONE] });
    await vi.waitFor(() => expect(textsIn(shop)).toEqual(['2: 0100 000000']));
  });

  it('does not replace a line whose file a person has made', async () => {
    const { shop, poll } = await withOrder([tag('0100 000000')]);
    shop.do(
      { type: 'product.answer', id: 'PD', options: [PHONE] },
      { type: 'order.fill', id: 'O-0001', line: 1, fileId: BOX },
    );
    await poll();
    expect([textsIn(shop), shop.openJobs().length]).toEqual([['1: '], 1]);
  });

  it('stays on its line when the product no longer asks for it', async () => {
    const { shop, poll, clock } = await withOrder([tag('0100 000000')]);
    shop.do({ type: 'product.answer', id: 'PD', options: [PHONE] });
    await poll();
    shop.do({ type: 'product.edit', id: 'PD', options: [] });
    clock.ms += HOUR_MS;
    await poll();
    expect(textsIn(shop)).toEqual(['2: 0100 000000']);
  });

  it('loses its prices and numbers, and two ticks are two values', async () => {
    const { shop, store, connect, poll } = await start();
    const parts = [LID, BOX].map((fileId) => ({ fileId, quantity: 1 }));
    const values = ['Hook', 'Lid'].map((value, position) => ({ value, parts: [position] }));
    shop.do(product({ id: 'K', sku: 'KIT', parts, options: [{ name: 'Extras', kind: 'parts', values }] }));
    await connect(store.connection);
    store.place([lid(2, { texts: { Personalization: '1. Ida 2. Tom (+490&nbsp;Ft)' } })]);
    store.place([lid(1, { sku: 'KIT', texts: { Extras: 'Hook (+$3.00), Lid (+$4.00)' } })]);
    await poll();
    expect([shop.order('O-0001').items.length, shop.openJobs().length]).toEqual([0, 2]);
    shop.do({ type: 'order.edit', id: 'O-0001', lines: [{ id: 1, quantity: 2, texts: 'oneEach' }] });
    await poll();
    expect(textsIn(shop)).toEqual(['2: Ida', '3: Tom']);
  });
});

describe('writing back', () => {
  it('adds one note, even if the leader dies before it has recorded that', async () => {
    const { shop, store, id, poll, failOver } = await withOrder([lid(4)], { writeBack: true });
    const { notes } = store.orders.get(id)!;
    expect(notes).toEqual([]);
    const ready = shop.printPlates('J-0001').orders.get('O-0001')!;
    await poll();
    shop.commit([{ table: 'orders', id: ready.id, entity: ready }], []);
    failOver();
    await poll();
    expect(notes).toEqual(['PrintRaft: parts ready']);
    expect(shop.orders.get('O-0001')?.source?.readyWrittenBack).toBe(true);
  });

  it('reaches an order that was delivered at once, although another takes no note', async () => {
    const { shop, store, id, poll, clock } = await withOrder([lid(4)], { writeBack: true });
    const second = store.place([lid(4)]);
    await poll();
    shop.printPlates('J-0001').printPlates('J-0002').do({ type: 'order.deliver', id: 'O-0002' });
    store.edit(id, (edited) => Object.assign(edited, { status: 'packing', isBroken: true }));
    clock.ms += HOUR_MS;
    await poll();
    expect(store.orders.get(second)?.notes).toHaveLength(1);
  });

  it('is off by default, and a read-only key stops no order', async () => {
    const { shop, store, id, connect, poll, orders, today } = await withOrder([lid(4)]);
    shop.printPlates('J-0001');
    await poll();
    expect(store.orders.get(id)?.notes).toEqual([]);
    store.fault = 'readOnly';
    store.place([lid(1)]);
    await connect(store.connection, { writeBack: true });
    expect([orders().length, today()]).toEqual([2, [expect.stringContaining('may not write')]]);
  });
});

describe('a store in trouble', () => {
  it.each(['down', 'login', 'throttled', 'redirect', 'hangingUp'] as const)(
    'loses nothing when it is %s',
    async (fault) => {
      const { store, poll, orders, today, entries } = await withOrder([lid(1)]);
      store.fault = fault;
      store.place([lid(2)]);
      await poll();
      entries.length = 0;
      await poll();
      expect([today(9 * MINUTE_MS), today(10 * MINUTE_MS).length, entries]).toEqual([[], 1, []]);
      store.fault = null;
      await poll();
      expect([orders().length, today(HOUR_MS)]).toEqual([2, []]);
    },
  );

  it('is on Today if it never answers in time, and is read order by order if only whole pages are too slow', async () => {
    const { store, poll, orders, today } = await withOrder([lid(1)]);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    store.place([lid(2)]);
    store.onRequest = () => vi.advanceTimersByTime(MINUTE_MS);
    await poll();
    expect([orders().length, today().length, today(10 * MINUTE_MS).length]).toEqual([1, 0, 1]);
    store.onRequest = (request) => /orders\?.*line_items/.test(request) && vi.advanceTimersByTime(MINUTE_MS);
    await poll();
    expect([orders().length, today(HOUR_MS)]).toEqual([2, []]);
  });

  it('gets to the end although the store allows only one request at a time', async () => {
    const { store, connect, poll, orders, today } = await start();
    let requests = 0;
    store.onRequest = () => (store.fault = ++requests % 2 === 0 ? 'throttled' : null);
    await connect(store.connection);
    store.place([lid(1)]);
    requests = 0;
    await poll();
    expect([orders().length, today(HOUR_MS)]).toEqual([1, []]);
  });

  it.each(['down', 'login'] as const)('blames no order if it is %s halfway through', async (fault) => {
    const { store, id, poll, orders, today } = await withOrder([lid(3)]);
    store.refund(id, 0, 1);
    store.onRequest = (request) => request.includes('/refunds') && (store.fault = fault);
    await poll();
    expect(today()).toEqual([]);
    Object.assign(store, { fault: null, onRequest: () => undefined });
    await poll();
    expect(orders()).toEqual(['woocommerce:101, open, 2 LID']);
  });

  it('says at once that a key is wrong, and gets past a host that drops the header', async () => {
    const { store, connect, today } = await start();
    await connect({ ...store.connection, secret: 'wrong' });
    expect(today()).toEqual([expect.stringContaining('refused the key')]);
    store.fault = 'noHeader';
    await connect(store.connection);
    expect(today(HOUR_MS)).toEqual([]);
  });
});

it.each([
  ['Shop.example/', 'https://shop.example'],
  ['https://example.com/shop/wp-admin/admin.php?page=wc-settings', 'https://example.com/shop'],
  ['https://admin.shopify.com/store/ada/orders', 'https://ada.myshopify.com'],
  ['https://admin', 'https://admin'],
  ['http://shop.example', undefined],
  ['https://user:password@shop.example', undefined],
])('reads the address %s', (url, expected) => {
  expect(StoreConnection.safeParse({ kind: 'woocommerce', url, secret: 's' }).data?.url).toBe(expected);
});

it("makes an order's price what was paid, also after it has been delivered", async () => {
  const { shop, store, poll, id } = await withOrder([lid(3, { price: 10 / 3 })]);
  async function priceAfter(change: Parameters<WooStore['edit']>[1]) {
    store.edit(id, change);
    await poll();
    return shop.order('O-0001').price.cents;
  }
  expect(shop.order('O-0001').price.cents).toBe(1_000);
  shop.printPlates('J-0001');
  expect(await priceAfter((edited) => (edited.status = 'completed'))).toBe(1_000);
  expect(await priceAfter(({ refunds }) => refunds.push({ quantity: 0, amount: 1.5 }))).toBe(850);
  expect(
    await priceAfter(({ refunds, lines }) => refunds.push({ line: lines[0]!.id, quantity: 1, amount: 3.33 })),
  ).toBe(517);
  expect(await priceAfter((edited) => (edited.status = 'refunded'))).toBe(0);
  expect(shop.order('O-0001').state).toBe('delivered');
});

it.each([
  ['a negative fee as a discount', { fees: [-5] }, { discountCents: 500, price: { cents: 1_500 } }],
  ['a positive fee as income', { fees: [3], taxRate: 0.19 }, { setupCents: 300, price: { cents: 2_300 } }],
  [
    'shipping without its tax',
    { shipping: 5, taxRate: 0.19 },
    { shippingCents: 500, price: { cents: 2_500 } },
  ],
])('takes %s', async (_, fields, amounts) => {
  const { shop, store, connect, poll } = await start();
  await connect(store.connection);
  store.place([lid(2, { price: 10 })], fields);
  await poll();
  expect(shop.order('O-0001')).toMatchObject(amounts);
});

it('keeps a coupon and a refund on their line, and takes the tax out of every refund', async () => {
  const { shop, store, connect, poll } = await start();
  await connect(store.connection);
  const id = store.place([lid(1, { price: 10, discount: 5 }), lid(2, { price: 20 })], {
    shipping: 5,
    taxRate: 0.1,
  });
  await poll();
  shop.printPlates('J-0001').do({ type: 'order.deliver', id: 'O-0001' });
  store.refund(id, 1, 1);
  store.edit(id, ({ refunds }) => refunds.push({ quantity: 0, shipping: 5 }, { quantity: 0, amount: 2.2 }));
  await poll();
  expect(shop.order('O-0001')).toMatchObject({
    lines: [{ line: { priceCents: 1_000, discountCents: 500 } }, { line: { discountCents: 0 } }],
    refunds: [
      { line: 2, cents: 2_000 },
      { line: null, cents: 700 },
    ],
    price: { cents: 2_300 },
  });
});

it('reads its listings across pages, with their variations', async () => {
  const { store, connect, send, shop } = await start();
  await connect(store.connection);
  store.products.push(
    {
      name: 'Pot & saucer',
      sku: 'POT',
      attributes: { Size: ['Small', 'Large'], Colour: ['Red'] },
      variations: [
        { attributes: { Size: 'Small' }, price: 8 },
        { attributes: { Size: 'Large' }, price: 15.5, sku: 'POT-L' },
      ],
    },
    ...Array.from({ length: 100 }, (_, n) => ({
      name: `Hook ${n}`,
      status: 'draft',
      attributes: { Made: ['Here'] },
    })),
  );
  const answer = await send({ action: 'listListings', id: [...shop.stores.keys()][0] });
  const listings = (answer.ok && answer.listings) || [];
  expect(listings[0]).toMatchObject({
    title: 'Pot & saucer',
    skus: ['POT'],
    priceCents: 800,
    options: [{ name: 'Size' }, { name: 'Colour', values: ['Red'] }],
    variants: [
      { sku: null },
      { sku: 'POT-L', priceCents: 1_550, values: [{ option: 'Size', value: 'Large' }] },
    ],
  });
  expect(listings.slice(100)).toMatchObject([{ title: 'Hook 99', status: 'draft', options: [] }]);
});

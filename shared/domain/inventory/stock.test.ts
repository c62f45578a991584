import { describe, expect, it } from 'vitest';
import { file, fileId, plate } from '../testing/files.ts';
import { BOX, LID, order, OrderShop, product } from '../testing/orders.ts';

const J1 = 'J-0001';
const J2 = 'J-0002';
const PART = 'PT-0001';
const lids = (id: string, quantity: number, overrides = {}) =>
  order(id, [{ sku: 'LID', quantity }], overrides);
const count = (stock: number) => ({ type: 'part.count', id: PART, stock }) as const;
const reject = (id: string, parts: number) => ({ type: 'job.reject', id, parts, reason: 'Warped' }) as const;

describe('stock', () => {
  it('goes to one order or line only, whether that names the product or its file', () => {
    const shop = new OrderShop().do(product(), count(5));
    const lines = [
      { fileId: LID, quantity: 1 },
      { sku: ' lid ', quantity: 3 },
      { fileId: LID, colour: 'Red', quantity: 1 },
    ];
    shop.do(lids('A', 2), order('B', lines));
    expect(shop.order('A').state).toBe('ready');
    expect(shop.order('B').lines.map(({ good }) => good)).toEqual([1, 2, 0]);
    expect(shop.openJobs()).toMatchObject([
      { colour: '#000000', parts: 1 },
      { colour: 'Red', parts: 1 },
    ]);
  });

  it('gives spares to the most urgent order that waits for them, and drops its plate', () => {
    const shop = new OrderShop().do(product(), lids('A', 1), lids('B', 3), lids('C', 3, { dueAt: 5e12 }));
    shop.printPlates(J1);
    expect(['A', 'B', 'C'].map((id) => shop.order(id).state)).toEqual(['ready', 'open', 'ready']);
    expect([shop.stock(), shop.openJobs().length]).toEqual([0, 1]);
    expect(shop.undo().order('C')).toMatchObject({ state: 'open', good: 0, missing: 0 });
  });

  it('loses rejected spares, and never falls below zero', () => {
    const shop = new OrderShop().do(product(), lids('A', 1)).printPlates(J1).do(reject(J1, 1));
    expect([shop.stock(), shop.order('A').state]).toEqual([2, 'ready']);
    shop.do(lids('B', 2), { type: 'order.deliver', id: 'B' }, reject(J1, 2));
    expect([shop.stock(), shop.order('B').state]).toEqual([0, 'delivered']);
    expect(shop.order('A')).toMatchObject({ state: 'open', good: 0, missing: 0 });
  });

  it('takes back what a wrong count gave to orders, unless it has been delivered', () => {
    const shop = new OrderShop().do(product(), lids('A', 6), count(100));
    expect([shop.order('A').state, shop.stock()]).toEqual(['ready', 94]);
    expect(shop.undo().order('A')).toMatchObject({ state: 'open', good: 0, missing: 0 });
    const redo = shop.undo().lastActivity();
    expect(shop.stock()).toBe(94);
    shop.do({ type: 'order.deliver', id: 'A' });
    expect(shop.refusal({ type: 'activity.undo', id: redo })).toMatchObject({ code: 'changedSince' });
  });

  it('replaces the rejected parts of an archived job within its order', () => {
    const shop = new OrderShop().do(product(), lids('A', 3)).printPlates(J1).archiveJobs().do(reject(J1, 3));
    expect(shop.order('A')).toMatchObject({ state: 'open', good: 1, openJobs: [{ parts: 2, order: 'A' }] });
    expect([shop.stock(), shop.openJobs().length]).toEqual([0, 1]);
    expect([shop.undo().order('A').state, shop.stock(), shop.openJobs()]).toEqual(['ready', 1, []]);
  });
});

describe('a minimum stock', () => {
  const stocked = (minimumStock: number) => new OrderShop().do(product({ minimumStock }));

  it('has one job of the lowest priority, which follows the stock and the products', () => {
    const shop = stocked(8);
    const wanted = () => shop.openJobs().flatMap(({ order, parts }) => (order === null ? parts : []));
    expect(shop.openJobs()).toMatchObject([{ priority: -9, part: PART, order: null, parts: 8 }]);
    shop.do(product({ id: 'two', sku: 'TWO', minimumStock: 1, parts: [{ fileId: LID, quantity: 2 }] }));
    expect(wanted()).toEqual([10]);
    shop.do(count(7));
    expect(wanted()).toEqual([3]);
    shop.do(lids('A', 9));
    expect(wanted()).toEqual([10]);
    shop.do({ type: 'product.edit', id: 'PD', minimumStock: 1 });
    expect(wanted()).toEqual([3]);
    shop.do({ type: 'product.retire', id: 'PD' }, { type: 'product.retire', id: 'two' });
    expect(wanted()).toEqual([]);
    shop.undo();
    expect(wanted()).toEqual([2]);
  });

  it('is made up again when its parts go to a waiting order', () => {
    const shop = stocked(4).do(lids('A', 4)).printPlates(J1);
    expect(shop.order('A').state).toBe('ready');
    expect(shop.openJobs()).toMatchObject([{ order: null, parts: 8, goodParts: 4 }]);
  });

  it('leaves a cancelled job alone until the stock falls', () => {
    const shop = stocked(8).printPlates(J1).do({ type: 'job.cancel', id: J1 });
    expect(shop.do({ type: 'part.edit', id: PART, name: 'Lid' }).openJobs()).toEqual([]);
    expect(shop.do(lids('A', 1)).openJobs()).toMatchObject([{ parts: 5 }]);
  });

  it('moves to a file that was sliced again, and frees the old one', () => {
    const shop = stocked(8).do(count(2), file('new'));
    shop.do({ type: 'part.setPlate', id: PART, fileId: fileId('new'), replaces: { fileId: LID } });
    shop.do({ type: 'file.delete', id: LID });
    expect(shop.openJobs()).toMatchObject([{ fileId: fileId('new'), parts: 6 }]);
  });
});

describe('a product in several colours', () => {
  const colours = ['Black', 'Red'];
  const line = (colour: string, quantity = 1, sku = 'LID') => ({ sku, colour, quantity });
  const queued = (shop: OrderShop) => shop.openJobs().map(({ colour, parts }) => `${parts} ${colour}`);
  const countIn = (colour: string, stock: number) => ({ ...count(stock), colour });

  it('keeps a minimum of each', () => {
    const shop = new OrderShop().do(product({ colours, minimumStock: 4 }));
    expect(queued(shop)).toEqual(['4 Black', '4 Red']);
    expect(queued(shop.printPlates(J1).do(countIn('red', 1)))).toEqual(['3 Red']);
    expect(queued(shop.do(order('A', [line('Black', 2)])))).toEqual(['3 Red', '2 Black']);
    expect(queued(shop.do({ type: 'product.edit', id: 'PD', colours: ['Black'] }))).toEqual(['2 Black']);
    expect(shop.stockByColour()).toEqual({ 'PLA/black': 2, 'PLA/red': 1 });
  });

  it('counts a print for the minimum of the colour that it really has', () => {
    const shop = new OrderShop().do(product({ colours, minimumStock: 4 })).printPlates(J2);
    expect([queued(shop), shop.stockByColour()]).toEqual([['4 Red'], { 'PLA/black': 4 }]);
  });

  it('gives a line its colour once its SKU is known, except in a part that has its own', () => {
    const shop = new OrderShop().do(order('A', [line('Red', 2, 'KIT')]));
    const parts = [
      { fileId: LID, quantity: 1 },
      { fileId: BOX, quantity: 3, colour: 'White' },
    ];
    expect(queued(shop.do(product({ sku: 'KIT', colours, parts })))).toEqual(['2 Red', '6 White']);
  });

  it('colours a part, but not its supports', () => {
    const filaments = [
      { tool: 0, material: 'PVA', colourHex: '#ffffff', weightMg: 5_000, lengthMm: null },
      { tool: 1, material: 'PLA', colourHex: '#000000', weightMg: 50_000, lengthMm: null },
    ];
    const shop = new OrderShop().do(file('vase', { plates: [plate({ filaments })] }));
    shop.do(
      product({ colours, parts: [{ fileId: fileId('vase'), quantity: 1 }] }),
      order('A', [line('Red')]),
    );
    expect(shop.job(J1).materials).toMatchObject([
      { colour: '#ffffff' },
      { colour: 'Red', colourRequired: true },
    ]);
    shop.do({ ...countIn('Black', 1), id: 'PT-0003' });
    expect(shop.order('A').state).toBe('open');
    expect(shop.do({ ...countIn('Red', 1), id: 'PT-0003' }).order('A').state).toBe('ready');
  });

  it('keeps a colour that is changed while the SKU is unknown', () => {
    const shop = new OrderShop().do(order('A', [line('Red', 2)]));
    shop.do({ type: 'order.edit', id: 'A', lines: [{ id: 1, quantity: 2, colour: 'Blue' }] });
    expect(queued(shop.do(product({ colours })))).toEqual(['2 Blue']);
  });

  it("swaps a line's parts when its colour is edited, and keeps its price", () => {
    const shop = new OrderShop().do(product({ colours }), countIn('Black', 2), countIn('Red', 1));
    shop.do(order('A', [{ ...line('Black', 2), priceCents: 300 }]));
    shop.do({ type: 'order.edit', id: 'A', lines: [{ id: 1, quantity: 2, colour: 'Red' }] });
    expect([queued(shop), shop.stockByColour()]).toEqual([['1 Red'], { 'PLA/black': 2 }]);
    expect(shop.order('A').price.cents).toBe(600);
    expect([shop.undo().order('A').state, shop.stockByColour()]).toEqual(['ready', { 'PLA/red': 1 }]);
  });

  it('lets a line without a colour wait for a person', () => {
    const shop = new OrderShop().do(product({ colours: ['Red', 'Blue'] }), lids('A', 1));
    expect(queued(shop)).toEqual([]);
    shop.do({ type: 'order.edit', id: 'A', lines: [{ id: 1, quantity: 1, colour: 'Blue' }] });
    expect(queued(shop)).toEqual(['1 Blue']);
  });
});

describe('a SKU', () => {
  it('waits in every order until a product has it', () => {
    const lines = [
      { sku: 'Kit', quantity: 2 },
      { fileId: BOX, quantity: 1 },
    ];
    const shop = new OrderShop().do(order('A', lines), order('B', [{ sku: 'KIT-OLD', quantity: 1 }]));
    expect(shop.printPlates(J1).order('A')).toMatchObject({ state: 'open', unknownSkus: ['Kit'] });
    const parts = [
      { fileId: LID, quantity: 3, colour: 'Red' },
      { fileId: BOX, quantity: 1 },
    ];
    shop.do(product({ sku: 'KIT', parts }));
    expect(shop.order('A')).toMatchObject({
      unknownSkus: [],
      wanted: 9,
      missing: 0,
      price: { cents: 1_000 },
    });
    expect(shop.job(J2).materials).toMatchObject([{ colour: 'Red', colourRequired: true }]);
    expect(shop.do({ type: 'product.edit', id: 'PD', aliases: ['kit-old'] }).order('B').wanted).toBe(4);
  });

  it('waits again if the wrong product was given it, and that is undone', () => {
    const shop = new OrderShop().do(product(), count(1), order('A', [{ sku: 'CAP', quantity: 3 }]));
    shop.do({ type: 'product.edit', id: 'PD', aliases: ['CAP'] }).undo();
    expect(shop.order('A')).toMatchObject({ unknownSkus: ['CAP'], wanted: 0, price: { cents: null } });
    expect([shop.stock(), shop.openJobs()]).toEqual([1, []]);
    expect(shop.undo().order('A')).toMatchObject({ wanted: 3, good: 1, missing: 0 });
  });

  it('belongs to one live product, which keeps its files', () => {
    const shop = new OrderShop().do(product({ aliases: ['Cap'] }));
    expect(shop.refusal(product({ id: 'X', sku: 'cap' }))).toMatchObject({ code: 'duplicateSku' });
    expect(shop.refusal({ type: 'file.delete', id: LID })).toMatchObject({ code: 'fileNeeded' });
    shop.do({ type: 'product.retire', id: 'PD' }, { type: 'product.restore', id: 'PD' });
    expect(shop.refusal({ type: 'file.delete', id: LID })).toMatchObject({ code: 'fileNeeded' });
    shop.do({ type: 'product.retire', id: 'PD' }, { type: 'file.delete', id: LID });
    expect(shop.refusal({ type: 'product.restore', id: 'PD' })).toMatchObject({ code: 'partFileDeleted' });
  });
});

describe('cost', () => {
  const rates = { type: 'settings.edit', hourlyRateCents: 100, powerWatts: 0 } as const;
  const known = (cents: number) => ({ cents, complete: true });

  it('counts failed prints, survives archiving and follows corrections', () => {
    const shop = new OrderShop().do(rates, order('A', [{ fileId: LID, quantity: 8, priceCents: 200 }]));
    expect(shop.order('A')).toMatchObject({ cost: known(0), expectedCost: known(600), margin: known(1_000) });
    shop.start(J1).do({ type: 'job.fail', id: J1, usedMg: 50_000 }).printPlates(J1, 2);
    expect(shop.archiveJobs().order('A')).toMatchObject({ cost: known(800), margin: known(800) });
    shop.do({ type: 'print.correct', id: 'P-0001', usage: [{ usedMg: 10_000 }] });
    expect(shop.order('A').cost).toEqual(known(720));
    expect(shop.undo().order('A').cost).toEqual(known(800));
  });

  it('follows spares into stock and on to the next order', () => {
    const shop = new OrderShop().do(rates, product(), lids('A', 1));
    expect(shop.order('A').expectedCost).toEqual(known(75));
    shop.printPlates(J1).do(lids('B', 2));
    expect([shop.order('A').cost, shop.order('B').cost]).toEqual([known(75), known(150)]);
  });

  it('is unknown, not zero, until there is a price', () => {
    const unknown = { cents: null, complete: false };
    const shop = new OrderShop({}).do(
      product(),
      count(1),
      lids('A', 1),
      order('B', [{ fileId: BOX, quantity: 1 }]),
    );
    expect(shop.order('A')).toMatchObject({ cost: unknown, margin: unknown });
    expect(shop.printPlates(J1).order('B')).toMatchObject({ cost: unknown, price: unknown });
    expect(shop.do(rates).order('B').cost).toEqual({ cents: 100, complete: false });
    expect(shop.do({ type: 'spool.edit', id: 'S1', priceCents: 20_000 }).order('B').cost).toEqual(known(300));
  });
});

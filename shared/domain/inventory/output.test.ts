/** Orders and stock count only what was really made. */
import { describe, expect, it } from 'vitest';
import type { CommandInput, InternalCommand } from '../commands.ts';
import { stockKey } from '../parts/stock.ts';
import { clearPlate, connect, reportsOf, tray } from '../testing/connected.ts';
import { dispatch } from '../testing/dispatch.ts';
import { file, fileId, plate } from '../testing/files.ts';
import { BOX, LID, order, OrderShop, product } from '../testing/orders.ts';
import { plateFile } from '../testing/parts.ts';
import { sentBy, token } from '../testing/people.ts';
import { spool } from '../testing/shop-fixture.ts';
import { waitingCopies } from '../jobs/schema.ts';

const J1 = 'J-0001';
const P1 = 'P-0001';
const PART = 'PT-0001';
const PINK = { spool: 'pink' };
const accept = { type: 'print.accept', id: P1 } as const;
const deliver = (id = 'O') => ({ type: 'order.deliver', id }) as const;
const correct = (spool: string | null): CommandInput => ({
  type: 'print.correct',
  id: P1,
  usage: [{ spool }],
});
const lids = (quantity: number, colour?: string, id = 'O') => order(id, [{ sku: 'LID', quantity, colour }]);

const newShop = () =>
  new OrderShop().do(
    spool('pink', {}, { colour: 'Pink' }),
    spool('white', {}, { colour: 'White' }),
    spool('galaxy', {}, { colour: 'Galaxy Black' }),
    spool('petg', {}, { material: 'PETG' }),
    product(),
  );
const ordered = (quantity: number) => newShop().do(lids(quantity));

/** What order `O` has, what is in stock, and how many plates wait. */
function books(shop: OrderShop, part = PART) {
  const held = shop.order('O').items.flatMap((item) => [...item.allocated, ...item.shipped]);
  return {
    order: Object.fromEntries(held.map((entry) => [stockKey(entry), entry.quantity])),
    stock: shop.stockByColour(part),
    waiting: shop.openJobs().reduce((sum, job) => sum + waitingCopies(job), 0),
  };
}
const BLACK_ORDER = { order: { 'PLA/black': 4 }, stock: {}, waiting: 0 };
const PINK_ORDER = { order: { 'PLA/pink': 4 }, stock: {}, waiting: 0 };
const PINK_STOCK = { order: {}, stock: { 'PLA/pink': 4 }, waiting: 1 };
const RUNNING = { order: {}, stock: {}, waiting: 0 };
const REPRINTING = { ...RUNNING, waiting: 1 };

describe('a start in another filament', () => {
  it('fills neither a minimum stock nor an order in the colour of the file', () => {
    const shop = newShop().do(
      product({ id: 'B', sku: 'BOX', minimumStock: 3, parts: [{ fileId: BOX, quantity: 1 }] }),
    );
    shop.printPlates(J1, 3, PINK).do(order('O', [{ sku: 'BOX', quantity: 3 }]));
    expect(shop.order('O')).toMatchObject({ state: 'open', good: 0 });
    expect(books(shop, 'PT-0002')).toEqual({ order: {}, stock: { 'PLA/pink': 3 }, waiting: 6 });
    shop.do(order('pink', [{ sku: 'BOX', quantity: 3, colour: 'pink' }]));
    expect(shop.order('pink').state).toBe('ready');
  });

  it('puts a similar material into its own stock, and refuses another polymer', () => {
    const shop = ordered(4).do(spool('carbon', {}, { material: 'PLA-CF' }));
    expect(() => shop.start(J1, { spool: 'petg' })).toThrow('doesNotFit');
    shop.printPlates(J1, 1, { spool: 'carbon' });
    expect(books(shop)).toEqual({ order: {}, stock: { 'PLA-CF/black': 4 }, waiting: 1 });
  });

  it.each([
    ['Black', BLACK_ORDER],
    ['Pink', PINK_STOCK],
  ])('credits the colour of a slot without a spool: %s', (colour, expected) => {
    const shop = ordered(4).do({
      type: 'printer.setFilament',
      id: 'P1',
      filament: { material: 'PLA', colour },
    });
    shop.do({ type: 'job.start', id: J1, printer: 'P1', spools: [{ tool: 0, slot: 1 }], anyway: true });
    expect(books(shop.finish(J1))).toEqual(expected);
  });

  it('is undone step by step', () => {
    const shop = ordered(4).start(J1, PINK);
    const start = shop.lastActivity();
    expect(books(shop)).toEqual(REPRINTING);
    const end = shop.do({ type: 'job.finish', id: J1 }).lastActivity();
    expect(books(shop.clear())).toEqual(PINK_STOCK);
    expect(books(shop.undo().undo(end))).toEqual(REPRINTING);
    expect(shop.undo(start).openJobs()).toMatchObject([{ copies: 1, running: 0, colour: '#000000' }]);
  });

  it('counts if the person accepts it, and does not turn the rest of the order pink', () => {
    const shop = ordered(8).printPlates(J1, 1, { ...PINK, acceptParts: true });
    expect(books(shop)).toEqual({ ...PINK_ORDER, waiting: 1 });
    expect(shop.job(J1).materials).toMatchObject([{ colour: '#000000', colourRequired: true }]);
  });

  it.each(['job.finish', 'job.fail'] as const)(
    'needs no reprint once the order is cancelled (%s)',
    (type) => {
      const shop = ordered(4).start(J1, PINK).do({ type: 'order.cancel', id: 'O' });
      expect(shop.job(J1)).toMatchObject({ copies: 1, running: 1 });
      expect([shop.do({ type, id: J1 }).clear().openJobs(), shop.stock()]).toEqual([
        [],
        type === 'job.fail' ? 0 : 4,
      ]);
    },
  );

  it('is judged by every colour of a plate, but not by its supports', () => {
    const filament = (tool: number, material: string, colourHex: string, weightMg: number) => ({
      tool,
      material,
      colourHex,
      weightMg,
      lengthMm: null,
    });
    const filaments = [
      filament(0, 'PLA', '#000000', 50_000),
      filament(1, 'PLA', '#ffffff', 20_000),
      filament(2, 'PETG', '#ffffff', 5_000),
    ];
    const print = (second: string) => {
      const shop = newShop().do(file('sign', { plates: [plate({ filaments })] }));
      shop.do(
        { type: 'printer.edit', id: 'P1', slots: 3 },
        order('O', [{ fileId: fileId('sign'), quantity: 1 }]),
      );
      const spools = [second, 'petg'].map((id, n) => ({ tool: n + 1, spool: id }));
      return books(shop.printPlates(J1, 1, { spools }), 'PT-0003');
    };
    expect(print('pink')).toEqual({ order: {}, stock: { 'PLA/black/pink': 1 }, waiting: 1 });
    expect(print('white')).toEqual({ order: { 'PLA/black/white': 1 }, stock: {}, waiting: 0 });
  });
});

describe('accepting a substitute', () => {
  it('works while it prints and afterwards, and can be undone', () => {
    const shop = ordered(4).start(J1, PINK);
    expect(books(shop.do(accept))).toEqual(RUNNING);
    expect(books(shop.undo())).toEqual(REPRINTING);
    expect(books(shop.finish(J1).do(accept))).toEqual(PINK_ORDER);
    expect(books(shop.undo())).toEqual(PINK_STOCK);
    expect(books(shop.undo())).toEqual(PINK_ORDER);
  });

  it('cannot be undone once the parts are delivered', () => {
    const shop = ordered(4).printPlates(J1, 1, PINK).do(accept);
    const id = shop.lastActivity();
    expect(shop.do(deliver()).refusal({ type: 'activity.undo', id })).toMatchObject({ code: 'changedSince' });
  });

  it('does not count the parts that have been sold since', () => {
    const shop = ordered(4)
      .printPlates(J1, 1, PINK)
      .do(lids(3, 'Pink', 'other'), deliver('other'), accept);
    expect(books(shop)).toEqual({ order: { 'PLA/pink': 1 }, stock: {}, waiting: 1 });
  });

  it('leaves an order the right parts that it has', () => {
    const shop = ordered(4).printPlates(J1, 1, PINK).printPlates(J1).do(accept);
    expect(books(shop)).toEqual({ ...BLACK_ORDER, stock: { 'PLA/pink': 4 } });
  });

  it('works for an archived job, whose accepted parts can be rejected', () => {
    const shop = ordered(4).printPlates(J1, 1, PINK).do({ type: 'job.cancel', id: J1 }).archiveJobs();
    expect(books(shop.do(accept))).toEqual(PINK_ORDER);
    expect(books(shop.undo())).toEqual({ ...PINK_STOCK, waiting: 0 });
    const done = ordered(4).printPlates(J1, 1, PINK).do(accept).archiveJobs();
    done.do({ type: 'job.reject', id: J1, parts: 1, reason: 'Warped' });
    expect(books(done)).toEqual({ order: { 'PLA/pink': 3 }, stock: {}, waiting: 1 });
    expect(books(done.undo())).toEqual(PINK_ORDER);
  });
});

describe('a spool that is corrected', () => {
  it.each([false, true])('moves the parts to their real colour, and back (archived: %s)', (isArchived) => {
    const shop = ordered(4).printPlates(J1);
    if (isArchived) shop.archiveJobs();
    expect(books(shop.do(correct('pink')))).toEqual(PINK_STOCK);
    expect(books(shop.undo())).toEqual(BLACK_ORDER);
    expect(books(shop.undo())).toEqual(PINK_STOCK);
    expect(books(shop.do(correct(null)))).toEqual(PINK_STOCK);
    expect(books(shop.do(correct('S1')))).toEqual(BLACK_ORDER);
  });

  it('leaves an acceptance alone, unless the colour changes', () => {
    const shop = ordered(4)
      .printPlates(J1, 1, PINK)
      .do(accept, spool('pink2', {}, { colour: 'Pink', maker: 'B' }));
    expect(books(shop.do(correct('pink2')))).toEqual(PINK_ORDER);
    expect(books(shop.do(correct('white'))).stock).toEqual({ 'PLA/white': 4 });
    expect(books(shop.undo())).toEqual(PINK_ORDER);
  });

  it('does not bring delivered parts back into stock', () => {
    const shop = ordered(3).printPlates(J1).do(deliver(), correct('pink'));
    expect(books(shop)).toEqual({ order: { 'PLA/black': 3 }, stock: { 'PLA/pink': 1 }, waiting: 0 });
    expect(shop.order('O').state).toBe('delivered');
    const stocked = newShop().do({ type: 'product.edit', id: 'PD', minimumStock: 4 }).printPlates(J1);
    expect(stocked.do(lids(3), deliver(), correct('pink')).stockByColour()).toEqual({ 'PLA/pink': 1 });
  });

  it('is judged by the order, although an assigned spool lifts the colour of the job', () => {
    const shop = ordered(4).do({ type: 'job.edit', id: J1, spool: 'S1' }).printPlates(J1);
    expect(books(shop.do(correct('pink')))).toEqual(PINK_STOCK);
  });
});

describe('a spool that is changed in mid-print', () => {
  const changed = (to: string, usedMg = 50_000, from = 'S1') =>
    ordered(4)
      .start(J1, { spool: from })
      .do({ type: 'job.changeSpool', id: J1, spool: to, usedMg, anyway: true });
  const finished = (shop: OrderShop) => books(shop.finish(J1));

  it.each([
    ['pink', 'PLA/black/pink'],
    ['petg', 'PETG/black'],
  ])('to %s makes parts that the order did not ask for', (to, key) => {
    expect(books(changed(to))).toEqual(REPRINTING);
    expect(finished(changed(to))).toEqual({ order: {}, stock: { [key]: 4 }, waiting: 1 });
    expect(finished(changed(to).undo())).toEqual(BLACK_ORDER);
  });

  it('is no matter if it is black too, or if the wrong one had printed nothing', () => {
    expect(finished(changed('galaxy'))).toMatchObject({ stock: {}, waiting: 0 });
    expect(finished(changed('S1', 0, 'pink'))).toEqual(BLACK_ORDER);
  });
});

describe('a connected printer', () => {
  const owner = (shop: OrderShop) => reportsOf(shop, 'P1');
  function connected(loaded: string | null, colourHex: string | null = null): OrderShop {
    const shop = ordered(4).do(connect('P1'));
    if (loaded !== null) shop.do({ type: 'spool.move', id: loaded, printer: 'P1', slot: 1 });
    if (colourHex !== null)
      shop.do(owner(shop).machine({ trays: [tray(1, { material: 'PLA', colourHex })] }));
    return shop;
  }
  function start(shop: OrderShop, command?: CommandInput | InternalCommand): OrderShop {
    shop.do(command ?? { type: 'job.start', id: J1, printer: 'P1', cleared: true, anyway: true });
    for (const state of ['starting', 'printing'] as const) shop.do(owner(shop).advance(state));
    return shop;
  }
  const finish = (shop: OrderShop, more = {}) => shop.do(owner(shop).end('done', more)).clear();

  it('is believed about a slot that has no spool record', () => {
    const shop = finish(start(connected(null, '#ff69b4')));
    const pink = { order: {}, stock: { 'PLA/#ff69b4': 4 }, waiting: 1 };
    expect(books(shop)).toEqual(pink);
    expect(books(shop.do(correct('S1')))).toEqual(BLACK_ORDER);
    expect(books(shop.undo())).toEqual(pink);
  });

  it('makes what was asked for from a spool that suits only by the colour of its tray', () => {
    const filaments = [{ tool: 0, material: 'PLA', colourHex: '#0acc38', weightMg: 50_000, lengthMm: null }];
    const shop = new OrderShop().do(file('leaf', { plates: [plate({ filaments })] }), connect('P1'));
    shop.do(
      spool('olive', {}, { colour: 'Forest Green', hex: '#2f7d46' }),
      owner(shop).machine({ trays: [tray(1, { material: 'PLA', colourHex: '#0acc38' })] }),
    );
    shop.do(
      { type: 'spool.link', id: 'olive', printer: 'P1' },
      product({ minimumStock: 1, parts: [{ fileId: fileId('leaf'), quantity: 1 }] }),
    );
    finish(start(shop, { type: 'job.start', id: J1, printer: 'P1', cleared: true }));
    expect([shop.stockByColour('PT-0003'), shop.openJobs()]).toEqual([{ 'PLA/#0acc38': 1 }, []]);
  });

  it('follows a spool that is linked during the print', () => {
    const shop = connected(null);
    start(shop.do(owner(shop).machine({ trays: [tray(1, { loaded: true })] })));
    expect(books(shop)).toEqual(RUNNING);
    expect(books(shop.do({ type: 'spool.link', id: 'pink', printer: 'P1' }))).toEqual(REPRINTING);
    expect(books(shop.undo())).toEqual(RUNNING);
    expect(books(finish(shop.undo()))).toEqual(PINK_STOCK);
  });

  it('does not print again by itself if it has fed from another spool than it was told to', () => {
    const shop = connected('S1').do({ type: 'printer.edit', id: 'P1', autoDispatch: true });
    start(shop.do(clearPlate(shop, 'P1')), dispatch(shop, J1));
    const usage = [{ tool: 0, slot: 1, spool: 'pink', usedMg: 100_000, source: 'measured' }];
    finish(shop, { reading: { usage, duration: null, skippedParts: 0 } });
    expect([books(shop), shop.job(J1).held]).toEqual([PINK_STOCK, true]);
  });

  describe('with an outside print', () => {
    const assign = (job: string | null = J1) => ({ type: 'print.assign', id: P1, job }) as const;
    const details = (id: string | null) => ({
      details: { weights: [], estimateSeconds: null, parts: 1, fileId: id, plateIndex: id && 1 },
    });
    const begin = (shop: OrderShop) => shop.advance(60_000).do(owner(shop).run(true)).advance(60_000);
    const end = (shop: OrderShop, id: string | null = null) =>
      shop.do(owner(shop).run(false, { outcome: 'done', filamentUsedMm: 33_500, ...details(id) })).clear();

    it('counts its colour while it is assigned', () => {
      const shop = end(begin(connected('pink')));
      expect(books(shop.do(assign()))).toEqual(PINK_STOCK);
      expect(books(shop.undo())).toEqual(REPRINTING);
      expect(books(shop.undo().do(accept))).toEqual(PINK_ORDER);
      expect(books(shop.do(assign(null)))).toEqual(REPRINTING);
      expect(shop.print(P1)).toMatchObject({ madeOf: null, substitute: false });
      expect(books(shop.undo())).toEqual(PINK_ORDER);
    });

    it('learns its colour when it ends', () => {
      expect(books(end(begin(connected('pink')).do(assign())))).toEqual(PINK_STOCK);
    });

    it("counts the quantity of its own plate, not of the job's", () => {
      const withSix = () =>
        connected('S1').do(plateFile('six', { quantity: 6, model: 'K1C' }), {
          type: 'part.setPlate',
          id: PART,
          fileId: fileId('six'),
        });
      const six = { ...BLACK_ORDER, stock: { 'PLA/black': 2 } };
      expect(books(end(begin(withSix()), fileId('six')).do(assign()))).toEqual(six);
      expect(books(end(begin(withSix()).do(assign()), fileId('six')))).toEqual(six);
    });

    it("does not count another part's plate", () => {
      expect(end(begin(connected('S1')), BOX).refusal(assign())).toMatchObject({ code: 'otherPart' });
      const shop = end(begin(connected('S1')).do(assign()), BOX);
      expect([books(shop), shop.stock('PT-0002')]).toEqual([REPRINTING, 1]);
      expect(shop.refusal(accept)).toMatchObject({ code: 'otherPart' });
    });

    it('still counts when its file is copied into the library', () => {
      const shop = end(begin(connected('S1'))).do(assign(), file('own'));
      shop.do({ type: 'print.linkFile', print: P1, fileId: fileId('own'), plateIndex: 1 });
      expect(books(shop)).toEqual(BLACK_ORDER);
    });
  });
});

describe("an edit of an order's job", () => {
  const edit = (fields: object): CommandInput => ({ type: 'job.edit', id: J1, ...fields });
  const withPlates = () => {
    const red = [{ tool: 0, material: 'PLA', colourHex: '#ff0000', weightMg: 50_000, lengthMm: null }];
    const shop = newShop().do(token('Store', 'submitter'), plateFile('petg', { material: 'PETG' }));
    shop.do(file('red', { plates: [plate({ filaments: red })] }));
    for (const name of ['petg', 'red']) shop.do({ type: 'part.setPlate', id: PART, fileId: fileId(name) });
    return sentBy({ id: 'T-0001' }, shop)
      .as({ kind: 'token', id: 'T-0001' })
      .do(order('O', [{ part: PART, quantity: 4 }]));
  };
  const material = (fields: object) => ({ material: 'PLA', weightMg: 100_000, ...fields });
  const OTHER_THINGS = [
    { fileId: BOX },
    { fileId: BOX, partsPerPlate: 500 },
    { fileId: BOX, part: 'PT-0002' },
    { part: 'PT-0002' },
    { partsPerPlate: 500 },
    { fileId: fileId('petg') },
    { material: 'PETG' },
    { colour: 'Pink' },
    { spool: 'pink' },
    { spool: 'petg', anyColour: true },
    { materials: [material({ colour: 'Pink' })] },
    { materials: [material({}), material({ colour: 'Pink' })] },
    { parts: 500 },
    { parts: null, copies: 500 },
  ];
  const ALLOWED = [
    { spool: 'S1' },
    { spool: 'S1', material: null, colour: null },
    { colour: 'Black' },
    { anyColour: true },
    { anyColour: true, spool: 'pink' },
    { fileId: fileId('red') },
    { printerModel: 'MK4' },
    { weightMg: 90_000 },
  ];

  it.each(OTHER_THINGS)('cannot make it print something else: %j', (fields) => {
    const shop = withPlates();
    expect([shop.try(edit(fields)).ok, shop.as().try(edit(fields)).ok]).toEqual([false, false]);
  });

  it.each(ALLOWED)('is for an operator only: %j', (fields) => {
    const shop = withPlates();
    expect(shop.refusal(edit(fields))).toMatchObject({ code: 'spool' in fields ? 'notYours' : 'forbidden' });
    expect(shop.as().refusal(edit(fields))).toBe('accepted');
  });

  it('cannot fill fourteen orders with one plate', () => {
    const shop = new OrderShop().do(
      token('Store', 'submitter'),
      { type: 'settings.edit', approvalRequired: false },
      product({ parts: [{ fileId: BOX, quantity: 1 }] }),
    );
    sentBy({ id: 'T-0001' }, shop).as({ kind: 'token', id: 'T-0001' });
    for (let n = 0; n < 14; n += 1) shop.do(order(`O${n}`, [{ fileId: BOX, quantity: 1 }]));
    shop.try(edit({ fileId: LID, partsPerPlate: 500 }));
    shop.try({ type: 'part.setPlate', id: 'PT-0002', fileId: BOX, quantity: 500 });
    shop.try({ type: 'part.setPlate', id: 'PT-0002', fileId: LID });
    shop.try({ type: 'job.create', fileId: BOX, partsPerPlate: 500 });
    shop.as().printPlates(J1);
    const ready = [...shop.orders.values()].filter(({ state }) => state === 'ready');
    expect([ready.length, shop.stock('PT-0002'), shop.print(P1).fileId]).toEqual([1, 0, BOX]);
  });

  it('cannot get there by an undo', () => {
    const shop = ordered(4).do(edit({ anyColour: true }));
    const id = shop.lastActivity();
    shop.do(edit({ spool: 'pink' }));
    expect(shop.refusal({ type: 'activity.undo', id })).toMatchObject({ code: 'changedSince' });
    expect(shop.refusal(edit({ anyColour: false }))).toMatchObject({ code: 'ownedFilament' });
  });

  it('lets its submitter change what does not decide the parts', () => {
    expect(withPlates().refusal(edit({ note: 'Call', parts: 4, fileId: LID, partsPerPlate: 4 }))).toBe(
      'accepted',
    );
  });

  it('cannot get there in two steps', () => {
    const shop = ordered(4).do(edit({ spool: 'S1' }));
    expect(shop.refusal(edit({ spool: 'pink' }))).toMatchObject({ code: 'ownedFilament' });
    shop.do(edit({ colour: 'Pink' }));
    expect(shop.refusal(edit({ spool: null }))).toMatchObject({ code: 'ownedFilament' });
  });

  it('counts any colour once an operator has allowed it', () => {
    expect(
      books(
        ordered(4)
          .do(edit({ anyColour: true }))
          .printPlates(J1, 1, PINK),
      ),
    ).toEqual(PINK_ORDER);
  });

  it('does not count a duplicate, whatever that is made to print', () => {
    const shop = ordered(4).do(
      { type: 'job.repeat', job: J1 },
      { type: 'job.edit', id: 'J-0002', colour: 'Pink' },
    );
    expect(books(shop.printPlates('J-0002', 1, PINK))).toEqual(REPRINTING);
  });

  it('cannot set the quantity of a plate that has been deleted', () => {
    const shop = new OrderShop().do(order('O', [{ fileId: LID, quantity: 4 }])).printPlates(J1);
    shop.do(
      deliver(),
      { type: 'file.delete', id: LID },
      { type: 'order.reject', id: 'O', parts: 4, reason: 'Returned' },
    );
    expect(shop.try(edit({ partsPerPlate: 500 })).ok).toBe(false);
  });
});

describe('a change to a part', () => {
  const merge = (): CommandInput => ({ type: 'part.merge', id: 'PT-0002', parts: [PART] });

  it('leaves finished prints as they were when a quantity changes', () => {
    const shop = ordered(12)
      .printPlates(J1)
      .do({ type: 'part.setPlate', id: PART, fileId: LID, quantity: 2 });
    expect(books(shop)).toEqual({ ...BLACK_ORDER, waiting: 4 });
    shop.do({ type: 'print.correct', id: P1, usage: [{ usedMg: 90_000 }] }, correct('galaxy'));
    expect([shop.print(P1).parts, shop.order('O').good]).toEqual([4, 4]);
  });

  it('gives a plate that is split off while it prints to its new part', () => {
    const shop = new OrderShop().do({ type: 'part.merge', id: PART, parts: ['PT-0002'] });
    shop.do(order('O', [{ part: PART, quantity: 1 }])).start(J1);
    expect(shop.print(P1).fileId).toBe(BOX);
    shop.do({ type: 'part.create', id: 'box', name: 'Box', plates: [{ fileId: BOX }] });
    shop.finish(J1);
    expect([books(shop), shop.stock('box')]).toEqual([REPRINTING, 1]);
  });

  it.each([false, true])('reaches an order that is reopened later (archived: %s)', (isArchived) => {
    const shop = ordered(4).do({ type: 'order.cancel', id: 'O' });
    const cancellation = shop.lastActivity();
    if (isArchived) shop.archiveJobs();
    shop.do(merge()).undo(cancellation).do({ type: 'part.count', id: 'PT-0002', stock: 4 });
    expect(shop.order('O')).toMatchObject({ state: 'ready', items: [{ part: 'PT-0002' }] });
  });

  it('prints the right plate for a delivered order after a merge is undone', () => {
    const shop = ordered(4).printPlates(J1).do(deliver(), merge()).undo();
    shop.do({ type: 'order.reject', id: 'O', parts: 4, reason: 'Returned' });
    expect(shop.openJobs()).toMatchObject([{ part: PART, fileId: LID }]);
  });
});

import { beforeEach, describe, expect, it } from 'vitest';
import { type CommandInput, CommandSchema } from '../domain/commands.ts';
import { summariseOrder } from '../domain/costing/summary.ts';
import { drain } from '../domain/steps.ts';
import { file, fileId, plate } from '../domain/testing/files.ts';
import { printer, ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { DAY_MS, HOUR_MS } from '../lib/time.ts';
import type { Forecast } from './forecast.ts';
import { simulate } from './simulation.ts';
import { formatOrderObstacle } from './messages.ts';
import { estimateOrder, type OrderChange, priceTrial } from './order-estimate.ts';
import { orderOutlook } from './order-outlook.ts';

const MONDAY = Date.UTC(2030, 0, 7, 9);
const G = 1_000;
let shop: ShopFixture;
let now: number;

/** When the last of so many one-hour plates ends on one printer. */
const afterPlates = (count: number) => now + count * HOUR_MS + (count - 1) * 600_000;
const input = () => ({ shop, statuses: new Map(), now });
const hooks = (quantity: number, fields: object = {}) => ({ fileId: fileId('hook'), quantity, ...fields });
const order = (id: string, lines: readonly object[], fields: object = {}) =>
  ({ type: 'order.create', id, customer: id, lines, ...fields }) as CommandInput;
const saved = (id: string) => shop.orders.get(id)!;
const jobOf = (id: string, item = 0) => saved(id).items[item]!.jobs[0]!;
const outlook = (id: string) => orderOutlook(shop, saved(id), { ...drain(simulate(input())), now })!;
const obstacle = (id: string) => formatOrderObstacle(ENGLISH, outlook(id).obstacle!);

const tryEstimate = (command: CommandInput, baseline?: Forecast['jobs']) =>
  priceTrial(
    shop,
    drain(estimateOrder({ ...input(), shop, baseline }, CommandSchema.parse(command) as OrderChange)),
  );

/** Estimates the command, then runs it and checks that the saved order shows the same. */
function estimateAndSave(command: CommandInput) {
  const estimate = tryEstimate(command);
  if (!estimate.ok) throw new Error(estimate.refusal.code);
  expect(tryEstimate(command, drain(simulate(input())).jobs)).toEqual(estimate);
  shop.do(command);
  const { id } = estimate.order;
  const { expectedCost, margin, good } = summariseOrder(shop, saved(id));
  expect(estimate.outlook).toEqual(outlook(id));
  expect(estimate.summary).toMatchObject({ expectedCost, margin, good });
  return estimate;
}

beforeEach(() => {
  shop = new ShopFixture().advance(MONDAY);
  shop.do(
    { type: 'settings.edit', staffedHours: [] },
    printer('P1'),
    spool('S1', { printer: 'P1' }, { priceCents: 2_000, netMg: 1_000 * G }),
    file('hook'),
    file('untimed', { plates: [plate({ estimateSeconds: null })] }),
    { type: 'product.create', sku: 'HOOK', name: 'Hook', priceCents: 500, parts: [hooks(1)] },
  );
  now = shop.now;
});

describe('orderOutlook', () => {
  it('ends with the last plate of any line, and says how late that is', () => {
    shop.do(order('A', [hooks(2), { sku: 'HOOK', quantity: 1 }], { dueAt: now + 3 * HOUR_MS }));
    expect(outlook('A')).toMatchObject({ finishAt: afterPlates(3), late: true, lateMs: 1_200_000 });
  });

  it('is unknown while a SKU is, and at risk close to the due date', () => {
    shop.do(order('A', [hooks(1), { sku: 'NEW', quantity: 1 }], { dueAt: now + DAY_MS }));
    shop.do(order('B', [{ sku: 'NEW', quantity: 1 }], { dueAt: now + 9 * DAY_MS }));
    shop.do(order('C', [{ sku: 'NEW', quantity: 1 }], { dueAt: now - HOUR_MS }));
    expect(outlook('A')).toMatchObject({ finishAt: null, late: true, lateMs: null });
    expect(outlook('B')).toMatchObject({ finishAt: null, late: false });
    expect(outlook('C')).toMatchObject({ late: true, lateMs: HOUR_MS });
    expect(obstacle('A')).toBe('Needs an answer: NEW');
  });

  it('is unknown while a job lacks a print time, is on hold or has been cancelled', () => {
    shop.do(order('A', [hooks(1, { fileId: fileId('untimed') }), hooks(2)]));
    expect(obstacle('A')).toBe('No print time');
    shop.do({ type: 'job.hold', id: jobOf('A', 1), held: true });
    expect(outlook('A')).toMatchObject({ finishAt: null, obstacle: { code: 'held', job: jobOf('A', 1) } });
    shop.do({ type: 'job.cancel', id: jobOf('A', 1) });
    expect(obstacle('A')).toBe('2 parts are not queued');
  });

  it('does not wait for a plate that is no longer wanted', () => {
    shop.do(order('A', [hooks(1, { fileId: fileId('untimed') }), hooks(1)]), printer('P2'), spool('S2'));
    shop.do({ type: 'job.start', id: jobOf('A'), printer: 'P1', spool: 'S1' });
    shop.do({ type: 'order.edit', id: 'A', lines: [{ id: 2, quantity: 1 }] });
    expect(outlook('A').finishAt).toBe(afterPlates(1));
  });

  it('keeps the time at which the order became ready, and has none once it is cancelled', () => {
    shop.do(order('A', [hooks(1)], { dueAt: now + DAY_MS }), order('B', [hooks(1)], { dueAt: now - DAY_MS }));
    shop.do({ type: 'job.start', id: jobOf('A'), printer: 'P1', spool: 'S1' });
    const finishAt = shop.do({ type: 'job.finish', id: jobOf('A') }, { type: 'printer.clear', id: 'P1' }).now;
    shop.advance(2 * DAY_MS).do({ type: 'order.deliver', id: 'A' }, { type: 'order.cancel', id: 'B' });
    expect(orderOutlook(shop, saved('A'), null)).toMatchObject({ finishAt, late: false });
    expect(orderOutlook(shop, saved('B'), null)).toMatchObject({ finishAt: null, late: false });
  });

  it('has no answer from a forecast that is older than the order', () => {
    const old = { ...drain(simulate(input())), now };
    shop.do(order('A', [hooks(1)]));
    expect(orderOutlook(shop, saved('A'), old)).toBeNull();
  });
});

describe('estimateOrder', () => {
  it('takes parts from stock first, and changes nothing', () => {
    shop.do({ type: 'part.count', id: 'PT-0001', stock: 2 });
    const command = order('A', [{ sku: 'HOOK', quantity: 5 }]);
    drain(estimateOrder(input(), CommandSchema.parse(command) as OrderChange));
    expect([shop.orders.size, shop.jobs.size, shop.parts.get('PT-0001')?.stock]).toMatchObject([
      0,
      0,
      [{ quantity: 2 }],
    ]);
    expect(estimateAndSave(command)).toMatchObject({
      outlook: { finishAt: afterPlates(3) },
      fromStock: 2,
      summary: { expectedCost: { cents: 600 }, margin: { cents: 1_900 } },
      toBuy: [],
      onceSupplied: null,
      makesLate: [],
    });
  });

  it('names the orders and other jobs that it makes late, but not those that are late anyway', () => {
    shop.do(order('Overdue', [hooks(1)], { dueAt: now - HOUR_MS }));
    shop.do(
      order('Tight', [hooks(1)], { dueAt: now + 4 * HOUR_MS }),
      order('Easy', [hooks(1)], { dueAt: now + 9 * DAY_MS }),
    );
    shop.do({ type: 'job.create', id: 'Loose', fileId: fileId('hook'), dueAt: now + 4.5 * HOUR_MS });
    const { makesLate } = estimateAndSave(
      order('Rush', [hooks(5)], { priority: 9, dueAt: now + 6 * HOUR_MS }),
    );
    expect(makesLate.map(({ kind, id }) => `${kind} ${id}`)).toEqual(['order Tight', 'job Loose']);
    expect(makesLate[0]?.lateMs).toBe(outlook('Tight').lateMs);
  });

  it('asks for only the filament that this order adds to the shortage', () => {
    shop.do(order('A', [hooks(12)]));
    const { toBuy, onceSupplied } = estimateAndSave(order('B', [hooks(3)]));
    expect(toBuy).toEqual([{ material: 'PLA', colour: '#000000', shortMg: 300 * G }]);
    expect(onceSupplied?.finishAt).not.toBeNull();
  });

  it('asks for the filament that it takes from another order, which is then at risk', () => {
    shop.do(order('A', [hooks(9)], { dueAt: now + 2 * DAY_MS }));
    expect(estimateAndSave(order('B', [hooks(3)], { priority: 9 }))).toMatchObject({
      outlook: { finishAt: afterPlates(3) },
      toBuy: [{ shortMg: 200 * G }],
      onceSupplied: null,
      makesLate: [{ id: 'A', finishAt: null }],
    });
  });

  it.each(['Red', '#12ab9c'])('gives the finish once %s, which the shop has never had, is here', (colour) => {
    shop.do(order('A', [hooks(2)], { dueAt: now + 3 * HOUR_MS }));
    const estimate = estimateAndSave(order('B', [hooks(4, { colour })], { priority: 9 }));
    expect(estimate).toMatchObject({ outlook: { finishAt: null }, toBuy: [{ colour, shortMg: 400 * G }] });
    shop.do(spool('S2', {}, { colour }));
    expect(estimate.onceSupplied).toEqual({ ...outlook('B'), obstacle: null });
    expect(estimate.makesLate.map(({ id }) => id)).toEqual(outlook('A').late ? ['A'] : []);
  });

  it('asks for filament if there are enough grams, but on no one spool', () => {
    const filaments = [{ tool: 0, material: 'PLA', colourHex: null, weightMg: 600 * G, lengthMm: null }];
    shop.do(spool('S2'), file('vase', { plates: [plate({ filaments })] }));
    const { toBuy, onceSupplied } = estimateAndSave(order('A', [{ fileId: fileId('vase'), quantity: 3 }]));
    expect(toBuy).toMatchObject([{ shortMg: 600 * G }]);
    expect(onceSupplied?.finishAt).toBe(afterPlates(3));
  });

  it("counts an edited order's whole shortage, and only the plates that are left", () => {
    shop.do(order('A', [hooks(12)]));
    const edit = (quantity: number): CommandInput => ({
      type: 'order.edit',
      id: 'A',
      lines: [{ id: 1, quantity }],
    });
    expect(estimateAndSave(edit(13)).toBuy).toMatchObject([{ shortMg: 300 * G }]);
    shop.do(
      { type: 'job.start', id: jobOf('A'), printer: 'P1', spool: 'S1' },
      { type: 'job.finish', id: jobOf('A') },
    );
    expect(estimateAndSave(edit(3))).toMatchObject({ toBuy: [], outlook: { finishAt: afterPlates(2) } });
  });

  it('is refused as the command would be', () => {
    expect(tryEstimate(order('A', [hooks(1, { plateIndex: 7 })]))).toMatchObject({
      ok: false,
      refusal: { code: 'noSuchPlate' },
    });
  });
});

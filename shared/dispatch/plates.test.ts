import * as fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import { partItems } from '../attention/parts.ts';
import { OFFLINE_REPORT } from '../contract/printer-status.ts';
import { CommandSchema } from '../domain/commands.ts';
import type { FileMetadata } from '../domain/files/schema.ts';
import { drain } from '../domain/steps.ts';
import { clearPlate, connect, reportsOf } from '../domain/testing/connected.ts';
import { file, fileId, plate } from '../domain/testing/files.ts';
import { order, product } from '../domain/testing/orders.ts';
import { part, plateFile } from '../domain/testing/parts.ts';
import { printer, ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { sum } from '../lib/arrays.ts';
import { HOUR_MS } from '../lib/time.ts';
import { planAgenda, simulate } from './simulation.ts';
import type { LiveStatus } from './model.ts';
import { estimateOrder, type OrderChange } from './order-estimate.ts';

const MONDAY = Date.UTC(2030, 0, 7, 9);
const IDLE: LiveStatus = { ...OFFLINE_REPORT, state: 'idle', stale: false };
const MK4S_12 = { quantity: 12, seconds: 3 * 3_600, grams: 120 };
const MINI_4 = { model: 'MINI', quantity: 4, seconds: 3_600, grams: 40 };
let shop: ShopFixture;

/** Automatic printers with clear plates. `MINI-2` is a MINI. */
function setUp(ids: readonly string[], remainingMg = 1_000_000) {
  shop = new ShopFixture().advance(MONDAY).do({ type: 'settings.edit', staffedHours: [] });
  for (const id of ids) {
    shop.do(
      printer(id, { model: id.split('-')[0], autoDispatch: true, heightMm: 200 }),
      spool(id, { remainingMg }),
      { type: 'spool.move', id, printer: id },
      connect(id),
      { type: 'printer.clear', id },
    );
    shop.do(reportsOf(shop, id).consent());
  }
}

const input = () => ({
  shop,
  now: shop.now,
  statuses: new Map([...shop.printers.keys()].map((id) => [id, IDLE])),
});
const plan = () => drain(planAgenda(input()));
const queue = (parts: number, fields: object = {}) =>
  shop.do({ type: 'job.create', id: 'J', part: 'clip', parts, ...fields });

/** Carries out the plan, and returns each print as its printer and its parts. */
function dispatchAll(): string[] {
  return plan().starts.map(({ job, ...start }) => {
    shop.do({ type: 'job.dispatch', id: job, ...start });
    return `${start.printer} ${shop.prints.get(shop.job(job).print)?.parts}`;
  });
}

function finish(id: string) {
  const { advance, end } = reportsOf(shop, id);
  shop.do(advance('starting'), end('done'));
}

/** The hours of each printer's prints. */
const forecastHours = () =>
  Object.fromEntries(
    [...drain(simulate(input())).timelines].map(([id, entries]) => [
      id,
      entries.map(({ startAt, endAt }) => (endAt - startAt) / HOUR_MS),
    ]),
  );

describe('a part with plates for several models', () => {
  beforeEach(() => setUp(['MK4S', 'MINI']));

  it('books enough of the smaller plates', () => {
    shop.do(...part('clip', MK4S_12, MINI_4), { type: 'printer.maintain', id: 'MK4S', on: true });
    queue(24);
    expect(forecastHours()).toEqual({ MK4S: [], MINI: [1, 1, 1, 1, 1, 1] });
  });

  it('books no more of the larger plates than it needs', () => {
    setUp(['MK4S', 'MK4S-2', 'MK4S-3']);
    shop.do(...part('clip', MINI_4, MK4S_12));
    queue(24);
    expect(dispatchAll()).toEqual(['MK4S 12', 'MK4S-2 12']);
  });

  it('counts the parts of a job that counts copies', () => {
    shop.do(...part('clip', MK4S_12, MINI_4), { type: 'printer.maintain', id: 'MK4S', on: true });
    shop.do({ type: 'job.create', id: 'J', fileId: fileId('clip-MK4S'), copies: 1 });
    expect(forecastHours().MINI).toEqual([1, 1, 1]);
  });

  it.each([
    [['MK4S', 'MINI'], 3, ['MINI 4']],
    [['MINI', 'MK4S'], 3, ['MINI 4']],
    [['MK4S', 'MINI'], 12, ['MK4S 12']],
    [['MINI', 'MK4S'], 12, ['MK4S 12']],
    [['MK4S', 'MINI', 'MINI-2'], 8, ['MINI 4', 'MINI-2 4']],
  ])('on %j, makes the last %i parts with %j', (printers, parts, prints) => {
    setUp(printers);
    shop.do(...part('clip', MK4S_12, MINI_4));
    queue(parts);
    expect(dispatchAll()).toEqual(prints);
  });

  it('leaves the last parts to the printer that is on the job, and says so', () => {
    shop.do(...part('clip', MK4S_12, MINI_4));
    queue(7);
    expect(forecastHours()).toEqual({ MK4S: [], MINI: [1, 1] });
    expect(dispatchAll()).toEqual(['MINI 4']);
    expect(plan().printers.get('MK4S')).toEqual({ code: 'spares' });
    expect(drain(planAgenda(input())).stalls.size).toBe(0);
    finish('MINI');
    expect(dispatchAll()).toEqual([]);
    shop.do(clearPlate(shop, 'MINI'));
    expect(dispatchAll()).toEqual(['MINI 4']);
  });

  it.each([
    ['nobody clears its plate', () => shop.advance(HOUR_MS)],
    ['it is taken out of service', () => shop.do({ type: 'printer.maintain', id: 'MINI', on: true })],
    [
      'it takes another job',
      () => {
        shop.do(...part('lid', MINI_4), { type: 'job.create', part: 'lid', priority: 1 });
        shop.do(clearPlate(shop, 'MINI'));
        dispatchAll();
      },
    ],
  ])('stops waiting for that printer if %s', (_, change) => {
    shop.do(...part('clip', MK4S_12, MINI_4));
    queue(7);
    dispatchAll();
    finish('MINI');
    change();
    shop.do(clearPlate(shop, 'MK4S'));
    expect(dispatchAll()).toEqual(['MK4S 12']);
  });

  it('does not wait for a printer that is busy with another job', () => {
    shop.do(...part('clip', MK4S_12, MINI_4), ...part('lid', MINI_4), { type: 'job.create', part: 'lid' });
    dispatchAll();
    queue(3);
    expect(dispatchAll()).toEqual(['MK4S 12']);
  });

  it.each([3, 7])('makes spares rather than be late with %i parts', (parts) => {
    shop.do(...part('clip', MK4S_12, { ...MINI_4, seconds: 5 * 3_600 }));
    queue(parts, { dueAt: shop.now + 4 * HOUR_MS });
    expect(dispatchAll()).toEqual(['MK4S 12']);
  });

  it('needs only the filament of the plate that it will use', () => {
    setUp(['MINI'], 50_000);
    shop.do(...part('clip', MK4S_12, MINI_4));
    const order = { type: 'order.create', customer: 'Ada', lines: [{ part: 'clip', quantity: 3 }] };
    const estimate = drain(estimateOrder(input(), CommandSchema.parse(order) as OrderChange));
    expect(estimate).toMatchObject({ outlook: { finishAt: shop.now + HOUR_MS }, toBuy: [] });
  });
});

describe('several plates for one model', () => {
  const platesOf = (quantities: readonly number[], model = 'MK4S') =>
    quantities.map((quantity) => ({
      name: `${model}-${quantity}`,
      model,
      quantity,
      seconds: quantity * 3_600,
      grams: quantity,
    }));

  it.each([
    [[1, 12], 3, [1, 1, 1]],
    [[1, 12], 11, [12]],
    [[1, 12], 26, [12, 12, 1, 1]],
    [[6, 4], 8, [4, 4]],
    [[12, 7], 13, [7, 7]],
  ])('with plates of %j, makes %i parts as %j', (quantities, parts, expected) => {
    setUp(['MK4S']);
    shop.do(...part('clip', ...platesOf(quantities)));
    queue(parts);
    expect(forecastHours().MK4S).toEqual(expected);
  });

  it('starts the very plates that it planned, and forecasts enough of them', async () => {
    const quantities = fc.uniqueArray(fc.integer({ min: 1, max: 12 }), { minLength: 1, maxLength: 3 });
    const amount = fc.oneof(
      fc.record({ parts: fc.integer({ min: 1, max: 40 }) }),
      fc.record({ copies: fc.integer({ min: 1, max: 4 }) }),
    );
    const property = fc.property(quantities, quantities, amount, (large, small, wanted) => {
      setUp(['MK4S', 'MINI', 'MK4S-2', 'MINI-2']);
      shop.do(...part('clip', ...platesOf(large), ...platesOf(small, 'MINI')));
      shop.do({ type: 'job.create', id: 'J', part: 'clip', ...wanted });
      const { parts, copies, partsPerPlate } = shop.job('J');
      const planned = forecastHours();
      const all = Object.values(planned).flat();
      expect(sum(all)).toBeGreaterThanOrEqual(parts ?? copies * partsPerPlate);
      expect(sum(all) - Math.max(...all)).toBeLessThan(parts ?? copies * partsPerPlate);
      for (const started of dispatchAll()) {
        const [id = ''] = started.split(' ');
        expect(started).toBe(`${id} ${planned[id]?.[0]}`);
      }
    });
    await fc.assert(property, { numRuns: 60 });
  });

  it.each<[string, Partial<FileMetadata>]>([
    ['is not scanned yet', { plates: [plate({ scan: undefined })] }],
    ['may be cut short', { plates: [plate({ mayBeCut: true })] }],
    ['has a format that the printer cannot read', { format: 'bgcode' }],
    ['is too tall', { plates: [plate({ requiredVolume: { widthMm: 9, depthMm: 9, heightMm: 210 } })] }],
  ])('passes over a plate that %s', (_, metadata) => {
    setUp(['MK4S']);
    shop.do(...part('clip', { model: 'MK3.9S', quantity: 2 }), file('bad', metadata));
    shop.do({ type: 'part.setPlate', id: 'clip', fileId: fileId('bad'), quantity: 3 });
    queue(3, { fileId: fileId('bad') });
    expect(dispatchAll()).toEqual(['MK4S 2']);
  });
});

describe('a job that counts copies', () => {
  beforeEach(() => {
    setUp(['MK4S', 'MINI']);
    shop.do(
      ...part('clip', MK4S_12),
      file('mini', { printerModel: 'MINI', plates: [plate({ objectCount: null })] }),
    );
    shop.do({ type: 'part.setPlate', id: 'clip', fileId: fileId('mini') });
  });

  it.each([
    ['clip-MK4S', { MK4S: [3, 3], MINI: [] }],
    ['mini', { MK4S: [], MINI: [1, 1] }],
  ])('of %s is not converted by a guessed quantity', (name, hours) => {
    shop.do({ type: 'job.create', id: 'J', fileId: fileId(name), copies: 2 });
    expect(forecastHours()).toEqual(hours);
  });

  it('uses the other plate once Today has asked for its quantity', () => {
    shop.do({ type: 'job.create', id: 'J', fileId: fileId('clip-MK4S'), copies: 2 });
    expect(partItems(shop)).toMatchObject([{ kind: 'quantity', source: { name: 'mini' } }]);
    shop.do({ type: 'part.setPlate', id: 'clip', fileId: fileId('mini'), quantity: 6 });
    expect(dispatchAll().sort()).toEqual(['MINI 6', 'MK4S 12']);
  });
});

describe('an order that no printer could make', () => {
  const orderOf = (line: object = {}) => order('O', [{ part: 'clip', quantity: 1, ...line }]);

  it('in a material without a plate says so, and starts once it has one', () => {
    setUp(['MK4S']);
    shop.do(...part('clip', {}), spool('PETG', {}, { material: 'PETG' }), orderOf({ material: 'PETG' }));
    expect(drain(simulate(input())).jobs.get('J-0001')).toMatchObject({
      finishAt: null,
      obstacle: { blockers: [{ code: 'slicedMaterial', wants: 'PETG', has: 'PLA' }] },
    });
    shop.do(plateFile('petg', { material: 'PETG' }), {
      type: 'part.setPlate',
      id: 'clip',
      fileId: fileId('petg'),
    });
    shop.do({ type: 'spool.link', id: 'PETG', printer: 'MK4S' });
    expect(dispatchAll()).toEqual(['MK4S 1']);
  });

  it('does not come from deleting the only plate for the fitted nozzle', () => {
    setUp(['MK4S']);
    shop.do({ type: 'printer.edit', id: 'MK4S', nozzlesUm: [400] }, ...part('clip', {}), orderOf());
    shop.do(file('coarse', { nozzleUm: 800 }), {
      type: 'part.setPlate',
      id: 'clip',
      fileId: fileId('coarse'),
    });
    expect(shop.refusal({ type: 'file.delete', id: fileId('clip-MK4S') })).toMatchObject({
      code: 'fileInUse',
    });
  });
});

it('plans a spool change rather than print Black in Galaxy Black, if both are sold', () => {
  setUp(['MK4S']);
  shop.do(...part('clip', {}), spool('Galaxy', {}, { colour: 'Galaxy Black' }), {
    type: 'spool.link',
    id: 'Galaxy',
    printer: 'MK4S',
  });
  shop.do(product({ colours: ['Black', 'Galaxy Black'], parts: [{ part: 'clip', quantity: 1 }] }));
  shop.do(order('O', [{ sku: 'LID', quantity: 1, colour: 'Black' }]));
  expect(plan().starts).toEqual([]);
  expect(drain(planAgenda(input())).spoolChanges).toMatchObject([
    { loads: [{ spool: 'MK4S', replaces: 'Galaxy' }] },
  ]);
});

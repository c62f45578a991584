import { beforeEach, expect, it } from 'vitest';
import { CommandSchema } from '../domain/commands.ts';
import { drain } from '../domain/steps.ts';
import { file, fileId, plate } from '../domain/testing/files.ts';
import { part, plateFile } from '../domain/testing/parts.ts';
import { job, printer, ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { HOUR_MS, MINUTE_MS } from '../lib/time.ts';
import { formatMissingPlates } from './messages.ts';
import { estimateOrder, type OrderChange } from './order-estimate.ts';

let shop: ShopFixture;
let now: number;

function addPrinter(model: string, fields: object = {}) {
  shop.do(printer(model, { model, ...fields }), spool(model), {
    type: 'spool.move',
    id: model,
    printer: model,
  });
}

function estimate(quantity: number, line: object = { part: 'clip' }) {
  const order = {
    type: 'order.create',
    customer: 'Ada',
    dueAt: now + 3 * HOUR_MS,
    lines: [{ ...line, quantity }],
  };
  const result = drain(
    estimateOrder({ shop, statuses: new Map(), now }, CommandSchema.parse(order) as OrderChange),
  );
  if (!result.ok) throw new Error(result.refusal.code);
  return result;
}

beforeEach(() => {
  shop = new ShopFixture().advance(Date.UTC(2030, 0, 7, 9));
  shop.do({ type: 'settings.edit', staffedHours: [] }, ...part('clip', {}));
  now = shop.now;
});

it('names the idle models, and the finish that their plates really give', () => {
  for (const model of ['MK4S', 'MINI', 'XL']) addPrinter(model);
  const { outlook, missingPlates } = estimate(6);
  expect(outlook.late).toBe(true);
  expect(missingPlates).toMatchObject({
    expectedAt: now + 130 * MINUTE_MS,
    parts: [{ id: 'clip' }],
  });
  expect(formatMissingPlates(ENGLISH, missingPlates!, '11:10')).toBe(
    'Slice clip for the idle Prusa MINI and Prusa XL printers, and the order would finish by 11:10.',
  );
  for (const model of ['MINI', 'XL'])
    shop.do(plateFile(model, { model }), { type: 'part.setPlate', id: 'clip', fileId: fileId(model) });
  expect(estimate(6)).toMatchObject({
    outlook: { finishAt: missingPlates?.expectedAt },
    missingPlates: null,
  });
});

it('gives a finish to an order that no printer has a plate for', () => {
  addPrinter('MINI');
  expect(estimate(1)).toMatchObject({
    outlook: { finishAt: null },
    missingPlates: { models: ['Prusa MINI'], expectedAt: now + HOUR_MS },
  });
});

it('says nothing if the order would not finish sooner', () => {
  for (const model of ['MINI', 'MK4S']) addPrinter(model);
  expect(estimate(1).missingPlates).toBeNull();
});

it('leaves out the models that are too small, in maintenance, not for the material, or have other work', () => {
  const requiredVolume = { widthMm: 50, depthMm: 50, heightMm: 200 };
  shop.do(file('vase', { plates: [plate({ requiredVolume })] }));
  for (const model of ['MK4S', 'XL', 'MK3S', 'K1C']) addPrinter(model);
  addPrinter('MINI', { heightMm: 180 });
  addPrinter('P1S', { materials: ['PETG'] });
  shop.do(
    { type: 'printer.maintain', id: 'MK3S', on: true },
    job('other', { printer: 'K1C', estimateSeconds: 20 * 3_600 }),
  );
  expect(estimate(6, { fileId: fileId('vase') }).missingPlates?.models).toEqual(['Prusa XL']);
});

it('counts a printer as idle while its only job waits for the spool that the order is using', () => {
  for (const model of ['MK4S', 'MINI']) addPrinter(model);
  shop.do(job('other', { printer: 'MINI', spool: 'MK4S', priority: -1, estimateSeconds: 3_600 }));
  expect(estimate(6).missingPlates?.models).toEqual(['Prusa MINI']);
});

it('names the model that would print the most first', () => {
  for (const model of ['MK4S', 'MINI']) addPrinter(model);
  for (const id of ['XL-1', 'XL-2']) addPrinter(id, { model: 'XL' });
  expect(estimate(8).missingPlates?.models).toEqual(['Prusa XL', 'Prusa MINI']);
});

it('says a name once, however many parts have it', () => {
  const parts = ['PT-1', 'PT-2'].map((id) => ({ id, name: 'knob' }));
  expect(formatMissingPlates(ENGLISH, { models: ['XL'], parts, expectedAt: 0 }, '11:10')).toMatch(
    /^Slice knob for /,
  );
});

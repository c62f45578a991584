import { describe, expect, it } from 'vitest';
import { ReportQuery } from '../contract/reports.ts';
import type { Source } from '../domain/prints/usage-schema.ts';
import { RECENT_OUTSIDE_PRINTS } from '../domain/prints/outside.ts';
import { drain } from '../domain/steps.ts';
import { CONNECTED_SETUP, reportsOf } from '../domain/testing/connected.ts';
import { job, printer, ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { HOUR_MS } from '../lib/time.ts';
import { aggregate, selectRows } from './report.ts';

const exactly = (cents: number) => ({ cents, complete: true });

function report(shop: ShopFixture, params: object = {}) {
  const query = ReportQuery.parse({ from: '1970-01-01', to: '1970-01-02', ...params });
  return drain(selectRows(drain(aggregate(shop, query, 48 * HOUR_MS)), query));
}

const RATES = { hourlyRateCents: 50, powerWatts: 100, electricityCentsPerMwh: 30_000 };
const setPrices = (shop: ShopFixture) =>
  shop.do({ type: 'settings.edit', ...RATES }, { type: 'filament.edit', id: 'F-0001', priceCents: 2_000 });
const undo = (shop: ShopFixture) =>
  shop.do({ type: 'activity.undo', id: String(shop.archive.activity.length) });

const newShop = () => new ShopFixture().do(printer('A'), spool('S'));
/** 500 g in two hours. */
const print = (shop: ShopFixture) =>
  shop
    .do(job('J', { printer: 'A', spool: 'S', weightMg: 500_000 }), { type: 'job.start', id: 'J' })
    .advance(2 * HOUR_MS)
    .do({ type: 'job.finish', id: 'J' });

describe.each([
  ['with prices', () => print(setPrices(newShop()))],
  ['before the first prices', () => setPrices(print(newShop()))],
])('a print that ended %s', (_, build) => {
  it.each([
    { type: 'filament.edit', id: 'F-0001', priceCents: 3_000 },
    { type: 'filament.edit', id: 'F-0001', priceCents: 0 },
    { type: 'filament.edit', id: 'F-0001', priceCents: null },
    { type: 'filament.edit', id: 'F-0001', netMg: 750_000 },
    { type: 'spool.edit', id: 'S', priceCents: 9_000 },
    { type: 'spoolman.updateSpool', id: 'S', totalMg: 2_000_000 },
    { type: 'spoolman.updateSpool', id: 'S', filament: 'Other' },
    { type: 'spoolman.updateFilament', id: 'F-0001', material: 'ABS' },
    { type: 'printer.edit', id: 'A', hourlyRateCents: 900, powerWatts: 900 },
    { type: 'settings.edit', hourlyRateCents: 0, powerWatts: null, electricityCentsPerMwh: 1 },
    { type: 'settings.edit', timeZone: 'America/Chicago' },
    { type: 'job.edit', id: 'J', estimateSeconds: 60 },
  ] as const)('is unchanged by %j', (command) => {
    const shop = build().do({
      type: 'filament.create',
      id: 'Other',
      material: 'PA',
      colour: 'Red',
      priceCents: 8_000,
    });
    shop.do(command);
    expect(report(shop)).toMatchObject({
      total: { materialCost: exactly(1_000), machineCost: exactly(100), energyCost: exactly(6) },
      series: [{ prints: 1, printSeconds: 7_200 }, { prints: 0 }],
      materials: [{ material: 'PLA', usedMg: 500_000 }],
    });
  });
});

it('keeps a price of zero', () => {
  const shop = print(newShop()).do({ type: 'spool.edit', id: 'S', priceCents: 0 });
  setPrices(shop).do({ type: 'spool.edit', id: 'S', priceCents: 500 });
  expect(report(shop).total.materialCost).toEqual(exactly(0));
});

it('forgets a first price that is undone', () => {
  const shop = undo(print(newShop()).do({ type: 'filament.edit', id: 'F-0001', priceCents: 20 }));
  expect(report(shop).total.materialCost.cents).toBeNull();
  expect(report(setPrices(shop)).total.materialCost).toEqual(exactly(1_000));
});

it('takes the estimate, as a guess, if the clock was set back during a print', () => {
  const shop = setPrices(newShop())
    .advance(5 * HOUR_MS)
    .do(job('J', { printer: 'A', spool: 'S', estimateSeconds: 3_600 }), { type: 'job.start', id: 'J' })
    .advance(-2 * HOUR_MS)
    .do({ type: 'job.finish', id: 'J' });
  expect(report(shop).total).toMatchObject({
    printSeconds: 3_600,
    machineCost: { cents: 50, complete: false },
  });
});

describe('outside prints', () => {
  const connected = () => setPrices(new ShopFixture().do(...CONNECTED_SETUP));
  let runs = 0;
  function run(shop: ShopFixture, outcome: string | null, source: Source | null, usedMg = 100_000) {
    const subject = { runId: `run-${runs++}`, file: 'parts/own.gcode' };
    const usage = source === null ? [] : [{ tool: 0, slot: 1, spool: 'S1', usedMg, source }];
    const reading = { usage, duration: { seconds: 60, source: 'measured' }, skippedParts: 0 };
    shop.do(reportsOf(shop, 'P1').run(true, subject)).advance(60_000);
    return shop.do(reportsOf(shop, 'P1').run(false, { ...subject, outcome, reading }));
  }

  it('count, but one with an unknown outcome is neither a success nor a failure', () => {
    const shop = run(run(connected(), 'done', 'measured'), null, 'estimated');
    expect(report(shop, { by: 'job' })).toMatchObject({
      total: { prints: 2, done: 1, unknown: 1, successRate: 1, wastedMg: 0, printSeconds: 120 },
      rows: [
        { id: null, name: 'own.gcode', usedMg: 200_000, estimatedMg: 100_000, materialCost: exactly(400) },
      ],
    });
    expect(report(shop).total.utilisation).toBeGreaterThan(0);
    expect(shop.printer('P1').printedSeconds).toBe(120);
  });

  it.each([null, 'unknown'] as const)('leave the cost incomplete if the amount is %s', (source) => {
    const shop = run(run(connected(), 'done', 'measured'), 'done', source, 0);
    expect(report(shop).total).toMatchObject({
      unknownAmounts: 1,
      materialCost: { cents: 200, complete: false },
      totalCost: { complete: false },
    });
  });

  it('count once after they are archived', () => {
    const shop = connected();
    for (let n = 0; n < RECENT_OUTSIDE_PRINTS + 3; n++) run(shop, 'done', 'measured', 1_000);
    expect(shop.archive.prints.length).toBeGreaterThan(0);
    expect(report(shop).total.prints).toBe(RECENT_OUTSIDE_PRINTS + 3);
  });
});

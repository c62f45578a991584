import { expect, it } from 'vitest';
import { ReportQuery } from '../contract/reports.ts';
import { RECENT_JOBS } from '../domain/state/archive-append.ts';
import { drain } from '../domain/steps.ts';
import { CONNECTED_SETUP, fileJob, reportsOf } from '../domain/testing/connected.ts';
import { job, printer, ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { viewJob } from '../domain/jobs/figures.ts';
import { HOUR_MS } from '../lib/time.ts';
import { presetDays, resolvePeriod } from './period.ts';
import { aggregate, selectRows } from './report.ts';
import { OPERATOR, PEOPLE, SUBMITTER } from '../domain/testing/people.ts';

const UNKNOWN = { cents: null, complete: false };
const exactly = (cents: number) => ({ cents, complete: true });

/** The fixture's clock starts on 1 January 1970. */
const newShop = () => new ShopFixture().do(printer('A'), printer('B'), spool('S'));

function report(shop: ShopFixture, params: object = {}, now = 48 * HOUR_MS) {
  const query = ReportQuery.parse({ from: '1970-01-01', to: '1970-01-02', ...params });
  return drain(selectRows(drain(aggregate(shop, query, now)), query));
}

const start = (shop: ShopFixture, id: string, fields: object = {}) =>
  shop.do(job(id, { printer: 'A', spool: 'S', ...fields }), { type: 'job.start', id, cleared: true });
const print = (shop: ShopFixture, id: string, hours: number, fields: object = {}) =>
  start(shop, id, fields)
    .advance(hours * HOUR_MS)
    .do({ type: 'job.finish', id });

it("prices each spool, and prefers a printer's own rates", () => {
  const shop = newShop().do(
    { type: 'settings.edit', hourlyRateCents: 50, powerWatts: 100, electricityCentsPerMwh: 30_000 },
    { type: 'printer.edit', id: 'B', hourlyRateCents: 200, powerWatts: 500 },
    spool('Own', { priceCents: 9_000 }),
    { type: 'filament.edit', id: 'F-0001', priceCents: 1_000, netMg: 500_000 },
  );
  print(shop, 'J1', 4);
  start(shop, 'J2', { printer: 'B' })
    .advance(2 * HOUR_MS)
    .do(
      { type: 'job.changeSpool', id: 'J2', spool: 'Own', usedMg: 40_000 },
      { type: 'job.finish', id: 'J2' },
    );
  expect(report(shop)).toMatchObject({
    rows: [
      { id: 'A', materialCost: exactly(200), machineCost: exactly(200), energyCost: exactly(12) },
      { id: 'B', materialCost: exactly(80 + 540), machineCost: exactly(400), energyCost: exactly(30) },
    ],
    total: { totalCost: exactly(1_462) },
    materials: [{ material: 'PLA', usedMg: 200_000 }],
  });
});

it('tells unknown, partly known and zero costs apart', () => {
  const shop = print(print(newShop(), 'J1', 1), 'J2', 1, { printer: 'B' });
  expect(report(shop).total.totalCost).toEqual(UNKNOWN);
  shop.do(
    { type: 'printer.edit', id: 'B', hourlyRateCents: 70 },
    { type: 'settings.edit', electricityCentsPerMwh: 0 },
  );
  const partial = { cents: 70, complete: false };
  expect(report(shop).total).toMatchObject({
    materialCost: UNKNOWN,
    machineCost: partial,
    energyCost: exactly(0),
    totalCost: partial,
  });
});

it('counts failures, rejects and cancellations, but not what was undone', () => {
  const shop = newShop();
  const undo = () => shop.do({ type: 'activity.undo', id: String(shop.archive.activity.length) });
  start(shop, 'J1').do({ type: 'job.fail', id: 'J1', reason: 'Mistake' });
  undo().do({ type: 'job.fail', id: 'J1', usedMg: 10_000, reason: 'Warped' });
  print(shop, 'J2', 1, { partsPerPlate: 4 }).do({ type: 'job.reject', id: 'J2', parts: 1, reason: 'warped' });
  start(shop, 'J3').do({ type: 'job.cancel', id: 'J3' });
  start(shop, 'J4');
  expect(report(undo())).toMatchObject({
    total: { prints: 3, cancelled: 1, successRate: 0.5, usedMg: 110_000, wastedMg: 35_000 },
    reasons: [{ reason: 'Warped', prints: 2 }],
  });
});

it('counts a print on the day it ends, and its utilisation when it ran', () => {
  const shop = print(newShop().advance(18 * HOUR_MS), 'J1', 9);
  start(shop, 'Running', { printer: 'B' });
  const first = report(shop, { to: '1970-01-01' });
  expect(first.total.prints).toBe(0);
  expect(first.total.utilisation).toBeCloseTo(6 / 48);
  const second = report(shop, { from: '1970-01-02' }, 36 * HOUR_MS);
  expect(second.total).toMatchObject({ prints: 1, printSeconds: 9 * 3_600 });
  expect(second.rows.map((row) => row.utilisation?.toFixed(2))).toEqual(['0.25', '0.75']);
  const chicago = newShop().do({ type: 'settings.edit', timeZone: 'America/Chicago' });
  expect(report(print(chicago.advance(18 * HOUR_MS), 'J1', 9)).series.map(({ prints }) => prints)).toEqual([
    1, 0,
  ]);
});

it('counts printers only while they are in service', () => {
  const shop = print(newShop(), 'J1', 24).do({ type: 'printer.retire', id: 'B' }, printer('New'));
  expect(report(shop).rows.map(({ id }) => id)).toEqual(['A', 'New']);
  expect(report(shop).total.utilisation).toBeCloseTo(24 / 72);
});

it('limits a print that was finished late by hand to its estimate', () => {
  expect(report(print(newShop(), 'J1', 30, { estimateSeconds: 600 })).total.printSeconds).toBe(600);
});

it.each([
  [1.25, 1.25],
  [16, 1],
])('counts a connected print whose end is seen after %d estimates as %d', (seen, counted) => {
  const shop = new ShopFixture().do(...CONNECTED_SETUP, fileJob('J'), {
    type: 'job.start',
    id: 'J',
    printer: 'P1',
  });
  const estimate = viewJob(shop, shop.jobs.get('J')!).estimateSeconds!;
  shop.do(reportsOf(shop, 'P1').advance('starting')).advance(seen * estimate * 1_000);
  shop.do(reportsOf(shop, 'P1').end('done'));
  expect(report(shop).total.printSeconds / estimate).toBeCloseTo(counted);
});

it('includes archived jobs once, with their latest customer, and yields for each', () => {
  const shop = newShop();
  const count = RECENT_JOBS + 10;
  for (let n = 1; n <= count; n++) print(shop, `J${n}`, 0, { weightMg: n, customer: 'Acme' });
  shop.do({ type: 'job.edit', id: 'J1', customer: 'Zenith' });
  expect(shop.archive.jobs.length).toBe(11);
  expect(report(shop, { by: 'customer', sort: 'name' }).rows).toMatchObject([
    { name: 'Zenith', prints: 1 },
    { name: 'Acme', prints: count - 1 },
  ]);
  expect(report(shop, { by: 'person' }).rows).toMatchObject([{ name: 'Ada', prints: count }]);
  expect(report(shop, { by: 'job', sort: 'usedMg', limit: 2 })).toMatchObject({
    rows: [{ usedMg: count }, { usedMg: count - 1 }],
    rowCount: count,
  });
  expect([...aggregate(shop, { by: 'job' }, HOUR_MS)].length).toBeGreaterThan(count);
  shop.do({ type: 'print.correct', id: 'P-0001', usage: [{ usedMg: 500 }] });
  expect(report(shop, { by: 'customer', sort: 'name' }).rows[0]).toMatchObject({ prints: 1, usedMg: 500 });
});

it('joins spellings of one customer, and can be limited to one job', () => {
  const shop = newShop();
  print(shop, 'J1', 1, { customer: 'Zed Ltd' });
  print(shop, 'J2', 2, { customer: 'zed ltd.' });
  expect(report(shop, { by: 'customer' }).rows).toMatchObject([{ name: 'Zed Ltd', prints: 2 }]);
  expect(report(shop, { job: 'J2' }).total).toMatchObject({ prints: 1, printSeconds: 7_200 });
});

it('charges a job to its submitter, whoever starts it, also once they are removed', () => {
  const shop = newShop().do(...PEOPLE);
  shop.as(SUBMITTER).do(job('J'));
  shop
    .as(OPERATOR)
    .do(
      { type: 'job.approve', id: 'J' },
      { type: 'job.start', id: 'J', printer: 'A', spool: 'S' },
      { type: 'job.finish', id: 'J' },
    );
  expect(report(shop, { by: 'person' }).rows).toMatchObject([{ name: 'Sam' }]);
  shop.as().do({ type: 'user.remove', id: SUBMITTER.id });
  expect(report(shop, { by: 'person' }).rows).toMatchObject([{ name: 'Sam' }]);
});

it('follows the calendar', () => {
  const resolve = (from: string, to: string) => drain(resolvePeriod({ from, to }, 'Europe/Berlin', 0));
  const { span } = resolve('2027-03-28', '2027-03-28');
  expect(span.end - span.start).toBe(23 * HOUR_MS);
  expect(resolve('2027-01-15', '2027-04-30').steps.map(({ from }) => from.slice(5))).toEqual([
    '01-15',
    '02-01',
    '03-01',
    '04-01',
  ]);
  expect(presetDays('lastMonth', '2028-03-31')).toEqual({ from: '2028-02-01', to: '2028-02-29' });
});

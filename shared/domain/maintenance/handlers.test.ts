import { beforeEach, expect, it } from 'vitest';
import { HOUR_MS } from '../../lib/time.ts';
import { CONNECTED_SETUP } from '../testing/connected.ts';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { dueTasks } from './due.ts';
import { MAX_LOG_ENTRIES } from './schema.ts';

const TASK = { type: 'task.create', printer: 'P1', name: 'Oil' } as const;
let shop: ShopFixture;
beforeEach(() => {
  shop = new ShopFixture().do(printer('P1'), spool('S'), { ...TASK, id: 'M', everyHours: 10, everyDays: 30 });
});

const dueAfter = (days: number) =>
  dueTasks(shop, (shop.tasks.get('M')?.sinceAt ?? 0) + days * 24 * HOUR_MS).map(({ id }) => id);
const hours = () => Math.round(shop.printer('P1').printedSeconds / 3_600);
const undo = () => shop.do({ type: 'activity.undo', id: String(shop.archive.activity.length) });
const print = (id: string, duration: number, fields = {}) =>
  shop
    .do(job(id, fields), { type: 'job.start', id, printer: 'P1', spool: 'S', cleared: true })
    .advance(duration * HOUR_MS)
    .do({ type: 'job.finish', id });

it('is due after its days, and never without an interval', () => {
  shop.do(TASK);
  expect([29.9, 30, 9_000].map(dueAfter)).toEqual([[], ['M'], ['M']]);
});

it('is due after its print hours, counted from when it was added', () => {
  print('A', 6).do({ ...TASK, everyHours: 10 });
  expect(dueAfter(0)).toEqual([]);
  print('B', 4);
  expect(dueAfter(0)).toEqual(['M']);
});

it('counts a print that is recorded late by its estimate, and follows undo and redo', () => {
  print('A', 60, { estimateSeconds: 7_200 });
  expect(hours()).toBe(2);
  undo();
  expect(hours()).toBe(0);
  undo();
  expect(hours()).toBe(2);
});

it('counts a print that was started at the printer once', () => {
  shop = new ShopFixture().do(...CONNECTED_SETUP);
  const generation = shop.printer('P1').connection?.generation ?? 0;
  const run = { type: 'printer.run', printer: 'P1', generation, file: 'a', shows: 'result' } as const;
  const reading = { usage: [], duration: { seconds: 10_800, source: 'measured' }, skippedParts: 0 } as const;
  shop
    .do({ ...run, shows: 'run' })
    .advance(62 * HOUR_MS)
    .do({ ...run, reading }, { ...run, reading });
  expect(hours()).toBe(3);
});

it('logs a completion and restarts the interval, until that is undone', () => {
  print('A', 12, { estimateSeconds: 40_000 }).do({ type: 'task.complete', id: 'M', note: 'Y was dry' });
  expect(shop.tasks.get('M')?.log).toMatchObject([{ note: 'Y was dry', printedSeconds: 40_000 }]);
  expect(dueAfter(0)).toEqual([]);
  undo();
  expect(shop.tasks.get('M')?.log).toEqual([]);
  expect(dueAfter(0)).toEqual(['M']);
});

it('keeps the newest log entries', () => {
  for (let n = 0; n <= MAX_LOG_ENTRIES; n++) shop.do({ type: 'task.complete', id: 'M', note: String(n) });
  expect(shop.tasks.get('M')?.log.at(-1)?.note).toBe('1');
});

it('ignores retired tasks and printers', () => {
  shop.do({ type: 'task.retire', id: 'M' });
  expect(dueAfter(99)).toEqual([]);
  expect(shop.refusal({ type: 'task.complete', id: 'M' })).toMatchObject({ code: 'retired' });
  undo().do({ type: 'printer.retire', id: 'P1' });
  expect(dueAfter(99)).toEqual([]);
  expect(shop.refusal(TASK)).toMatchObject({ code: 'retired' });
  expect(shop.refusal({ ...TASK, printer: 'P9' })).toMatchObject({ code: 'notFound' });
});

it('keeps its start when its interval changes, and is not due while it is retired', () => {
  shop.do({ type: 'task.edit', id: 'M', everyDays: 5 });
  expect([4.9, 5].map(dueAfter)).toEqual([[], ['M']]);
  shop.do({ type: 'task.retire', id: 'M' });
  expect(dueAfter(5)).toEqual([]);
  shop.do({ type: 'task.restore', id: 'M' });
  expect(dueAfter(5)).toEqual(['M']);
});

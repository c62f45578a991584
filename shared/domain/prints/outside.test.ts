import { describe, expect, it } from 'vitest';
import type { InternalCommand } from '../commands.ts';
import { usedSecondsOf } from '../maintenance/due.ts';
import { CONNECTED_SETUP, fileJob, reportsOf } from '../testing/connected.ts';
import { ShopFixture } from '../testing/shop-fixture.ts';
import { RECENT_OUTSIDE_PRINTS } from './outside.ts';

const G = 1_000;
const HOUR = 3_600_000;
const id = 'P-0001';

const newShop = () => new ShopFixture().advance(100 * HOUR).do(...CONNECTED_SETUP);
const left = (shop: ShopFixture) => shop.spool('S1').remainingMg / G;
const lastActivity = (shop: ShopFixture) => String(shop.archive.activity.length);
const readingOf = (grams: number, spool: string | null = 'S1') => ({
  usage: [{ tool: 0, slot: 1, spool, usedMg: grams * G, source: 'computed' as const }],
  duration: { seconds: 3_600, source: 'measured' as const },
  skippedParts: 0,
});
const begin = (shop: ShopFixture) => shop.do(reportsOf(shop, 'P1').run(true));
const end = (shop: ShopFixture, more: object = {}) =>
  shop.do(reportsOf(shop, 'P1').run(false, { outcome: 'done', reading: readingOf(100), ...more }));
const entry = (historyKey: string, endedAt: number, more: object = {}): InternalCommand => ({
  ...{ type: 'printer.pastRun', printer: 'P1', file: 'own.gcode', historyKey, seen: 'end', outcome: 'done' },
  ...{ startedAt: endedAt - HOUR, endedAt, reading: readingOf(100), ...more },
});
const imported = (shop: ShopFixture) =>
  entry('old', shop.now - 50 * HOUR, { imported: true, reading: readingOf(100, null) });
const report = (grams: number) =>
  ({ type: 'spoolman.use', id: 'S1', mg: grams * G, isLength: true }) as const;

describe('a spool that is weighed during an outside print', () => {
  function atCheckpoint(grams: number, wholeGrams: number) {
    const shop = begin(newShop());
    const { usage, duration } = readingOf(wholeGrams);
    const reading = { ...readingOf(grams), ifDone: { usage, duration } };
    const generation = shop.printer('P1').connection?.generation ?? 0;
    return shop.do({ type: 'print.meter', print: id, generation, reading });
  }
  const weigh = (grams: number) => ({ type: 'spool.weigh', id: 'S1', remainingMg: grams * G }) as const;

  it.each([
    ['as expected', [weigh(935)], 900],
    ['heavier than its record', [weigh(1_020)], 980],
    ['lighter than the print explains', [weigh(500)], 470],
    ['twice', [weigh(93), weigh(935)], 895],
    ['after reports', [report(65), weigh(935)], 900],
  ])('is charged only the rest: %s', (_, commands, grams) => {
    const shop = end(atCheckpoint(60, 100).do(...commands));
    expect([left(shop), shop.print(id).usedMg]).toEqual([grams, 100 * G]);
  });

  it('keeps its weight if it had been taken out', () => {
    const shop = atCheckpoint(100, 100).do({ type: 'spool.move', id: 'S1' }, weigh(880));
    expect(left(end(shop))).toBe(880);
  });

  it('is charged in full once that is undone', () => {
    const shop = atCheckpoint(60, 100).do(weigh(500));
    expect(left(end(shop.do({ type: 'activity.undo', id: lastActivity(shop) })))).toBe(900);
  });
});

describe('a print from before the printer was connected', () => {
  it.each(['before', 'after'])('leaves alone a report that comes %s its import', (when) => {
    const shop = newShop();
    shop.do(...(when === 'before' ? [report(60), imported(shop)] : [imported(shop), report(60)]));
    expect([left(shop), shop.print(id).spool]).toEqual([940, '']);
  });

  it('adds to the hours of the printer, but not to those since a later service', () => {
    const shop = newShop().do({ type: 'task.create', id: 'T', printer: 'P1', name: 'Oil', everyHours: 1 });
    const hours = () =>
      [shop.printer('P1').printedSeconds, usedSecondsOf(shop.tasks.get('T')!, shop.printer('P1'))].map(
        (seconds) => seconds / 3_600,
      );
    shop.do(imported(shop));
    expect(hours()).toEqual([1, 0]);
    end(begin(shop)).do({ type: 'print.correct', id, durationSeconds: 7_200 });
    expect(hours()).toEqual([3, 1]);
    shop.do({ type: 'activity.undo', id: lastActivity(shop) });
    expect(hours()).toEqual([2, 1]);
  });
});

it('deducts a late report for a print that a person has accepted without a spool', () => {
  const shop = end(begin(newShop()), { reading: readingOf(100, null) });
  expect(left(shop.do({ type: 'print.correct', id, reviewed: true }, report(100)))).toBe(900);
});

it('books a run once although its printer was out of reach for longer than prints stay unarchived', () => {
  const shop = begin(newShop()).advance(HOUR);
  const endedAt = shop.now;
  for (let n = 0; n < RECENT_OUTSIDE_PRINTS; n++)
    shop.advance(2 * HOUR).do(entry(`${n}`, shop.now, { printer: 'P2', reading: readingOf(1, 'S2') }));
  end(shop, { endedAt }).do(entry('new', endedAt));
  expect([left(shop), shop.printer('P1').printedSeconds]).toEqual([900, 3_600]);
});

it('cannot return to a cancelled job by an undo once it has ended', () => {
  const shop = begin(newShop()).do(fileJob('J'), { type: 'print.assign', id, job: 'J' });
  const cancellation = lastActivity(shop.do({ type: 'job.cancel', id: 'J' }));
  expect(end(shop).refusal({ type: 'activity.undo', id: cancellation })).toMatchObject({
    code: 'changedSince',
  });
});

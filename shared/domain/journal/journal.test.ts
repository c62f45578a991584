import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readLedger } from '../../contract/journal.ts';
import { sum } from '../../lib/arrays.ts';
import { DAY_MS, HOUR_MS } from '../../lib/time.ts';
import { fuzzRuns } from '../../testing/depth.ts';
import type { CommandInput, InternalCommand } from '../commands.ts';
import { CONNECTED_SETUP, fileJob, reportsOf } from '../testing/connected.ts';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { MAX_ROWS } from './schema.ts';

const G = 1_000;

const left = (shop: ShopFixture, ...ids: string[]) => ids.map((id) => shop.spool(id).remainingMg / G);
const lastActivity = (shop: ShopFixture) => String(shop.archive.activity.length);
const undo = (id: string) => ({ type: 'activity.undo', id }) as const;
const weigh = (id: string, grams: number) => ({ type: 'spool.weigh', id, remainingMg: grams * G }) as const;
const load = (id: string, slot = 1) =>
  ({ type: 'spool.move', id, printer: 'P1', slot, replace: true }) as const;
const kindsOf = (shop: ShopFixture) => shop.journals.get('P1')?.rows.map(({ kind }) => kind);

/** An unconnected printer with spool A. Spools B and C are on the shelf. */
const byHand = () =>
  new ShopFixture().do(printer('P1', { slots: 2 }), spool('A'), spool('B'), spool('C'), load('A'));

/** Records an hour's print of a new job by hand, and returns the print's id. */
function print(shop: ShopFixture, from = 'A', grams = 100): string {
  const id = `J${shop.archive.activity.length}`;
  shop.do(job(id, { weightMg: grams * G }), {
    type: 'job.start',
    id,
    printer: 'P1',
    spool: from,
    cleared: true,
  });
  shop.advance(HOUR_MS).do({ type: 'job.finish', id });
  return shop.job(id).print ?? '';
}

const connected = () => new ShopFixture().advance(100 * HOUR_MS).do(...CONNECTED_SETUP);
const readingOf = (grams: number) => ({
  usage: [{ tool: 0, slot: 1, spool: 'S1', usedMg: grams * G, source: 'measured' as const }],
  duration: { seconds: 1_800, source: 'measured' as const },
  skippedParts: 0,
});
/** Run `n` of P1, as its history lists it. */
const listed = (
  n: number,
  endedAt: number,
  grams = 100,
): Extract<InternalCommand, { type: 'printer.pastRun' }> => ({
  type: 'printer.pastRun',
  printer: 'P1',
  file: `${n}.gcode`,
  runId: String(n),
  historyKey: String(n),
  seen: 'end',
  outcome: 'done',
  startedAt: endedAt - HOUR_MS / 2,
  endedAt,
  reading: readingOf(grams),
});

describe('a weighing', () => {
  it('includes a run that ended before it, and is found afterwards', () => {
    const shop = connected().advance(2 * HOUR_MS);
    const endedAt = shop.now - HOUR_MS;
    shop.do(weigh('S1', 900)).advance(2 * HOUR_MS);
    shop.do(listed(1, endedAt), listed(2, shop.now - HOUR_MS));
    expect([left(shop, 'S1'), kindsOf(shop)]).toEqual([[800], ['load', 'run', 'weigh', 'run']]);
  });

  it.each([
    ['came first if the spool had lost its filament', 900, 900],
    ['came later if the spool had lost nothing', 1_010, 910],
  ])('shows that a result without a time %s', (_, found, grams) => {
    const shop = connected();
    shop.do(reportsOf(shop, 'P1').run(false, { shows: 'nothing', file: null })).advance(HOUR_MS);
    shop.do(weigh('S1', found)).advance(HOUR_MS);
    shop.do(reportsOf(shop, 'P1').run(false, { seen: 'result', outcome: 'done', reading: readingOf(100) }));
    expect(left(shop, 'S1')).toEqual([grams]);
  });

  it('includes what a running print has fed, also if the record was wrong', () => {
    const shop = byHand().do(job('J', { estimateSeconds: 36_000 }));
    shop.do({ type: 'job.start', id: 'J', printer: 'P1' }).advance(6 * HOUR_MS);
    shop.do(weigh('A', 980), { type: 'job.finish', id: 'J' });
    expect(left(shop, 'A')[0]).toBeCloseTo(940, 1);
  });

  it('includes the whole of a print whose ending is reported a moment later', () => {
    const shop = connected().do(fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
    shop.do(reportsOf(shop, 'P1').advance('starting')).advance(60_000);
    shop.do(weigh('S1', 900)).advance(1_000).do(reportsOf(shop, 'P1').end('done'));
    expect(left(shop, 'S1')).toEqual([900]);
  });

  it('does not include the rest of a print whose owner has a slow clock', () => {
    const shop = connected().do(fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
    const { print, connection } = shop.printer('P1');
    const { usage, duration } = readingOf(100);
    const reading = { ...readingOf(0), ifDone: { usage, duration } };
    shop.do(reportsOf(shop, 'P1').advance('starting')).advance(60_000).do(weigh('S1', 900));
    shop.do({ type: 'print.meter', print: print ?? '', generation: connection?.generation ?? 0, reading });
    shop.advance(HOUR_MS).do(reportsOf(shop, 'P1').end('done', { endedAt: shop.now - DAY_MS }));
    expect(left(shop, 'S1')).toEqual([800]);
  });

  it('does not include a run that the history did not list just after it, whatever its date', () => {
    const shop = connected()
      .advance(2 * HOUR_MS)
      .do(weigh('S1', 900));
    const generation = shop.printer('P1').connection?.generation ?? 0;
    const readUpTo = shop.journals.get('P1')?.rows.at(-1)?.position;
    shop.do({ type: 'printer.markHistory', printer: 'P1', generation, readUpTo });
    expect(left(shop.do(listed(1, shop.now - HOUR_MS)), 'S1')).toEqual([800]);
  });

  it('does not include a run that had not begun when the printer was read, whatever its date', () => {
    const shop = connected()
      .advance(2 * HOUR_MS)
      .do(weigh('S1', 900));
    const generation = shop.printer('P1').connection?.generation ?? 0;
    const readUpTo = shop.journals.get('P1')?.rows.at(-1)?.position;
    shop.do({ type: 'printer.markHistory', printer: 'P1', generation, readUpTo });
    shop.do(reportsOf(shop, 'P1').run(true, { startedAt: shop.now - HOUR_MS, reading: null }));
    shop.do(
      reportsOf(shop, 'P1').run(false, {
        endedAt: shop.now - 60_000,
        outcome: 'done',
        reading: readingOf(100),
      }),
    );
    expect(left(shop, 'S1')).toEqual([800]);
  });

  it('includes a print that was still on record as running, and is moved to the spool afterwards', () => {
    const shop = byHand().do(job('J'), { type: 'job.start', id: 'J', printer: 'P1' }).advance(HOUR_MS);
    shop.do(weigh('B', 900)).advance(HOUR_MS).do({ type: 'job.finish', id: 'J' });
    shop.do({ type: 'print.correct', id: 'P-0001', usage: [{ spool: 'B' }] });
    expect(left(shop, 'A', 'B')).toEqual([1_000, 900]);
  });

  it('includes nothing of a print that its spool joins only afterwards, however wrong the record was', () => {
    const shop = byHand().do(job('J'), { type: 'job.start', id: 'J', printer: 'P1' }).advance(HOUR_MS);
    shop.do(weigh('B', 700), load('B', 2)).advance(HOUR_MS).do({ type: 'job.finish', id: 'J' });
    shop.do({ type: 'print.correct', id: 'P-0001', usage: [{ spool: 'B' }] });
    expect(left(shop, 'B')).toEqual([600]);
  });

  it('gives an uncertain print only what a run that is found later leaves', () => {
    const shop = connected().advance(3 * HOUR_MS);
    const guess = { ...readingOf(0), usage: [{ ...readingOf(10).usage[0]!, source: 'unknown' as const }] };
    shop.do({ ...listed(1, shop.now - 2 * HOUR_MS), reading: guess }, weigh('S1', 930));
    shop.do(listed(2, shop.now - HOUR_MS, 40));
    expect([left(shop, 'S1'), shop.print('P-0001').usedMg]).toEqual([[930], 30 * G]);
  });

  it('includes a print that ends a moment later, once a mistyped weighing before it is undone', () => {
    const shop = connected().do(weigh('S1', 90));
    const mistake = lastActivity(shop);
    shop.do(reportsOf(shop, 'P1').run(true, { reading: null })).advance(HOUR_MS);
    shop.do(weigh('S1', 900)).advance(1_000);
    shop.do(reportsOf(shop, 'P1').run(false, { outcome: 'done', reading: readingOf(100) }));
    expect(left(shop.do(undo(mistake)), 'S1')).toEqual([900]);
  });

  it('includes the beginning of a run that is first seen after it', () => {
    const shop = connected().advance(2 * HOUR_MS);
    const startedAt = shop.now - HOUR_MS;
    shop.do(weigh('S1', 975)).advance(HOUR_MS);
    shop.do(reportsOf(shop, 'P1').run(true, { startedAt, reading: null })).advance(2 * HOUR_MS);
    shop.do(reportsOf(shop, 'P1').run(false, { outcome: 'done', reading: readingOf(100) }));
    expect(left(shop, 'S1')[0]).toBeCloseTo(900, 1);
  });

  it.each([
    ['before it if the spool had lost its filament', 800, 800],
    ['after it if the spool had lost nothing', 900, 800],
  ])('places a run that a stopped clock has dated too early %s', (_, found, grams) => {
    const shop = connected().advance(DAY_MS);
    shop.do(listed(1, shop.now - HOUR_MS)).advance(HOUR_MS);
    shop.do(weigh('S1', found)).advance(HOUR_MS);
    expect(left(shop.do(listed(2, shop.now - 10 * HOUR_MS)), 'S1')).toEqual([grams]);
  });

  it('includes a run that its witness saw before another, whatever its clock showed', () => {
    const shop = connected().advance(DAY_MS);
    shop.do(listed(2, shop.now - HOUR_MS), weigh('S1', 800)).advance(HOUR_MS);
    const witnessed = {
      ...listed(1, shop.now + DAY_MS),
      historyKey: null,
      next: { file: '2.gcode', runId: '2' },
    };
    expect(left(shop.do(witnessed), 'S1')).toEqual([800]);
  });

  it('gives way to the figure that the file of its print gives later', () => {
    const shop = connected().advance(DAY_MS);
    const guess = {
      ...readingOf(0),
      usage: [{ ...readingOf(10).usage[0]!, source: 'unknown' as const }],
      provisional: true as const,
    };
    shop.do({ ...listed(1, shop.now - HOUR_MS), reading: guess }, weigh('S1', 930));
    expect(shop.print('P-0001').usedMg).toBe(70 * G);
    const generation = shop.printer('P1').connection?.generation ?? 0;
    shop.do({ type: 'print.meter', print: 'P-0001', generation, reading: readingOf(40) });
    expect([left(shop, 'S1'), shop.print('P-0001').usedMg]).toEqual([[930], 40 * G]);
  });

  it('includes as much of a running print as the weighing before it did', () => {
    const shop = connected().do(reportsOf(connected(), 'P1').run(true, { reading: null }));
    const { usage, duration } = readingOf(100);
    const generation = shop.printer('P1').connection?.generation ?? 0;
    shop.do({
      type: 'print.meter',
      print: 'P-0001',
      generation,
      reading: { ...readingOf(50), ifDone: { usage, duration } },
    });
    shop.advance(HOUR_MS).do(weigh('S1', 940), weigh('S1', 940)).advance(HOUR_MS);
    shop.do(reportsOf(shop, 'P1').run(false, { outcome: 'done', reading: readingOf(100) }));
    expect(left(shop, 'S1')).toEqual([900]);
  });

  it('includes a run that it found missing, if the clock has been set back since', () => {
    const shop = connected()
      .advance(DAY_MS)
      .do(weigh('S1', 900))
      .advance(-5 * HOUR_MS);
    expect(left(shop.do(listed(1, shop.now - HOUR_MS)), 'S1')).toEqual([900]);
  });

  it('includes a result of unknown weight that is found just after it', () => {
    const shop = connected();
    const reading = { ...readingOf(0), usage: [{ ...readingOf(0).usage[0]!, source: 'unknown' as const }] };
    shop.do(reportsOf(shop, 'P1').run(false, { shows: 'nothing', file: null })).advance(HOUR_MS);
    shop.do(weigh('S1', 900)).advance(HOUR_MS);
    shop.do(reportsOf(shop, 'P1').run(false, { seen: 'result', outcome: 'done', reading }));
    const generation = shop.printer('P1').connection?.generation ?? 0;
    shop.do({ type: 'print.meter', print: 'P-0001', generation, reading: readingOf(100) });
    expect(left(shop, 'S1')).toEqual([900]);
  });

  it('still includes a print that a person finished, when a fast clock dates its entry in the history', () => {
    const shop = connected().do(fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
    shop.do(reportsOf(shop, 'P1').advance('starting'));
    shop.do(reportsOf(shop, 'P1').advance('printing')).advance(HOUR_MS);
    shop.do(reportsOf(shop, 'P1').advance('unknown', { reason: { code: 'endUnseen', detail: '' } }));
    shop.do({ type: 'job.finish', id: 'J' }).advance(HOUR_MS).do(weigh('S1', 900)).advance(DAY_MS);
    shop.do({ ...listed(1, shop.now), file: shop.print('P-0001').attempt?.fileName ?? null });
    expect([shop.prints.size, left(shop, 'S1')]).toEqual([1, [900]]);
  });

  it('includes what it found missing of a run that was lost from sight, and is given up later', () => {
    const shop = connected();
    shop.do(reportsOf(shop, 'P1').run(true, { reading: null })).advance(HOUR_MS);
    shop.do(weigh('S1', 940)).advance(HOUR_MS);
    shop.do(reportsOf(shop, 'P1').run(false, { outcome: null, reading: readingOf(60) }));
    expect(left(shop, 'S1')).toEqual([940]);
  });

  it('still includes a print whose finish is undone, and recorded again', () => {
    const shop = byHand();
    const { job: id } = shop.print(print(shop));
    const finish = lastActivity(shop);
    shop.do(weigh('A', 900), undo(finish), { type: 'job.finish', id: id ?? '' });
    expect(left(shop, 'A')).toEqual([900]);
  });

  it('can be undone after a print, and redone', () => {
    const shop = byHand().do(weigh('A', 100));
    const mistake = lastActivity(shop);
    print(shop);
    expect(left(shop.do(undo(mistake)), 'A')).toEqual([900]);
    expect(shop.spool('A').weighedAt).toBeNull();
    expect(shop.refusal(undo(mistake))).toMatchObject({ code: 'changedSince' });
    expect(left(shop.do(undo(lastActivity(shop))), 'A')).toEqual([0]);
  });

  it('stands when an earlier one is undone, which is logged too', () => {
    const shop = byHand().do(weigh('A', 500));
    const first = lastActivity(shop);
    const second = lastActivity(shop.do(weigh('A', 400)));
    expect(left(shop.do(undo(first)), 'A')).toEqual([400]);
    expect(shop.archive.activity.get(lastActivity(shop))?.undoes).toBe(first);
    expect(left(shop.do(undo(second)), 'A')).toEqual([1_000]);
  });

  it('is not changed by moving an earlier print to its spool, or away from it', () => {
    const shop = byHand();
    const id = print(shop);
    shop.do(weigh('B', 900), { type: 'print.correct', id, usage: [{ spool: 'B' }] });
    expect(left(shop, 'A', 'B')).toEqual([1_000, 900]);
    shop.do({ type: 'print.correct', id, usage: [{ spool: 'C' }] });
    expect(left(shop, 'B', 'C')).toEqual([900, 900]);
  });

  it.each([-DAY_MS, 400 * DAY_MS])('keeps its place when the clock jumps by %i ms and back', (ms) => {
    const shop = byHand().advance(1_000 * DAY_MS);
    const id = print(shop);
    shop.advance(ms).do(weigh('A', 880)).advance(-ms);
    print(shop);
    shop.do({ type: 'print.correct', id, usage: [{ usedMg: 120 * G }] });
    expect(left(shop, 'A')).toEqual([780]);
  });
});

describe('a spool change that was recorded three prints late', () => {
  function late() {
    const shop = byHand();
    print(shop);
    const since = print(shop);
    print(shop);
    print(shop);
    shop.do(load('B'));
    print(shop, 'B');
    return { shop, backdate: { type: 'spool.backdate', id: 'B', since } as const };
  }

  it('is corrected in one step, which can be undone', () => {
    const { shop, backdate } = late();
    const rows = kindsOf(shop);
    expect(left(shop.do(backdate), 'A', 'B')).toEqual([900, 600]);
    expect(kindsOf(shop)).toEqual(['load', 'run', 'unload', 'load', 'run', 'run', 'run', 'run']);
    expect([left(shop.do(undo(lastActivity(shop))), 'A', 'B'), kindsOf(shop)]).toEqual([[600, 900], rows]);
    expect(left(shop.do(undo(lastActivity(shop))), 'A', 'B')).toEqual([900, 600]);
  });

  it('leaves a spool that has been weighed since as it was found', () => {
    const { shop, backdate } = late();
    expect(left(shop.do(weigh('B', 610), backdate), 'A', 'B')).toEqual([900, 610]);
  });

  it('leaves the prints from another slot alone', () => {
    const shop = byHand().do(load('C', 2));
    const since = print(shop);
    print(shop, 'C');
    shop.do(load('B'), { type: 'spool.backdate', id: 'B', since });
    expect(left(shop, 'A', 'B', 'C')).toEqual([1_000, 900, 900]);
  });

  it.each([
    ['another spool', load('C')],
    ['another slot', load('B', 2)],
  ])('passes over a load with %s that was undone', (_, mistake) => {
    const shop = byHand();
    const since = print(shop);
    shop.do(mistake);
    shop.do(undo(lastActivity(shop)), load('B'));
    expect(readLedger(shop, 'B', shop.now)?.lines.at(-1)?.earlierPrints).toMatchObject([{ id: since }]);
    expect(left(shop.do({ type: 'spool.backdate', id: 'B', since }), 'A', 'B')).toEqual([1_000, 900]);
  });

  it('is refused for a spool that was not the next in that slot', () => {
    const { shop, backdate } = late();
    expect(shop.refusal({ ...backdate, id: 'C' })).toMatchObject({ code: 'notNextLoad' });
    expect(shop.do(load('C')).refusal({ ...backdate, id: 'C' })).toMatchObject({ code: 'notNextLoad' });
  });
});

describe('after more rows than are kept', () => {
  function busy(...between: CommandInput[]) {
    const shop = byHand();
    const id = print(shop, 'A', 1);
    shop.do(...between);
    for (let n = 0; n < MAX_ROWS + 5; n++) print(shop, 'A', 1);
    const correct: CommandInput = { type: 'print.correct', id, usage: [{ usedMg: 11 * G }] };
    return { shop, correct };
  }

  it('the weight is the same, and correcting the first print books the difference', () => {
    const { shop, correct } = busy();
    const sizes = () => [shop.journals.get('P1')?.rows.length, shop.ledgers.get('A')?.rows.length];
    expect([left(shop, 'A'), sizes()]).toEqual([[894], [MAX_ROWS, MAX_ROWS]]);
    expect([left(shop.do(correct), 'A'), sizes()]).toEqual([[884], [MAX_ROWS, MAX_ROWS]]);
    expect(left(shop.do(undo(lastActivity(shop))), 'A')).toEqual([894]);
  });

  it('a print follows an earlier weighing, although the clock was once wrong', () => {
    const shop = byHand().advance(DAY_MS).do(load('C', 2)).advance(-DAY_MS).do(weigh('B', 1_000));
    const id = print(shop);
    for (let n = 0; n < MAX_ROWS; n++) print(shop, 'C', 1);
    expect(left(shop.do({ type: 'print.correct', id, usage: [{ spool: 'B' }] }), 'A', 'B')).toEqual([
      1_000, 900,
    ]);
  });

  it('a weighing still includes the prints before it', () => {
    const { shop, correct } = busy(weigh('A', 900));
    expect(left(shop.do(correct), 'A')).toEqual([795]);
  });
});

describe('Spoolman reports of prints that are recorded by hand', () => {
  const report = (grams: number) =>
    ({ type: 'spoolman.use', id: 'A', mg: grams * G, isLength: true }) as const;

  /** Prints 100 g. A person records the start after 60 g, and then the end. */
  function startLate(shop: ShopFixture, ...beforeStart: CommandInput[]) {
    const id = `J${lastActivity(shop)}`;
    shop.do(report(60), ...beforeStart, job(id), { type: 'job.start', id, printer: 'P1', cleared: true });
    shop.advance(HOUR_MS).do(report(40)).advance(HOUR_MS);
    shop.do({ type: 'job.finish', id }).advance(3 * HOUR_MS);
    return left(shop, 'A');
  }

  it('count once if every start is recorded late', () => {
    const shop = byHand();
    expect([startLate(shop), startLate(shop), startLate(shop)]).toEqual([[900], [800], [700]]);
  });

  it('count once if the spool was weighed before the start was recorded', () => {
    expect(startLate(byHand(), weigh('A', 930))).toEqual([890]);
  });

  it('leave a print its figures when a correction from before them is undone', () => {
    const shop = byHand();
    const id = print(shop);
    const correction = lastActivity(shop.do({ type: 'print.correct', id, usage: [{ spool: 'B' }] }));
    shop.do(report(60), undo(correction)).advance(5_000).do(report(-60));
    expect([left(shop, 'A', 'B'), shop.print(id).usedMg]).toEqual([[900, 1_000], 100 * G]);
  });

  it('count once if the start is undone and redone', () => {
    const shop = byHand().do(job('J'), { type: 'job.start', id: 'J', printer: 'P1' });
    const start = lastActivity(shop);
    shop.do(report(30), undo(start)).do(undo(lastActivity(shop)));
    expect(left(shop.do(report(70), { type: 'job.finish', id: 'J' }), 'A')).toEqual([900]);
  });

  it.each([1, 3])('count once if one is sent %i more times, also when they leave the journal', (repeats) => {
    const shop = byHand().do(load('C', 2));
    print(shop);
    for (let n = 0; n <= repeats; n++) shop.advance(5_000).do(report(100));
    shop.advance(HOUR_MS);
    for (let n = 0; n < MAX_ROWS + 5; n++) print(shop, 'C', 1);
    expect(left(shop, 'A')).toEqual([900]);
  });
});

it('gives the same weight however late, often and in whatever order the runs are told', async () => {
  const event = fc.record({
    isWeighing: fc.boolean(),
    grams: fc.integer({ min: 1, max: 90 }),
    /** After how many further events each witness tells of a run. */
    delays: fc.array(fc.integer({ min: 0, max: 10 }), { minLength: 1, maxLength: 3 }),
  });
  const property = fc.property(fc.array(event, { maxLength: 10 }), (events) => {
    const shop = connected();
    const due: InternalCommand[][] = Array.from({ length: 20 }, () => []);
    due.forEach((commands, n) => {
      const { isWeighing, grams = 0, delays = [] } = events[n] ?? {};
      shop.advance(HOUR_MS);
      if (isWeighing) shop.do(weigh('S1', 1_000 - grams));
      // A witness has no place in the history, whose entries come in order.
      else
        for (const delay of delays) due[n + delay]?.push({ ...listed(n, shop.now, grams), historyKey: null });
      shop.advance(HOUR_MS / 4).do(...commands);
    });
    const since = Math.max(
      0,
      events.findLastIndex(({ isWeighing }) => isWeighing),
    );
    expect(left(shop, 'S1')).toEqual([1_000 - sum(events.slice(since).map(({ grams }) => grams))]);
    expect(shop.prints.size).toBe(events.filter(({ isWeighing }) => !isWeighing).length);
  });
  await fc.assert(property, { numRuns: fuzzRuns(200) });
});

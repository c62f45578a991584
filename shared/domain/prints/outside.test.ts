import { describe, expect, it } from 'vitest';
import { DAY_MS, HOUR_MS } from '../../lib/time.ts';
import type { InternalCommand } from '../commands.ts';
import { usedSecondsOf } from '../maintenance/due.ts';
import { connect, CONNECTED_SETUP, fileJob, reportsOf } from '../testing/connected.ts';
import { printer as newPrinter, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { RECENT_OUTSIDE_PRINTS } from './outside.ts';

const G = 1_000;
const id = 'P-0001';

const newShop = () => new ShopFixture().advance(100 * HOUR_MS).do(...CONNECTED_SETUP);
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
  type: 'printer.pastRun',
  printer: 'P1',
  file: 'own.gcode',
  historyKey,
  seen: 'end',
  outcome: 'done',
  startedAt: endedAt - HOUR_MS,
  endedAt,
  reading: readingOf(100),
  ...more,
});
const imported = (shop: ShopFixture) =>
  entry('old', shop.now - 50 * HOUR_MS, { imported: true, reading: readingOf(100, null) });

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

it('books a run once although its printer was out of reach for longer than prints stay unarchived', () => {
  const shop = begin(newShop()).advance(HOUR_MS);
  const endedAt = shop.now;
  for (let n = 0; n < RECENT_OUTSIDE_PRINTS; n++)
    shop.advance(2 * HOUR_MS).do(entry(`${n}`, shop.now, { printer: 'P2', reading: readingOf(1, 'S2') }));
  end(shop, { endedAt }).do(entry('new', endedAt));
  expect([left(shop), shop.printer('P1').printedSeconds]).toEqual([900, 3_600]);
});

describe('after more outside prints than stay unarchived', () => {
  /** Connected printers with a history, each with a spool of 5 kg named after it. */
  function farm(size: number) {
    const printers = Array.from({ length: size }, (_, n) => `K${n}`);
    const shop = new ShopFixture().advance(100 * HOUR_MS);
    for (const printer of printers) {
      shop.do(newPrinter(printer), spool(printer, { totalMg: 5_000 * G, remainingMg: 5_000 * G }));
      shop.do({ type: 'spool.move', id: printer, printer }, connect(printer));
      const generation = shop.printer(printer).connection?.generation ?? 0;
      shop.do({ type: 'printer.markHistory', printer, generation, baseline: [] });
      shop.do(reportsOf(shop, printer).run(false, { shows: 'nothing', file: null }));
    }
    return { shop: shop.advance(30 * DAY_MS), printers };
  }
  /** The `n`th of `count` runs, which have ended two hours apart. */
  const runOf = (shop: ShopFixture, printer: string, n: number, count: number) => {
    const endedAt = shop.now - 2 * (count - n) * HOUR_MS;
    const reading = readingOf(10, printer);
    return { printer, file: `${n}.gcode`, runId: `${n}`, reading, startedAt: endedAt - HOUR_MS, endedAt };
  };
  function readHistories(shop: ShopFixture, printers: readonly string[], count: number) {
    for (let n = 0; n < count; n++)
      for (const printer of printers) shop.do(entry(`${n}`, 0, runOf(shop, printer, n, count)));
  }
  const usedGrams = (shop: ShopFixture, printers: readonly string[]) =>
    printers.map((printer) => 5_000 - shop.spool(printer).remainingMg / G);

  it.each([
    [50, 6],
    [1, 250],
  ])('books once the result that each of %i printers shows after %i runs', (size, count) => {
    const { shop, printers } = farm(size);
    for (const printer of printers) {
      const { file, runId, reading } = runOf(shop, printer, count - 1, count);
      const result = { file, runId, reading, seen: 'result', outcome: 'done' };
      shop.do(reportsOf(shop, printer).run(false, result));
    }
    readHistories(shop, printers, count);
    expect(usedGrams(shop, printers)).toEqual(printers.map(() => 10 * count));
  });

  it('books once the runs that a workstation watched without a majority', () => {
    const { shop, printers } = farm(50);
    for (const printer of printers)
      for (let n = 0; n < 6; n++) shop.do(entry('', 0, { ...runOf(shop, printer, n, 6), historyKey: null }));
    readHistories(shop, printers, 6);
    expect(usedGrams(shop, printers)).toEqual(printers.map(() => 60));
  });

  it('archives runs that a history never lists', () => {
    const { shop } = farm(1);
    for (let n = 0; n < 300; n++) shop.do(entry('', 0, { ...runOf(shop, 'K0', n, 300), historyKey: null }));
    expect(shop.prints.size).toBe(RECENT_OUTSIDE_PRINTS);
  });
});

it('cannot return to a cancelled job by an undo once it has ended', () => {
  const shop = begin(newShop()).do(fileJob('J'), { type: 'print.assign', id, job: 'J' });
  const cancellation = lastActivity(shop.do({ type: 'job.cancel', id: 'J' }));
  expect(end(shop).refusal({ type: 'activity.undo', id: cancellation })).toMatchObject({
    code: 'changedSince',
  });
});

it('asks about a run that a new owner saw with a spool that had been replaced', () => {
  const shop = end(begin(newShop()), { reading: readingOf(100, 'S2') });
  expect(shop.print(id).usage).toMatchObject([{ spool: 'S2', source: 'estimated' }]);
});

it("keeps what a run's file says when a workstation that never read the file tells of the run", () => {
  const unread = { weights: [], estimateSeconds: null, parts: 1, fileId: null, plateIndex: null };
  const details = { ...unread, weights: [{ tool: 0, weightMg: 100 * G }], estimateSeconds: 3_600, parts: 4 };
  const shop = end(begin(newShop()).advance(HOUR_MS), { details });
  shop.do(entry('', shop.now, { historyKey: null, details: unread }));
  expect([...shop.prints.values()]).toMatchObject([
    { parts: 4, estimateSeconds: 3_600, materials: [{ weightMg: 100 * G }] },
  ]);
});

describe('with a clock that is set in between', () => {
  const weigh = (grams: number) => ({ type: 'spool.weigh', id: 'S1', remainingMg: grams * G }) as const;
  const correct = (grams: number) => ({ type: 'print.correct' as const, id, usage: [{ usedMg: grams * G }] });

  it('a run and its entry in the history are one print', () => {
    const shop = end(begin(newShop()).advance(HOUR_MS)).advance(DAY_MS);
    expect(left(shop.do(entry('a', shop.now)))).toBe(900);
    expect(left(shop.advance(DAY_MS).do(entry('b', shop.now)))).toBe(800);
  });

  it('a result and its entry are one print, although an earlier run of the same gap is listed first', () => {
    const shop = newShop();
    shop.do(reportsOf(shop, 'P1').run(false, { shows: 'nothing', file: null })).advance(DAY_MS);
    end(shop, { seen: 'result' }).advance(DAY_MS);
    shop.do(entry('a', shop.now - 2 * HOUR_MS, { file: 'first.gcode', newest: false }), entry('b', shop.now));
    expect([shop.prints.size, left(shop)]).toEqual([2, 800]);
  });

  it('an upload follows a run that is recorded before the printer reports the upload', () => {
    const shop = newShop().do(fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
    shop.do(reportsOf(shop, 'P1').advance('starting')).advance(2 * HOUR_MS);
    shop.do(entry('', shop.now, { historyKey: null }));
    const file = shop.print(id).attempt?.fileName;
    shop.do(reportsOf(shop, 'P1').advance('printing')).advance(HOUR_MS);
    shop.do(reportsOf(shop, 'P1').end('done', { shown: { file, runId: null } })).advance(HOUR_MS);
    expect(end(shop, { file, seen: 'result' }).prints.size).toBe(2);
  });

  it('a run is one print although a workstation dates it during the print before', () => {
    const shop = end(begin(newShop()).advance(DAY_MS));
    const run = { file: 'next.gcode', order: { after: id, index: 0 }, historyKey: null };
    shop.advance(2 * HOUR_MS).do(entry('', shop.now, run), entry('', shop.now - DAY_MS, run));
    expect(left(shop)).toBe(800);
  });

  it('a reprint is not the run that began before the clock was set back', () => {
    const shop = end(begin(newShop().advance(DAY_MS)).advance(-DAY_MS)).advance(HOUR_MS);
    shop.do(reportsOf(shop, 'P1').run(true, { file: 'next.gcode' })).advance(HOUR_MS);
    end(shop, { file: 'next.gcode' }).advance(2 * HOUR_MS);
    const order = { after: 'P-0002', index: 0 };
    expect(shop.do(entry('', shop.now, { historyKey: null, order, previous: 'P-0002' })).prints.size).toBe(3);
  });

  it('a run that was lost from sight is one print with an entry that a fast clock has dated', () => {
    const shop = end(begin(newShop()).advance(HOUR_MS), { outcome: null, reading: readingOf(80) });
    shop.do(entry('a', shop.now + 240_000));
    expect([...shop.prints.keys()]).toEqual([id]);
  });

  it('an upload that a person has settled is one print with its entry, and a reprint is another', () => {
    const shop = newShop().do(fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
    shop.do(reportsOf(shop, 'P1').advance('starting')).advance(HOUR_MS);
    shop.do(reportsOf(shop, 'P1').advance('unknown', { reason: { code: 'endUnseen', detail: '' } }));
    shop.do({ type: 'job.finish', id: 'J' }).advance(DAY_MS);
    const file = shop.print(id).attempt?.fileName;
    expect(shop.do(entry('a', shop.now, { file, runId: '1' })).prints.size).toBe(1);
    expect(shop.advance(DAY_MS).do(entry('b', shop.now, { file, runId: '2' })).prints.size).toBe(2);
  });

  it('a settled upload is also one print with its entry if only the reports had an id', () => {
    const shop = newShop().do(fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
    shop.do(reportsOf(shop, 'P1').advance('starting'));
    shop.do(reportsOf(shop, 'P1').advance('printing', { runId: '1' })).advance(HOUR_MS);
    shop.do(reportsOf(shop, 'P1').advance('unknown', { reason: { code: 'endUnseen', detail: '' } }));
    shop.do({ type: 'job.finish', id: 'J' }).advance(DAY_MS);
    const file = shop.print(id).attempt?.fileName;
    expect(shop.do(entry('a', shop.now, { file })).prints.size).toBe(1);
    expect(shop.advance(DAY_MS).do(entry('b', shop.now, { file })).prints.size).toBe(2);
  });

  it('an upload whose id came only with its end is one print with its result, whatever is told in between', () => {
    const shop = newShop().do(fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
    shop.do(reportsOf(shop, 'P1').advance('starting')).advance(HOUR_MS);
    const shown = { file: shop.print(id).attempt?.fileName, runId: '12' };
    shop.do(reportsOf(shop, 'P1').end('done', { shown })).advance(HOUR_MS);
    const late = { historyKey: null, runId: '11', order: { after: '', index: 0 } };
    shop.do(entry('', shop.now, late)).advance(HOUR_MS);
    end(shop, { ...shown, shows: 'result', seen: 'result' });
    expect(shop.prints.size).toBe(2);
  });

  it('a settled upload is one print with the entry of its interruption', () => {
    const shop = newShop().do(fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
    shop.do(reportsOf(shop, 'P1').advance('starting')).advance(HOUR_MS);
    shop.do(reportsOf(shop, 'P1').advance('unknown', { reason: { code: 'endUnseen', detail: '' } }));
    shop.do({ type: 'job.fail', id: 'J' }).advance(DAY_MS);
    const file = shop.print(id).attempt?.fileName;
    expect(shop.do(entry('a', shop.now, { file, outcome: null })).prints.size).toBe(1);
  });

  it('a weighing still covers a print that was dated too late', () => {
    const shop = end(begin(newShop()).advance(DAY_MS)).advance(-DAY_MS + HOUR_MS);
    expect(left(shop.do(weigh(880), correct(120)))).toBe(880);
  });

  it('a weighing that was dated too late covers earlier prints, and is in doubt about later ones', () => {
    const shop = end(begin(newShop()).advance(HOUR_MS)).advance(DAY_MS).do(weigh(880));
    shop.advance(-DAY_MS + 2 * HOUR_MS).do(entry('a', shop.now - 2 * HOUR_MS), entry('b', shop.now));
    expect(shop.do(correct(120)).spool('S1')).toMatchObject({
      remainingMg: 880 * G,
      weightDoubts: ['order'],
    });
  });
});

it('books a result once that another workstation has dated differently', () => {
  const shop = newShop();
  const ending = { type: 'printer.pastRun', printer: 'P1', file: 'own.gcode', outcome: 'done' } as const;
  const seenAt = (endedAt: number) =>
    ({
      ...ending,
      order: { after: '', index: 0 },
      seen: 'end',
      startedAt: endedAt - 2_000,
      endedAt,
      reading: readingOf(100),
    }) as const;
  expect(left(shop.do(seenAt(shop.now), seenAt(shop.now - 240_000)))).toBe(900);
});

it('charges a run that a clock dates before the previous one, and so before a weighing', () => {
  const shop = newShop().do({ type: 'spool.weigh', id: 'S1', remainingMg: 1_000 * G });
  shop.advance(3 * HOUR_MS).do(entry('first', shop.now - HOUR_MS));
  shop.do(entry('second', shop.now - 4 * HOUR_MS, { file: 'next.gcode' }));
  expect(left(shop)).toBe(800);
});

it('occupies the plate with a run from the history although an upload has begun since', () => {
  const shop = newShop().do(fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
  expect(shop.do(entry('a', shop.now - HOUR_MS)).printer('P1').state).toBe('plate');
});

it("keeps a person's figure for one slot when the file shows that another tool used it", () => {
  const figure = (tool: number, slot: number, grams: number, source: string) => ({
    tool,
    slot,
    spool: null,
    usedMg: grams * G,
    source,
  });
  const guess = { ...readingOf(0), usage: [figure(0, 1, 50, 'estimated'), figure(0, 2, 20, 'estimated')] };
  const shop = end(begin(newShop()), { reading: guess });
  shop.do({ type: 'print.correct', id, usage: [{ figure: 0 }, { figure: 1, usedMg: 12 * G }] });
  shop.do(
    entry('a', shop.now, {
      reading: { ...guess, usage: [figure(0, 1, 58, 'measured'), figure(1, 2, 11, 'measured')] },
    }),
  );
  expect(shop.print(id).usage.map(({ usedMg }) => usedMg / G)).toEqual([58, 12]);
});

it("takes a witness's second run of a file for a reprint, once, although it has the time of the first", () => {
  const shop = end(begin(newShop()).advance(HOUR_MS));
  const reprint = entry('', shop.now, { historyKey: null, previous: id, order: { after: id, index: 0 } });
  const sameOrder = entry('', shop.now, { historyKey: null, previous: id, order: { after: '', index: 1 } });
  expect(left(shop.advance(HOUR_MS).do(reprint, reprint, sameOrder))).toBe(800);
});

it("takes a witness's run with an id for the next listed one of its file, whatever the clocks say", () => {
  const shop = newShop().advance(2 * DAY_MS);
  const witnessed = { historyKey: null, runId: '8', order: { after: '', index: 0 } };
  expect(left(shop.do(entry('a', shop.now), entry('', shop.now - DAY_MS, witnessed)))).toBe(900);
});

it("counts a run with another id among a witness's runs of the same file", () => {
  const shop = newShop().advance(DAY_MS);
  shop.do(entry('a', shop.now - 5 * HOUR_MS, { runId: '7' }), entry('b', shop.now - 3 * HOUR_MS));
  const witnessed = { historyKey: null, runId: '8', order: { after: '', index: 1 } };
  expect(left(shop.do(entry('', shop.now, witnessed)))).toBe(800);
});

it('gives an entry to the run that has ended, and not to its reprint with a wrong start time', () => {
  const shop = end(begin(newShop()).advance(HOUR_MS));
  const endedAt = shop.now - 1_000;
  begin(shop.advance(-60_000)).advance(120_000).do(entry('a', endedAt));
  expect([...shop.prints.values()].map(({ outcome }) => outcome)).toEqual(['done', 'running']);
});

it('asks about a run that a witness slept through, if its spool was loaded since the run before', () => {
  const late = {
    historyKey: null,
    order: { after: '', index: 0 },
    next: { file: 'next.gcode', runId: null },
  };
  const shop = newShop().advance(DAY_MS);
  expect(shop.do(entry('', shop.now, { ...late, startedAt: shop.now - 1 })).print(id).usage).toMatchObject([
    { spool: 'S1', source: 'estimated' },
  ]);
});

it('replaces an estimate that a person accepted before its file was read', () => {
  const estimate = (grams: number) => ({
    ...readingOf(0),
    usage: [{ ...readingOf(grams).usage[0]!, source: 'estimated' as const }],
  });
  const shop = end(begin(newShop()), { reading: { ...estimate(340), provisional: true } });
  const generation = shop.printer('P1').connection?.generation ?? 0;
  shop.do({ type: 'print.correct', id, reviewed: true });
  expect(left(shop.do({ type: 'print.meter', print: id, generation, reading: estimate(40) }))).toBe(960);
});

it("takes a witness's run for one whose start a fast clock has dated", () => {
  const shop = end(begin(newShop().advance(2 * DAY_MS)).advance(-DAY_MS));
  const witnessed = { historyKey: null, order: { after: '', index: 0 } };
  expect(left(shop.do(entry('', shop.now, witnessed)))).toBe(900);
});

it('records a run without an id once if the report of its start arrives after that of its end', () => {
  const shop = newShop().advance(DAY_MS);
  const startedAt = shop.now - HOUR_MS;
  shop.do(entry('', shop.now, { historyKey: null }), reportsOf(shop, 'P1').run(true, { startedAt }));
  expect(left(end(shop))).toBe(900);
});

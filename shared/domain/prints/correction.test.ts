import { describe, expect, it } from 'vitest';
import type { InternalCommand } from '../commands.ts';
import { RECENT_JOBS } from '../state/archive-append.ts';
import { CONNECTED_SETUP, fileJob, reportsOf } from '../testing/connected.ts';
import { fileId } from '../testing/files.ts';
import { recount } from '../testing/recount.ts';
import { job, OPEN_V1, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import type { Figure, Reading } from './usage-schema.ts';
import { usageQuestions } from './questions.ts';

const id = 'P-0001';
const figure = (grams: number, more: Partial<Figure> = {}): Figure => ({
  tool: 0,
  slot: 1,
  spool: 'S1',
  usedMg: grams * 1_000,
  source: 'estimated',
  ...more,
});
const reading = (usage: Figure[], skippedParts = 0): Reading => ({
  usage,
  duration: { seconds: 3_600, source: 'measured' },
  skippedParts,
});

let runs = 0;
const begin = (shop: ShopFixture) => shop.do(reportsOf(shop, 'P1').run(true, { runId: `run-${++runs}` }));
const end = (shop: ShopFixture, usage: Figure[], more: object = {}) =>
  shop.do(
    reportsOf(shop, 'P1').run(false, {
      runId: `run-${runs}`,
      outcome: 'done',
      reading: reading(usage),
      ...more,
    }),
  );
const run = (shop: ShopFixture, usage: Figure[], more: object = {}) => end(begin(shop), usage, more);
const newShop = () => new ShopFixture().do(...CONNECTED_SETUP);

const meter = (shop: ShopFixture, usage: Figure[], skippedParts = 0): InternalCommand => ({
  type: 'print.meter',
  print: id,
  generation: shop.printer('P1').connection?.generation ?? 0,
  reading: reading(usage, skippedParts),
});
const lastActivity = (shop: ShopFixture) => String(shop.archive.activity.length);
const undo = (shop: ShopFixture, activity = lastActivity(shop)) =>
  shop.do({ type: 'activity.undo', id: activity });
const left = (shop: ShopFixture) => ['S1', 'S2'].map((spoolId) => shop.spool(spoolId).remainingMg / 1_000);
const booked = (shop: ShopFixture, print = id) =>
  shop.print(print).usage.map((entry) => `${entry.usedMg / 1_000} ${entry.spool} ${entry.source}`);

describe('print.correct', () => {
  it('splits a figure, and is undone and redone after a later print on the same spool', () => {
    const shop = run(newShop(), [figure(100)]);
    shop.do({
      type: 'print.correct',
      id,
      usage: [{ usedMg: 70_000 }, { spool: 'S2', usedMg: 20_000 }],
      durationSeconds: 600,
    });
    const correction = lastActivity(shop);
    expect([...left(shop), shop.printer('P1').printedSeconds]).toEqual([930, 980, 600]);
    expect(usageQuestions(shop.print(id))).toEqual([]);
    undo(run(shop, [figure(10)]), correction);
    const undone = lastActivity(shop);
    expect([...left(shop), shop.printer('P1').printedSeconds]).toEqual([890, 1_000, 7_200]);
    expect(usageQuestions(shop.print(id))).toEqual(['amount']);
    undo(run(shop, [figure(10)]), undone);
    expect(left(shop)).toEqual([910, 980]);
  });

  it('gives back no more than an overdrawn spool lost, and restores the old price on undo', () => {
    const shop = newShop().do(spool('S3', { remainingMg: 30_000, priceCents: 2_000 }));
    run(shop, [figure(100, { spool: 'S3' })]).do({ type: 'print.correct', id, usage: [{ spool: 'S2' }] });
    const correction = lastActivity(shop);
    expect(shop.spool('S3').remainingMg).toBe(30_000);
    undo(shop.do({ type: 'spool.edit', id: 'S3', priceCents: 9_000 }), correction);
    expect(shop.print(id).usage).toMatchObject([{ spool: 'S3', centsPerKg: 2_000 }]);
  });

  it('accepts an estimate, which a measurement still replaces', () => {
    const shop = run(newShop(), [figure(100)]).do({ type: 'print.correct', id, reviewed: true });
    expect(usageQuestions(shop.print(id))).toEqual([]);
    expect(left(shop.do(meter(shop, [figure(90, { source: 'measured' })])))).toEqual([910, 1_000]);
  });

  it.each([
    ['grams', [{ usedMg: 5_000 }, {}], ['5 S1 entered', '44 S1 measured']],
    ['spool', [{ spool: 'S2' }, {}], ['80 S2 measured', '44 S1 measured']],
    ['removal', [{ tool: 1 }], ['0 null entered', '44 S1 measured']],
    [
      'part of a tool',
      [{}, { figure: null, spool: 'S2', usedMg: 30_000 }, { figure: 1 }],
      ['50 S1 measured', '30 S2 entered', '44 S1 measured'],
    ],
  ])("keeps a person's %s when the printer has better figures", (_, usage, expected) => {
    const shop = run(newShop(), [figure(100), figure(40, { tool: 1 })]).do({
      type: 'print.correct',
      id,
      usage,
    });
    shop.do(meter(shop, [figure(80, { source: 'measured' }), figure(44, { tool: 1, source: 'measured' })]));
    expect(booked(shop)).toEqual(expected);
  });

  it('does not add a late figure to grams that a person entered without knowing the tool', () => {
    const shop = run(newShop(), []).do({
      type: 'print.correct',
      id,
      usage: [{ spool: 'S1', usedMg: 50_000 }],
    });
    expect(left(shop.do(meter(shop, [figure(52, { tool: 2, source: 'measured' })])))).toEqual([950, 1_000]);
  });

  it('refuses what it cannot do', () => {
    const shop = begin(newShop());
    const refusal = (body: object) => shop.refusal({ type: 'print.correct', id, ...body });
    expect(refusal({ reviewed: true })).toMatchObject({ code: 'notEnded' });
    end(shop, [figure(100)]);
    expect(refusal({ usage: [{ spool: 'S9' }] })).toMatchObject({ code: 'notFound' });
    expect(refusal({ usage: [{}, { spool: 'S2' }] })).toMatchObject({ code: 'noSuchFigure' });
    expect(refusal({ usage: [], seen: [] })).toMatchObject({ code: 'changedSince' });
    shop.do(OPEN_V1).as({ kind: 'v1' });
    expect(refusal({ reviewed: true })).toMatchObject({ code: 'forbidden' });
  });

  it('corrects an archived print, without repeating a version', () => {
    const shop = new ShopFixture().do(printer('P'), spool('S1'), spool('S2'), job('J'));
    shop.do({ type: 'job.start', id: 'J', printer: 'P', spool: 'S1' }, { type: 'job.finish', id: 'J' });
    for (let n = 0; n <= RECENT_JOBS; n++) shop.do(job(`J${n}`), { type: 'job.cancel', id: `J${n}` });
    const correction = { type: 'print.correct', id, usage: [{ usedMg: 60_000 }] } as const;
    shop.do({ ...correction, usage: [...correction.usage] }, { ...correction, usage: [...correction.usage] });
    expect([shop.prints.size, shop.archive.prints.length, ...left(shop)]).toEqual([0, 2, 940, 1_000]);
    expect(booked(undo(shop))).toEqual(['100 S1 computed']);
    expect(left(undo(shop))).toEqual([940, 1_000]);
  });
});

describe('print.assign', () => {
  const withJob = (more: object = {}) => newShop().do(job('J', { spool: 'S1', printer: 'P1', ...more }));
  const assign = { type: 'print.assign', id, job: 'J' } as const;
  function expectJob(shop: ShopFixture, fields: object) {
    expect(shop.job('J')).toMatchObject(fields);
    const { reservedMg, openJobs } = recount(shop);
    expect(shop.spool('S1').reservedMg).toBe(reservedMg.get('S1') ?? 0);
    expect(shop.printer('P1').openJobs).toBe(openJobs.get('P1') ?? 0);
  }

  it('completes a job without charging again, and gives the copy back', () => {
    const shop = run(withJob({ partsPerPlate: 4 }).do({ type: 'job.hold', id: 'J', held: true }), [
      figure(90),
    ]);
    const before = shop.job('J');
    expectJob(shop.do(assign), { status: 'Done', done: 1, goodParts: 4, print: id });
    expect(shop.spool('S1')).toMatchObject({ remainingMg: 910_000, reservedMg: 0 });
    const done = shop.job('J');
    expectJob(undo(shop), before);
    expectJob(undo(shop), done);
    expectJob(shop.do({ ...assign, job: null }), { status: 'Queued', done: 0, goodParts: 0, print: null });
  });

  it.each([
    ['done', { status: 'Done', done: 1 }],
    ['failed', { status: 'Queued', failed: 1, held: false }],
    [null, { status: 'Queued', done: 0, held: false }],
  ])('follows a running print that ends as %s', (outcome, fields) => {
    const shop = begin(withJob()).do(assign);
    expectJob(shop, { status: 'Running', running: 1 });
    expect(shop.refusal({ type: 'job.finish', id: 'J' })).toMatchObject({ code: 'printerReports' });
    expectJob(end(shop, [figure(90)], { outcome }), { ...fields, running: 0 });
    expectJob(shop.do({ type: 'print.correct', id, outcome: 'done' }), {
      status: 'Done',
      done: 1,
      failed: 0,
    });
    expect(left(shop)).toEqual([910, 1_000]);
  });

  it('lets a running print go on when its job is cancelled', () => {
    const shop = begin(withJob()).do(assign, { type: 'job.cancel', id: 'J' });
    expect(shop.print(id)).toMatchObject({ job: null, outcome: 'running' });
    expectJob(end(undo(shop), [figure(90)]), { status: 'Done', running: 0 });
    expect(shop.printer('P1').print).toBeNull();
  });

  it('still owes a skipped part', () => {
    const shop = run(withJob({ partsPerPlate: 4 }), [], { reading: reading([figure(75)], 1) });
    const before = shop.job('J');
    expectJob(shop.do(assign), { status: 'Queued', parts: 4, goodParts: 3, copies: 2 });
    expectJob(undo(shop), before);
  });

  it('needs a waiting copy and an outside print', () => {
    const shop = run(run(withJob(), [figure(1)]), [figure(1)]).do(assign);
    expect(shop.refusal({ ...assign, id: 'P-0002' })).toMatchObject({ code: 'noCopyLeft' });
    shop.do(fileJob('K'), { type: 'job.start', id: 'K', printer: 'P2' });
    expect(shop.refusal({ ...assign, id: 'P-0003' })).toMatchObject({ code: 'notOutside' });
  });
});

describe('weighing', () => {
  const weigh = (grams: number) => ({ type: 'spool.weigh', id: 'S1', remainingMg: grams * 1_000 }) as const;

  it.each([
    weigh(870),
    { type: 'spoolman.updateSpool', id: 'S1', remainingMg: 870_000, measured: true } as const,
  ])('%j ends the mark, and leaves the estimate as it is', (command) => {
    const shop = run(newShop(), [figure(100)]).advance(1_000);
    expect(shop.spool('S1').weightDoubts).toEqual(['estimated']);
    expect(booked(shop.do(command))).toEqual(['100 S1 estimated']);
    expect(shop.spool('S1')).toMatchObject({ remainingMg: 870_000, weightDoubts: [] });
  });

  it('marks its spool if a run that is found afterwards is dated before it', () => {
    const shop = newShop().advance(1e9).do(weigh(900)).advance(-1e9);
    expect(run(shop, [figure(100, { source: 'measured' })]).spool('S1').weightDoubts).toEqual(['order']);
  });

  it('still covers an earlier print once the clock has been set back to before both', () => {
    const shop = run(newShop().advance(1e9), [figure(100)]);
    shop.advance(1_000).do(weigh(880)).advance(-1e9);
    expect(left(shop.do({ type: 'print.correct', id, usage: [{ usedMg: 10_000 }] }))).toEqual([880, 1_000]);
  });

  it('covers a print that the printer had left, although a person ends it later', () => {
    const shop = newShop().do(fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
    for (const state of ['starting', 'printing'] as const) shop.do(reportsOf(shop, 'P1').advance(state));
    const reason = { code: 'endUnseen', detail: '' };
    shop.advance(1_000).do({ ...reportsOf(shop, 'P1').advance('unknown'), reason } as InternalCommand);
    shop.advance(1_000).do(weigh(910));
    expect(left(shop.advance(1_000).do({ type: 'job.finish', id: 'J' }))).toEqual([910, 1_000]);
  });
});

describe('a person ends a print whose printer is out of reach', () => {
  it.each([
    ['job.finish', '100 S1 estimated'],
    ['job.fail', '40 S1 estimated'],
  ] as const)('%s books %s after a checkpoint at 40 g', (type, expected) => {
    const shop = newShop().do(fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
    for (const state of ['starting', 'printing'] as const) shop.do(reportsOf(shop, 'P1').advance(state));
    const [soFar, whole] = [40, 100].map((grams) => reading([figure(grams, { source: 'estimated' })]));
    const ifDone = { usage: whole?.usage, duration: null };
    shop.do(
      { ...meter(shop, []), reading: { ...soFar, ifDone } } as InternalCommand,
      reportsOf(shop, 'P1').advance('unknown'),
    );
    expect(booked(shop.do({ type, id: 'J' }))).toEqual([expected]);
  });
});

it('links an outside print to a file only if the library has it', () => {
  const shop = run(newShop(), [figure(100)]);
  const link = (name: string) =>
    shop.do({ type: 'print.linkFile', print: id, fileId: fileId(name), plateIndex: null }).print(id).fileId;
  expect([link('deleted.gcode'), link('Würfel 2.gcode')]).toEqual([null, fileId('Würfel 2.gcode')]);
});

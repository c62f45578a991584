import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Figure, Source } from '../prints/usage-schema.ts';
import { usageQuestions } from '../prints/questions.ts';
import { fuzzRuns } from '../../testing/depth.ts';
import { CONNECTED_SETUP, fileJob, reportsOf, tray } from '../testing/connected.ts';
import { token } from '../testing/people.ts';
import { recount } from '../testing/recount.ts';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { HOUR_MS, MINUTE_MS } from '../../lib/time.ts';

const G = 1_000;
const START = { type: 'job.start', id: 'J1', printer: 'P1' } as const;
const FINISH = { type: 'job.finish', id: 'J1' } as const;

function withClient(shop: ShopFixture, isNamed: boolean) {
  shop.do({ ...token('Voron', 'spoolman'), printer: isNamed ? 'P1' : undefined });
  const send = (id: string, grams: number, isLength: boolean) =>
    shop
      .as({ kind: 'token', id: 'T-0001' })
      .do({ type: 'spoolman.use', id, mg: Math.round(grams * G), isLength })
      .as();
  return {
    shop,
    report: (id: string, grams: number) => send(id, grams, true),
    reportWeight: (id: string, grams: number) => send(id, grams, false),
    used: () => ['S1', 'S3'].map((id) => (1_000 * G - shop.spool(id).remainingMg) / G),
    last: () => [...shop.prints.values()].at(-1)!,
  };
}

/** An unconnected printer, with a 100 g job on spool S1. */
const byHand = (isNamed = true, weightMg = 100 * G) =>
  withClient(
    new ShopFixture().do(printer('P1'), spool('S1'), spool('S3'), job('J1', { spool: 'S1', weightMg })),
    isNamed,
  );

const figure = (grams: number, source: Source = 'measured', more: Partial<Figure> = {}): Figure => ({
  tool: 0,
  slot: 1,
  spool: 'S1',
  usedMg: Math.round(grams * G),
  source,
  ...more,
});
const readingOf = (...usage: Figure[]) => ({ usage, duration: null, skippedParts: 0 });

/** A connected printer with S1 in its first slot and S3 in its second. */
function connected(isNamed = true) {
  const shop = new ShopFixture().do(...CONNECTED_SETUP, spool('S3'));
  shop.do({ type: 'spool.move', id: 'S3', printer: 'P1', slot: 2 });
  let runs = 0;
  const run = (active: boolean, more: object) =>
    shop.do(reportsOf(shop, 'P1').run(active, { file: `${runs}.gcode`, ...more }));
  run(false, {});
  return {
    ...withClient(shop, isNamed),
    begin: () => {
      runs++;
      run(true, { reading: null });
    },
    end: (...usage: Figure[]) => run(false, { outcome: 'done', reading: readingOf(...usage) }),
    /** Records a print that has already ended. */
    find: (...usage: Figure[]) => {
      runs++;
      return run(false, { outcome: 'done', reading: readingOf(...usage) });
    },
    startJob: (spool = 'S1') => {
      const id = `J${++runs}`;
      shop.do(fileJob(id, { spool }), { ...START, id, cleared: true, anyway: true });
      for (const to of ['starting', 'printing'] as const) shop.do(reportsOf(shop, 'P1').advance(to));
    },
    endJob: (...usage: Figure[]) =>
      shop.do(reportsOf(shop, 'P1').end('done', { reading: readingOf(...usage) })),
  };
}

describe.each([true, false])('a connected printer, named by the token: %s', (isNamed) => {
  describe.each(['during', 'after', 'before'] as const)('with reports %s the recorded print', (when) => {
    it.each<[string, Figure, [string, number], number[]]>([
      ['counts the filament once', figure(100), ['S1', 100], [100, 0]],
      ['ignores a small difference', figure(100), ['S1', 101], [100, 0]],
      ['prefers a count to partial reports', figure(100), ['S1', 30], [100, 0]],
      ['prefers the file position to partial reports', figure(100, 'computed'), ['S1', 70], [100, 0]],
      ['prefers reports to an estimate', figure(100, 'estimated'), ['S1', 120], [120, 0]],
      ['prefers an estimate to very few reports', figure(100, 'estimated'), ['S1', 10], [100, 0]],
      ['takes reports where nothing is known', figure(0, 'unknown'), ['S1', 40], [40, 0]],
      ['charges the reported spool', figure(100), ['S3', 100], [0, 100]],
      ['charges all of it to the reported spool', figure(100), ['S3', 60], [0, 100]],
      ['learns the spool', figure(100, 'measured', { spool: null }), ['S3', 100], [0, 100]],
    ])('%s', (_, own, reported, expected) => {
      const { begin, end, report, used, last } = connected(isNamed);
      if (when === 'before') report(...reported);
      begin();
      if (when === 'during') report(...reported);
      if (when !== 'after') expect(Math.max(...used())).toBe(reported[1]);
      end(own);
      if (when === 'after') report(...reported);
      expect([used(), last().usedMg / G]).toEqual([expected, Math.max(...expected)]);
      expect(usageQuestions(last()).includes('reportedSpool')).toBe(
        reported[0] === 'S3' && (own.spool === 'S1' || when !== 'during'),
      );
    });
  });

  it('counts a repeated report once', () => {
    const { begin, end, find, report, used, shop } = connected(isNamed);
    begin();
    report('S1', 60);
    report('S1', 100);
    end(figure(100)).advance(HOUR_MS);
    find(figure(10));
    report('S1', 10);
    report('S1', 10);
    expect(used()).toEqual([110, 0]);
    shop.advance(HOUR_MS);
    report('S1', 10);
    expect(used()).toEqual([120, 0]);
  });

  it('settles several prints with one report, and deducts the rest', () => {
    const { find, report, used } = connected(isNamed);
    for (const grams of [10, 20, 30]) find(figure(grams));
    report('S3', 65);
    expect(used()).toEqual([0, 65]);
  });

  it('shares an early report between the print that was running and those found afterwards', () => {
    const { startJob, endJob, find, report, used } = connected(isNamed);
    startJob();
    report('S3', 150);
    endJob(figure(100));
    find(figure(50)).advance(0);
    expect(used()[0]! + used()[1]!).toBe(150);
  });

  it('deducts a purge, and leaves the last print on its spool', () => {
    const { find, report, used, last } = connected(isNamed);
    find(figure(100));
    report('S3', 2);
    expect([used(), usageQuestions(last())]).toEqual([[100, 2], []]);
  });

  it('does not give a report to an earlier print that ended before its spool was loaded', () => {
    const { shop, find, begin, end, report, used } = connected(isNamed);
    find(figure(40, 'measured', { spool: null })).advance(MINUTE_MS);
    shop.do({ type: 'spool.move', id: 'S3', printer: 'P1', slot: 1, replace: true });
    begin();
    report('S3', 40);
    end(figure(40, 'measured', { spool: 'S3' }));
    expect(used()).toEqual([0, 40]);
  });

  it.each([
    ['S1', 'measured', [200, 0]],
    ['S1', 'estimated', [200, 0]],
    ['S3', 'measured', [100, 100]],
    ['S3', 'estimated', [100, 100]],
  ] as const)('counts a late report once while the same part prints from %s (%s)', (next, source, grams) => {
    const { shop, startJob, endJob, report, used } = connected(isNamed);
    startJob();
    endJob(figure(100));
    if (next !== 'S1') shop.do({ type: 'spool.move', id: next, printer: 'P1', slot: 1, replace: true });
    startJob(next);
    report('S1', 100);
    report(next, 100);
    endJob(figure(100, source, { spool: next }));
    expect(used()).toEqual(grams);
  });

  it('does not charge a purge to the next job', () => {
    const { startJob, endJob, report, used } = connected(isNamed);
    report('S1', 2).advance(MINUTE_MS);
    startJob();
    endJob(figure(100));
    expect(used()).toEqual([102, 0]);
  });

  it('expects no more for a print once the client has caught up', () => {
    const { find, report, used } = connected(isNamed);
    find(figure(100));
    report('S1', 30).advance(HOUR_MS);
    report('S1', 5);
    expect(used()).toEqual([105, 0]);
  });

  it('leaves a weighed spool as it was found', () => {
    const { find, report, used, last } = connected(isNamed);
    find(figure(100, 'estimated'))
      .advance(HOUR_MS)
      .do({ type: 'spool.weigh', id: 'S3', remainingMg: 890 * G });
    report('S3', 105);
    expect([used(), last().usedMg]).toEqual([[0, 110], 105 * G]);
  });

  it('ignores more than a spool holds', () => {
    const { report, used } = connected(isNamed);
    report('S1', 50_000);
    expect(used()).toEqual([0, 0]);
  });
});

describe('a connected printer', () => {
  it("follows a changer's gates", () => {
    const { begin, end, report, last, shop } = connected();
    shop.do(spool('S4'));
    begin();
    report('S4', 30);
    report('S1', 70);
    end(figure(70), figure(30, 'computed', { tool: 1, slot: 2, spool: 'S3' }));
    expect(last().usage).toMatchObject([
      { tool: 0, spool: 'S1', usedMg: 70 * G },
      { tool: 1, spool: 'S4', usedMg: 30 * G },
    ]);
  });

  it('keeps two tools apart if the client reports both on one spool', () => {
    const { begin, end, report, used } = connected();
    begin();
    report('S1', 100);
    end(figure(70), figure(30, 'measured', { tool: 1, slot: 2, spool: 'S3' }));
    expect(used()).toEqual([70, 30]);
  });

  it('does not move a print to a spool that was thrown away', () => {
    const { begin, end, report, used, shop } = connected();
    shop.do(spool('Old', { remainingMg: 0 }), { type: 'spool.retire', id: 'Old' });
    begin();
    report('Old', 100);
    end(figure(100));
    report('Old', 100);
    expect(used()).toEqual([100, 0]);
  });

  it('keeps the reported spool when a better reading arrives', () => {
    const { find, report, used, last, shop } = connected();
    find(figure(100, 'estimated'));
    report('S3', 70);
    const generation = shop.printer('P1').connection?.generation ?? 0;
    shop.do({ type: 'print.meter', print: last().id, generation, reading: readingOf(figure(90)) });
    expect(used()).toEqual([0, 90]);
  });

  it('goes on asking about a finished print whose reports fall short of its estimate', () => {
    const { begin, end, report, last } = connected();
    begin();
    report('S1', 80);
    end(figure(100, 'estimated'));
    expect(usageQuestions(last())).toEqual(['amount']);
  });

  it('goes on asking about a run that vanished, whose last reports may be lost too', () => {
    const { begin, report, used, last, shop } = connected();
    begin();
    report('S1', 60);
    const reading = readingOf(figure(70, 'estimated'));
    shop.do(reportsOf(shop, 'P1').run(false, { file: '1.gcode', outcome: null, reading }));
    expect([used(), usageQuestions(last())]).toEqual([
      [70, 0],
      ['amount', 'outcome'],
    ]);
  });

  it.each([true, false])('counts a run once beside an attempt in doubt (began: %s)', (began) => {
    const { begin, end, find, report, used, shop } = connected();
    shop.do(fileJob('J', { spool: 'S1' }), { ...START, id: 'J', cleared: true, anyway: true });
    for (const to of ['starting', ...(began ? (['printing'] as const) : []), 'unknown'] as const)
      shop.do(reportsOf(shop, 'P1').advance(to));
    if (began) begin();
    report('S1', 40);
    (began ? end : find)(figure(40));
    shop.do({ type: 'job.requeue', id: 'J' });
    expect(used()).toEqual([40, 0]);
  });

  it('gives up the reports of an attempt that a person says never started', () => {
    const { startJob, find, report, used, shop } = connected();
    startJob();
    shop.do(reportsOf(shop, 'P1').advance('unknown'));
    report('S1', 40).do({ type: 'job.requeue', id: 'J1' });
    find(figure(40));
    expect(used()).toEqual([40, 0]);
  });

  it('does not give a report to an attempt whose spool has gone to another printer', () => {
    const { report, shop } = connected(false);
    shop.do(fileJob('J', { spool: 'S1' }));
    shop.do({ ...START, id: 'J', cleared: true, anyway: true });
    for (const to of ['starting', 'printing', 'unknown'] as const) shop.do(reportsOf(shop, 'P1').advance(to));
    shop.do(reportsOf(shop, 'P1').machine({ trays: [tray(1, { loaded: false }), tray(2)] }));
    shop.do(
      { type: 'spool.link', id: 'S3', printer: 'P1', slot: 1 },
      { type: 'spool.move', id: 'S1', printer: 'P2', slot: 2 },
    );
    report('S1', 40);
    expect(shop.journals.get('P2')?.rows.at(-1)).toMatchObject({ kind: 'use', spool: 'S1', mg: 40 * G });
  });

  it("tells a print's last report from the first ones of the next print", () => {
    const { begin, end, report, used, shop } = connected();
    begin();
    report('S1', 85);
    end(figure(100)).advance(2_000);
    begin();
    report('S1', 15).advance(5_000);
    report('S1', 88);
    end(figure(91)).advance(2_000);
    report('S1', 3);
    expect([used(), shop.print('P-0001').reports.spools]).toMatchObject([[191, 0], [{ usedMg: 100 * G }]]);
  });

  it("counts a late report once if the next print has taken an earlier print's in its place", () => {
    const { begin, end, report, used } = connected();
    begin();
    report('S1', 48).advance(HOUR_MS);
    end(figure(100)).advance(HOUR_MS);
    begin();
    report('S1', 52 + 67).advance(HOUR_MS);
    end(figure(100)).advance(HOUR_MS);
    report('S1', 33);
    expect(used()).toEqual([200, 0]);
  });

  it('gives a backlog to the printer that owes it, although its spool has gone to another', () => {
    const { begin, end, find, report, used, shop } = connected(false);
    begin();
    report('S1', 100);
    end(figure(100)).advance(HOUR_MS);
    find(figure(50)).advance(HOUR_MS);
    shop.do({ type: 'spool.move', id: 'S1', printer: 'P2', slot: 2 });
    report('S1', 50);
    expect(used()).toEqual([150, 0]);
  });

  it('gives the rest of a backlog to a print whose reports seemed lost', () => {
    const { begin, end, find, report, used, shop } = connected();
    begin();
    shop.advance(HOUR_MS);
    report('S1', 30);
    end(figure(100));
    shop.advance(HOUR_MS);
    find(figure(100));
    report('S1', 170);
    expect(used()).toEqual([200, 0]);
  });

  it("leaves a person's correction alone", () => {
    const { find, report, used, last, shop } = connected();
    find(figure(100, 'estimated'));
    shop.do({ type: 'print.correct', id: last().id, usage: [{ spool: 'S3' }] });
    report('S1', 90);
    expect(used()).toEqual([0, 100]);
  });

  it('counts reports once if the spool is weighed during the print', () => {
    const { startJob, endJob, report, used, shop } = connected();
    startJob();
    report('S1', 40);
    shop.do({ type: 'spool.weigh', id: 'S1', remainingMg: 950 * G });
    report('S1', 60);
    endJob(figure(100));
    expect(used()).toEqual([110, 0]);
  });

  it('gives a late report to an unseen print, although the one before was rounded up', () => {
    const { find, report, used } = connected();
    find(figure(100)).advance(10_000);
    report('S1', 100.004).advance(2 * MINUTE_MS);
    find(figure(120)).advance(2 * MINUTE_MS);
    report('S1', 120);
    expect(used()[0]).toBeCloseTo(220, 1);
  });

  it('counts the last report of a print whose first one included the print before', () => {
    const { find, startJob, endJob, report, used, shop } = connected();
    find(figure(40)).advance(HOUR_MS);
    startJob();
    report('S1', 118).advance(HOUR_MS);
    endJob(figure(100));
    shop.advance(5_000);
    report('S1', 22);
    expect(used()).toEqual([140, 0]);
  });

  it('counts what is left of a backlog once if the spool was weighed before it came', () => {
    const { find, report, used, shop } = connected();
    find(figure(100)).advance(HOUR_MS);
    shop.do({ type: 'spool.weigh', id: 'S1', remainingMg: 860 * G }).advance(HOUR_MS);
    report('S1', 140);
    expect(used()).toEqual([140, 0]);
  });

  it("deducts another client's weight exactly, unless it is that of the last print", () => {
    const { find, reportWeight, used } = connected(false);
    find(figure(100));
    reportWeight('S1', 10);
    expect(used()).toEqual([110, 0]);
    reportWeight('S1', 100);
    expect(used()).toEqual([110, 0]);
  });
});

describe('an unconnected printer', () => {
  describe.each(['before', 'during', 'after'] as const)('with reports %s the job', (when) => {
    it.each<[number | undefined, [string, number] | null, number[]]>([
      [undefined, null, [100, 0]],
      [undefined, ['S1', 80], [80, 0]],
      [undefined, ['S1', 120], [120, 0]],
      [undefined, ['S1', 20], [100, 0]],
      [undefined, ['S3', 90], [0, 90]],
      [90, null, [90, 0]],
      [90, ['S1', 88], [90, 0]],
      [90, ['S1', 110], [90, 0]],
      [90, ['S3', 90], [0, 90]],
    ])('books %s g entered and %j reported as %j', (grams, reported, expected) => {
      const { shop, report, used, last } = byHand();
      const reportIf = (now: typeof when) => when === now && reported && report(...reported);
      reportIf('before');
      shop.do(START);
      reportIf('during');
      shop.do({ ...FINISH, ...(grams && { usedMg: grams * G }) });
      reportIf('after');
      expect([used(), last().usedMg / G, shop.spool('S1').reservedMg]).toEqual([
        expected,
        Math.max(...expected),
        0,
      ]);
    });
  });

  it('releases the reservation as it reports, and follows a spool change', () => {
    const { shop, report, used, last } = byHand();
    shop.do(START);
    report('S1', 30);
    expect(shop.spool('S1').reservedMg).toBe(70 * G);
    shop.do({ type: 'job.changeSpool', id: 'J1', spool: 'S3' });
    report('S3', 50).do(FINISH);
    expect([used(), last().usedMg]).toEqual([[30, 50], 80 * G]);
  });

  it('books a print that takes most of the spool', () => {
    const { shop, report, used } = byHand(true, 900 * G);
    shop.do(START);
    report('S1', 880).do({ ...FINISH, usedMg: 890 * G });
    expect(used()).toEqual([890, 0]);
  });

  it('keeps what was reported for a failed print, and far beyond a finished one', () => {
    const failed = byHand();
    failed.shop.do(START, { type: 'job.fail', id: 'J1' });
    failed.report('S1', 40);
    expect([failed.used(), failed.last().usedMg]).toEqual([[40, 0], 40 * G]);
    const { shop, report, used } = byHand();
    shop.do(START);
    report('S1', 400).do(FINISH);
    expect(used()).toEqual([400, 0]);
  });

  it('finishes again after an undo', () => {
    const { shop, report, used } = byHand();
    report('S1', 30).do(START);
    report('S1', 60).do(FINISH);
    shop.do({ type: 'activity.undo', id: String(shop.archive.activity.length) });
    expect([used(), shop.job('J1').status]).toEqual([[90, 0], 'Running']);
    shop.do(FINISH);
    expect(used()).toEqual([90, 0]);
  });

  it('does not refund what a client has taken back itself', () => {
    const { shop, reportWeight, used } = byHand(false);
    shop.do(START);
    reportWeight('S1', 30);
    reportWeight('S1', -30).do(FINISH);
    expect(used()).toEqual([100, 0]);
  });

  it('appears in Activity once per print', () => {
    const { shop, report } = byHand();
    const before = shop.archive.activity.length;
    for (let i = 0; i < 200; i++) report('S1', 1).advance(5_000);
    shop.advance(HOUR_MS);
    report('S1', 1);
    expect(shop.archive.activity.length - before).toBe(2);
  });
});

/** What happens to each of a print's ten reports. Unanswered ones are sent again with the next. */
const delivery = fc.oneof(
  { weight: 5, arbitrary: fc.constant('answered' as const) },
  fc.constantFrom('refused' as const, 'unanswered' as const, 'forgotten' as const),
);
const truePrint = fc.record({
  grams: fc.integer({ min: 70, max: 130 }),
  isJob: fc.boolean(),
  /** With `off`, the workstations miss the print, and the next one too if that is `off`. */
  workstations: fc.constantFrom('on', 'on', 'off'),
  isReportFirst: fc.boolean(),
  isMeasured: fc.boolean(),
  error: fc.integer({ min: -20, max: 20 }),
  deliveries: fc.array(delivery, { minLength: 10, maxLength: 10 }),
  purgeGrams: fc.constantFrom(0, 0, 0.5),
});

it("books each spool's true use, whatever the order and whatever is lost", async () => {
  const property = fc.property(
    fc.array(truePrint, { minLength: 1, maxLength: 6 }),
    fc.boolean(),
    fc.constantFrom('S1', 'S3'),
    (prints, isNamed, active) => {
      const { shop, report, used, begin, end, find, startJob, endJob } = connected(isNamed);
      let trueGrams = 0;
      let purgedGrams = 0;
      let unsent = 0;
      const missed: Figure[] = [];
      const flush = () => {
        if (unsent > 0) report(active, unsent);
        unsent = 0;
      };
      for (const [n, print] of prints.entries()) {
        const { grams, isJob, isMeasured, deliveries, purgeGrams } = print;
        const isOff = print.workstations === 'off';
        // Where the printer can only estimate, the reports are the only witness and are sound.
        const own = isMeasured ? figure(grams) : figure(grams * (1 + print.error / 100), 'estimated');
        trueGrams += grams;
        shop.advance(HOUR_MS);
        if (isOff) {
          unsent += grams;
          missed.push(
            isMeasured || missed.length > 0 || prints[n + 1]?.workstations === 'off' ? figure(grams) : own,
          );
          if (prints[n + 1]?.workstations === 'off') continue;
          if (print.isReportFirst) flush();
          for (const one of missed.splice(0)) find(one);
        } else {
          (isJob ? startJob : begin)();
          for (const [part, fate] of deliveries.entries()) {
            shop.advance(MINUTE_MS);
            unsent += grams / 10;
            const isFaulty = isMeasured && part > 0 && part < 8;
            if (fate === 'forgotten' && isFaulty) unsent = 0;
            else if (fate === 'unanswered' && isFaulty) report(active, unsent);
            else if (part === 0 || part === 8 || (fate !== 'refused' && part < 9)) flush();
          }
          if (print.isReportFirst || isMeasured) flush();
          (isJob ? endJob : end)(own);
        }
        flush();
        shop.advance(20 * MINUTE_MS);
        if (purgeGrams > 0) report(active, purgeGrams);
        purgedGrams += purgeGrams;
      }
      const [onActive = 0, onOther] = active === 'S1' ? used() : used().reverse();
      expect(onOther).toBe(0);
      // A purge can pass for a report that was lost.
      expect(onActive).toBeGreaterThan(trueGrams - 0.01);
      expect(onActive).toBeLessThan(trueGrams + purgedGrams + 0.01);
      expect(shop.spool('S1').reservedMg).toBe(recount(shop).reservedMg.get('S1') ?? 0);
    },
  );
  await fc.assert(property, { numRuns: fuzzRuns(300) });
});

it.each([100, 98, 70])('charges a report of %i g again after a wrong correction is undone', (grams) => {
  const { shop, startJob, reportWeight, used, last } = connected(false);
  startJob();
  shop.do(reportsOf(shop, 'P1').end('cancelled', { reading: readingOf(figure(30, 'estimated')) }));
  reportWeight('S1', grams);
  const before = [used(), last().usage];
  shop.do({ type: 'print.correct', id: last().id, outcome: 'done' });
  shop.do({ type: 'activity.undo', id: String(shop.archive.activity.length) });
  expect([used(), last().usage]).toEqual(before);
});

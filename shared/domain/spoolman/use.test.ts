import { describe, expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import type { Figure, Source } from '../prints/usage-schema.ts';
import { usageQuestions } from '../prints/questions.ts';
import { CONNECTED_SETUP, fileJob, reportsOf } from '../testing/connected.ts';
import { token } from '../testing/people.ts';
import { recount } from '../testing/recount.ts';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { HOUR_MS } from '../../lib/time.ts';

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
    doubts: () => ['S1', 'S3'].map((id) => shop.spool(id).weightDoubts.join()),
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

/** A connected printer with S1 in its first slot. S3 is on the shelf. */
function connected(isNamed = true) {
  const shop = new ShopFixture().do(...CONNECTED_SETUP, spool('S3'));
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
  it.each(['before', 'during', 'after'])(
    'is charged by its meter alone, with reports %s the print',
    (when) => {
      const { begin, end, report, used, doubts, last } = connected(isNamed);
      const reportIf = (now: string) => when === now && report('S1', 70);
      reportIf('before');
      begin();
      reportIf('during');
      expect(used()).toEqual([0, 0]);
      end(figure(100));
      reportIf('after');
      expect([used(), doubts(), usageQuestions(last())]).toEqual([[100, 0], ['', ''], []]);
    },
  );

  it('keeps its estimate, and the mark', () => {
    const { startJob, endJob, report, used, doubts } = connected(isNamed);
    startJob();
    report('S1', 80);
    endJob(figure(100, 'estimated'));
    expect([used(), doubts()]).toEqual([
      [100, 0],
      ['estimated', ''],
    ]);
  });
});

describe("a connected printer's report of a spool that it does not hold", () => {
  it('marks both spools and asks, until a person chooses', () => {
    const { shop, begin, end, report, used, doubts, last } = connected();
    begin();
    report('S3', 100);
    end(figure(100));
    expect([used(), doubts(), usageQuestions(last())]).toEqual([
      [100, 0],
      ['reported', 'reported'],
      ['reportedSpool'],
    ]);
    shop.do({ type: 'print.correct', id: last().id, usage: [{ spool: 'S3' }] });
    expect([used(), doubts(), usageQuestions(last())]).toEqual([[0, 100], ['', ''], []]);
  });

  it('marks both spools if it comes between prints', () => {
    const { find, report, used, doubts } = connected();
    find(figure(100));
    report('S3', 100);
    expect([used(), doubts()]).toEqual([
      [100, 0],
      ['reported', 'reported'],
    ]);
  });

  it('fills a slot that has no record, also when a better reading arrives', () => {
    const { shop, begin, end, report, used, doubts, last } = connected();
    begin();
    report('S3', 70);
    end(figure(100, 'estimated', { spool: null }));
    const generation = shop.printer('P1').connection?.generation ?? 0;
    const reading = readingOf(figure(90, 'measured', { spool: null }));
    shop.do({ type: 'print.meter', print: last().id, generation, reading });
    expect([used(), doubts(), usageQuestions(last())]).toEqual([[0, 90], ['', ''], []]);
  });

  it.each<[string, CommandInput[]]>([
    ['is in another printer', [{ type: 'spool.move', id: 'S3', printer: 'P2', slot: 2 }]],
    ['was thrown away', [{ type: 'spool.retire', id: 'S3' }]],
    [
      'was taken out',
      [
        { type: 'spool.move', id: 'S3', printer: 'P1', slot: 2 },
        { type: 'spool.move', id: 'S3', location: 'Shelf' },
      ],
    ],
  ])('fills no slot with a spool that %s', (_, commands) => {
    const { shop, begin, end, report, used, doubts } = connected();
    shop.do(...commands);
    begin();
    report('S3', 100);
    end(figure(100, 'measured', { spool: null }));
    expect([used(), doubts()]).toEqual([
      [0, 0],
      ['spool', 'spool'],
    ]);
  });
});

it("deducts another client's weight, and marks the spool if a print may count it too", () => {
  const { find, reportWeight, used, doubts } = connected(false);
  find(figure(100));
  reportWeight('S1', 10);
  reportWeight('S3', 10);
  expect([used(), doubts()]).toEqual([
    [110, 10],
    ['reported', ''],
  ]);
});

describe.each([true, false])('an unconnected printer, named by the token: %s', (isNamed) => {
  const setTo = (usageFrom: 'prints' | 'reports') => ({ type: 'printer.edit', id: 'P1', usageFrom }) as const;

  it.each([
    ['prints', 90],
    ['reports', 80],
  ] as const)('is charged by its %s alone', (usageFrom, grams) => {
    const { shop, report, used, doubts, last } = byHand(isNamed);
    shop.do(setTo(usageFrom), START);
    report('S1', 50).do({ ...FINISH, usedMg: 90 * G });
    report('S1', 30);
    expect([used(), doubts(), last().usedMg]).toEqual([[grams, 0], ['', ''], 90 * G]);
  });

  it('goes over to its reports with the first, and releases the reservation as they come', () => {
    const { shop, report, used, doubts } = byHand(isNamed, 900 * G);
    shop.do(START);
    report('S1', 300);
    expect([shop.printer('P1').usageFrom, shop.spool('S1').reservedMg]).toEqual(['reports', 600 * G]);
    expect(recount(shop).reservedMg.get('S1')).toBe(600 * G);
    report('S1', 580).do(FINISH);
    expect([used(), doubts(), shop.spool('S1').reservedMg]).toEqual([[880, 0], ['', ''], 0]);
  });

  it('marks the spool if the first report may be about a print that was charged', () => {
    const { shop, report, doubts } = byHand(isNamed);
    shop.do(START, FINISH);
    report('S1', 100);
    expect(doubts()).toEqual(['reported', '']);
  });

  it('keeps the meter that a print ran under', () => {
    const { shop, report, used, last } = byHand(isNamed);
    shop.do(START);
    report('S1', 30).do(setTo('prints'));
    report('S1', 50).do(FINISH, { type: 'print.correct', id: last().id, usage: [{ usedMg: 85 * G }] });
    expect(used()).toEqual([80, 0]);
  });

  it('follows a spool change, and gives a failed print what was reported', () => {
    const { shop, report, used, last } = byHand(isNamed);
    shop.do(START);
    report('S1', 30).do({ type: 'job.changeSpool', id: 'J1', spool: 'S3' });
    report('S3', 50).do({ type: 'job.fail', id: 'J1' });
    expect([used(), last().usedMg]).toEqual([[30, 50], 80 * G]);
  });

  it('counts its reports from a weighing on', () => {
    const { shop, report, used } = byHand(isNamed);
    shop.do(START);
    report('S1', 40).do({ type: 'spool.weigh', id: 'S1', remainingMg: 950 * G });
    report('S1', 60).do(FINISH);
    expect(used()).toEqual([110, 0]);
  });

  it('ignores more than a spool holds', () => {
    const { shop, report, used } = byHand(isNamed);
    shop.do(START);
    report('S1', 50_000);
    expect(used()).toEqual([0, 0]);
  });
});

it('lists the reports of a print once in Activity', () => {
  const { shop, report } = byHand();
  const before = shop.archive.activity.length;
  for (let i = 0; i < 200; i++) report('S1', 1).advance(5_000);
  shop.advance(HOUR_MS);
  report('S1', 1);
  expect(shop.archive.activity.length - before).toBe(2);
});

describe('what no report accounts for', () => {
  it('marks the spool of a print during which the printer’s client was silent', () => {
    const { shop, report, used, doubts } = byHand();
    report('S1', 5);
    shop.do({ type: 'spool.weigh', id: 'S1', remainingMg: 995 * G }, START, FINISH);
    expect([used()[0], doubts()[0]]).toEqual([5, 'reported']);
  });

  it('marks a shelved spool that an unknown printer names while a connected one prints', () => {
    const { begin, report, doubts } = connected(false);
    begin();
    report('S3', 5);
    expect(doubts()[1]).toBe('reported');
  });
});

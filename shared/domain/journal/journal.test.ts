import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readLedger } from '../../contract/journal.ts';
import { sum } from '../../lib/arrays.ts';
import { DAY_MS, HOUR_MS } from '../../lib/time.ts';
import { fuzzRuns } from '../../testing/depth.ts';
import type { CommandInput, InternalCommand } from '../commands.ts';
import type { Figure } from '../prints/usage-schema.ts';
import { CONNECTED_SETUP, fileJob, reportsOf } from '../testing/connected.ts';
import { job, printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import { MAX_ROWS } from './schema.ts';

const G = 1_000;

const left = (shop: ShopFixture, ...ids: string[]) => ids.map((id) => shop.spool(id).remainingMg / G);
const doubts = (shop: ShopFixture, ...ids: string[]) => ids.map((id) => shop.spool(id).weightDoubts.join());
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
  it('is taken to include a run that is dated before it and found afterwards, but marks the spool', () => {
    const shop = connected().advance(2 * HOUR_MS);
    const endedAt = shop.now - HOUR_MS;
    shop.do(weigh('S1', 900)).advance(2 * HOUR_MS);
    shop.do(listed(1, endedAt), listed(2, shop.now - HOUR_MS));
    expect([left(shop, 'S1'), kindsOf(shop)]).toEqual([[800], ['load', 'weigh', 'run', 'run']]);
    expect(doubts(shop, 'S1')).toEqual(['order']);
  });

  it('includes what a running print has fed, also if the record was wrong', () => {
    const shop = byHand().do(job('J', { estimateSeconds: 36_000 }));
    shop.do({ type: 'job.start', id: 'J', printer: 'P1' }).advance(6 * HOUR_MS);
    shop.do(weigh('A', 980), { type: 'job.finish', id: 'J' });
    expect(left(shop, 'A')[0]).toBeCloseTo(940, 1);
    expect(doubts(shop, 'A')).toEqual(['order']);
    expect(doubts(shop.do(weigh('A', 938)), 'A')).toEqual(['']);
  });

  it.each([-DAY_MS, 0, DAY_MS])(
    'marks its spool if the end of a print follows, dated %i ms from now',
    (ms) => {
      const shop = connected().do(fileJob('J'), { type: 'job.start', id: 'J', printer: 'P1' });
      shop.do(reportsOf(shop, 'P1').advance('starting')).advance(60_000).do(weigh('S1', 900));
      shop.do(reportsOf(shop, 'P1').end('done', { endedAt: shop.now + ms, reading: readingOf(100) }));
      expect(doubts(shop, 'S1')).toEqual(['order']);
    },
  );

  it('does not include a run that the history did not list just after it, whatever its date', () => {
    const shop = connected()
      .advance(2 * HOUR_MS)
      .do(weigh('S1', 900));
    const generation = shop.printer('P1').connection?.generation ?? 0;
    const readUpTo = shop.journals.get('P1')?.rows.at(-1)?.position;
    shop.do({ type: 'printer.markHistory', printer: 'P1', generation, readUpTo });
    expect(left(shop.do(listed(1, shop.now - HOUR_MS)), 'S1')).toEqual([800]);
    expect(doubts(shop, 'S1')).toEqual(['']);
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

  it('marks a spool that a print is moved to, if that was on record as running', () => {
    const shop = byHand().do(job('J'), { type: 'job.start', id: 'J', printer: 'P1' }).advance(HOUR_MS);
    shop.do(weigh('B', 900)).advance(HOUR_MS).do({ type: 'job.finish', id: 'J' });
    shop.do({ type: 'print.correct', id: 'P-0001', usage: [{ spool: 'B' }] });
    expect(doubts(shop, 'A', 'B')).toEqual(['', 'order']);
  });

  it('marks its spool if an earlier finish is undone, and recorded again', () => {
    const shop = byHand();
    const { job: id } = shop.print(print(shop));
    const finish = lastActivity(shop);
    shop.do(weigh('A', 900), undo(finish), { type: 'job.finish', id: id ?? '' });
    expect(doubts(shop, 'A')).toEqual(['order']);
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

describe('a spool is marked', () => {
  /** P1 has S1 and S3, and has been read since. */
  function watched() {
    const shop = connected().do(spool('S3'), load('S3', 2));
    const generation = shop.printer('P1').connection?.generation ?? 0;
    const readUpTo = shop.journals.get('P1')?.rows.at(-1)?.position;
    return shop.do({ type: 'printer.markHistory', printer: 'P1', generation, readUpTo }).advance(HOUR_MS);
  }
  const run = (shop: ShopFixture, figure: Partial<Figure>, more = {}) => {
    const reading = { ...readingOf(100), usage: [{ ...readingOf(100).usage[0]!, ...figure }] };
    return shop.do({ ...listed(1, shop.now), reading, ...more });
  };

  it.each<[string, Partial<Figure>, object]>([
    ['', {}, {}],
    ['estimated', { source: 'estimated' }, {}],
    ['spool', { spool: null }, {}],
    ['unwatched', {}, { outcome: null }],
  ])('with "%s", like every other in its printer, until it is weighed', (doubt, figure, more) => {
    const shop = run(watched(), figure, more);
    expect(doubts(shop, 'S1', 'S3', 'S2')).toEqual([doubt, doubt, '']);
    const { usage } = shop.print('P-0001');
    expect(doubts(shop.do(weigh('S1', 880)), 'S1', 'S3')).toEqual(['', doubt]);
    expect(shop.print('P-0001').usage).toEqual(usage);
    expect(doubts(shop.do(undo(lastActivity(shop))), 'S1')).toEqual([doubt]);
  });

  it('until a person enters what an estimated print took, but not if they only accept it', () => {
    const shop = run(watched(), { source: 'estimated' });
    shop.do({ type: 'print.correct', id: 'P-0001', reviewed: true });
    expect(doubts(shop, 'S1', 'S3')).toEqual(['estimated', 'estimated']);
    shop.do({ type: 'print.correct', id: 'P-0001', usage: [{ usedMg: 90 * G }] });
    expect(doubts(shop, 'S1', 'S3')).toEqual(['', '']);
  });

  it('if it is the next in a slot whose last print was charged to no spool, unless it is new', () => {
    const shop = run(watched().do(spool('Old')).advance(HOUR_MS), { spool: null, slot: null }).advance(
      HOUR_MS,
    );
    expect(doubts(shop.do(spool('New'), load('Old'), load('New', 2)), 'Old', 'New')).toEqual(['spool', '']);
  });

  it('after its row has been folded into the opening balance', () => {
    const shop = byHand().do(job('J'), { type: 'job.start', id: 'J', printer: 'P1' });
    shop.advance(HOUR_MS).do({ type: 'job.fail', id: 'J' });
    for (let n = 0; n < MAX_ROWS + 5; n++) print(shop, 'A', 1);
    expect([doubts(shop, 'A'), shop.ledgers.get('A')?.openingDoubts]).toEqual([['estimated'], ['estimated']]);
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
    expect(readLedger(shop, 'B')?.lines.at(-1)?.earlierPrints).toMatchObject([{ id: since }]);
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

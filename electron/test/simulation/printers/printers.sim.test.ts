import { expect, it } from 'vitest';
import { isFuzzing, SEED } from '#shared/testing/depth.ts';
import { IMITATED_KINDS } from '../../../printers/testing/memory-driver.ts';
import { importBundled } from '../../support/bundled.ts';
import { HAZARDS, USAGE_EVENTS } from './disturbances.ts';
import { EJECTION_EVENTS } from './ejector.ts';
import { FAULT_POINTS } from './fault-injector.ts';
import { POWER_EVENTS } from './power.ts';
import type * as Run from './run.ts';
import { REPORT_FAULTS } from './spoolman-client.ts';
import { WAIT_EVENTS } from './waits.ts';

const { DEFAULT_STEPS, runNight, runPrinters } = await importBundled<typeof Run>(
  new URL('run.ts', import.meta.url),
);

/** Seed 6 is the quickest with plugs. The next ones have the experimental printers, and every other has several workstations. */
const FIRST_SEED = isFuzzing ? SEED : 6;
const PRINTS = 200;
const MAX_SEEDS = 12;

const atLeast = (count: number, kinds: readonly string[]) => kinds.map((kind) => [kind, count] as const);

/** Guards against passing because little happened. */
const REQUIRED = [
  ...atLeast(PRINTS, ['prints']),
  ...atLeast(PRINTS / 2, ['automatic prints']),
  ...atLeast(PRINTS / 50, ['prints by hand', 'prints with two tools']),
  ...atLeast(
    PRINTS / 200,
    IMITATED_KINDS.map((kind) => `automatic ${kind} prints`),
  ),
  ...atLeast(PRINTS / 200, [...HAZARDS, 'wrong clock']),
  ...atLeast(1, [...USAGE_EVENTS, ...REPORT_FAULTS, 'print.correct', 'spool.weigh', 'activity.undo']),
  ...atLeast(PRINTS / 100, EJECTION_EVENTS),
  ...atLeast(1, ['long outage', 'print during an outage']),
  ...atLeast(1, [...POWER_EVENTS, ...WAIT_EVENTS]),
  // Or because nearly every weight was excused.
  ...atLeast(PRINTS / 10, ['unmarked weights']),
  // A few are so rare that waiting for them would double the time.
  ...atLeast(FAULT_POINTS.length - 5, ['fault points']),
];

it(`runs ${PRINTS} prints under faults with no wrong start, double start or wrong booking`, async () => {
  const total = new Map<string, number>();
  const missing = () => REQUIRED.filter(([kind, count]) => (total.get(kind) ?? 0) < count);
  for (let seed = FIRST_SEED; seed < FIRST_SEED + MAX_SEEDS && missing().length > 0; seed++) {
    const counts = await runPrinters(seed, { steps: DEFAULT_STEPS }).catch((cause: unknown) => {
      throw new Error(`reproduce with: npm run sim -- --level printers --seed ${seed}`, { cause });
    });
    for (const [kind, count] of Object.entries(counts)) total.set(kind, (total.get(kind) ?? 0) + count);
    total.set('fault points', FAULT_POINTS.filter((point) => total.has(point)).length);
  }
  // A few fresh seeds may cover too little by chance, which is no bug.
  if (isFuzzing) return;
  expect(missing()).toEqual([]);
  const share = (kind: string, of: string) => (total.get(kind) ?? 0) / (total.get(of) ?? NaN);
  expect(share('unknowable: part on the plate', 'prints')).toBeLessThanOrEqual(0.02);
});

/** Of the weights that nobody misrecorded. */
const markedShare = (marked: number, unmarked: number) => marked / (marked + unmarked);

it('leaves at least 30% of the weights unmarked under faults, if people keep good records', async () => {
  const counts = await runPrinters(FIRST_SEED + (FIRST_SEED % 2), { steps: DEFAULT_STEPS, tidy: true });
  expect(markedShare(counts['marked weights'] ?? 0, counts['unmarked weights'] ?? 0)).toBeLessThanOrEqual(
    0.7,
  );
});

it("starts each model's own plate of a part, under faults", async () => {
  const counts = await runPrinters(FIRST_SEED, { steps: DEFAULT_STEPS, parts: true });
  expect(counts['starts of another plate']).toBeGreaterThan(10);
});

it('marks at most 10% of weights, asks about 2% of prints and logs 30 entries for each, when nothing fails', async () => {
  let runs = 0;
  let asked = 0;
  let marked = 0;
  let unmarked = 0;
  // An even seed has one workstation, which is quicker. One seed has only about 20 weights, too few to judge a share.
  for (let seed = FIRST_SEED + (FIRST_SEED % 2); runs < (isFuzzing ? 4 : 2) * PRINTS; seed += 2) {
    const counts = await runPrinters(seed, {
      steps: isFuzzing ? DEFAULT_STEPS : DEFAULT_STEPS / 2,
      calm: true,
    });
    runs += counts['runs'] ?? NaN;
    asked += counts['prints with questions'] ?? NaN;
    marked += counts['marked weights'] ?? 0;
    unmarked += counts['unmarked weights'] ?? 0;
  }
  expect(markedShare(marked, unmarked)).toBeLessThanOrEqual(0.1);
  expect(asked / runs).toBeLessThanOrEqual(0.02);
});

it.each(isFuzzing ? [0, 1, 2] : [0])(
  'needs a person only for its limits in 100 prints on self-clearing printer %i',
  async (n) => {
    const { prints, ...calls } = await runNight(FIRST_SEED + 2 * n, { steps: 0 });
    expect(prints).toBe(100);
    expect(
      Object.keys(calls).filter((call) => !/^person: (cycleLimit|stack|stackEmpty)$/.test(call)),
    ).toEqual([]);
  },
);

it('is deterministic for a seed', async () => {
  const run = () => runPrinters(SEED + 2, { steps: isFuzzing ? DEFAULT_STEPS : DEFAULT_STEPS / 10 });
  expect(await run()).toEqual(await run());
});

/** Seeds in which `npm run fuzz` has found wrong weights without a mark. */
it.each([4996, 5090, 5096])('marks every wrong weight with seed %i', async (seed) => {
  await expect(runPrinters(seed, { steps: DEFAULT_STEPS, tidy: false })).resolves.toBeDefined();
});

/** In this seed, a person stops the upload that follows a long print. */
it('logs at most 30 entries for each print with calm seed 18', async () => {
  await expect(runPrinters(18, { steps: DEFAULT_STEPS, calm: true })).resolves.toBeDefined();
});

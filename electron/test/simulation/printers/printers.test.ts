import { expect, it } from 'vitest';
import { isFullDepth } from '../../../../shared/testing/depth.ts';
import { HAZARDS } from './disturbances.ts';
import { DEFAULT_STEPS, FAULT_POINTS, runPrinters } from './run.ts';

const FIRST_SEED = Number(process.env['PRINTRAFT_SIM_FROM'] ?? 1);
const PRINTS = isFullDepth ? 10_000 : 200;
const MAX_SEEDS = isFullDepth ? 100 : 8;

const atLeast = (count: number, kinds: readonly string[]) => kinds.map((kind) => [kind, count] as const);

/** Guards against passing because little happened. */
const REQUIRED = [
  ...atLeast(PRINTS, ['prints']),
  ...atLeast(PRINTS / 2, ['automatic prints']),
  ...atLeast(PRINTS / 50, ['prints by hand', 'prints with two tools']),
  ...atLeast(PRINTS / 200, [...HAZARDS, 'wrong clock']),
  ...atLeast(isFullDepth ? 50 : 1, ['long outage']),
  ...atLeast(
    isFullDepth ? 20 : 0,
    HAZARDS.map((hazard) => `${hazard} during a start`),
  ),
  ...atLeast(1, FAULT_POINTS),
];

it(`runs ${PRINTS} prints under faults with no wrong start, double start or double deduction`, async () => {
  const total = new Map<string, number>();
  const missing = () => REQUIRED.filter(([kind, count]) => (total.get(kind) ?? 0) < count);
  for (let seed = FIRST_SEED; seed < FIRST_SEED + MAX_SEEDS && missing().length > 0; seed++) {
    const counts = await runPrinters(seed, { steps: DEFAULT_STEPS }).catch((cause: unknown) => {
      throw new Error(`reproduce with: npm run sim -- --level printers --seed ${seed}`, { cause });
    });
    for (const [kind, count] of Object.entries(counts)) total.set(kind, (total.get(kind) ?? 0) + count);
  }
  expect(missing()).toEqual([]);
}, 2_400_000);

it.runIf(isFullDepth)('is deterministic for a seed', async () => {
  const run = () => runPrinters(3, { steps: DEFAULT_STEPS });
  expect(await run()).toEqual(await run());
});

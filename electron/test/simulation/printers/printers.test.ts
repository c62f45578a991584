import { expect, it } from 'vitest';
import { isFullDepth } from '../../../../shared/testing/depth.ts';
import { DEFAULT_STEPS, FAULT_POINTS, runPrinters } from './run.ts';

const PRINTS = isFullDepth ? 10_000 : 200;
const MAX_SEEDS = isFullDepth ? 100 : 4;

it(`runs ${PRINTS} prints under faults with no double start, start on an occupied plate or double deduction`, async () => {
  let prints = 0;
  let missing = FAULT_POINTS;
  for (let seed = 1; seed <= MAX_SEEDS && (prints < PRINTS || missing.length > 0); seed++) {
    const counts = await runPrinters(seed, { steps: DEFAULT_STEPS }).catch((cause: unknown) => {
      throw new Error(`reproduce with: npm run sim -- --level printers --seed ${seed}`, { cause });
    });
    prints += counts.prints ?? 0;
    missing = missing.filter((point) => !(point in counts));
  }
  expect(prints).toBeGreaterThanOrEqual(PRINTS);
  expect(missing).toEqual([]);
}, 1_200_000);

it.runIf(isFullDepth)('is deterministic for a seed', async () => {
  const run = () => runPrinters(2, { steps: DEFAULT_STEPS });
  expect(await run()).toEqual(await run());
});

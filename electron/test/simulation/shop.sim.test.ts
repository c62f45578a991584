/** Simulates whole shops under faults. */
import { describe, expect, it } from 'vitest';
import { sumBy } from '#shared/lib/arrays.ts';
import { isFuzzing, SEED } from '#shared/testing/depth.ts';
import { importBundled } from '../support/bundled.ts';
import type * as Run from './run.ts';

const { runShop, runUpdate } = await importBundled<typeof Run>(new URL('run.ts', import.meta.url));

const SEEDS = isFuzzing ? 24 : 5;
const STEPS = 200;
const UPDATE_STEPS = 120;

describe('a shop of real replicas under process, power, network, disk and clock faults', () => {
  it('stays linearizable, applies acknowledged writes exactly once and recovers after healing', async () => {
    const results: Run.ShopRunResult[] = [];
    for (let seed = SEED; seed < SEED + SEEDS; seed++) {
      results.push(
        await runShop(seed, { steps: STEPS }).catch((cause: unknown) => {
          throw new Error(`reproduce with: npm run sim -- --level shop --seed ${seed}`, { cause });
        }),
      );
    }
    // Guards against passing with too little activity.
    expect(sumBy(results, ({ counts }) => counts.writes)).toBeGreaterThan(100 * SEEDS);
    expect(sumBy(results, ({ leaders }) => leaders)).toBeGreaterThan(4 * SEEDS);
    expect(sumBy(results, ({ configurations }) => configurations)).toBeGreaterThan(SEEDS);
    const faults = new Set(results.flatMap((result) => [...result.faults.keys()]));
    expect(faults.size).toBeGreaterThanOrEqual(isFuzzing ? 21 : 10);
  });

  it('loses nothing while it is updated, and works whenever a majority of the voters has one format', async () => {
    const results: Run.ShopRunResult[] = [];
    for (let seed = SEED; seed < SEED + SEEDS; seed++) {
      results.push(
        await runUpdate(seed, { steps: UPDATE_STEPS }).catch((cause: unknown) => {
          throw new Error(`reproduce with: npm run sim -- --level update --seed ${seed}`, { cause });
        }),
      );
    }
    expect(sumBy(results, ({ faults }) => faults.get('update') ?? 0)).toBeGreaterThan(2 * SEEDS);
    expect(sumBy(results, ({ counts }) => counts.writes)).toBeGreaterThan(30 * SEEDS);
  });

  it('answers every read once a repaired follower has caught up, with seed 699348749', async () => {
    await expect(runUpdate(699348749, { steps: UPDATE_STEPS })).resolves.toBeDefined();
  });

  it('is deterministic for a seed', async () => {
    const trace = async () => {
      const lines: string[] = [];
      const { counts, committed, messages } = await runShop(3, {
        steps: 60,
        trace: (line) => lines.push(line),
      });
      return { lines, counts, committed, messages };
    };
    expect(await trace()).toEqual(await trace());
  });
});

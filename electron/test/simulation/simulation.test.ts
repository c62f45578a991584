/**
 * Simulates whole shops under faults. Run more seeds with `npm run sim -- --level shop --seeds 1000`, or
 * reproduce one with `npm run sim -- --level shop --seed 17`.
 */
import { describe, expect, it } from 'vitest';
import { sumBy } from '#shared/lib/arrays.ts';
import { isFullDepth } from '#shared/testing/depth.ts';
import { importBundled } from '../support/bundled.ts';
import type * as Run from './run.ts';
import { Timeline } from './timeline.ts';

const { runShop } = await importBundled<typeof Run>(new URL('run.ts', import.meta.url));

const SEEDS = isFullDepth ? 24 : 5;
const STEPS = 200;

describe('a shop of real replicas under process, power, network, disk and clock faults', () => {
  it('stays linearizable, applies acknowledged writes exactly once and recovers after healing', async () => {
    const results: Run.ShopRunResult[] = [];
    for (let seed = 1; seed <= SEEDS; seed++) {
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
    expect(faults.size).toBeGreaterThanOrEqual(isFullDepth ? 21 : 10);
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

describe('Timeline', () => {
  it('runs events in time order and breaks ties by scheduling order', async () => {
    const timeline = new Timeline();
    const seen: string[] = [];
    const at = (ms: number, name: string) => timeline.after(ms, () => seen.push(`${timeline.now} ${name}`));
    at(30, 'c');
    at(10, 'a');
    at(10, 'b');
    at(20, 'cancelled')();
    timeline.after(15, () => at(5, 'asked for meanwhile'));
    at(100, 'too late');
    await timeline.run(50, () => undefined);
    expect(seen).toEqual(['10 a', '10 b', '20 asked for meanwhile', '30 c']);
    expect(timeline.now).toBe(50);
  });
});

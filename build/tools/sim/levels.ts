/**
 * What `npm run sim` simulates: the core alone, the whole shop, a shop that is being updated,
 * a shop with connected printers, a printer left alone, or a shop's orders, parts and money. Only mutants use `calm`, the printers without faults.
 */
import type { RunOptions } from '#electron/cluster/raft/testing/run-options.ts';
import { runSeed } from '#electron/cluster/raft/testing/swarm.ts';
import { BUSINESS_STEPS, runBusiness } from '#electron/test/simulation/business/run.ts';
import { DEFAULT_STEPS, runNight, runPrinters } from '#electron/test/simulation/printers/run.ts';
import { runShop, runUpdate, type ShopRunResult } from '#electron/test/simulation/run.ts';
import { HOUR_MS } from '#shared/lib/time.ts';

export type LevelName = 'core' | 'shop' | 'update' | 'printers' | 'calm' | 'night' | 'business';

/** Event counts by kind. */
export type RunStats = Readonly<Record<string, number>>;

export type Level = Readonly<{
  /** Default number of seeds, and of steps per seed. */
  seeds: number;
  steps: number;
  /** Rejects with the first violation. */
  run: (seed: number, options: RunOptions) => Promise<RunStats>;
}>;

export const LEVELS: Readonly<Record<LevelName, Level>> = {
  core: {
    seeds: 1_000,
    steps: 2_000,
    run: async (seed, options) => {
      const { leaders, committed, reads, changes } = await Promise.resolve(runSeed(seed, options));
      return { leaders, 'entries committed': committed, reads, 'membership changes': changes };
    },
  },
  shop: { seeds: 100, steps: 200, run: (seed, options) => runShop(seed, options).then(shopStats) },
  update: { seeds: 100, steps: 120, run: (seed, options) => runUpdate(seed, options).then(shopStats) },
  printers: { seeds: 10, steps: DEFAULT_STEPS, run: runPrinters },
  calm: {
    seeds: 4,
    steps: DEFAULT_STEPS,
    run: (seed, options) => runPrinters(seed, { ...options, calm: true }),
  },
  night: { seeds: 6, steps: 1, run: runNight },
  business: {
    seeds: 50,
    steps: BUSINESS_STEPS,
    run: (seed, options) => Promise.try(runBusiness, seed, options),
  },
};

function shopStats({
  time,
  faults,
  counts,
  leaders,
  committed,
  configurations,
  messages,
}: ShopRunResult): RunStats {
  return {
    'simulated hours': time / HOUR_MS,
    leaders,
    'entries committed': committed,
    configurations: configurations,
    messages,
    writes: counts.writes,
    reads: counts.reads,
    'unanswered writes': counts.unknown,
    'retried writes': counts.retried,
    ...Object.fromEntries(faults),
  };
}

/** Sums the counts by kind, in order of first appearance. */
export function sumStats(all: readonly RunStats[]): RunStats {
  const total: Record<string, number> = {};
  for (const stats of all)
    for (const [kind, count] of Object.entries(stats)) total[kind] = (total[kind] ?? 0) + count;
  return total;
}

export function formatStats(stats: RunStats): string {
  const parts = Object.entries(stats).map(
    ([kind, count]) => `${kind} ${Number(count.toFixed(1)).toLocaleString('en')}`,
  );
  return parts.join(' · ');
}

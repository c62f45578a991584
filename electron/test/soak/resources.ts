/** Samples what the workstation that is never killed uses. */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { fetchMetrics } from '../support/metrics.ts';
import type { ShopProcesses } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';
import { SURVIVOR } from './faults.ts';
import type { Sample } from './levels.ts';

const PROBE = fileURLToPath(new URL('memory-probe.cjs', import.meta.url));
/** The young generation is as small as with `npm run node`. */
export const PROBE_ENV = { NODE_OPTIONS: `--max-semi-space-size=4 --require ${JSON.stringify(PROBE)}` };

function sizeOf(path: string): number {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return stats?.size ?? 0;
  return readdirSync(path).reduce((sum, name) => sum + sizeOf(join(path, name)), 0);
}

/** @param number counts the samples, from 1 */
export async function takeSample(shop: ShopProcesses, number: number, prints: number): Promise<Sample> {
  shop.signal(SURVIVOR, 'SIGWINCH');
  const [, heap, resident] = await shop
    .process(SURVIVOR)
    .waitForOutput(new RegExp(`memory ${number}: (\\d+) (\\d+)\n`), 60_000);
  // A freeze can cut a request off.
  const metric = await until('metrics', () => fetchMetrics(shop.url(SURVIVOR)).catch(() => null), 60_000);
  const folder = shop.directory(SURVIVOR);
  const log = sizeOf(join(folder, 'records/log'));
  const snapshots = sizeOf(join(folder, 'records/snapshots'));
  return {
    prints,
    heap: Number(heap),
    resident: Number(resident),
    log,
    snapshots,
    openFiles: metric('process_open_fds'),
    handles: metric('nodejs_active_resources'),
    otherFiles: sizeOf(folder) - log - snapshots - sizeOf(join(folder, 'backups')),
    lastIndex: metric('printraft_last_index'),
    snapshotIndex: metric('printraft_snapshot_index'),
    cpuSeconds: metric('process_cpu_seconds_total'),
  };
}

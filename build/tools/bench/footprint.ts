/** `npm run bench -- footprint [OTHER_CHECKOUT]`: what one headless workstation costs a small shop. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fetchMetrics } from '#electron/test/support/metrics.ts';
import { median } from '#electron/test/support/statistics.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import type { Measurements } from './benchmarks.ts';
import type { Cluster, ClusterNode } from './cluster.ts';
import { eventLatencies, openClient, startFarm, waitUntilLive } from './printers.ts';
import { startStandalone } from './printraft.ts';
import { formatResults } from './report.ts';

const ROUNDS = 3;
/** Long enough for the garbage collections that follow a start. */
const SETTLE_MS = 40_000;
const STEADY_MS = 40_000;
/** The kinds that every checkout supports. */
const KINDS: DriverKind[] = ['moonraker', 'octoprint', 'prusalink', 'bambu'];

async function steadyLoad({ url }: ClusterNode) {
  await fetchMetrics(url);
  await sleep(SETTLE_MS);
  const before = await fetchMetrics(url);
  await sleep(STEADY_MS);
  const after = await fetchMetrics(url);
  const cpuSeconds = after('process_cpu_seconds_total') - before('process_cpu_seconds_total');
  return {
    cpu: (100 * cpuSeconds) / (STEADY_MS / 1_000),
    megabytes: after('process_resident_memory_bytes') / 1e6,
  };
}

async function measure(shop: Cluster): Promise<Measurements> {
  const node = await shop.waitForLeader();
  const empty = await steadyLoad(node);
  const farm = await startFarm(shop, 10, KINDS);
  const small = await steadyLoad(node);
  const client = await openClient(node);
  await waitUntilLive(farm, [client]);
  const latencies = await eventLatencies(farm, [client]);
  farm.push(...(await startFarm(shop, 40, KINDS)));
  await waitUntilLive(farm, [client]);
  client.socket.terminate();
  const large = await steadyLoad(node);
  await Promise.all(farm.map(({ close }) => close()));
  return {
    'CPU with no printers (% of a core)': empty.cpu,
    'CPU with 10 printing (% of a core)': small.cpu,
    'CPU with 50 printing (% of a core)': large.cpu,
    'Memory with no printers (MB)': empty.megabytes,
    'Memory with 50 printing (MB)': large.megabytes,
    'Change of state to a local client, p50 (ms)': median(latencies),
  };
}

async function round(checkout: string): Promise<Measurements> {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-bench-'));
  const shop = await startStandalone(resolve(checkout), directory);
  try {
    return await measure(shop);
  } finally {
    await shop.stop();
    await rm(directory, { recursive: true, force: true });
  }
}

const results = ['.', ...process.argv.slice(2)].map((checkout) => ({
  checkout,
  name: checkout === '.' ? 'this' : checkout,
  rounds: new Array<Measurements>(),
}));
for (let n = 1; n <= ROUNDS; n++) {
  console.error(`Round ${n} of ${ROUNDS}`);
  // The workstations are nearly idle, so they can run side by side, under the same conditions.
  await Promise.all(results.map(async ({ checkout, rounds }) => rounds.push(await round(checkout))));
}
console.log(formatResults(results));

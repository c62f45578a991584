/** `npm run bench -- footprint [OTHER_CHECKOUT]`: what headless workstations cost a shop of Klipper printers. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { median } from '#electron/test/support/statistics.ts';
import type { Cluster, ClusterNode } from './cluster.ts';
import {
  connectFarm,
  eventLatencies,
  openClient,
  simulateFarm,
  steadyLoad,
  waitUntilLive,
} from './printers.ts';
import { startPrintRaft, startStandalone } from './printraft.ts';
import { formatResults } from './report.ts';

const ROUNDS = 3;
/** Passes the first backup, and the long garbage collection that comes within about 90 s of a start. */
const SETTLE_MS = 130_000;
/** The wait after more printers have been connected. */
const RESETTLE_MS = 20_000;
const STEADY_MS = 20_000;

async function pauseLatency(node: ClusterNode): Promise<number> {
  const client = await openClient(node);
  await waitUntilLive(farm, [client]);
  const latencies = await eventLatencies(farm, [client]);
  client.socket.terminate();
  return median(latencies);
}

/** Starts a stopped workstation, and stops it again. */
async function timeStart(shop: Cluster, node: ClusterNode) {
  const startedAt = performance.now();
  await node.restart();
  await shop.waitUntilReady(node);
  const answeredMs = performance.now() - startedAt;
  await waitUntilLive(farm, [await openClient(node)]);
  const liveMs = performance.now() - startedAt;
  await node.kill();
  return { answeredMs, liveMs };
}

const root = await mkdtemp(join(tmpdir(), 'printraft-bench-'));
// All checkouts run side by side and watch the same printers, so that they meet the same conditions.
const farm = await simulateFarm(10, ['moonraker']);
const builds = [];
for (const checkout of ['.', ...process.argv.slice(2)]) {
  const alone = await startStandalone(resolve(checkout), await mkdtemp(join(root, 'one-')));
  const three = await startPrintRaft(resolve(checkout), await mkdtemp(join(root, 'three-')));
  for (const shop of [alone, three]) await connectFarm(shop, farm);
  const rounds = Array.from({ length: ROUNDS }, (): Record<string, number> => ({}));
  builds.push({
    name: checkout === '.' ? 'this' : checkout,
    alone,
    three,
    node: await alone.waitForLeader(),
    rounds,
  });
}

console.error('10 printers');
await sleep(SETTLE_MS);
await Promise.all(
  builds.map(async ({ alone, three, rounds }) => {
    for (const round of rounds) {
      const [single, each] = await Promise.all([steadyLoad(alone, STEADY_MS), steadyLoad(three, STEADY_MS)]);
      round['CPU with 10 printing (% of a core)'] = single.cpu;
      round['CPU of each of three nodes, with 10 printing (% of a core)'] = each.cpu;
    }
    await three.stop();
  }),
);
for (const { node, rounds } of builds)
  for (const round of rounds) round['Pause to a local client, p50 (ms)'] = await pauseLatency(node);

for (const count of [50, 200]) {
  console.error(`${count} printers`);
  const added = await simulateFarm(count - farm.length, ['moonraker']);
  farm.push(...added);
  for (const { alone } of builds) await connectFarm(alone, added);
  await sleep(RESETTLE_MS);
  await Promise.all(
    builds.map(async ({ alone, rounds }) => {
      for (const round of rounds) {
        const { cpu, megabytes } = await steadyLoad(alone, STEADY_MS);
        round[`CPU with ${count} printing (% of a core)`] = cpu;
        round[`Memory with ${count} printing (MB)`] = megabytes;
      }
    }),
  );
}

for (const { alone } of builds) await alone.stop();
for (let n = 0; n < ROUNDS; n++)
  for (const { alone, node, rounds } of builds) {
    const { answeredMs, liveMs } = await timeStart(alone, node);
    rounds[n] = {
      ...rounds[n],
      'Start to first answer (ms)': answeredMs,
      'Start to 200 live printers (ms)': liveMs,
    };
  }
console.log(formatResults(builds));
await Promise.all(farm.map((simulator) => simulator.close()));
await rm(root, { recursive: true, force: true });

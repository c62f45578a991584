/** The workloads. Except during a failover, any failed request aborts the run rather than skewing a result. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { median, quantile } from '#electron/test/support/statistics.ts';
import { history } from '#electron/test/support/large-shop/history.ts';
import { fetchMetrics } from '#electron/test/support/metrics.ts';
import type { Cluster, ClusterNode } from './cluster.ts';
import { dispatch, planning, plates } from './dispatch.ts';
import { estimate } from './estimate.ts';
import { metadata } from './metadata.ts';
import { printers } from './printers.ts';
import { executeAll } from './printraft.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import { names } from './names.ts';
import { quote } from './quote.ts';
import { replication } from './replication.ts';
import { fullPlates } from './full-plates.ts';
import { modelPicture } from './model-picture.ts';
import { usageProfile } from './usage-profile.ts';
import { backup } from './backup.ts';

const CLIENTS = 16;
const WARM_UP_SECONDS = 3;
/** Time for a restarted node to reconnect to its peers. */
const SETTLE_MS = 500;
const FAILOVER_PROBE_MS = 10;
const FAILOVER_TIMEOUT_MS = 30_000;
const STEADY_WRITES_PER_SECOND = 20;
const STEADY_SECONDS = 10;
/** An idle node takes a snapshot once it has applied this many commands. */
const IDLE_SNAPSHOT_ENTRIES = 2_500;
export const IDLE_MS = 10_000;
const IMPORT_ROWS = 1_000;

export type Settings = Readonly<{ seconds: number; jobs: number; printers: number }>;

/** One round's values by label. Labels include the unit. */
export type Measurements = Readonly<Record<string, number>>;

export type Benchmark = Readonly<{
  name: string;
  supportsEtcd: boolean;
  /** Calls this checkout's code directly, so it cannot be compared with another. */
  inProcess?: true;
  prepare?: (cluster: Cluster, settings: Settings) => Promise<unknown>;
  round: (cluster: Cluster, settings: Settings) => Promise<Measurements>;
}>;

/** In running order. They share clusters, so those that restart nodes or add records come last. */
export const BENCHMARKS: readonly Benchmark[] = [
  { name: 'latency', supportsEtcd: true, prepare: warmUp, round: latency },
  { name: 'throughput', supportsEtcd: true, prepare: warmUp, round: throughput },
  { name: 'metadata', supportsEtcd: false, inProcess: true, round: metadata },
  { name: 'usage-profile', supportsEtcd: false, inProcess: true, round: usageProfile },
  { name: 'model-picture', supportsEtcd: false, inProcess: true, round: modelPicture },
  { name: 'full-plates', supportsEtcd: false, inProcess: true, round: fullPlates },
  { name: 'planning', supportsEtcd: false, inProcess: true, round: planning },
  { name: 'plates', supportsEtcd: false, inProcess: true, round: plates },
  { name: 'estimate', supportsEtcd: false, inProcess: true, round: estimate },
  { name: 'quote', supportsEtcd: false, round: quote },
  { name: 'names', supportsEtcd: false, round: names },
  { name: 'dispatch', supportsEtcd: false, round: dispatch },
  { name: 'replication', supportsEtcd: false, round: replication },
  { name: 'failover', supportsEtcd: true, round: failover },
  { name: 'printers', supportsEtcd: false, round: printers },
  { name: 'large-shop', supportsEtcd: false, prepare: fillShop, round: largeShop },
  { name: 'reports', supportsEtcd: false, prepare: fillShop, round: reports },
  { name: 'backup', supportsEtcd: false, inProcess: true, prepare: fillShop, round: backup },
];

async function elapsedMs(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

/** Each client sends its next write to the leader as soon as the previous one is acknowledged. */
async function writeContinuously(cluster: Cluster, clients: number, seconds: number) {
  const leader = await cluster.waitForLeader();
  const latencies: number[] = [];
  const end = performance.now() + seconds * 1_000;
  const client = async () => {
    while (performance.now() < end) latencies.push(await elapsedMs(() => cluster.write(leader)));
  };
  const ms = await elapsedMs(() => Promise.all(Array.from({ length: clients }, client)));
  return { latencies, perSecond: (latencies.length / ms) * 1_000 };
}

async function warmUp(cluster: Cluster): Promise<void> {
  await writeContinuously(cluster, CLIENTS, WARM_UP_SECONDS);
}

async function latency(cluster: Cluster, { seconds }: Settings): Promise<Measurements> {
  const { latencies } = await writeContinuously(cluster, 1, seconds);
  return { 'Single write, p50 (ms)': median(latencies), 'Single write, p99 (ms)': quantile(latencies, 0.99) };
}

async function throughput(cluster: Cluster, { seconds }: Settings): Promise<Measurements> {
  const { perSecond } = await writeContinuously(cluster, CLIENTS, seconds);
  return { [`Throughput, ${CLIENTS} clients (writes/s)`]: perSecond };
}

async function failover(cluster: Cluster): Promise<Measurements> {
  return {
    'Failover, leader killed (ms)': await failLeader(cluster, 'SIGKILL'),
    'Failover, leader frozen (ms)': await failLeader(cluster, 'SIGSTOP'),
  };
}

/** Returns the milliseconds from the signal to the next acknowledged write, then restores the node. */
async function failLeader(cluster: Cluster, signal: 'SIGKILL' | 'SIGSTOP'): Promise<number> {
  await sleep(SETTLE_MS);
  const leader = await cluster.waitForLeader();
  leader.signal(signal);
  const ms = await elapsedMs(() => firstAcknowledgedWrite(cluster, followerOf(cluster, leader)));
  if (signal === 'SIGSTOP') leader.signal('SIGCONT');
  else await leader.restart();
  await cluster.waitForLeader();
  return ms;
}

/** Sends overlapping writes, because one that was forwarded to the failed leader can hang for seconds. */
function firstAcknowledgedWrite(cluster: Cluster, node: ClusterNode): Promise<void> {
  const deadline = performance.now() + FAILOVER_TIMEOUT_MS;
  let timer: NodeJS.Timeout;
  return new Promise<void>((resolve, reject) => {
    const probe = () => {
      cluster.write(node).then(resolve, (cause: unknown) => {
        if (performance.now() > deadline) reject(new Error('The cluster did not fail over.', { cause }));
      });
    };
    timer = setInterval(probe, FAILOVER_PROBE_MS);
    probe();
  }).finally(() => clearInterval(timer));
}

function followerOf(cluster: Cluster, leader: ClusterNode): ClusterNode {
  const follower = cluster.nodes.find((node) => node !== leader);
  if (follower === undefined) throw new Error('The cluster has no follower.');
  return follower;
}

const filled = new WeakSet<Cluster>();

async function fillShop(cluster: Cluster, { jobs }: Settings): Promise<void> {
  if (filled.has(cluster)) return;
  filled.add(cluster);
  await executeAll(cluster, [...history(jobs)]);
  // Earlier checkouts count entries, not commands, towards a snapshot. This gives them one too.
  const leader = await cluster.waitForLeader();
  for (let written = 0; written < IDLE_SNAPSHOT_ENTRIES; written += CLIENTS)
    await Promise.all(Array.from({ length: CLIENTS }, () => cluster.write(leader)));
  await sleep(IDLE_MS);
}

async function largeShop(cluster: Cluster): Promise<Measurements> {
  const leader = await cluster.waitForLeader();
  const follower = followerOf(cluster, leader);
  await follower.kill();
  const startupMs = await elapsedMs(async () => {
    await follower.restart();
    await cluster.waitUntilReady(follower);
  });
  const latencies = await writeSteadily(cluster, leader);
  // The other nodes still hold memory from filling the shop.
  const metric = await fetchMetrics(follower.url);
  return {
    'Restart to first read (ms)': startupMs,
    [`Write at ${STEADY_WRITES_PER_SECOND}/s, p50 (ms)`]: median(latencies),
    [`Write at ${STEADY_WRITES_PER_SECOND}/s, p99 (ms)`]: quantile(latencies, 0.99),
    'Resident memory of the restarted node (MB)': metric('process_resident_memory_bytes') / 1e6,
    [`Import of ${IMPORT_ROWS} printers (ms)`]: await elapsedMs(() => importPrinters(leader)),
  };
}

/** Writes on a fixed schedule, so that a stall shows in every write it delays. Returns the latencies in ms. */
function writeSteadily(cluster: Cluster, node: ClusterNode): Promise<number[]> {
  return Promise.all(
    Array.from({ length: STEADY_SECONDS * STEADY_WRITES_PER_SECOND }, async (_, n) => {
      await sleep((n * 1_000) / STEADY_WRITES_PER_SECOND);
      return elapsedMs(() => cluster.write(node));
    }),
  );
}

async function importPrinters(node: ClusterNode): Promise<void> {
  const key = randomUUID();
  const rows = Array.from({ length: IMPORT_ROWS }, (_, n) => `${key.slice(0, 8)}-${n},Prusa,MK4S`);
  const response = await fetchAsOwner(`${node.url}/api/v2/import/printers`, {
    method: 'POST',
    headers: { 'content-type': 'text/csv', 'idempotency-key': key },
    body: ['ID,Maker,Model', ...rows].join('\n'),
  });
  const body = await response.text();
  if (!response.ok) throw new Error(`The import failed with status ${response.status}: ${body}`);
}

/** Reports on the whole history, and checks that the node keeps answering. */
async function reports(cluster: Cluster): Promise<Measurements> {
  const leader = await cluster.waitForLeader();
  const get = (path: string) =>
    elapsedMs(async () => {
      const response = await fetchAsOwner(`${leader.url}/api/v2/${path}`);
      if (!response.ok) throw new Error(`${path} returned ${response.status}.`);
      await response.arrayBuffer();
    });
  const finished = new AbortController();
  const measure = async () => ({
    'By printer (ms)': await get('reports'),
    'By job (ms)': await get('reports?by=job'),
    'By job, as CSV (ms)': await get('reports/csv?by=job'),
  });
  const probe = async () => {
    let slowestMs = 0;
    while (!finished.signal.aborted) {
      slowestMs = Math.max(slowestMs, await get('settings'));
      await sleep(10);
    }
    return slowestMs;
  };
  const [times, slowestMs] = await Promise.all([measure().finally(() => finished.abort()), probe()]);
  return { ...times, 'Slowest read meanwhile (ms)': slowestMs };
}

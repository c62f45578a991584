/** Times an upload until two workstations have it on disk, against hashing and durably copying the file twice. */
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { z } from 'zod';
import { gcode } from '#electron/files/library/testing/gcode.ts';
import { fsyncFile } from '#electron/platform/files.ts';
import { fetchMetrics } from '#electron/test/support/metrics.ts';
import { ownerToken } from '#electron/test/support/owner.ts';
import { until } from '#electron/test/support/until.ts';
import { type Cluster, type ClusterNode, START_TIMEOUT_MS } from './cluster.ts';

const FILE_BYTES = 200e6;
const MEMORY = 'process_resident_memory_bytes';
const SAMPLE_MS = 100;
/** Time for the nodes to delete a file, so that this does not slow the next round. */
const CLEAN_UP_MS = 1_000;

const StoredFile = z.object({ id: z.string(), holders: z.array(z.string()).min(2) });
const run = promisify(execFile);

/** Each node's memory before the first round. Later rounds would hide what a node has kept since. */
const initialMemory = new WeakMap<Cluster, readonly number[]>();

const readMetric = ({ nodes }: Cluster, name: string) =>
  Promise.all(nodes.map(async ({ url }) => (await fetchMetrics(url))(name)));

async function hashAndCopyTwice(path: string): Promise<number> {
  const start = performance.now();
  for (const copy of [`${path}.1`, `${path}.2`]) {
    await run('sha256sum', [path]);
    await run('cp', [path, copy]);
    await fsyncFile(copy);
  }
  return performance.now() - start;
}

/** Returns the milliseconds until the acknowledgement, but waits for every node's copy and then deletes the file. */
async function replicate(cluster: Cluster, node: ClusterNode, file: string): Promise<number> {
  const start = performance.now();
  const { stdout } = await run('curl', [
    '-fsS',
    '-XPOST',
    '--oauth2-bearer',
    ownerToken(node.url) ?? 'none',
    '-T',
    file,
    `${node.url}/api/v2/files?name=large.gcode`,
  ]);
  const ms = performance.now() - start;
  const { id } = z.object({ entity: StoredFile }).parse(JSON.parse(stdout)).entity;
  const path = `/api/v2/files/${id}`;
  const isEverywhere = async () =>
    StoredFile.parse(await node.request({ method: 'GET', path })).holders.length === cluster.nodes.length;
  await until('a copy on every node', isEverywhere, START_TIMEOUT_MS);
  await node.request({
    method: 'POST',
    path: '/api/v2/commands',
    body: { type: 'file.delete', id },
    key: randomUUID(),
  });
  await sleep(CLEAN_UP_MS);
  return ms;
}

/** Returns the most that any node's memory exceeds `initial` until `work` is done, in bytes. */
async function peakGrowth(
  cluster: Cluster,
  initial: readonly number[],
  work: Promise<unknown>,
): Promise<number> {
  const done = work.then(() => true);
  let peak = 0;
  while (!(await Promise.race([done, sleep(SAMPLE_MS, false)])))
    peak = Math.max(
      peak,
      ...(await readMetric(cluster, MEMORY)).map((bytes, n) => bytes - (initial[n] ?? 0)),
    );
  return peak;
}

export async function replication(cluster: Cluster): Promise<Record<string, number>> {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-bench-'));
  try {
    const path = join(directory, 'large.gcode');
    await writeFile(path, gcode(randomUUID(), FILE_BYTES), { flush: true });
    const baselineMs = await hashAndCopyTwice(path);

    const leader = await cluster.waitForLeader();
    const term = async () => Math.max(...(await readMetric(cluster, 'printraft_term')));
    const termBefore = await term();
    const initial = initialMemory.get(cluster) ?? (await readMetric(cluster, MEMORY));
    initialMemory.set(cluster, initial);
    const work = replicate(cluster, leader, path);
    const [ms, extraBytes] = await Promise.all([work, peakGrowth(cluster, initial, work)]);
    return {
      'Upload of 200 MB to two workstations (ms)': ms,
      'sha256sum and synced cp, twice (ms)': baselineMs,
      'Upload / baseline (target ≤ 3)': ms / baselineMs,
      'Extra memory of any node (MB, target ≤ 100)': extraBytes / 1e6,
      'Elections (target 0)': (await term()) - termBefore,
    };
  } finally {
    await rm(directory, { recursive: true });
  }
}

/** Measures telemetry and failover with simulated printers of all kinds, each printing. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { defaultRules } from '#electron/cluster/membership/policy/types.ts';
import {
  type SimulationOptions,
  startSimulatedPrinter,
} from '#electron/printers/simulator/simulated-printers.ts';
import { fetchMetrics } from '#electron/test/support/metrics.ts';
import { ownerHeaders } from '#electron/test/support/owner.ts';
import { quantile } from '#electron/test/support/statistics.ts';
import { until } from '#electron/test/support/until.ts';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import { PROTOCOL_VERSION, type Push } from '#shared/contract/protocol.ts';
import { DRIVER_KINDS, type DriverKind } from '#shared/drivers/manifests.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { type Cluster, type ClusterNode, START_TIMEOUT_MS } from './cluster.ts';
import { executeAll } from './printraft.ts';

/** A new leader logs who is online when its grace period ends, and then only hourly. That is not part of printing. */
const SETTLE_MS = defaultRules.grace + 2_000;
const STEADY_MS = 10_000;
const EVENTS = 60;
/** How often each kind reports, if not once a second. */
const TICK_MS: Partial<Record<DriverKind, number>> = { moonraker: 250, octoprint: 500 };

/** Subscribes to a node as its web UI does. */
export async function openClient(node: ClusterNode) {
  const { url } = node;
  const socket = new WebSocket(`${url.replace('http', 'ws')}/console`, {
    origin: url,
    headers: ownerHeaders(url),
  });
  const client = { node, socket, self: '', statuses: new Map<string, PrinterStatus>() };
  socket.on('error', () => socket.terminate());
  socket.on('message', (data: Buffer) => {
    const message = JSON.parse(data.toString()) as Push;
    if (message.push === 'health') client.self = message.body.members.find(({ self }) => self)?.id ?? '';
    if (message.push === 'printers')
      for (const status of message.body.statuses) client.statuses.set(status.printer, status);
  });
  await once(socket, 'open');
  socket.send(JSON.stringify({ id: 0, request: 'hello', params: { protocol: PROTOCOL_VERSION } }));
  socket.send(JSON.stringify({ id: 1, request: 'subscribe', params: {} }));
  return client;
}
type Client = Awaited<ReturnType<typeof openClient>>;

/** Starts `count` printers that are in mid-print. */
export async function simulateFarm(count: number, kinds = DRIVER_KINDS, options: SimulationOptions = {}) {
  const prefix = randomUUID().slice(0, 8);
  const farm = [];
  for (let n = 0; n < count; n++) {
    const kind = kinds[n % kinds.length] ?? 'moonraker';
    const tickMs = TICK_MS[kind] ?? 1_000;
    const simulated = await startSimulatedPrinter(kind, { tickMs, printMs: 3_600_000, ...options });
    const { printer } = simulated;
    printer.store('part.gcode');
    printer.start('part.gcode');
    // Sensor noise. Drivers skip reports in which nothing has changed.
    printer.subscribe(() => (printer.nozzle.actual += Math.random() - 0.5));
    farm.push({ ...simulated, id: `${prefix}-${n}`, kind });
  }
  return farm;
}
type Farm = Awaited<ReturnType<typeof simulateFarm>>;

export async function connectFarm(cluster: Cluster, farm: Farm): Promise<void> {
  await executeAll(
    cluster,
    farm.map(({ id }) => ({ type: 'printer.create', id, maker: 'Benchmark', model: 'Box' })),
  );
  const leader = await cluster.waitForLeader();
  for (const { id, kind, url, secret } of farm) {
    const call = {
      method: 'PUT',
      path: `/api/v2/printers/${id}/connection`,
      body: { kind, url, secret },
    } as const;
    // On a busy computer, a workstation may answer 503 for a moment.
    await until(
      `a connection to ${id}`,
      () =>
        leader.request(call).then(
          () => true,
          () => false,
        ),
      START_TIMEOUT_MS,
    );
  }
}

/** The mean load of a shop's nodes over the next `ms`. */
export async function steadyLoad({ nodes }: Cluster, ms: number) {
  const read = () => Promise.all(nodes.map(({ url }) => fetchMetrics(url)));
  const mean = (all: Awaited<ReturnType<typeof read>>, name: string) =>
    sumBy(all, (metric) => metric(name)) / all.length;
  const before = await read();
  await sleep(ms);
  const after = await read();
  const cpuSeconds = mean(after, 'process_cpu_seconds_total') - mean(before, 'process_cpu_seconds_total');
  return {
    cpu: (100 * cpuSeconds) / (ms / 1_000),
    megabytes: mean(after, 'process_resident_memory_bytes') / 1e6,
  };
}

async function peakLoad({ nodes }: Cluster) {
  const read = () => Promise.all(nodes.map(({ url }) => fetchMetrics(url)));
  const before = await read();
  await sleep(STEADY_MS);
  const after = await read();
  const growth = (name: string) =>
    Math.max(...after.map((metric, n) => metric(name) - (before[n]?.(name) ?? 0)));
  return {
    'CPU of the busiest node (% of a core, target ≤ 25)':
      (100 * growth('process_cpu_seconds_total')) / (STEADY_MS / 1_000),
    'Memory of the largest node (MB, target ≤ 400)':
      Math.max(...after.map((metric) => metric('process_resident_memory_bytes'))) / 1e6,
    'Log entries (target 0)': growth('printraft_last_index'),
  };
}

/** Pauses and resumes printers that push their events. Returns the ms until the last client showed each. */
export async function eventLatencies(farm: Farm, clients: readonly Client[]): Promise<number[]> {
  const pushing = farm.filter(({ kind }) => kind === 'moonraker' || kind === 'bambu');
  const latencies: number[] = [];
  while (latencies.length < EVENTS)
    for (const { id, printer } of pushing.slice(0, EVENTS)) {
      await sleep(50 * Math.random());
      const start = performance.now();
      if (!printer.pause()) printer.resume();
      for (const { statuses, socket } of clients)
        while (statuses.get(id)?.state !== printer.run?.state)
          await once(socket, 'message', { signal: AbortSignal.timeout(START_TIMEOUT_MS) });
      latencies.push(performance.now() - start);
    }
  return latencies;
}

/** Waits until these clients show every printer as live and owned by one of their nodes. */
export function waitUntilLive(farm: Farm, clients: readonly Client[]): Promise<unknown> {
  const isLive = (status?: PrinterStatus) =>
    status?.stale === false &&
    status.state !== 'offline' &&
    clients.some(({ self }) => self === status.owner);
  return until(
    'live printers',
    () => clients.every(({ statuses }) => farm.every(({ id }) => isLive(statuses.get(id)))),
    START_TIMEOUT_MS,
  );
}

export async function printers(
  cluster: Cluster,
  settings: Readonly<{ printers: number }>,
): Promise<Record<string, number>> {
  const farm = await simulateFarm(settings.printers);
  await connectFarm(cluster, farm);
  const clients = await Promise.all(cluster.nodes.map(openClient));
  await waitUntilLive(farm, clients);
  await sleep(SETTLE_MS);
  const load = await peakLoad(cluster);
  const latencies = await eventLatencies(farm, clients);

  const leader = await cluster.waitForLeader();
  const killedAt = performance.now();
  await leader.kill();
  await waitUntilLive(
    farm,
    clients.filter(({ node }) => node !== leader),
  );
  const failoverMs = performance.now() - killedAt;

  for (const { socket } of clients) socket.terminate();
  await leader.restart();
  await executeAll(
    cluster,
    farm.map(({ id }) => ({ type: 'printer.disconnect', id })),
  );
  await Promise.all(farm.map((simulator) => simulator.close()));
  return {
    ...load,
    'Pushed event to a client of every node, p95 (ms, target ≤ 250)': quantile(latencies, 0.95),
    'Leader and owner killed until all are live (ms, target ≤ 5,000)': failoverMs,
  };
}

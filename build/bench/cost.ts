/** What a shop takes of its computers: memory, and processor time a write. */
import type { ShopProcesses } from '../../electron/testing/shop-processes.ts';
import type { Clients } from './client/clients.ts';
import { type Cluster, shopCluster } from './cluster.ts';
import { ratioOf, type Turns } from './in-turns.ts';
import { metricsOf, valuesOf } from './metrics-of.ts';
import type { Figure } from './part.ts';
import { untilQuiet } from './quiet.ts';
import { figureOf } from './spread.ts';

/** Long enough for a snapshot, and for V8 to give back what work took: it does so some 25 s after the last of it. */
export const REST_MS = 40_000;
/** From one snapshot to the next: fewer would hold one by chance. */
export const STRETCH = 25_000;
export const LOAD = { operation: 'write', clients: 64, warmUpMs: 0, ms: 3_600_000 } as const;

const metricsOfAll = (shop: ShopProcesses) =>
  Promise.all(shop.numbers.map((number) => metricsOf(shop.url(number))));

/** In MB, of each node: ours or etcd's, which tell it by the same metric. */
export const residentOf = ({ numbers, url }: Cluster): Promise<readonly number[]> =>
  Promise.all(numbers.map(async (n) => (await valuesOf(url(n)))('process_resident_memory_bytes') / 2 ** 20));

/** Of all of its workstations. */
export const memory = async (shop: ShopProcesses, when: string, must?: string): Promise<Figure> =>
  figureOf(`memory ${when}: resident`, 'MB', await residentOf(shopCluster(shop)), must);

/** Has 64 clients write so often. Rejects unless all of it was done. */
export async function write(shop: ShopProcesses, clients: Clients, writes: number): Promise<void> {
  const url = shop.url(await shop.untilLed());
  const { latencies } = await clients.order({ kind: 'load', url, run: 'cost', ...LOAD, atMost: writes });
  if (latencies.length < writes) throw new Error(`Only ${latencies.length} of ${writes} writes were done.`);
}

/** Writes so often. Gives the processor time of all workstations together in µs a write, with what that left them to do. */
export async function costOf(shop: ShopProcesses, clients: Clients, writes: number): Promise<number> {
  const before = await total(shop);
  await write(shop, clients, writes);
  const after = await total(shop);
  return ((after.seconds - before.seconds) * 1e6) / (after.entries - before.entries);
}

async function total(shop: ShopProcesses): Promise<{ seconds: number; entries: number }> {
  await untilQuiet();
  const all = await metricsOfAll(shop);
  return {
    seconds: all.reduce((sum, { processorSeconds }) => sum + processorSeconds, 0),
    entries: Math.max(...all.map(({ appliedIndex }) => appliedIndex)),
  };
}

/** Whether a write costs a large shop what it costs a small one. @param costs from `costOf`, in the order of the names */
export const flatness = (large: string, small: string, costs: Turns<number>): readonly Figure[] => [
  figureOf(`processor time a write, all three together, ${small}`, 'µs', costs[1]),
  figureOf(`processor time a write, all three together, ${large}`, 'µs', costs[0]),
  {
    kind: 'figure',
    what: `${large} ÷ ${small}`,
    unit: '×',
    times: costs[0].length,
    ours: ratioOf(costs),
    must: '0.80–1.20 ×',
  },
];

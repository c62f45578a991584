/** What a shop takes of its computers: memory, and processor time a write. */
import type { ShopProcesses } from '../../electron/testing/shop-processes.ts';
import type { Clients } from './client/clients.ts';
import { type Cluster, shopCluster } from './cluster.ts';
import { metricsOf, valuesOf } from './metrics-of.ts';
import { MUSTS } from './musts.ts';
import type { Figure, Must } from './part.ts';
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
export const memory = async (shop: ShopProcesses, when: string, must?: Must): Promise<Figure> =>
  figureOf(`memory ${when}: resident`, 'MB', await residentOf(shopCluster(shop)), must);

/** Has 64 clients write so often. Rejects unless all of it was done. */
export async function write(shop: ShopProcesses, clients: Clients, writes: number): Promise<void> {
  const url = shop.url(await shop.untilLed());
  const { latencies } = await clients.order({ kind: 'load', url, run: 'cost', ...LOAD, atMost: writes });
  if (latencies.length < writes) throw new Error(`Only ${latencies.length} of ${writes} writes were done.`);
}

/** A shop with clients of its own. */
export type Worked = Readonly<{ shop: ShopProcesses; clients: Clients }>;

/**
 * What a write costs each of two shops, as `costOf`. They work at the same time: a shared machine's speed changes within seconds, and
 * would be taken for a difference between them.
 */
export const costsOf = (one: Worked, other: Worked, writes: number): Promise<Costs> =>
  Promise.all([costOf(one, writes), costOf(other, writes)]);
export type Costs = readonly [one: number, other: number];

/** Writes so often. Gives the processor time of all workstations together in µs a write, with what that left them to do. */
async function costOf({ shop, clients }: Worked, writes: number): Promise<number> {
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

/**
 * Whether a write costs a large shop what it costs a small one.
 * @param measure gives the two in the order of the names; called twice a round
 */
export async function flatness(
  large: string,
  small: string,
  rounds: number,
  measure: () => Promise<Costs>,
): Promise<readonly Figure[]> {
  const costs: Costs[] = [];
  while (costs.length < 2 * rounds) costs.push(await measure());
  const each = (which: 0 | 1, name: string) =>
    figureOf(
      `processor time a write, all three together, ${name}`,
      'µs',
      costs.map((pair) => pair[which]),
    );
  const ratios = costs.map(([one, other]) => one / other);
  return [each(1, small), each(0, large), figureOf(`${large} ÷ ${small}`, '×', ratios, MUSTS.flat)];
}

/** What a shop costs as its log grows: processor time a write, memory, a start, and catching up. */
import { setTimeout as pause } from 'node:timers/promises';
import { until } from '../../electron/testing/until.ts';
import type { ShopProcesses } from '../../electron/testing/shop-processes.ts';
import type { Clients } from './client/clients.ts';
import { metricsOf } from './metrics-of.ts';
import type { Figure, Part } from './part.ts';
import { spread } from './spread.ts';
import { withClients } from './with-clients.ts';

/** Entries in the log, in all, at each of which is measured. */
const STAGES = [12_000, 30_000, 100_000] as const;
const FAR_STAGES = [100_000, 300_000, 1_000_000] as const;
const CLIENTS = 64;
const SLICE_MS = 2_000;
/** Long enough for a snapshot, and for V8 to give back what work took: it does so some 25 s after the last of it. */
export const REST_MS = 40_000;
const STARTS = 9;
const CATCH_UP_MS = 120_000;

export const growth: Part = {
  name: 'growth',
  measure: () => withClients({}, measure),
};

export const million: Part = {
  name: 'million',
  onlyByName: true,
  measure: () =>
    withClients({}, async (shop, clients) => {
      await clients.order({ kind: 'lay', url: shop.url(await shop.untilLed()) });
      const figures: Figure[] = [];
      for (const entries of FAR_STAGES) figures.push(await cost(shop, clients, entries));
      return [...figures, await memory(shop, `after ${FAR_STAGES.at(-1)} writes`)];
    }),
};

async function measure(shop: ShopProcesses, clients: Clients): Promise<readonly Figure[]> {
  await pause(REST_MS);
  const figures = [await memory(shop, 'at rest, as it was founded', '100 MB')];
  await clients.order({ kind: 'lay', url: shop.url(await shop.untilLed()) });
  for (const entries of STAGES) figures.push(await cost(shop, clients, entries));
  await pause(REST_MS);
  figures.push(await memory(shop, `after ${STAGES.at(-1)} writes`, '200 MB'));
  return [...figures, ...(await returns(shop, clients))];
}

/** Of all of its workstations. */
export async function memory(shop: ShopProcesses, when: string, must?: string): Promise<Figure> {
  const bytes = shop.numbers.map(async (number) => (await metricsOf(shop.url(number))).residentBytes);
  const ours = spread((await Promise.all(bytes)).map((each) => each / 2 ** 20));
  return {
    kind: 'figure',
    what: `memory ${when}: resident`,
    unit: 'MB',
    times: shop.numbers.length,
    ours,
    ...(must === undefined ? {} : { must }),
  };
}

/**
 * Processor time of all workstations together, by write, over the stretch of log up to so many entries.
 * @param when as it is called; `up to entry N` unless it says so
 */
export async function cost(
  shop: ShopProcesses,
  clients: Clients,
  entries: number,
  when = `up to entry ${entries}`,
): Promise<Figure> {
  const costs: number[] = [];
  for (;;) {
    const before = await total(shop);
    if (before.entries >= entries) break;
    const url = shop.url(await shop.untilLed());
    const run = `g-${before.entries}`;
    const times = { warmUpMs: 0, ms: SLICE_MS };
    await clients.order({ kind: 'load', url, run, ...times, operation: 'write', clients: CLIENTS });
    const after = await total(shop);
    costs.push(((after.seconds - before.seconds) * 1e6) / (after.entries - before.entries));
  }
  const what = `processor time a write, all three together, ${when}`;
  return { kind: 'figure', what, unit: 'µs', times: costs.length, ours: spread(costs) };
}

export async function total(shop: ShopProcesses): Promise<{ seconds: number; entries: number }> {
  const all = await Promise.all(shop.numbers.map((number) => metricsOf(shop.url(number))));
  return {
    seconds: all.reduce((sum, { processorSeconds }) => sum + processorSeconds, 0),
    entries: Math.max(...all.map(({ appliedIndex }) => appliedIndex)),
  };
}

/** One that was killed starts again: at once, and after it has missed a stretch. */
async function returns(shop: ShopProcesses, clients: Clients): Promise<readonly Figure[]> {
  const leader = await shop.untilLed();
  const [one = 1] = shop.numbers.filter((number) => number !== leader);
  const starts: number[] = [];
  for (let n = 0; n < STARTS; n++) {
    await shop.kill(one);
    const begun = performance.now();
    await shop.start(one);
    await until('a linearizable read', async () => (await fetch(`${shop.url(one)}/api/v1/printers`)).ok);
    starts.push(performance.now() - begun);
  }
  await shop.kill(one);
  const url = shop.url(await shop.untilLed());
  const { appliedIndex: from } = await metricsOf(url);
  await clients.order({
    ...{ kind: 'load', url, run: 'missed', warmUpMs: 0, ms: 2 * SLICE_MS },
    ...{ operation: 'write', clients: CLIENTS },
  });
  const { appliedIndex } = await metricsOf(url);
  const begun = performance.now();
  await shop.start(one);
  const isThere = async () => (await metricsOf(shop.url(one))).appliedIndex >= appliedIndex;
  await until('it has caught up', isThere, CATCH_UP_MS);
  const caughtUp = performance.now() - begun;
  const figure = (what: string, sample: readonly number[], must?: string): Figure => ({
    ...{ kind: 'figure', what, unit: 'ms', times: sample.length, ours: spread(sample) },
    ...(must === undefined ? {} : { must }),
  });
  return [
    figure('killed and started → a linearizable read', starts, '1,000 ms'),
    figure(`away for ${appliedIndex - from} entries, and started → it has them`, [caughtUp]),
  ];
}

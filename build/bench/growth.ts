/** What a shop costs as its log grows: memory, a start, and catching up. */
import { setTimeout as pause } from 'node:timers/promises';
import { until } from '../../electron/testing/until.ts';
import type { ShopProcesses } from '../../electron/testing/shop-processes.ts';
import type { Clients } from './client/clients.ts';
import { memory, REST_MS, write } from './cost.ts';
import { metricsOf } from './metrics-of.ts';
import type { Figure, Part } from './part.ts';
import { figureOf } from './spread.ts';
import { withClients } from './with-clients.ts';

const WRITES = 100_000;
const MISSED = 20_000;
const STARTS = 9;
const CATCH_UP_MS = 120_000;

export const growth: Part = {
  name: 'growth',
  measure: () => withClients({}, measure),
};

async function measure(shop: ShopProcesses, clients: Clients): Promise<readonly Figure[]> {
  await pause(REST_MS);
  const figures = [await memory(shop, 'at rest, as it was founded', '100 MB')];
  await clients.order({ kind: 'lay', url: shop.url(await shop.untilLed()) });
  await write(shop, clients, WRITES);
  await pause(REST_MS);
  figures.push(await memory(shop, `after ${WRITES} writes`, '200 MB'));
  return [...figures, ...(await returns(shop, clients))];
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
  await write(shop, clients, MISSED);
  const { appliedIndex } = await metricsOf(url);
  const begun = performance.now();
  await shop.start(one);
  const isThere = async () => (await metricsOf(shop.url(one))).appliedIndex >= appliedIndex;
  await until('it has caught up', isThere, CATCH_UP_MS);
  const caughtUp = performance.now() - begun;
  return [
    figureOf('killed and started → a linearizable read', 'ms', starts, '1,000 ms'),
    figureOf(`away for ${MISSED} entries, and started → it has them`, 'ms', [caughtUp]),
  ];
}

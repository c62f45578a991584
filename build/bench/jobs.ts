/** What a long history costs: the same writes with 1,000 finished jobs on record and with 100,000, side by side. */
import { setTimeout as pause } from 'node:timers/promises';
import { createShop, type ShopProcesses } from '../../electron/testing/shop-processes.ts';
import { buildState } from '../measure/large/build.ts';
import { FINISHED } from '../measure/large/history.ts';
import { type Clients, startClients } from './client/clients.ts';
import { costsOf, flatness, memory, REST_MS, STRETCH, write } from './cost.ts';
import { MUSTS } from './musts.ts';
import type { Figure, Part } from './part.ts';

const FEW = 1_000;
const WRITES = 100_000;
const called = (finished: number) => `${finished} finished jobs`;

export const jobs: Part = {
  name: 'jobs',
  minutes: 4,
  onlyByName: true,
  measure: ({ rounds }) =>
    withJobs(FINISHED, async (large, itsClients) => {
      const figures = await memories(large, itsClients);
      const costs = await withJobs(FEW, async (small, clients) => {
        await work(small, clients);
        // It has rested meanwhile, and the other has just worked: what waking up costs would be held against its jobs.
        await write(large, itsClients, STRETCH);
        return flatness(called(FINISHED), called(FEW), rounds, () =>
          costsOf({ shop: large, clients: itsClients }, { shop: small, clients }, STRETCH),
        );
      });
      return [...figures, ...costs];
    }),
};

async function withJobs<T>(
  finished: number,
  use: (shop: ShopProcesses, clients: Clients) => Promise<T>,
): Promise<T> {
  const shop = await createShop();
  const clients = startClients();
  try {
    await buildState(shop, shop.numbers, finished);
    await shop.startAll();
    return await use(shop, clients);
  } finally {
    clients.end();
    await shop.stopAll();
  }
}

async function work(shop: ShopProcesses, clients: Clients): Promise<void> {
  await clients.order({ kind: 'lay', url: shop.url(await shop.untilLed()) });
  await write(shop, clients, WRITES);
}

async function memories(shop: ShopProcesses, clients: Clients): Promise<readonly Figure[]> {
  const look = (when: string) => memory(shop, `${when}, with ${called(FINISHED)}`, MUSTS.memoryAtWork);
  await pause(REST_MS);
  const atRest = await look('at rest');
  await work(shop, clients);
  const atOnce = await look(`right after ${WRITES} writes`);
  await pause(REST_MS);
  return [atRest, atOnce, await look(`${REST_MS / 1_000} s after them`)];
}

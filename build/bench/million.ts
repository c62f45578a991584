/** What a write costs a shop with a million entries behind it, in turns with young ones. */
import type { ShopProcesses } from '../../electron/testing/shop-processes.ts';
import type { Clients } from './client/clients.ts';
import { costOf, flatness, memory, STRETCH, write } from './cost.ts';
import { inTurns } from './in-turns.ts';
import type { Part } from './part.ts';
import { untilQuiet } from './quiet.ts';
import { withClients } from './with-clients.ts';

const [FEW, MANY] = [1_000, 1_000_000] as const;
/** By then V8 has compiled what a change and a snapshot take. */
const COMPILED = 2 * STRETCH;
/** Enough for a snapshot once it is at rest, and for a heap that has shrunk to grow again. */
const WAKING = 5_000;

type Use<T> = (shop: ShopProcesses, clients: Clients) => Promise<T>;

export const million: Part = {
  name: 'million',
  onlyByName: true,
  measure: ({ rounds }) =>
    withEntries(MANY, async (old, clients) => {
      const beside = (entries: number, cost: Use<number>) =>
        inTurns(
          rounds,
          async () => {
            await write(old, clients, WAKING);
            await untilQuiet();
            return cost(old, clients);
          },
          () => withEntries(entries, cost),
        );
      return [
        await memory(old, `right after ${MANY} writes`),
        ...flatness(
          `at work, ${MANY} entries`,
          `at work, ${COMPILED} entries`,
          await beside(COMPILED, atWork),
        ),
        ...flatness(
          `just started, ${MANY} entries`,
          `just started, ${FEW} entries`,
          await beside(1, justStarted),
        ),
      ];
    }),
};

const withEntries = <T>(entries: number, use: Use<T>): Promise<T> =>
  withClients({}, async (shop, clients) => {
    await clients.order({ kind: 'lay', url: shop.url(await shop.untilLed()) });
    await write(shop, clients, entries);
    return use(shop, clients);
  });

const atWork: Use<number> = (shop, clients) => costOf(shop, clients, STRETCH);

/** A shop of a thousand entries has compiled next to nothing: it can only be compared with one that has not either. */
const justStarted: Use<number> = async (shop, clients) => {
  await shop.killAll();
  await shop.startAll();
  await write(shop, clients, FEW);
  return costOf(shop, clients, FEW);
};

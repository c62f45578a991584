/** What a write costs a shop with a million entries behind it, beside young ones. */
import { type Costs, costsOf, flatness, memory, STRETCH, type Worked, write } from './cost.ts';
import type { Part } from './part.ts';
import { untilQuiet } from './quiet.ts';
import { withClients } from './with-clients.ts';

const [FEW, MANY] = [1_000, 1_000_000] as const;
/** By then V8 has compiled what a change and a snapshot take. */
const COMPILED = 2 * STRETCH;
/** Enough for a snapshot once it is at rest, and for a heap that has shrunk to grow again. */
const WAKING = 5_000;

export const million: Part = {
  name: 'million',
  minutes: 7,
  onlyByName: true,
  measure: ({ rounds }) =>
    withEntries(MANY, async (old) => [
      await memory(old.shop, `right after ${MANY} writes`),
      ...(await flatness(`at work, ${MANY} entries`, `at work, ${COMPILED} entries`, rounds, () =>
        withEntries(COMPILED, (young) => atWork(old, young)),
      )),
      ...(await flatness(`just started, ${MANY} entries`, `just started, ${FEW} entries`, rounds, () =>
        withEntries(1, (young) => justStarted(old, young)),
      )),
    ]),
};

const withEntries = <T>(entries: number, use: (worked: Worked) => Promise<T>): Promise<T> =>
  withClients({}, async (shop, clients) => {
    await clients.order({ kind: 'lay', url: shop.url(await shop.untilLed()) });
    await write(shop, clients, entries);
    return use({ shop, clients });
  });

async function wake({ shop, clients }: Worked): Promise<void> {
  await write(shop, clients, WAKING);
  await untilQuiet();
}

async function atWork(old: Worked, young: Worked): Promise<Costs> {
  await wake(old);
  return costsOf(old, young, STRETCH);
}

/** A shop of a thousand entries has compiled next to nothing: it can only be compared with one that has not either. */
async function justStarted(old: Worked, young: Worked): Promise<Costs> {
  await wake(old);
  for (const { shop, clients } of [old, young]) {
    await shop.killAll();
    await shop.startAll();
    await write(shop, clients, FEW);
  }
  return costsOf(old, young, FEW);
}

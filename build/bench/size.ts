/** What the number of workstations costs: at rest, and the leader for each change. */
import { setTimeout as pause } from 'node:timers/promises';
import { atRest } from './lan/at-rest.ts';
import type { LanShop } from './lan/lan-shop.ts';
import { onLan } from './lan/on-lan.ts';
import { during, type Stretch } from './lan/stretch.ts';
import type { Figure, Part, Result } from './part.ts';
import { figureOf } from './spread.ts';

const SIZES = [1, 3, 30] as const;
/** Long enough for questions to have become rare and for who votes to be settled. */
const SETTLE_MS = 60_000;
/** So few that a computer of two cores has time for all thirty, and as many a second whatever the size. */
const LOAD = { warmUpMs: 0, operation: 'write', clients: 4, everyMs: 50 } as const;
/** Until V8 has compiled what a change takes. */
const COMPILING_MS = 30_000;
const MS = 3_000;
const TIMES = 5;

export const size: Part = {
  name: 'size',
  async measure() {
    const results: Result[] = [];
    for (const workstations of SIZES) {
      const called = `${workstations} workstations`;
      results.push(...(await onLan(`what ${called} cost`, workstations, (shop) => costs(shop, called))));
    }
    return results;
  },
};

async function costs(shop: LanShop, called: string): Promise<readonly Figure[]> {
  await pause(SETTLE_MS);
  const { leader, share, figures } = await atRest(shop, called);
  const micros = await writing(shop, leader, share);
  return [...figures, figureOf(`${called}: processor time of the leader for a write`, 'µs', micros)];
}

/** @param share what of a core it takes all the time @returns µs a write, by stretches that it led */
async function writing(shop: LanShop, leader: number, share: number): Promise<readonly number[]> {
  const clients = shop.clientsOn(leader);
  await clients.order({ kind: 'lay', url: shop.url });
  const load = (run: string, ms: number) => clients.order({ kind: 'load', url: shop.url, run, ms, ...LOAD });
  await load('compiling', COMPILING_MS);
  const stretches: Stretch[] = [];
  for (let n = 0; n < TIMES; n++) stretches.push(await during(shop, leader, () => load(`size-${n}`, MS)));
  const led = stretches.filter(({ terms }) => terms === 0);
  if (led.length === 0) throw new Error('Nobody led for as long as a measurement takes.');
  return led.map(
    ({ seconds, processorSeconds, entries }) => ((processorSeconds - share * seconds) * 1e6) / entries,
  );
}

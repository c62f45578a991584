/** A follower that was away comes back behind a slow line, and needs a snapshot, while writes never pause. */
import { setTimeout as pause } from 'node:timers/promises';
import { defaultTiming } from '../../../electron/replica/options.ts';
import type { LanShop } from '../lan/lan-shop.ts';
import { onLan } from '../lan/on-lan.ts';
import type { Part, Result } from '../part.ts';
import { figureOf } from '../spread.ts';
import { followerOf } from '../with-clients.ts';

type Case = Readonly<{ megabits: number; spools: number; writesPerSecond: number }>;
const CASES: readonly Case[] = [
  // A snapshot is on its way for longer than it takes until the next is due.
  { megabits: 10, spools: 100_000, writesPerSecond: 1_500 },
  // One piece of it is on its way for a second.
  { megabits: 1, spools: 10_000, writesPerSecond: 20 },
];
const CLIENTS = 20;
const PATIENCE_MS = 150_000;
const LOOK_MS = 1_000;
const WRITE = { kind: 'load', operation: 'write', run: 'slow-line', warmUpMs: 0 } as const;

export const slowLine: Part = {
  name: 'slow-line',
  minutes: 10,
  onlyByName: true,
  measure: async ({ rounds }) => {
    const results: Result[] = [];
    for (const each of CASES)
      results.push(...(await onLan(nameOf(each), 3, (shop) => told(shop, each, rounds))));
    return results;
  },
};

const nameOf = ({ megabits, spools, writesPerSecond }: Case) =>
  `catching up at ${megabits} Mbit/s, with ${spools} spools and ${writesPerSecond} writes a second`;

async function told(shop: LanShop, each: Case, rounds: number): Promise<readonly Result[]> {
  await shop.clientsOn(await shop.untilLed()).order({ kind: 'lay', url: shop.url, spools: each.spools });
  const what = nameOf(each);
  const times: CaughtUp[] = [];
  for (let round = 0; round < rounds; round++) {
    const time = await awayAndBack(shop, each);
    if (time === null)
      return [{ kind: 'left out', what, why: `it was still behind after ${PATIENCE_MS / 1_000} s` }];
    times.push(time);
  }
  const all = (figure: keyof CaughtUp) => times.map((time) => time[figure]);
  return [
    figureOf(what, 'ms', all('ms')),
    figureOf('… what came over its line', 'MB', all('receivedMB')),
    figureOf('… the leader’s memory meanwhile, at most', 'MB', all('memoryMB')),
  ];
}

type CaughtUp = Readonly<{ ms: number; receivedMB: number; memoryMB: number }>;

/** Null: it did not catch up. */
async function awayAndBack(shop: LanShop, { megabits, writesPerSecond }: Case): Promise<CaughtUp | null> {
  const leader = await shop.untilLed();
  const follower = followerOf(shop, leader);
  const clients = shop.clientsOn(leader);
  const write = { ...WRITE, url: shop.url };
  shop.cutOff(follower);
  await clients.order({ ...write, clients: 64, ms: PATIENCE_MS, atMost: 2 * defaultTiming.snapshotEntries });
  const mend = shop.throttle(follower, megabits);
  shop.reconnect(follower);
  const over = new AbortController();
  const keepWriting = async () => {
    const everyMs = (1_000 * CLIENTS) / writesPerSecond;
    while (!over.signal.aborted) await clients.order({ ...write, clients: CLIENTS, everyMs, ms: 5_000 });
  };
  const watched = untilCaughtUp(shop, leader, follower).finally(() => over.abort());
  const [caughtUp] = await Promise.all([watched, keepWriting()]).finally(mend);
  return caughtUp;
}

/** That is when it has applied what the leader had at the look before. */
async function untilCaughtUp(shop: LanShop, leader: number, follower: number): Promise<CaughtUp | null> {
  const [begun, before] = [performance.now(), shop.received(follower)];
  let memoryMB = 0;
  while (performance.now() - begun < PATIENCE_MS) {
    const { appliedIndex, residentBytes } = await shop.metrics(leader);
    memoryMB = Math.max(memoryMB, residentBytes / 2 ** 20);
    await pause(LOOK_MS);
    if ((await shop.metrics(follower)).appliedIndex >= appliedIndex)
      return {
        ms: performance.now() - begun,
        receivedMB: (shop.received(follower) - before) / 2 ** 20,
        memoryMB,
      };
  }
  return null;
}

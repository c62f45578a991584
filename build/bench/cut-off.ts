/** How long nothing can be written when the leader is cut off from the network: it runs on, and nobody hears that it is gone. */
import { setTimeout as pause } from 'node:timers/promises';
import { sharedClock } from './client/orders.ts';
import type { LanShop } from './lan/lan-shop.ts';
import { onLan } from './lan/on-lan.ts';
import { MUSTS } from './musts.ts';
import type { Result } from './part.ts';
import { figureOf } from './spread.ts';

const WHAT = 'the leader cut off from the network → next write';
/** So that everybody has caught up. */
const SETTLE_MS = 1_000;

export const cutOff = (times: number): Promise<readonly Result[]> =>
  onLan(WHAT, 3, async (shop) => {
    const sample: number[] = [];
    for (let n = 0; n < times; n++) sample.push(await once(shop, `cut-${n}`));
    return [figureOf(WHAT, 'ms', sample, MUSTS.silent)];
  });

/** @returns ms from the cut to the first acknowledgement, by another workstation, of a write that began after it */
async function once(shop: LanShop, run: string): Promise<number> {
  const leader = await shop.untilLed();
  const others = shop.numbers.filter((number) => number !== leader).map((number) => shop.clientsOn(number));
  await pause(SETTLE_MS);
  const begun = sharedClock();
  shop.cutOff(leader);
  const done = others.map((clients, n) =>
    clients.order({ kind: 'first', url: shop.url, run: `${run}-${n}` }),
  );
  const answered = (await Promise.all(done)).map(({ at }) => at);
  shop.reconnect(leader);
  return Math.min(...answered) - begun;
}

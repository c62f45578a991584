/** Elections that nobody needs: whether a network that loses packets, or falls silent for a moment, brings about any. */
import { setTimeout as pause } from 'node:timers/promises';
import type { LanShop } from './lan/lan-shop.ts';
import { onLan } from './lan/on-lan.ts';
import { MUSTS } from './musts.ts';
import type { Figure, Must, Part } from './part.ts';
import { figureOf, spread } from './spread.ts';
import { followerOf } from './with-clients.ts';

/** Shares of the packets. */
const LOSSES = [
  { share: 0.02, must: MUSTS.calm },
  { share: 0.1, must: undefined },
] as const;
const LOSING_MS = 10_000;
/** Who is not heard, nor hears anybody, and for how long. */
const SILENCES = [
  { who: 'a follower', ms: 1_500, must: MUSTS.calm },
  { who: 'the leader', ms: 100, must: MUSTS.calm },
  { who: 'the leader', ms: 200, must: undefined },
  { who: 'the leader', ms: 300, must: undefined },
] as const;
/** Longer than any election timeout: what comes of it has come. */
const AFTERWARDS_MS = 1_500;

export const calm: Part = {
  name: 'calm',
  minutes: 3,
  onlyByName: true,
  measure: ({ rounds }) =>
    onLan('elections that a bad network causes', 3, async (shop) => {
      const figures: Figure[] = [];
      const count = async (what: string, must: Must | undefined, disturb: () => Promise<void>) => {
        const sample: number[] = [];
        for (let round = 0; round < rounds; round++) sample.push(await elections(shop, disturb));
        figures.push(figureOf(what, '', sample, must));
      };
      for (const { share, must } of LOSSES)
        await count(
          `elections in ${LOSING_MS / 1_000} s with ${share * 100} % of the packets lost`,
          must,
          async () => {
            const restore = shop.lose(share);
            await pause(LOSING_MS);
            restore();
          },
        );
      for (const { who, ms, must } of SILENCES) {
        const lasted: number[] = [];
        const what = `${who} out of reach for ${ms.toLocaleString('en')} ms or more`;
        await count(`elections with ${what}`, must, async () => {
          const leader = await shop.untilLed();
          const other = followerOf(shop, leader);
          const one = who === 'the leader' ? leader : other;
          const begun = performance.now();
          shop.cutOff(one);
          await pause(ms);
          shop.reconnect(one);
          lasted.push(performance.now() - begun);
        });
        // Pulling a cable takes a busy computer longer than the gap that was asked for.
        figures.push({
          kind: 'figure',
          what: `… it was, at most`,
          unit: 'ms',
          times: rounds,
          ours: spread(lasted),
        });
      }
      return figures;
    }),
};

async function elections(shop: LanShop, disturb: () => Promise<void>): Promise<number> {
  const before = await term(shop);
  await disturb();
  await pause(AFTERWARDS_MS);
  await shop.untilLed();
  return (await term(shop)) - before;
}

async function term(shop: LanShop): Promise<number> {
  const all = await Promise.all(shop.numbers.map((number) => shop.metrics(number)));
  return Math.max(...all.map((metrics) => metrics.term));
}

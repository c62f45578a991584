/** What the workstations of a shop take while nothing happens in it. */
import { setTimeout as pause } from 'node:timers/promises';
import { MUSTS } from '../musts.ts';
import type { Figure } from '../part.ts';
import { figureOf, spread } from '../spread.ts';
import type { LanShop } from './lan-shop.ts';
import { during, type Stretch } from './stretch.ts';

const STRETCH_MS = 20_000;
const TIMES = 5;

/** `share`: the leader's of a core, from 0 to 1. */
type AtRest = Readonly<{ leader: number; share: number; figures: readonly Figure[] }>;

/** Watches the leader and another one for a while. @param called the shop, in the figures */
export async function atRest(shop: LanShop, called: string): Promise<AtRest> {
  const leader = await shop.untilLed();
  const [another] = shop.numbers.filter((number) => number !== leader);
  const [led, followed] = await Promise.all([
    resting(shop, leader),
    another === undefined ? null : resting(shop, another),
  ]);
  const sent = led.map(({ sent, seconds }) => sent / 1_000 / seconds);
  const figures = [
    figureOf(`${called}: the leader sends, at rest`, 'kB/s', sent, MUSTS.sentAtRest),
    figureOf(
      `${called}: the leader’s share of a core, at rest`,
      '%',
      led.map(percentOf),
      MUSTS.processorAtRest,
    ),
  ];
  if (followed !== null)
    figures.push(
      figureOf(
        `${called}: another one’s share of a core, at rest`,
        '%',
        followed.map(percentOf),
        MUSTS.processorAtRest,
      ),
    );
  return { leader, share: spread(led.map(percentOf)).median / 100, figures };
}

const percentOf = ({ processorSeconds, seconds }: Stretch) => (100 * processorSeconds) / seconds;

async function resting(shop: LanShop, number: number): Promise<readonly Stretch[]> {
  const stretches: Stretch[] = [];
  for (let n = 0; n < TIMES; n++) stretches.push(await during(shop, number, () => pause(STRETCH_MS)));
  return stretches;
}

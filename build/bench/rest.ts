/** What a shop costs in which nothing happens. */
import { setTimeout as pause } from 'node:timers/promises';
import type { LanShop } from './lan/lan-shop.ts';
import { onLan } from './lan/on-lan.ts';
import { during, type Stretch } from './lan/stretch.ts';
import type { Figure, Part, Result } from './part.ts';
import { figureOf, spread } from './spread.ts';

const SIZES = [3, 30] as const;
/** Until V8 has compiled what runs at rest, which it does for minutes: that is called a few times a second only. */
const COMPILING_MS = 12 * 60_000;
const STRETCH_MS = 20_000;
const TIMES = 5;

/** As it is for the rest of the day; `size` has the first minutes. */
export const rest: Part = {
  name: 'rest',
  onlyByName: true,
  async measure() {
    const results: Result[] = [];
    for (const workstations of SIZES) {
      const called = `${workstations} workstations`;
      const measure = async (shop: LanShop) => {
        await pause(COMPILING_MS);
        return (await atRest(shop, called)).figures;
      };
      results.push(...(await onLan(`what ${called} cost at rest`, workstations, measure)));
    }
    return results;
  },
};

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
    figureOf(`${called}: the leader sends, at rest`, 'kB/s', sent, '25 kB/s'),
    figureOf(`${called}: the leader’s share of a core, at rest`, '%', led.map(percentOf), '1 %'),
  ];
  if (followed !== null)
    figures.push(
      figureOf(`${called}: another one’s share of a core, at rest`, '%', followed.map(percentOf), '1 %'),
    );
  return { leader, share: spread(led.map(percentOf)).median / 100, figures };
}

const percentOf = ({ processorSeconds, seconds }: Stretch) => (100 * processorSeconds) / seconds;

async function resting(shop: LanShop, number: number): Promise<readonly Stretch[]> {
  const stretches: Stretch[] = [];
  for (let n = 0; n < TIMES; n++) stretches.push(await during(shop, number, () => pause(STRETCH_MS)));
  return stretches;
}

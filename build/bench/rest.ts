/** What a shop costs in which nothing happens. */
import { setTimeout as pause } from 'node:timers/promises';
import { atRest } from './lan/at-rest.ts';
import type { LanShop } from './lan/lan-shop.ts';
import { onLan } from './lan/on-lan.ts';
import type { Part, Result } from './part.ts';

const SIZES = [3, 30] as const;
/** What runs at rest runs rarely, so it takes V8 about so long to have compiled all of it. */
const MINUTES = 12;

/** As it is for the rest of the day; `size` has the first minutes. */
export const rest: Part = {
  name: 'rest',
  minutes: 30,
  onlyByName: true,
  async measure() {
    const results: Result[] = [];
    for (const workstations of SIZES) {
      const called = `${workstations} workstations`;
      const measure = async (shop: LanShop) => {
        await pause(MINUTES * 60_000);
        return (await atRest(shop, `${called} after ${MINUTES} minutes`)).figures;
      };
      results.push(...(await onLan(`what ${called} cost at rest`, workstations, measure)));
    }
    return results;
  },
};

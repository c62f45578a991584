/** Repeatedly kills the leader under load. */
import { expect, it } from 'vitest';
import { median, formatMs, worst } from '../support/statistics.ts';
import { rounds, timeoutForRounds } from './rounds.ts';
import { startLoadedShop } from './loaded-shop.ts';

const ROUNDS = rounds(3);

it(
  'resumes writes within two seconds of a leader kill, with no lost writes, duplicates or stale reads',
  { timeout: timeoutForRounds(ROUNDS) },
  async () => {
    const { shop, load, injectFault, verify } = await startLoadedShop();
    const gaps: number[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      const leader = await shop.waitForLeader();
      await injectFault(async () => {
        const killed = performance.now();
        const next = load.acknowledgedAfter(killed);
        await Promise.all([shop.kill(leader), next]);
        gaps.push((await next) - killed);
      });
    }
    expect(await verify()).toEqual([]);
    const { acknowledged, reads, serverErrors } = load.history;
    console.info(
      `leader killed ${ROUNDS} times: next write after ${formatMs(median(gaps))} (median), ${formatMs(worst(gaps))} (worst); ` +
        `${acknowledged} writes acknowledged, ${reads} reads, ${serverErrors.length} answers of 503 or 504`,
    );
    expect(worst(gaps)).toBeLessThan(2_000);
  },
);

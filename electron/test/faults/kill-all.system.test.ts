/** Stops all workstations at once: by a kill (the page cache survives) or by a power loss (it does not). */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { SEED } from '#shared/testing/depth.ts';
import { Random } from '../../cluster/raft/testing/random.ts';
import { simulatePowerLoss } from '../support/power-loss.ts';
import { rounds, timeoutForRounds } from './rounds.ts';
import { startLoadedShop } from './loaded-shop.ts';
import { isPosix } from '#shared/testing/platform.ts';

const ROUNDS = rounds(2);
const RECORDER = new URL('../support/unsynced.mjs', import.meta.url).href;

it(
  'loses no acknowledged write when all workstations are killed',
  { timeout: timeoutForRounds(ROUNDS) },
  async () => {
    const { shop, load, injectFault, verify } = await startLoadedShop();
    for (let round = 0; round < ROUNDS; round++) await injectFault(() => shop.killAll());
    expect(await verify()).toEqual([]);
    console.info(
      `all killed ${ROUNDS} times: ${load.history.acknowledged} writes acknowledged, none missing`,
    );
  },
);

it.runIf(isPosix)(
  'loses no acknowledged write when a power loss discards unsynced data on all workstations',
  { timeout: timeoutForRounds(ROUNDS) },
  async () => {
    const journals = await mkdtemp(join(tmpdir(), 'printraft-journals-'));
    onTestFinished(() => rm(journals, { recursive: true, force: true }));
    const journalOf = (number: number) => join(journals, String(number));
    const { shop, load, injectFault, verify } = await startLoadedShop({
      env: (number) => ({
        NODE_OPTIONS: `--import ${RECORDER}`,
        PRINTRAFT_SYNC_JOURNAL: journalOf(number),
      }),
    });
    const random = new Random(SEED);
    let cuts = 0;
    for (let round = 0; round < ROUNDS; round++) {
      await injectFault(async () => {
        await shop.killAll();
        for (const number of shop.numbers) {
          const { shortened, undone } = simulatePowerLoss(
            journalOf(number),
            shop.directory(number),
            random.next,
          );
          cuts += shortened + undone;
        }
      });
    }
    expect(await verify()).toEqual([]);
    // Proves that the simulated power loss did discard data.
    expect(cuts).toBeGreaterThan(0);
    console.info(
      `power lost ${ROUNDS} times, ${cuts} files truncated or reverted: ` +
        `${load.history.acknowledged} writes acknowledged, none missing`,
    );
  },
);

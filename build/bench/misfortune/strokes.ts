/** What goes wrong in a shop on one computer while its clients write, and how it is brought about. */
import { cp, mkdir, rename, rm } from 'node:fs/promises';
import { recordsOf } from '../../../electron/in-directory.ts';
import { fill, mountUntil } from '../../../electron/testing/disks.ts';
import type { ShopProcesses } from '../../../electron/testing/shop-processes.ts';
import { starve } from '../../../electron/testing/starve.ts';
import { MUSTS } from '../musts.ts';
import type { Must } from '../part.ts';

/** Who writes while it happens. */
export const CLIENTS = 64;

export type Stroke = Readonly<{
  what: string;
  /** What writing must come to: as a multiple of a quiet shop's, or a second. */
  must?: Must;
  mustPerSecond?: Must;
  /** How long each load takes where a short one would be over before anything has piled up. */
  ms?: number;
  /** Needs a file system of its own. */
  mounts?: boolean;
  /** Resolves with how to end it. @param followers all but who leads */
  strike: (shop: ShopProcesses, followers: readonly number[], slow: Set<number>) => Promise<() => void>;
}>;

const nothing = () => undefined;
export const SYNC_MS = 50;
/** The log with what the clients write, and its reserve. */
const DISK_MIB = 64;
/** One tenth of the time. */
const [AWAKE_MS, ASLEEP_MS] = [5, 45];

export const STROKES: readonly Stroke[] = [
  // How far two shops differ by chance.
  { what: 'nothing goes wrong', strike: () => Promise.resolve(nothing) },
  {
    what: `each fsync of one follower takes ${SYNC_MS} ms`,
    must: MUSTS.asQuiet,
    strike: (shop, followers, slow) => slowDown(shop, followers.slice(0, 1), slow),
  },
  {
    what: `each fsync of who leads takes ${SYNC_MS} ms`,
    must: MUSTS.asQuiet,
    strike: async (shop, [one = 1], slow) => {
      await slowDown(shop, [one], slow);
      await untilLedBy(shop, one);
      return nothing;
    },
  },
  {
    what: `each fsync of a majority takes ${SYNC_MS} ms`,
    // Whoever comes in behind a sync waits for it and for the next.
    mustPerSecond: { median: { atLeast: (CLIENTS * 1_000) / (2 * SYNC_MS) } },
    strike: slowDown,
  },
  {
    what: 'one follower has a tenth of its processor',
    ms: 12_000,
    must: MUSTS.asQuiet,
    strike: (shop, [one = 1]) => Promise.resolve(starve(shop, one, AWAKE_MS, ASLEEP_MS)),
  },
  {
    what: 'the disk of one follower is full',
    must: MUSTS.asQuiet,
    mounts: true,
    strike: async (shop, [one = 1]) => {
      await shop.kill(one);
      const records = recordsOf(shop.directory(one));
      const unmount = await ontoSmallDisk(records);
      await shop.start(one);
      await fill(records);
      return unmount;
    },
  },
];

/** They are started again, on slow disks; who leads goes on. */
async function slowDown(
  shop: ShopProcesses,
  numbers: readonly number[],
  slow: Set<number>,
): Promise<() => void> {
  for (const number of numbers) {
    slow.add(number);
    await shop.restart(number);
  }
  return nothing;
}

/** Whoever else leads is killed and started again. */
async function untilLedBy(shop: ShopProcesses, number: number): Promise<void> {
  for (let leader = await shop.untilLed(); leader !== number; leader = await shop.untilLed())
    await shop.restart(leader);
}

async function ontoSmallDisk(directory: string): Promise<() => void> {
  const before = `${directory}-before`;
  await rename(directory, before);
  await mkdir(directory);
  const unmount = mountUntil(directory, `size=${DISK_MIB}m`);
  await cp(before, directory, { recursive: true });
  await rm(before, { recursive: true });
  return unmount;
}

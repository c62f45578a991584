/**
 * Persists unconfirmed button commands so that the next window can report them and retry with the same key. A
 * form's command is stored in its draft instead.
 */
import { z } from 'zod';
import type { CommandInput } from '#shared/domain/commands.ts';
import { windowLocks, browserStorage } from '../../lib/browser.ts';
import { LOCK_RELEASE_GRACE_MS, type WindowLocks } from '../../lib/window-locks.ts';
import type { UnconfirmedCommand } from '../ui-store.ts';
import {
  belongsToShop,
  type GetShopId,
  listStoredIds,
  MAX_RETRY_AGE_MS,
  readStored,
  SentCommand,
  ShopScoped,
  writeStored,
} from './command-storage.ts';
import { getCurrentShopId } from '../current-shop.ts';

type OrphanedCommand = Readonly<{
  command: CommandInput;
  /** Null if the command is too old to retry without applying it twice. */
  unconfirmed: UnconfirmedCommand | null;
}>;

export type UnconfirmedStorage = Readonly<{
  put: (key: string, command: CommandInput) => void;
  /** Call when the command is answered or its notice is dismissed. */
  remove: (key: string) => void;
  /** Takes ownership of the commands that closed windows left in this shop and returns them, oldest first. */
  claimOrphaned: () => Promise<readonly OrphanedCommand[]>;
}>;

const PREFIX = 'printraft.command.';

const StoredCommand = z.object({
  /** Time of the first attempt, in epoch ms. */
  at: z.number(),
  command: SentCommand,
  ...ShopScoped,
});

/** @param storage `localStorage`, or null if it is unavailable */
export function createUnconfirmedStorage(
  storage: Storage | null,
  locks: WindowLocks,
  shop: GetShopId,
  now: () => number = Date.now,
): UnconfirmedStorage {
  const read = (key: string) => readStored(StoredCommand, storage, PREFIX + key);
  // If the clock was set back, the real age is unknown.
  const isTooOld = (at: number) => Math.abs(now() - at) >= MAX_RETRY_AGE_MS;
  const remove = (key: string) => {
    storage?.removeItem(PREFIX + key);
    locks.release(key);
  };
  /** Also deletes another shop's entry once it has expired. */
  const isFromOtherShop = (key: string) => {
    const stored = read(key);
    if (stored === null || belongsToShop(stored, shop())) return false;
    if (isTooOld(stored.at)) storage?.removeItem(PREFIX + key);
    return true;
  };
  return {
    remove,
    put(key, command) {
      const at = read(key)?.at ?? now();
      if (!writeStored(storage, PREFIX + key, { at, command }, shop())) return;
      void locks.acquire(key).then(() => {
        // The response may have arrived before the lock.
        if (storage?.getItem(PREFIX + key) === null) locks.release(key);
      });
    },
    async claimOrphaned() {
      if (storage === null) return [];
      const found: (OrphanedCommand & { at: number })[] = [];
      for (const key of listStoredIds(storage, PREFIX)) {
        if (isFromOtherShop(key) || locks.has(key) || !(await locks.acquire(key, LOCK_RELEASE_GRACE_MS)))
          continue;
        // The previous owner may have received its response in the meantime.
        const stored = read(key);
        if (stored === null) {
          remove(key);
          continue;
        }
        const { at, command } = stored;
        const canRetry = !isTooOld(at);
        found.push({ at, command, unconfirmed: canRetry ? { key, command } : null });
        if (!canRetry) remove(key);
      }
      return found.sort((a, b) => a.at - b.at).map(({ at: _, ...orphan }) => orphan);
    },
  };
}

/** This window's instance. */
export const unconfirmedCommands: UnconfirmedStorage = createUnconfirmedStorage(
  browserStorage(),
  windowLocks,
  getCurrentShopId,
);

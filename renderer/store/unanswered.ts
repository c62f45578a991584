/**
 * Persists unconfirmed button commands so that the next window can report them and retry with the same key. A
 * form's command is stored in its draft instead.
 */
import { z } from 'zod';
import type { CommandInput } from '../../shared/domain/commands.ts';
import { browserClaims, browserStorage } from './browser.ts';
import { LET_GO_MS } from './claims.ts';
import type { Claims } from './claims.ts';
import type { Doubt } from './desk.ts';
import { idsIn, isOf, MAX_DOUBT_MS, OfShop, readKept, SentCommand, writeKept } from './kept-command.ts';
import type { ShopHere } from './kept-command.ts';
import { shopHere } from './shop-here.ts';

export type Left = Readonly<{
  command: CommandInput;
  /** Null if the command is too old to retry without applying it twice. */
  doubt: Doubt | null;
}>;

export type Unanswered = Readonly<{
  put: (key: string, command: CommandInput) => void;
  /** Call when the command is answered or its notice is dismissed. */
  remove: (key: string) => void;
  /** Takes ownership of the commands that closed windows left in this shop and returns them, oldest first. */
  left: () => Promise<readonly Left[]>;
}>;

const PREFIX = 'printraft.act.';

const Kept = z.object({
  /** Time of the first attempt, in epoch ms. */
  at: z.number(),
  command: SentCommand,
  ...OfShop,
});

/** @param storage `localStorage`, or null if it is unavailable */
export function createUnanswered(
  storage: Storage | null,
  claims: Claims,
  shop: ShopHere,
  now: () => number = Date.now,
): Unanswered {
  const read = (key: string) => readKept(Kept, storage, PREFIX + key);
  // If the clock was set back, the real age is unknown.
  const isTooOld = (at: number) => Math.abs(now() - at) >= MAX_DOUBT_MS;
  const remove = (key: string) => {
    storage?.removeItem(PREFIX + key);
    claims.release(key);
  };
  /** Also deletes another shop's entry once it has expired. */
  const isElsewhere = (key: string) => {
    const kept = read(key);
    if (kept === null || isOf(kept, shop())) return false;
    if (isTooOld(kept.at)) storage?.removeItem(PREFIX + key);
    return true;
  };
  return {
    remove,
    put(key, command) {
      const at = read(key)?.at ?? now();
      if (!writeKept(storage, PREFIX + key, { at, command }, shop())) return;
      void claims.take(key).then(() => {
        // The response may have arrived before the lock.
        if (storage?.getItem(PREFIX + key) === null) claims.release(key);
      });
    },
    async left() {
      if (storage === null) return [];
      const found: (Left & { at: number })[] = [];
      for (const key of idsIn(storage, PREFIX)) {
        if (isElsewhere(key) || claims.has(key) || !(await claims.take(key, LET_GO_MS))) continue;
        // The previous owner may have received its response in the meantime.
        const kept = read(key);
        if (kept === null) {
          remove(key);
          continue;
        }
        const { at, command } = kept;
        const canAsk = !isTooOld(at);
        found.push({ at, command, doubt: canAsk ? { key, command } : null });
        if (!canAsk) remove(key);
      }
      return found.sort((one, other) => one.at - other.at).map(({ at: _, ...left }) => left);
    },
  };
}

/** This window's instance. */
export const unanswered: Unanswered = createUnanswered(browserStorage(), browserClaims, shopHere);

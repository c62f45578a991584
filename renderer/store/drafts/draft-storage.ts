/**
 * Persists drafts in `localStorage`. Each draft has its own key, so concurrent windows never overwrite each
 * other's.
 */
import { z } from 'zod';
import { DAY_MS } from '#shared/lib/time.ts';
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
} from '../commands/command-storage.ts';

export type DraftValues = Readonly<Record<string, string>>;

/** The unsubmitted input of a form. */
export type StoredDraft = Readonly<{
  /** Identifies the form and record that the draft belongs to. */
  of: string;
  /** Time of the last edit, in epoch ms. */
  at: number;
  values: DraftValues;
  unconfirmed: UnconfirmedCommand | null;
  /** The draft was submitted too long ago to look up the outcome. */
  lost?: true;
  /** Escape closed its form, so it is offered there, but never opened unasked. */
  setAside?: true;
}>;

export type DraftStorage = Readonly<{
  /**
   * Returns this shop's drafts, newest first, and deletes invalid or expired ones. Setting the clock back
   * does not expire a draft.
   */
  all: () => readonly (readonly [id: string, draft: StoredDraft])[];
  /** Stores the draft unless it is too large or storage is full. Evicts the oldest drafts above the limit. */
  put: (id: string, draft: StoredDraft) => void;
  /** Deletes the draft unless it belongs to another shop. */
  remove: (id: string) => void;
  /** Returns the ids of all drafts, including those of other shops. */
  ids: () => readonly string[];
}>;

const PREFIX = 'printraft.draft.';
const MAX_AGE_MS = 7 * DAY_MS;
const MAX_DRAFTS = 24;
/** Fields that hold credentials are never persisted. */
const SECRET = /invitation|token|secret|password|passphrase/i;

const StoredDraftSchema = z.object({
  of: z.string().min(1),
  at: z.number(),
  values: z.record(z.string(), z.string()),
  unconfirmed: z.object({ key: z.string().min(1), command: SentCommand }).nullable(),
  lost: z.literal(true).optional(),
  setAside: z.literal(true).optional(),
  ...ShopScoped,
});

const withoutShop = ({ shop: _, ...draft }: StoredDraft & ShopScoped): StoredDraft => draft;

/** Marks a submitted draft whose outcome can no longer be looked up. */
const markLost = <D extends StoredDraft>(draft: D): D => ({ ...draft, unconfirmed: null, lost: true });

/** @param storage `localStorage`, or null if it is unavailable */
export function createDraftStorage(
  storage: Storage | null,
  shop: GetShopId,
  now: () => number = Date.now,
): DraftStorage {
  /** Resets a timestamp that is a day or more in the future, which means that the clock was set back. */
  const clampTimestamp = <D extends StoredDraft>(name: string, draft: D): D => {
    if (draft.at - now() < DAY_MS) return draft;
    const clamped = { ...(draft.unconfirmed === null ? draft : markLost(draft)), at: now() };
    storage?.setItem(name, JSON.stringify(clamped));
    return clamped;
  };
  const all = () => {
    if (storage === null) return [];
    const drafts: (readonly [string, StoredDraft])[] = [];
    for (const id of listStoredIds(storage, PREFIX)) {
      const stored = readStored(StoredDraftSchema, storage, PREFIX + id);
      const clamped = stored === null ? null : clampTimestamp(PREFIX + id, stored);
      if (clamped === null || now() - clamped.at >= MAX_AGE_MS) {
        storage.removeItem(PREFIX + id);
        continue;
      }
      if (!belongsToShop(clamped, shop())) continue;
      const draft = withoutShop(clamped);
      const isLost = draft.unconfirmed !== null && now() - draft.at >= MAX_RETRY_AGE_MS;
      drafts.push([id, isLost ? markLost(draft) : draft]);
    }
    return drafts.sort(([, a], [, b]) => b.at - a.at);
  };
  const remove = (id: string) => {
    const stored = readStored(StoredDraftSchema, storage, PREFIX + id);
    // An onboarding draft belongs to no shop and is useless once the workstation has one.
    if (stored === null || stored.shop === '' || belongsToShop(stored, shop()))
      storage?.removeItem(PREFIX + id);
  };
  return {
    all,
    remove,
    ids: () => (storage === null ? [] : listStoredIds(storage, PREFIX)),
    put(id, draft) {
      const safeEntries = Object.entries(draft.values).filter(([name]) => !SECRET.test(name));
      const stored = { ...draft, values: Object.fromEntries(safeEntries) };
      // If the command is too large to store, still record that it was sent.
      if (!writeStored(storage, PREFIX + id, stored, shop()) && draft.unconfirmed !== null)
        writeStored(storage, PREFIX + id, markLost(stored), shop());
      for (const [oldest] of all().slice(MAX_DRAFTS)) remove(oldest);
    },
  };
}

/**
 * Persists drafts in `localStorage`. Each draft has its own key, so concurrent windows never overwrite each
 * other's.
 */
import { z } from 'zod';
import type { Doubt } from './desk.ts';
import { idsIn, isOf, MAX_DOUBT_MS, OfShop, readKept, SentCommand, writeKept } from './kept-command.ts';
import type { ShopHere } from './kept-command.ts';

export type DraftValues = Readonly<Record<string, string>>;

/** The unsubmitted input of a form. */
export type KeptDraft = Readonly<{
  /** Identifies the form and record that the draft belongs to. */
  of: string;
  /** Time of the last edit, in epoch ms. */
  at: number;
  values: DraftValues;
  doubt: Doubt | null;
  /** The draft was submitted too long ago to look up the outcome. */
  lost?: true;
}>;

export type DraftShelf = Readonly<{
  /**
   * Returns this shop's drafts, newest first, and deletes invalid or expired ones. Setting the clock back
   * does not expire a draft.
   */
  all: () => readonly (readonly [id: string, draft: KeptDraft])[];
  /** Stores the draft unless it is too large or storage is full. Evicts the oldest drafts above the limit. */
  put: (id: string, draft: KeptDraft) => void;
  /** Deletes the draft unless it belongs to another shop. */
  remove: (id: string) => void;
  /** Returns the ids of all drafts, including those of other shops. */
  ids: () => readonly string[];
}>;

const PREFIX = 'printraft.draft.';
const DAY_MS = 86_400_000;
const MAX_AGE_MS = 7 * DAY_MS;
const MAX_DRAFTS = 24;
/** Fields that hold credentials are never persisted. */
const SECRET = /invitation|token|secret|password|passphrase/i;

const Kept = z.object({
  of: z.string().min(1),
  at: z.number(),
  values: z.record(z.string(), z.string()),
  doubt: z.object({ key: z.string().min(1), command: SentCommand }).nullable(),
  lost: z.literal(true).optional(),
  ...OfShop,
});

const withoutShop = ({ shop: _, ...draft }: KeptDraft & OfShop): KeptDraft => draft;

/** Marks a submitted draft whose outcome can no longer be looked up. */
const lost = <D extends KeptDraft>(draft: D): D => ({ ...draft, doubt: null, lost: true });

/** @param storage `localStorage`, or null if it is unavailable */
export function createDraftShelf(
  storage: Storage | null,
  shop: ShopHere,
  now: () => number = Date.now,
): DraftShelf {
  /** Resets a timestamp that is a day or more in the future, which means that the clock was set back. */
  const setRight = <D extends KeptDraft>(name: string, draft: D): D => {
    if (draft.at - now() < DAY_MS) return draft;
    const right = { ...(draft.doubt === null ? draft : lost(draft)), at: now() };
    storage?.setItem(name, JSON.stringify(right));
    return right;
  };
  const all = () => {
    if (storage === null) return [];
    const found: (readonly [string, KeptDraft])[] = [];
    for (const id of idsIn(storage, PREFIX)) {
      const kept = readKept(Kept, storage, PREFIX + id);
      const right = kept === null ? null : setRight(PREFIX + id, kept);
      if (right === null || now() - right.at >= MAX_AGE_MS) {
        storage.removeItem(PREFIX + id);
        continue;
      }
      if (!isOf(right, shop())) continue;
      const draft = withoutShop(right);
      const isLost = draft.doubt !== null && now() - draft.at >= MAX_DOUBT_MS;
      found.push([id, isLost ? lost(draft) : draft]);
    }
    return found.sort(([, one], [, other]) => other.at - one.at);
  };
  const remove = (id: string) => {
    const kept = readKept(Kept, storage, PREFIX + id);
    // An onboarding draft belongs to no shop and is useless once the workstation has one.
    if (kept === null || kept.shop === '' || isOf(kept, shop())) storage?.removeItem(PREFIX + id);
  };
  return {
    all,
    remove,
    ids: () => (storage === null ? [] : idsIn(storage, PREFIX)),
    put(id, draft) {
      const open = Object.entries(draft.values).filter(([name]) => !SECRET.test(name));
      const kept = { ...draft, values: Object.fromEntries(open) };
      // If the command is too large to store, still record that it was sent.
      if (!writeKept(storage, PREFIX + id, kept, shop()) && draft.doubt !== null)
        writeKept(storage, PREFIX + id, lost(kept), shop());
      for (const [oldest] of all().slice(MAX_DRAFTS)) remove(oldest);
    },
  };
}

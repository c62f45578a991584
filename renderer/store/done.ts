/** This window's completed actions: the visible toasts and the undo stack. */
import { create } from 'zustand';
import type { Action } from '../../shared/contract/membership.ts';
import type { Activity } from '../../shared/domain/model.ts';
import type { Many } from '../view/activity-together.ts';
import { newKey } from './commander.ts';

/** Undo was requested with an empty stack. */
export type Nothing = Readonly<{ nothing: true }>;

/** A single activity was undone. */
export type TookBack = Readonly<{ original: Activity }>;

/**
 * A membership change: the recorded activity, the action sent and its inverse (`back`). If there is no
 * inverse, Ctrl+Z reports that instead of undoing an earlier action.
 */
export type MemberDeed = Readonly<{ filed: Activity; sent: Action; back: Action | null }>;

export type Done = Readonly<{
  /** Toast id. */
  id: string;
  did: Activity | Many | TookBack | Nothing;
  /** Ids of the activities to undo, newest first; empty if the action cannot be undone. */
  undo: readonly string[];
  /** Set for membership changes. */
  member?: MemberDeed;
}>;

export type Deeds = Readonly<{
  /** Visible toasts, newest last. */
  told: readonly Done[];
  /** The undo stack, newest last. Each group of activities is undone together. */
  undoable: readonly (readonly string[])[];
  /** The membership changes on the stack, by activity id. */
  members: ReadonlyMap<string, MemberDeed>;
}>;

const TOLD = 3;
/** Older actions can still be undone from the activity screen. */
const KEPT = 50;

type Attempt = Readonly<{ key: string; activities: readonly string[] }>;
/** Unsettled undo attempts by activity list, so that a retry reuses the key. */
const attempts = new Map<string, Attempt>();

/** Returns the idempotency key for undoing these activities. It is stable until the undo settles. */
export function undoKey(...activities: readonly string[]): string {
  const together = activities.join(' ');
  const attempt = attempts.get(together) ?? { key: newKey(), activities };
  attempts.set(together, attempt);
  return attempt.key;
}

/** Returns the activities undone by the command with this key; empty if it is not an undo. */
const takenBackBy = (key: string): readonly string[] =>
  [...attempts.values()].find((attempt) => attempt.key === key)?.activities ?? [];

/**
 * Whether any of these activities is being undone.
 * @param inFlight unanswered commands by key
 */
export function isUnderWay(activities: readonly string[], underWay: ReadonlyMap<string, unknown>): boolean {
  return [...underWay.keys()].some((key) => takenBackBy(key).some((id) => activities.includes(id)));
}

export const useDeeds = create<Deeds>()(() => ({
  told: [],
  undoable: [],
  members: new Map(),
}));

/** Actions can be reported out of order, so sort by activity number. */
const asDone = ([one = '']: readonly string[], [other = '']: readonly string[]) =>
  Number(one) - Number(other);

export function tellDone(done: Done): void {
  useDeeds.setState(({ told, undoable, members }) => {
    const kept = done.undo.length > 0 ? [...undoable, done.undo].sort(asDone).slice(-KEPT) : undoable;
    const { member } = done;
    const deeds = member === undefined ? members : new Map([...members, [member.filed.id, member]]);
    return {
      told: [...told, done].slice(-TOLD),
      undoable: kept,
      members: among(deeds, kept),
    };
  });
}

function among(deeds: Deeds['members'], undoable: Deeds['undoable']): Deeds['members'] {
  const ids = new Set(undoable.flat());
  return new Map([...deeds].filter(([id]) => ids.has(id)));
}

/** Called when the shop changes. */
export function forgetDeeds(): void {
  attempts.clear();
  useDeeds.setState({ told: [], undoable: [], members: new Map() });
}

export function tellNothing(): void {
  for (const { id, did } of useDeeds.getState().told) if ('nothing' in did) dismiss(id);
  tellDone({ id: newKey(), did: { nothing: true }, undo: [] });
}

export function dismiss(id: string): void {
  useDeeds.setState(({ told }) => ({ told: told.filter((done) => done.id !== id) }));
}

/** Removes an activity that was undone, or never can be, from the toasts and the undo stack. */
export function forget(activity: string): void {
  for (const [together, { activities }] of attempts)
    if (activities.includes(activity)) attempts.delete(together);
  const without = (ids: readonly string[]) => ids.filter((id) => id !== activity);
  useDeeds.setState(({ told, undoable, members }) => ({
    members: new Map([...members].filter(([id]) => id !== activity)),
    told: told.flatMap((done) => {
      if (!done.undo.includes(activity)) return [done];
      const undo = without(done.undo);
      return undo.length === 0 ? [] : [{ ...done, undo }];
    }),
    undoable: undoable.map(without).filter((ids) => ids.length > 0),
  }));
}

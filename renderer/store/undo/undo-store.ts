/** This window's completed actions: the latest one's toast and the undo stack. */
import { create } from 'zustand';
import type { MembershipAction } from '#shared/contract/membership.ts';
import type { Activity } from '#shared/domain/model.ts';
import type { BatchSummary } from '../../lib/activity-batches.ts';
import { newKey } from '../commands/command-client.ts';

/** Undo was requested with an empty stack. */
type NothingToUndo = Readonly<{ nothing: true }>;

/** A single activity was undone. */
type UndoneActivity = Readonly<{ original: Activity }>;

/**
 * A membership change: the recorded activity, the action sent and its inverse. If there is no
 * inverse, Ctrl+Z reports that instead of undoing an earlier action.
 */
export type MemberChange = Readonly<{
  activity: Activity;
  sent: MembershipAction;
  inverse: MembershipAction | null;
}>;

export type CompletedAction = Readonly<{
  /** Toast id. */
  id: string;
  subject: Activity | BatchSummary | UndoneActivity | NothingToUndo;
  /** Ids of the activities to undo, newest first; empty if the action cannot be undone. */
  undo: readonly string[];
  /** Set for membership changes. */
  member?: MemberChange;
}>;

export type UndoState = Readonly<{
  toast: CompletedAction | null;
  /** The undo stack, newest last. Each group of activities is undone together. */
  undoable: readonly (readonly string[])[];
  /** The membership changes on the stack, by activity id. */
  members: ReadonlyMap<string, MemberChange>;
}>;

/** Older actions can still be undone from the activity screen. */
const MAX_UNDO_DEPTH = 50;

type Attempt = Readonly<{ key: string; activities: readonly string[] }>;
/** Unsettled undo attempts by activity list, so that a retry reuses the key. */
const attempts = new Map<string, Attempt>();

/** Returns the idempotency key for undoing these activities. It is stable until the undo settles. */
export function undoKey(...activities: readonly string[]): string {
  const groupKey = activities.join(' ');
  const attempt = attempts.get(groupKey) ?? { key: newKey(), activities };
  attempts.set(groupKey, attempt);
  return attempt.key;
}

/** Returns the activities undone by the command with this key; empty if it is not an undo. */
const activitiesUndoneBy = (key: string): readonly string[] =>
  [...attempts.values()].find((attempt) => attempt.key === key)?.activities ?? [];

/**
 * Whether any of these activities is being undone.
 * @param inFlight unanswered commands by key
 */
export function isUndoInFlight(
  activities: readonly string[],
  inFlight: ReadonlyMap<string, unknown>,
): boolean {
  return [...inFlight.keys()].some((key) => activitiesUndoneBy(key).some((id) => activities.includes(id)));
}

export const useUndoStore = create<UndoState>()(() => ({
  toast: null,
  undoable: [],
  members: new Map(),
}));

/** Actions can be reported out of order, so sort by activity number. */
const byActivityNumber = ([a = '']: readonly string[], [b = '']: readonly string[]) => Number(a) - Number(b);

export function reportCompleted(done: CompletedAction): void {
  useUndoStore.setState(({ undoable, members }) => {
    const stack =
      done.undo.length > 0
        ? [...undoable, done.undo].sort(byActivityNumber).slice(-MAX_UNDO_DEPTH)
        : undoable;
    const { member } = done;
    const changes = member === undefined ? members : new Map([...members, [member.activity.id, member]]);
    return {
      toast: done,
      undoable: stack,
      members: retainUndoable(changes, stack),
    };
  });
}

function retainUndoable(
  changes: UndoState['members'],
  undoable: UndoState['undoable'],
): UndoState['members'] {
  const ids = new Set(undoable.flat());
  return new Map([...changes].filter(([id]) => ids.has(id)));
}

/** Called when the shop changes. */
export function resetUndoStore(): void {
  attempts.clear();
  useUndoStore.setState({ toast: null, undoable: [], members: new Map() });
}

export function reportNothingToUndo(): void {
  reportCompleted({ id: newKey(), subject: { nothing: true }, undo: [] });
}

export function dismissToast(): void {
  useUndoStore.setState({ toast: null });
}

/** Removes an activity that was undone, or never can be, from the toast and the undo stack. */
export function removeUndoable(activity: string): void {
  for (const [groupKey, { activities }] of attempts)
    if (activities.includes(activity)) attempts.delete(groupKey);
  const without = (ids: readonly string[]) => ids.filter((id) => id !== activity);
  const shorten = (done: CompletedAction) =>
    done.undo.length > 1 ? { ...done, undo: without(done.undo) } : null;
  useUndoStore.setState(({ toast, undoable, members }) => ({
    members: new Map([...members].filter(([id]) => id !== activity)),
    toast: toast?.undo.includes(activity) ? shorten(toast) : toast,
    undoable: undoable.map(without).filter((ids) => ids.length > 0),
  }));
}

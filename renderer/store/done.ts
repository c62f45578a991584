/** What was done from this window: told for a while, and taken back again, the last of it first. */
import { create } from 'zustand';
import type { Action } from '../../shared/contract/membership.ts';
import type { Activity } from '../../shared/domain/model.ts';
import type { Many } from '../view/activity-together.ts';
import { newKey } from './commander.ts';

/** Asked for, and there was nothing to take back. */
export type Nothing = Readonly<{ nothing: true }>;

/** One thing was taken back: this. */
export type TookBack = Readonly<{ original: Activity }>;

/**
 * What was done about who belongs to the shop, as it went on record and as it was asked for. `back`: what takes it back;
 * null: nothing does, and Ctrl+Z says so rather than take back what was done before.
 */
export type MemberDeed = Readonly<{ filed: Activity; sent: Action; back: Action | null }>;

/** What was just done. */
export type Done = Readonly<{
  /** Of the telling. */
  id: string;
  did: Activity | Many | TookBack | Nothing;
  /** Activities that take all of it back, the latest first, as far as is known; none: it stays. */
  undo: readonly string[];
  /** Where it is about who belongs to the shop. */
  member?: MemberDeed;
}>;

export type Deeds = Readonly<{
  /** Told at the moment, the latest last. */
  told: readonly Done[];
  /** Activities that are taken back together, the latest last. */
  undoable: readonly (readonly string[])[];
  /** Those of them that are about who belongs to the shop, by their ids. */
  members: ReadonlyMap<string, MemberDeed>;
}>;

/** As many are told at a time. */
const TOLD = 3;
/** As many can be taken back one after the other; older ones on the activity screen. */
const KEPT = 50;

type Attempt = Readonly<{ key: string; activities: readonly string[] }>;
/** What was begun to be taken back, by its activities: another try with the same ones asks what became of the first. */
const attempts = new Map<string, Attempt>();

/** The key by which these activities are taken back with one command, the same until that is settled. */
export function undoKey(...activities: readonly string[]): string {
  const together = activities.join(' ');
  const attempt = attempts.get(together) ?? { key: newKey(), activities };
  attempts.set(together, attempt);
  return attempt.key;
}

/** The activities that the command with this key takes back; none: it does something else. */
const takenBackBy = (key: string): readonly string[] =>
  [...attempts.values()].find((attempt) => attempt.key === key)?.activities ?? [];

/** Whether any of these is being taken back. @param underWay what was sent and has no answer yet, by its key */
export function isUnderWay(activities: readonly string[], underWay: ReadonlyMap<string, unknown>): boolean {
  return [...underWay.keys()].some((key) => takenBackBy(key).some((id) => activities.includes(id)));
}

export const useDeeds = create<Deeds>()(() => ({
  told: [],
  undoable: [],
  members: new Map(),
}));

/** Some take longer to be told than what was done after them. Activities are numbered. */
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

/** None of it is here any more: this is another shop. */
export function forgetDeeds(): void {
  attempts.clear();
  useDeeds.setState({ told: [], undoable: [], members: new Map() });
}

export function tellNothing(): void {
  for (const { id, did } of useDeeds.getState().told) if ('nothing' in did) dismiss(id);
  tellDone({ id: newKey(), did: { nothing: true }, undo: [] });
}

/** Nobody needs to be told of it any more. */
export function dismiss(id: string): void {
  useDeeds.setState(({ told }) => ({ told: told.filter((done) => done.id !== id) }));
}

/** This activity was taken back, or never can be: of what was done with it there is one less. */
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

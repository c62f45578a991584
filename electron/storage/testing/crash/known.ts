/** A pure model of a data directory: what must survive a crash and what may. */
import type { Entry, HardState, Index, SnapshotMeta } from '../../../raft/types.ts';
import type { Append, Opened } from '../../types.ts';

/** The log from its base on, and the newest snapshot. */
export type Held = Readonly<{
  hardState: HardState;
  base: Index;
  entries: readonly Entry[];
  snapshot: SnapshotMeta | null;
  /** Whether the damage marker is set. */
  damaged: boolean;
}>;

export const NOTHING: Held = {
  hardState: { term: 0, vote: null, commit: 0 },
  base: 0,
  entries: [],
  snapshot: null,
  damaged: false,
};

export type Work =
  | Readonly<{ kind: 'append'; append: Append }>
  | Readonly<{ kind: 'snapshot'; meta: SnapshotMeta }>
  /** A snapshot from another node, which replaces the log. */
  | Readonly<{ kind: 'received'; meta: SnapshotMeta }>
  /**
   * `forget` quarantines all but the term and vote. Its intermediate states are `marked`, then `emptied`
   * (only the snapshot remains).
   */
  | Readonly<{ kind: 'forget' | 'marked' | 'emptied' | 'healed' }>;

/**
 * The start of an operation or, with `done`, its acknowledgement. `at` counts the file operations before it.
 */
export type Mark = Readonly<{ at: number; work: Work; done: boolean }>;

/** The acknowledged state, and the in-flight operations that may have been partly applied. */
export type Known = Readonly<{ held: Held; begun: readonly Work[] }>;

export function knownAt(marks: readonly Mark[], operations: number, first: Held = NOTHING): Known {
  let held = first;
  let begun: readonly Work[] = [];
  for (const { at, work, done } of marks) {
    // Ignore events after the crash point.
    if (at > operations) break;
    if (!done) begun = [...begun, work];
    else {
      begun = begun.filter((one) => one !== work);
      held = after(held, work);
    }
  }
  return { held, begun };
}

/** All valid states after a crash, the most complete last. */
export function possible({ held, begun }: Known): readonly Held[] {
  return begun.reduce<readonly Held[]>(
    (all, work) => all.flatMap((one) => [one, ...partsOf(work).map((part) => after(one, part))]),
    [held],
  );
}

/** The partial results an interrupted operation can leave, such as any prefix of an append. */
function partsOf(work: Work): readonly Work[] {
  if (work.kind === 'forget') return [{ kind: 'marked' }, { kind: 'emptied' }, work];
  if (work.kind !== 'append') return [work];
  const { append } = work;
  return Array.from({ length: append.entries.length + 1 }, (_, n) => ({
    kind: 'append',
    append: { ...append, entries: append.entries.slice(0, n) },
  }));
}

export function after(held: Held, work: Work): Held {
  switch (work.kind) {
    case 'append': {
      const { hardState, firstIndex, entries } = work.append;
      const isAfresh = firstIndex <= held.base || firstIndex > held.base + held.entries.length + 1;
      const before = isAfresh ? [] : held.entries.slice(0, firstIndex - 1 - held.base);
      return { ...held, hardState, base: firstIndex - 1 - before.length, entries: [...before, ...entries] };
    }
    case 'snapshot':
      return { ...held, snapshot: newer(held.snapshot, work.meta) };
    case 'received':
      return { ...held, snapshot: work.meta, base: work.meta.index, entries: [] };
    case 'marked':
      return { ...held, damaged: true };
    case 'emptied':
      return { ...after(held, { kind: 'forget' }), snapshot: held.snapshot };
    case 'forget':
      return { ...NOTHING, hardState: { ...held.hardState, commit: 0 }, damaged: true };
    case 'healed':
      return { ...held, damaged: false };
  }
}

const newer = (a: SnapshotMeta | null, b: SnapshotMeta) => (a !== null && a.index > b.index ? a : b);

/** The state that opening storage should report. */
export function shown(held: Held): Omit<Opened, 'findings'> {
  const { hardState, base, entries, snapshot, damaged } = held;
  const covered = snapshot?.index ?? 0;
  const rest = entries.slice(Math.max(0, covered - base));
  const last = Math.max(covered, base + entries.length);
  // The commit index is clamped between the snapshot index and the last index.
  const commit = Math.max(covered, Math.min(hardState.commit, last));
  return { hardState: { ...hardState, commit }, snapshot, entries: rest, damaged };
}

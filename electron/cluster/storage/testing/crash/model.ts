/** A pure model of a data directory: what must survive a crash and what may. */
import type { Entry, HardState, Index, SnapshotMeta } from '../../../raft/types.ts';
import type { Append, Opened } from '../../types.ts';

/** The log from its base on, and the newest snapshot. */
export type ModelState = Readonly<{
  hardState: HardState;
  base: Index;
  entries: readonly Entry[];
  snapshot: SnapshotMeta | null;
  /** Whether the damage marker is set. */
  damaged: boolean;
}>;

export const EMPTY_STATE: ModelState = {
  hardState: { term: 0, vote: null, commit: 0 },
  base: 0,
  entries: [],
  snapshot: null,
  damaged: false,
};

export type StorageOperation =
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
export type OperationEvent = Readonly<{ at: number; work: StorageOperation; done: boolean }>;

/** The acknowledged state, and the in-flight operations that may have been partly applied. */
export type Expectation = Readonly<{ state: ModelState; inFlight: readonly StorageOperation[] }>;

export function expectationAt(
  marks: readonly OperationEvent[],
  operations: number,
  first: ModelState = EMPTY_STATE,
): Expectation {
  let state = first;
  let inFlight: readonly StorageOperation[] = [];
  for (const { at, work, done } of marks) {
    // Ignore events after the crash point.
    if (at > operations) break;
    if (!done) inFlight = [...inFlight, work];
    else {
      inFlight = inFlight.filter((pending) => pending !== work);
      state = applyOperation(state, work);
    }
  }
  return { state, inFlight };
}

/** All valid states after a crash, the most complete last. */
export function possibleStates({ state, inFlight }: Expectation): readonly ModelState[] {
  return inFlight.reduce<readonly ModelState[]>(
    (all, work) =>
      all.flatMap((before) => [before, ...partialResults(work).map((part) => applyOperation(before, part))]),
    [state],
  );
}

/** The partial results an interrupted operation can leave, such as any prefix of an append. */
function partialResults(work: StorageOperation): readonly StorageOperation[] {
  if (work.kind === 'forget') return [{ kind: 'marked' }, { kind: 'emptied' }, work];
  if (work.kind !== 'append') return [work];
  const { append } = work;
  return Array.from({ length: append.entries.length + 1 }, (_, n) => ({
    kind: 'append',
    append: { ...append, entries: append.entries.slice(0, n) },
  }));
}

export function applyOperation(state: ModelState, work: StorageOperation): ModelState {
  switch (work.kind) {
    case 'append': {
      const { hardState, firstIndex, entries } = work.append;
      const isReset = firstIndex <= state.base || firstIndex > state.base + state.entries.length + 1;
      const before = isReset ? [] : state.entries.slice(0, firstIndex - 1 - state.base);
      return { ...state, hardState, base: firstIndex - 1 - before.length, entries: [...before, ...entries] };
    }
    case 'snapshot':
      return { ...state, snapshot: newer(state.snapshot, work.meta) };
    case 'received':
      return { ...state, snapshot: work.meta, base: work.meta.index, entries: [] };
    case 'marked':
      return { ...state, damaged: true };
    case 'emptied':
      return { ...applyOperation(state, { kind: 'forget' }), snapshot: state.snapshot };
    case 'forget':
      return { ...EMPTY_STATE, hardState: { ...state.hardState, commit: 0 }, damaged: true };
    case 'healed':
      return { ...state, damaged: false };
  }
}

const newer = (a: SnapshotMeta | null, b: SnapshotMeta) => (a !== null && a.index > b.index ? a : b);

/** The state that opening storage should report. */
export function toOpenedState(state: ModelState): Omit<Opened, 'warnings'> {
  const { hardState, base, entries, snapshot, damaged } = state;
  const covered = snapshot?.index ?? 0;
  const rest = entries.slice(Math.max(0, covered - base));
  const last = Math.max(covered, base + entries.length);
  // The commit index is clamped between the snapshot index and the last index.
  const commit = Math.max(covered, Math.min(hardState.commit, last));
  return { hardState: { ...hardState, commit }, snapshot, entries: rest, damaged };
}

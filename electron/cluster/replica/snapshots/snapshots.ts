/** Writes and loads state machine snapshots in slices, without blocking the event loop. */
import { setImmediate as turn } from 'node:timers/promises';
import type { Storage } from '../../storage/types.ts';
import { type FrozenState, StateMachine } from '../state-machine/state-machine.ts';
import { type KnownSegments, markLoaded, SnapshotVerifier } from './verifier.ts';

/** A slice ends at either limit, because a session record can be 1,000 times as long as a row. */
const SLICE_RECORDS = 200;
const SLICE_CHARACTERS = 128 * 1024;
/** Kept short, because garbage collection and commands may add to the same event loop turn. */
const SLICE_MS = 1;

/**
 * Writes the frozen state as the newest snapshot and resolves with its size once durable. If verification
 * fails, rejects with StateError and keeps the previous snapshot.
 * @param shouldContinue called after each slice; false aborts and resolves with null
 * @param known segments already verified; this snapshot's are added
 */
export async function writeSnapshot(
  storage: Storage,
  frozen: FrozenState,
  shouldContinue: () => boolean,
  known: KnownSegments = new Map(),
): Promise<Readonly<{ characters: number }> | null> {
  let characters = 0;
  const writer = await storage.createSnapshot(frozen.meta);
  try {
    // A snapshot that does not match its digest must never replace the log.
    const verifier = new SnapshotVerifier(known);
    for (const slice of slices(frozen.records)) {
      // Also limit by time: a well-compressed segment is short but slow to verify.
      let sliceEnd = performance.now() + SLICE_MS;
      for (const record of slice) {
        verifier.add(record);
        characters += record.length;
        if (performance.now() < sliceEnd) continue;
        await turn();
        sliceEnd = performance.now() + SLICE_MS;
      }
      await writer.write(slice);
      await turn();
      if (shouldContinue()) continue;
      await writer.abort();
      return null;
    }
    verifier.assertValid();
    await writer.commit();
  } catch (cause) {
    await writer.abort();
    throw cause;
  }
  return { characters };
}

function* slices(records: Iterable<string>): Generator<readonly string[]> {
  let slice: string[] = [];
  let characters = 0;
  for (const record of records) {
    slice.push(record);
    characters += record.length;
    if (slice.length < SLICE_RECORDS && characters < SLICE_CHARACTERS) continue;
    yield slice;
    slice = [];
    characters = 0;
  }
  if (slice.length > 0) yield slice;
}

/**
 * Loads the newest snapshot into a new state machine.
 * @param shouldContinue called after each slice; false aborts and resolves with null
 * @param known receives the snapshot's segments
 * @throws StateError, StorageError
 */
export async function loadSnapshot(
  storage: Storage,
  shouldContinue: () => boolean,
  known: KnownSegments = new Map(),
): Promise<StateMachine | null> {
  const machine = new StateMachine();
  let sliceEnd = performance.now() + SLICE_MS;
  const isSliceOver = () => performance.now() >= sliceEnd;
  const nextSlice = async () => {
    await turn();
    sliceEnd = performance.now() + SLICE_MS;
    return shouldContinue();
  };
  for await (const records of storage.readSnapshot()) {
    for (const record of records) {
      machine.restore(record);
      markLoaded(known, record);
      if (isSliceOver() && !(await nextSlice())) return null;
    }
  }
  const hashing = machine.prepareDigest();
  while (hashing.next().done !== true) if (isSliceOver() && !(await nextSlice())) return null;
  machine.finishRestore();
  return machine;
}

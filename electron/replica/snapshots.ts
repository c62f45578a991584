/** Takes and loads snapshots of the state machine, slice by slice, while everything else goes on. */
import { setImmediate as turn } from 'node:timers/promises';
import type { Storage } from '../storage/types.ts';
import type { Frozen } from './machine.ts';
import { Machine } from './machine.ts';
import { type KnownSegments, noteLoaded, Recount } from './recount.ts';

/** A slice ends with whichever comes first: a session's record can be a thousand times as long as a row's. */
const SLICE_RECORDS = 200;
const SLICE_CHARACTERS = 128 * 1024;
/** So long the event loop is held at a time: a collection of garbage may come on top, and changes in the same turn. */
const SLICE_MS = 1;

/**
 * Writes the frozen state as the newest snapshot; resolves with its size when it is durable. Rejects with StateError,
 * and leaves the one before, where it does not hold the state that it says.
 * @param goOn asked after each slice; false gives up, and the result is null
 * @param known segments that were checked with earlier snapshots, to which this one's are added
 */
export async function writeSnapshot(
  storage: Storage,
  frozen: Frozen,
  goOn: () => boolean,
  known: KnownSegments = new Map(),
): Promise<Readonly<{ characters: number }> | null> {
  let characters = 0;
  const writer = await storage.createSnapshot(frozen.meta);
  try {
    // One that does not come to what it says must never replace the log.
    const recount = new Recount(known);
    for (const slice of slices(frozen.records)) {
      // By the clock as well: a segment that was packed well is short, and takes long to check.
      let sliceEnd = performance.now() + SLICE_MS;
      for (const record of slice) {
        recount.take(record);
        characters += record.length;
        if (performance.now() < sliceEnd) continue;
        await turn();
        sliceEnd = performance.now() + SLICE_MS;
      }
      await writer.write(slice);
      await turn();
      if (goOn()) continue;
      await writer.abort();
      return null;
    }
    recount.assertWhole();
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
 * A machine at the state of the newest snapshot in storage.
 *
 * @param goOn asked after each slice; false gives up, and the result is null
 * @param known takes in its segments
 * @throws NewerSnapshotError, StateError, StorageError
 */
export async function loadSnapshot(
  storage: Storage,
  goOn: () => boolean,
  known: KnownSegments = new Map(),
): Promise<Machine | null> {
  const machine = new Machine();
  let sliceEnd = performance.now() + SLICE_MS;
  const isDue = () => performance.now() >= sliceEnd;
  const goesOnAfterTurn = async () => {
    await turn();
    sliceEnd = performance.now() + SLICE_MS;
    return goOn();
  };
  for await (const records of storage.readSnapshot()) {
    for (const record of records) {
      machine.restore(record);
      noteLoaded(known, record);
      if (isDue() && !(await goesOnAfterTurn())) return null;
    }
  }
  const hashing = machine.prepareDigest();
  while (hashing.next().done !== true) if (isDue() && !(await goesOnAfterTurn())) return null;
  machine.restored();
  return machine;
}

/** Reads and stores snapshot chunks on behalf of the Raft core. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Effect, Input, Message } from '../../raft/types.ts';
import { DamagedSnapshotError, SnapshotTooLargeError } from '../../storage/errors.ts';
import type { Storage } from '../../storage/types.ts';

/** A rejected transfer restarts at once, so one that did not fit is rejected only after this long. */
const NO_ROOM_MS = 5_000;

/**
 * Builds the chunk message. Returns null if a newer snapshot has replaced this one, or `damaged` if it is
 * corrupt. In both cases the core retries.
 */
export async function readChunk(
  storage: Storage,
  { term, snapshot, offset }: Extract<Effect, { type: 'sendSnapshotChunk' }>,
): Promise<Message | 'damaged' | null> {
  try {
    const chunk = await storage.readSnapshotChunk(snapshot, offset);
    return chunk && { type: 'snapshotChunk', term, snapshot, offset, ...chunk };
  } catch (cause) {
    if (cause instanceof DamagedSnapshotError) return 'damaged';
    throw cause;
  }
}

/** Stores a received chunk and returns the core's next input. */
export async function storeChunk(
  storage: Storage,
  { snapshot, offset, data, done }: Extract<Effect, { type: 'storeSnapshotChunk' }>,
): Promise<Input> {
  const result = await storage.storeSnapshotChunk(snapshot, offset, data, done).catch((cause: unknown) => {
    if (!(cause instanceof SnapshotTooLargeError)) throw cause;
    return delay(NO_ROOM_MS, 'rejected' as const, { ref: false });
  });
  switch (result) {
    case 'stored':
      return { type: 'snapshotChunkStored', snapshot, offset: offset + data.byteLength };
    case 'installed':
      return { type: 'snapshotStored', snapshot };
    case 'rejected':
      return { type: 'snapshotRejected', snapshot };
  }
}

/** Opens a node's data directory, repairing it if needed. */
import { errorDetail } from '#shared/contract/system-errors.ts';
import { repair, type Inspection } from './repair.ts';
import { FullError, StorageError, toStorageError } from './errors.ts';
import { makeDirectory } from '../../platform/files.ts';
import { storagePaths } from './paths.ts';
import { inspect } from './inspect.ts';
import { loadEntries, Log } from './log.ts';
import type { FreeBytes } from './reserve.ts';
import { freeBytes, ensureReserve, releaseReserve } from './reserve.ts';
import { Snapshots, cleanUpSnapshots } from './snapshots.ts';
import { Store } from './store.ts';
import { cleanUpLog } from './log-cleanup.ts';
import type { Storage } from './types.ts';

export type StorageOptions = Readonly<{
  /** A segment is sealed once it holds this many bytes; the reserve has the same size. */
  segmentBytes?: number;
  /** Reports free disk space. Asks the operating system by default. */
  freeBytes?: FreeBytes;
}>;

const SEGMENT_BYTES = 4 * 1024 * 1024;

/**
 * Opens or creates a data directory. The caller must hold its lock.
 * @throws StorageError, including ReadOnlyError, FullError, NewerFormatError and VoteLostError. The last two
 * leave the directory unchanged.
 */
export async function openStorage(directory: string, options: StorageOptions = {}): Promise<Storage> {
  const segmentBytes = options.segmentBytes ?? SEGMENT_BYTES;
  const free = options.freeBytes ?? freeBytes;
  try {
    const inspection = await inspect(directory);
    await makeDirectories(directory);
    if ((await free(directory)) < segmentBytes) await releaseReserve(directory);
    const store = await retryWithoutReserve(directory, () =>
      createStore(directory, inspection, segmentBytes, free),
    );
    await ensureReserve(directory, segmentBytes, free);
    return store;
  } catch (error) {
    throw toStorageError(directory, error);
  }
}

/** Replaces a reserve that was released, if there is room by now. */
export const restoreReserve = (directory: string): Promise<void> =>
  ensureReserve(directory, SEGMENT_BYTES, freeBytes);

async function makeDirectories(directory: string): Promise<void> {
  const paths = storagePaths(directory);
  await makeDirectory(directory);
  await makeDirectory(paths.log);
  await makeDirectory(paths.snapshots);
}

/** Releases the reserve and retries once if space runs out: a quota can be full even if the disk is not. */
async function retryWithoutReserve<T>(directory: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const full = toStorageError(directory, error) instanceof FullError;
    if (!full || !(await releaseReserve(directory))) throw error;
    return await work();
  }
}

async function createStore(
  directory: string,
  before: Inspection,
  segmentBytes: number,
  free: FreeBytes,
): Promise<Store> {
  const inspection = before.warnings.length === 0 ? before : await repairAndInspect(directory, before);
  const paths = storagePaths(directory);
  await cleanUpLog(paths.log, inspection.scan);
  const { newest } = inspection.snapshots;
  const snapshot = newest?.meta ?? null;
  await cleanUpSnapshots(paths.snapshots, snapshot);
  const { scan, hardState, lastIndex, superseded, marked } = inspection;
  // Empty segments were deleted; `Log.open` creates a new one if needed.
  const segments = scan.segments.filter(({ documents }) => documents > 0);
  const state = { segments, lastIndex, lastWrite: scan.lastWrite ?? 0, superseded };
  const entries = await loadEntries(state, snapshot);
  const log = await Log.open(paths.log, segmentBytes, state);
  const snapshots = new Snapshots(directory, newest, free, () => log.supersede());
  const opened = { hardState, snapshot, entries, damaged: marked !== null, warnings: marked ?? [] };
  return new Store(directory, opened, log, snapshots);
}

async function repairAndInspect(directory: string, damaged: Inspection): Promise<Inspection> {
  await repair(directory, damaged);
  const inspection = await inspect(directory);
  if (inspection.warnings.length === 0) return inspection;
  throw new StorageError(errorDetail('repairFailed', { directory }));
}

/** Quarantines data that is intact on disk but known to be wrong. */
import { type ErrorDetail, errorDetail, toErrorReport } from '#shared/contract/system-errors.ts';
import { mkdir, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { writeDamageMarker } from './repair.ts';
import { toDocument, toLine } from './document.ts';
import { toStorageError } from './errors.ts';
import {
  fsyncDirectory,
  listDirectory,
  removeDirectory,
  renamePath,
  writeAtomically,
} from '../../platform/files.ts';
import { storagePaths } from './paths.ts';
import { inspect } from './inspect.ts';
import { segmentPath } from './log-scan.ts';
import { cleanUpLog } from './log-cleanup.ts';

/**
 * Moves the log and snapshots of a closed data directory to `diverged/` and marks it as damaged, so that
 * peers refill it. The term and vote are kept to prevent voting twice. Any earlier quarantine is replaced.
 * After a crash between any two steps, the directory opens with the marker and either its old data or none.
 * @param reason shown to the user, or null if the caller raises its own warning
 * @throws StorageError
 */
export async function quarantineData(directory: string, reason: ErrorDetail | null): Promise<void> {
  try {
    await quarantine(directory, reason);
  } catch (error) {
    throw toStorageError(directory, error);
  }
}

/** Time of the last quarantine in epoch ms, or null if there was none. */
export async function quarantinedAt(directory: string): Promise<number | null> {
  const stats = await stat(storagePaths(directory).diverged).catch(() => null);
  return stats?.mtimeMs ?? null;
}

async function quarantine(directory: string, reason: ErrorDetail | null): Promise<void> {
  const inspection = await inspect(directory);
  const paths = storagePaths(directory);
  await writeDamageMarker(directory, [
    ...(inspection.marked ?? []),
    ...(reason === null
      ? []
      : [toErrorReport(errorDetail('previousDataAt', { detail: reason, directory: paths.diverged }))]),
  ]);

  const { scan } = inspection;
  if (scan.damage === null) await cleanUpLog(paths.log, scan);
  const number = scan.highestNumber + 1;
  const document = toDocument(number, { ...inspection.hardState, commit: 0 }, 1, [], {
    reset: true,
    ...(scan.lastWrite === null ? {} : { previous: scan.lastWrite }),
  });
  const newSegment = segmentPath(paths.log, number);
  await writeAtomically(newSegment, toLine(document));

  await removeDirectory(paths.diverged);
  await mkdir(paths.diverged);
  await fsyncDirectory(directory);
  // A deleted older snapshot must not reappear after the newest is moved.
  await fsyncDirectory(paths.snapshots);
  const moveToQuarantine = async (from: string, name: string) => {
    await renamePath(join(from, name), join(paths.diverged, name));
    // Move oldest first and sync each move, so that the remaining log stays contiguous.
    await fsyncDirectory(paths.diverged);
    await fsyncDirectory(from);
  };
  // An older snapshot that was locked may still be there, and must not outlast the newest.
  const snapshots = (await listDirectory(paths.snapshots)).toSorted(
    new Intl.Collator('en', { numeric: true }).compare,
  );
  for (const name of snapshots) await moveToQuarantine(paths.snapshots, name);
  for (const name of [...(await listDirectory(paths.log))].sort())
    if (name !== basename(newSegment)) await moveToQuarantine(paths.log, name);
}

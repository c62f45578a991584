/** Quarantines data that is intact on disk but known to be wrong. */
import { type Trouble, trouble, troubleSaid } from '../../shared/contract/troubles.ts';
import { mkdir, rename, rm, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { writeMark } from './damage.ts';
import { toDocument, toLine } from './document.ts';
import { toStorageError } from './errors.ts';
import { fsyncDirectory, layout, listDirectory, writeAtomically } from './files.ts';
import { inspect } from './inspect.ts';
import { segmentPath } from './log-scan.ts';
import { tidyLog } from './tidy-log.ts';

/**
 * Moves the log and snapshots of a closed data directory to `diverged/` and marks it as damaged, so that
 * peers refill it. The term and vote are kept to prevent voting twice. Any earlier quarantine is replaced.
 * After a crash between any two steps, the directory opens with the marker and either its old data or none.
 * @param reason shown to the user
 * @throws StorageError
 */
export async function forgetRecords(directory: string, finding: Trouble): Promise<void> {
  try {
    await forget(directory, finding);
  } catch (error) {
    throw toStorageError(directory, error);
  }
}

/** Time of the last quarantine in epoch ms, or null if there was none. */
export async function forgottenAt(directory: string): Promise<number | null> {
  const aside = await stat(layout(directory).diverged).catch(() => null);
  return aside?.mtimeMs ?? null;
}

async function forget(directory: string, finding: Trouble): Promise<void> {
  const found = await inspect(directory);
  const places = layout(directory);
  await writeMark(directory, [
    ...(found.marked ?? []),
    troubleSaid(trouble('hereLies', { what: finding, directory: places.diverged })),
  ]);

  const { scan } = found;
  if (scan.damage === null) await tidyLog(places.log, scan);
  const number = scan.highestNumber + 1;
  const document = toDocument(number, { ...found.hardState, commit: 0 }, 1, [], {
    reset: true,
    ...(scan.lastWrite === null ? {} : { previous: scan.lastWrite }),
  });
  const begun = segmentPath(places.log, number);
  await writeAtomically(begun, toLine(document));

  await rm(places.diverged, { recursive: true, force: true });
  await mkdir(places.diverged);
  await fsyncDirectory(directory);
  // A deleted older snapshot must not reappear after the newest is moved.
  await fsyncDirectory(places.snapshots);
  const aside = async (from: string, name: string) => {
    await rename(join(from, name), join(places.diverged, name));
    // Move oldest first and sync each move, so that the remaining log stays contiguous.
    await fsyncDirectory(places.diverged);
    await fsyncDirectory(from);
  };
  for (const name of await listDirectory(places.snapshots)) await aside(places.snapshots, name);
  for (const name of [...(await listDirectory(places.log))].sort())
    if (name !== basename(begun)) await aside(places.log, name);
}

/** Archives a former member's data so that this machine can join as a new workstation. */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { errorCode } from '../../platform/fs-errors.ts';
import { listDirectory, renamePath } from '../../platform/files.ts';

/** A member's files. shop.json moves last. */
export const MEMBER_PARTS = ['records', 'files', 'identity', 'shop.json'] as const;
/** Staging directory. Its presence marks an unfinished move. */
export const STAGING_DIR = 'former.tmp';

export const archivePath = (directory: string, now: Date = new Date()): string =>
  join(directory, `former-${now.toISOString().replace(/[:.]/g, '-')}`);

/**
 * Moves the member's files into a timestamped subdirectory and returns its path. Deletes nothing. Rejects
 * with the system error; safe to retry. A part that already has a copy in `STAGING_DIR` stays in place.
 */
export async function archiveMemberData(directory: string, now: Date = new Date()): Promise<string> {
  const staging = join(directory, STAGING_DIR);
  await mkdir(staging, { mode: 0o700, recursive: true });
  const staged = await listDirectory(staging);
  for (const part of MEMBER_PARTS.filter((name) => !staged.includes(name))) {
    await renamePath(join(directory, part), join(staging, part)).catch((cause: unknown) => {
      if (errorCode(cause) !== 'ENOENT') throw cause;
    });
  }
  const archive = archivePath(directory, now);
  await renamePath(staging, archive);
  return archive;
}

/** Completes a move interrupted by a crash. Returns the archive's path, or null if none was pending. */
export async function resumeArchive(directory: string): Promise<string | null> {
  return (await listDirectory(directory)).includes(STAGING_DIR) ? archiveMemberData(directory) : null;
}

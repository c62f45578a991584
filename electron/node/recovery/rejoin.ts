/** Keeps what only a returning workstation has, before it joins the recovered shop as a new member. */
import { join } from 'node:path';
import { filesDir, withStorageErrors } from '../data-dir/access.ts';
import { archiveMemberData, STAGING_DIR } from '../data-dir/archive.ts';
import { exportLibrary, exportRecords } from '../data-dir/export-records.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import { makeDirectory, removeDirectory, renamePath } from '../../platform/files.ts';

/** Archives a stopped member's data with a readable export, and returns the archive's path. Rejects with StorageError. */
export function archiveForRejoin(directory: string, log: Logger): Promise<string> {
  return withStorageErrors(directory, async () => {
    const prepared = join(directory, 'rejoin.tmp');
    await removeDirectory(prepared);
    await makeDirectory(prepared);
    await exportRecords(directory, join(prepared, 'records.json')).catch((cause: unknown) =>
      log.error({ err: cause }, 'Could not export the records.'),
    );
    // The library also stays in place, because the recovered shop may list files whose only copy is here.
    await exportLibrary(directory, filesDir(prepared)).catch((cause: unknown) => {
      log.error({ err: cause }, 'Could not copy the library files. Moving them to the archive instead.');
      return removeDirectory(filesDir(prepared));
    });
    // After a crash from here on, the next start completes the archive.
    await renamePath(prepared, join(directory, STAGING_DIR));
    return archiveMemberData(directory);
  });
}

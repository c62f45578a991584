/** Keeps what only a returning workstation has, before it joins the recovered shop as a new member. */
import { copyFile, link } from 'node:fs/promises';
import { join } from 'node:path';
import { filesDir, withStorageErrors } from '../data-dir/access.ts';
import { archiveMemberData } from '../data-dir/archive.ts';
import { exportRecords } from '../data-dir/export-records.ts';
import { BlobStore } from '../library/blob-store.ts';
import type { Logger } from '../logging/logger.ts';
import { makeDirectory } from '../storage/files.ts';

/** Archives a stopped member's data with a readable export, and returns the archive's path. Rejects with StorageError. */
export async function archiveForRejoin(directory: string, log: Logger): Promise<string> {
  const archive = await withStorageErrors(directory, () => archiveMemberData(directory));
  await exportRecords(archive, join(archive, 'records.json')).catch((cause: unknown) =>
    log.error({ err: cause }, `Could not export the records in ${archive}.`),
  );
  await keepLibrary(filesDir(archive), filesDir(directory)).catch((cause: unknown) =>
    log.error({ err: cause }, `Could not copy the library files in ${archive}.`),
  );
  return archive;
}

/** The recovered shop may list files whose only copy is here. The library deletes the rest, except from the archive. */
async function keepLibrary(from: string, to: string): Promise<void> {
  await makeDirectory(to);
  for (const name of await new BlobStore(from).list())
    await link(join(from, name), join(to, name)).catch(() => copyFile(join(from, name), join(to, name)));
}

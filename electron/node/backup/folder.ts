/** One workstation's automatic backups of one shop: an archive per backup, and one copy of each library file. */
import { statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { type BackupFile, backupFileName } from '#shared/contract/backups.ts';
import { errorDetail } from '#shared/contract/system-errors.ts';
import { BackupError } from '../../api/backups-interface.ts';
import type { BootstrapRecord } from '../../cluster/replica/state-machine/envelope.ts';
import { BlobStore, type DiskSpace } from '../../files/library/blob-store.ts';
import { discardFile, fsyncDirectory, listDirectory, makeDirectory } from '../../platform/files.ts';
import { FILES, peekArchive, saveArchive } from './archive.ts';
import { type BackupSource, captureBackup } from './capture.ts';
import { isOutOfSpace } from './errors.ts';

const ARCHIVE_NAME = /^printraft-[\dT-]{19}Z\.zip$/;
const UNFINISHED_NAME = /^printraft-.*\.part$/;
/** Well above the library's floor, so that backups never take the space that uploads and the log need. */
const FLOOR_BYTES = 2 * 1024 ** 3;

/**
 * Each shop has its own, so that a new shop's backups never push out the previous one's.
 * @param id separates workstations that share a folder
 */
export const shopFolderName = (
  { shop, clusterId }: Pick<BootstrapRecord, 'shop' | 'clusterId'>,
  id: string,
): string => `${shop.slice(0, 40)}-${clusterId.slice(-6)}-${id}`.replace(/[^\p{L}\p{N}]+/gu, '-');

export async function measureDisk(directory: string): Promise<DiskSpace> {
  const { bavail, blocks, bsize } = await statfs(directory);
  return { freeBytes: bavail * bsize, floorBytes: Math.min(FLOOR_BYTES, (blocks * bsize) / 2) };
}

export type FolderOptions = Readonly<{
  createdAt: number;
  keep: number;
  signal: AbortSignal;
  measure: typeof measureDisk;
}>;

/**
 * Adds a backup, then deletes the oldest. Rejects with BackupError or the system error.
 * @returns `isDiskLow` if files were left out for lack of space
 */
export async function addBackup(
  directory: string,
  source: BackupSource,
  { createdAt, keep, signal, measure }: FolderOptions,
): Promise<Readonly<{ backup: BackupFile; isDiskLow: boolean }>> {
  await makeDirectory(directory);
  const name = backupFileName(createdAt);
  const store = new BlobStore(join(directory, FILES), measure);
  // Lowering `keep` must make room on a full disk. Otherwise an interrupted backup's files stay, to be reused.
  if (await pruneArchives(directory, name, keep)) await pruneBlobs(directory, store);
  let isDiskLow = false;
  const { summary, stream } = await captureBackup(source, {
    createdAt,
    async storeBlob(blob, read) {
      if ((await store.verify(blob.name, signal)) === 'intact') return true;
      await store.remove(`${blob.name}.part`);
      try {
        await store.download(blob, read, signal);
      } catch (cause) {
        if (!isOutOfSpace(cause)) throw cause;
        isDiskLow = true;
        return false;
      }
      if ((await store.verify(blob.name, signal)) === 'intact') return true;
      throw new BackupError(errorDetail('backupNotVerified', { path: directory }));
    },
  });
  const path = join(directory, name);
  const { freeBytes, floorBytes } = await measure(directory);
  // The records matter most, so they may use half of the space that files must leave.
  let available = freeBytes - floorBytes / 2;
  await saveArchive(path, stream(), (bytes) => {
    signal.throwIfAborted();
    available -= bytes;
    if (available < 0) throw new BackupError(errorDetail('backupDiskLow', { path: directory }));
  });
  await fsyncDirectory(directory);
  await pruneArchives(directory, name, keep - 1);
  await pruneBlobs(directory, store);
  return { backup: { ...summary, path }, isDiskLow };
}

/** Keeps `current`, which may not sort last if the clock was wrong, and the newest `others`. Returns whether any was deleted. */
async function pruneArchives(directory: string, current: string, others: number): Promise<boolean> {
  const names = await listDirectory(directory);
  const archives = names.filter((name) => ARCHIVE_NAME.test(name) && name !== current);
  const unfinished = names.filter((name) => UNFINISHED_NAME.test(name));
  for (const name of [...archives.sort().reverse().slice(others), ...unfinished])
    await discardFile(join(directory, name));
  return archives.length > others;
}

/** Also respects an archive that someone has renamed in order to keep it. */
async function pruneBlobs(directory: string, store: BlobStore): Promise<void> {
  const unused = new Set(await store.list());
  // macOS adds a hidden `._NAME` to each file on a FAT drive.
  for (const name of (await listDirectory(directory)).filter((fileName) => /^[^.].*\.zip$/.test(fileName))) {
    const manifest = await peekArchive(join(directory, name)).catch(() => null);
    // An archive that cannot be read now may still need any of them. An encrypted one holds its own.
    if (manifest === null) return;
    for (const blob of 'blobs' in manifest ? manifest.blobs : []) unused.delete(blob.name);
  }
  for (const name of unused) await store.remove(name);
}

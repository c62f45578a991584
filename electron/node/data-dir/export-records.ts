/** Reads a stopped workstation's records, so that they can be reviewed after it has given them up. */
import { copyFile, link } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { exportShop } from '#shared/transfer/export.ts';
import { writeActivity } from '#shared/transfer/sheets/activity.ts';
import { BlobStore } from '../../files/library/blob-store.ts';
import { loadSnapshot } from '../../cluster/replica/snapshots/snapshots.ts';
import { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import { listDirectory, makeDirectory, writeAtomically } from '../../platform/files.ts';
import { openStorage } from '../../cluster/storage/open.ts';
import { filesDir, recordsDir, withStorageErrors } from './access.ts';

/**
 * Applies the whole log, including entries not known to be committed, which may have been acknowledged.
 * @param directory a data directory whose storage is closed
 * @throws StorageError, StateError
 */
export async function readStoredState(directory: string): Promise<StateMachine> {
  const storage = await openStorage(recordsDir(directory));
  try {
    const { snapshot, entries } = storage.opened;
    const machine = (snapshot && (await loadSnapshot(storage, () => true))) ?? new StateMachine();
    for (const entry of entries) machine.apply(entry);
    return machine;
  } finally {
    await storage.close();
  }
}

/**
 * Writes the stored records to `file` as a full export, and their activity to a CSV file of the same name.
 * Each write is atomic and durable. Creates the folder.
 * @throws StorageError, StateError
 */
export async function exportRecords(directory: string, file: string): Promise<void> {
  const { shop } = await readStoredState(directory);
  await withStorageErrors(directory, async () => {
    await makeDirectory(dirname(file));
    await writeAtomically(file, exportShop(shop));
    await writeAtomically(`${file.replace(/\.json$/, '')}.csv`, inChunks(writeActivity(shop)));
  });
}

/**
 * Adds the library's files to `folder`, as hard links where possible. The library itself deletes files that no record
 * lists. Rejects with the system error.
 */
export async function exportLibrary(directory: string, folder: string): Promise<void> {
  await makeDirectory(folder);
  const present = new Set(await listDirectory(folder));
  for (const name of await new BlobStore(filesDir(directory)).list()) {
    const from = join(filesDir(directory), name);
    const to = join(folder, name);
    if (!present.has(name)) await link(from, to).catch(() => copyFile(from, to));
  }
}

/** Joins lines, because one write per line is slow for years of activity. */
function* inChunks(lines: Iterable<string>, length = 32_768): Generator<string> {
  let chunk = '';
  for (const line of lines) {
    chunk += line;
    if (chunk.length < length) continue;
    yield chunk;
    chunk = '';
  }
  yield chunk;
}

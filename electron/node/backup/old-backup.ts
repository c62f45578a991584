/** Reads a format 1 backup for the converter. Both functions reject with BackupError or the system error. */
import { rm } from 'node:fs/promises';
import type { FileMetadata } from '#shared/domain/files/schema.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import { LibraryError } from '../../api/library-interface.ts';
import { BlobStore } from '../../files/library/blob-store.ts';
import { type BlobRef, fileIdOf } from '../../files/library/blobs.ts';
import { parseUpload } from '../../files/library/upload.ts';
import type { Archive } from './archive.ts';
import { convertRecords } from './convert/convert.ts';
import { OldRecordReader } from './convert/old-records.ts';

/**
 * Returns the backup's records in today's format.
 * @param files from `readMetadata`. Not needed to check that the backup can be converted.
 */
export async function convertBackup(
  { manifest, records }: Archive,
  files: ReadonlyMap<string, FileMetadata> = new Map(),
): Promise<Iterable<string>> {
  const reader = new OldRecordReader();
  for await (const line of records()) reader.add(line);
  return runInSlices(convertRecords(reader.finish(), { createdAt: manifest.summary.createdAt, files }));
}

/**
 * Parses the library's files again, by id. One that today's parser refuses is left out.
 * @param scratch a folder for one file at a time, which is deleted afterwards
 */
export async function readMetadata(
  scratch: string,
  blobs: readonly BlobRef[],
  read: (blob: BlobRef) => AsyncIterable<Uint8Array>,
): Promise<ReadonlyMap<string, FileMetadata>> {
  const store = new BlobStore(scratch);
  const files = new Map<string, FileMetadata>();
  const parse = (path: string) =>
    parseUpload(path).catch((cause: unknown) => {
      if (cause instanceof LibraryError) return null;
      throw cause;
    });
  try {
    for (const blob of blobs.filter(({ name }) => name === fileIdOf(name))) {
      const sliced = await store.withUpload(read(blob), ({ path }) => parse(path));
      if (sliced !== null) files.set(blob.name, sliced.metadata);
    }
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
  return files;
}

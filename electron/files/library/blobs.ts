/**
 * A blob is a file's contents or one of its thumbnails. Its name starts with the file's id and ends with its own
 * SHA-256 hash, so the contents are named `ID` and a thumbnail `ID-HASH`.
 */
import { z } from 'zod';
import type { StoredFile, Thumbnail } from '#shared/domain/files/schema.ts';

const HASH_LENGTH = 64;

export const BlobName = z.string().regex(/^[0-9a-f]{64}(-[0-9a-f]{64})?$/);
export type BlobRef = Readonly<{ name: string; sizeBytes: number }>;

export const contentBlob = ({ id, sizeBytes }: StoredFile): BlobRef => ({ name: id, sizeBytes });
export const thumbnailBlob = (id: string, { hash, sizeBytes }: Thumbnail): BlobRef => ({
  name: `${id}-${hash}`,
  sizeBytes,
});

/** A plate's usage profile is stored beside the blobs, but is never sent to a peer. */
export const profileName = (id: string, plateIndex: number): string => `${id}.${plateIndex}.usage`;

export const fileIdOf = (name: string): string => name.slice(0, HASH_LENGTH);
export const hashOf = (name: string): string => name.slice(-HASH_LENGTH);

/**
 * Whether a stored name belongs to a file without a record, or to a thumbnail that the record does not list.
 * @param file the record of `fileIdOf(name)`, live or archived
 */
export const isOrphan = (name: string, file: StoredFile | undefined): boolean =>
  !file || (name.includes('-') && !file.thumbnails.some(({ hash }) => name.includes(hash)));

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { FileMetadata } from '#shared/domain/files/schema.ts';
import { createTempDir } from '../../../test/support/fixtures.ts';
import { readSlicedFile } from '../sliced-file.ts';

/** Reads `content` from a file without an extension, and validates the result. */
export async function read(content: string | Uint8Array) {
  const path = join(await createTempDir(), 'upload');
  await writeFile(path, content);
  const { metadata, thumbnails } = await readSlicedFile(path);
  return { ...FileMetadata.parse(metadata), thumbnails };
}

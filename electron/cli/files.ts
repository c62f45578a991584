/** Reads and writes the files named on the command line. */
import { createReadStream } from 'node:fs';
import { open, readFile, stat } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { isExport, withoutHistory } from '#shared/contract/full-export.ts';
import { formatLibraryError, MAX_LIBRARY_FILE_BYTES } from '#shared/contract/library.ts';
import { MAX_UPLOAD_BYTES } from '#shared/contract/limits.ts';
import { drain } from '#shared/domain/steps.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { describeFsError } from '../platform/fs-errors.ts';
import { openAtomicFile } from '../platform/atomic-write.ts';
import { CliError, type ErrorReason } from './errors.ts';
import type { Upload } from './transport.ts';

const CHUNK_BYTES = 256 * 1024;

/**
 * Reads at most one byte over the upload limit, enough for the server to reject the file. A full export is read
 * completely and stripped of its history. Rejects with CliError if the file is unreadable.
 */
export async function readImportFile(path: string): Promise<Uint8Array> {
  const unreadable = rethrowAs('usage', `Cannot read ${path}`);
  const bytes = await buffer(createReadStream(path, { end: MAX_UPLOAD_BYTES })).catch(unreadable);
  if (!isExport(bytes)) return bytes;
  const whole = bytes.length > MAX_UPLOAD_BYTES ? await readFile(path).catch(unreadable) : bytes;
  return Buffer.from(drain(withoutHistory(whole.toString())));
}

/**
 * Atomically replaces `path` with the result of `download`, which is only called if the file can be created.
 * Resolves with the size in bytes. Rejects with CliError.
 */
export async function writeExportFile(path: string, download: () => Promise<string>): Promise<number> {
  return saveFile(path, async (write) => {
    const bytes = Buffer.from(await download());
    await write(bytes);
    return bytes.length;
  });
}

/** Atomically replaces `path` with what `produce` writes. If that rejects, nothing is left behind. */
export async function saveFile<T>(
  path: string,
  produce: (write: (chunk: Uint8Array) => Promise<void>) => Promise<T>,
  { mode, verify }: Readonly<{ mode?: number; verify?: (path: string) => Promise<void> }> = {},
): Promise<T> {
  const file = await openAtomicFile(path, mode).catch(rethrowAs('usage', `Cannot create ${path}`));
  try {
    const failed = rethrowAs('fault', `Cannot write ${path}`);
    const result = await produce((chunk) => file.write(chunk).catch(failed));
    await file.commit(verify).catch(failed);
    return result;
  } finally {
    await file.discard();
  }
}

/** Opens a file for the library. Rejects with CliError, as do its chunks. */
export async function openUpload(path: string): Promise<Upload & Readonly<{ close: () => Promise<void> }>> {
  const unreadable = rethrowAs('usage', `Cannot read ${path}`);
  const stats = await stat(path).catch(unreadable);
  if (!stats.isFile()) throw new CliError('usage', `Cannot read ${path}: it is not a file.`);
  if (stats.size > MAX_LIBRARY_FILE_BYTES)
    throw new CliError('refused', `${path}: ${formatLibraryError(ENGLISH, 'fileTooLarge')}`);
  const file = await open(path).catch(unreadable);
  async function* chunks() {
    for (let left = stats.size; left > 0;) {
      const chunk = Buffer.allocUnsafe(CHUNK_BYTES + 1);
      // Asking for one byte too many at the end reveals a file that a slicer is still writing.
      const { bytesRead } = await file
        .read(chunk, 0, left > CHUNK_BYTES ? CHUNK_BYTES : left + 1)
        .catch(unreadable);
      left -= bytesRead;
      if (bytesRead === 0 || left < 0)
        throw new CliError('refused', `${path} changed during the upload. Try again.`);
      yield chunk.subarray(0, bytesRead);
    }
  }
  return { sizeBytes: stats.size, chunks: chunks(), close: () => file.close() };
}

/** Converts file system errors to CliError and rethrows all others. */
export const rethrowAs =
  (reason: ErrorReason, prefix: string) =>
  (cause: unknown): never => {
    const detail = describeFsError(ENGLISH, cause);
    if (detail === null) throw cause;
    throw new CliError(reason, `${prefix}: ${detail}.`, { cause });
  };

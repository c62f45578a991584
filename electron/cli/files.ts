/** Reads import files and writes export files. */
import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { isExport, withoutHistory } from '../../shared/contract/full-export.ts';
import { MAX_UPLOAD_BYTES } from '../../shared/contract/limits.ts';
import { drain } from '../../shared/domain/steps.ts';
import { ENGLISH } from '../../shared/i18n/translator.ts';
import { describeFsError } from '../platform/fs-errors.ts';
import { openAtomicFile } from '../platform/atomic-write.ts';
import { CliError, type ErrorReason } from './errors.ts';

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
  const file = await openAtomicFile(path).catch(rethrowAs('usage', `Cannot create ${path}`));
  try {
    const bytes = Buffer.from(await download());
    const failed = rethrowAs('fault', `Cannot write ${path}`);
    await file.write(bytes).catch(failed);
    await file.commit().catch(failed);
    return bytes.length;
  } finally {
    await file.discard();
  }
}

/** Converts file system errors to CliError and rethrows all others. */
export const rethrowAs =
  (reason: ErrorReason, prefix: string) =>
  (cause: unknown): never => {
    const detail = describeFsError(ENGLISH, cause);
    if (detail === null) throw cause;
    throw new CliError(reason, `${prefix}: ${detail}.`, { cause });
  };

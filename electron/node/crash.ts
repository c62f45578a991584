/** Crash reports. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { errorMessage } from '#shared/contract/error-message.ts';
import { pidFilePath } from './data-dir/access.ts';

/**
 * Synchronously writes crash.txt and returns a message for the user. The caller must then exit without a
 * clean shutdown: memory can no longer be trusted, and acknowledged writes are already on disk.
 */
export function writeCrashReport(directory: string, cause: unknown): string {
  const file = join(directory, 'crash.txt');
  let hint = '';
  try {
    const details = cause instanceof Error ? (cause.stack ?? cause.message) : String(cause);
    writeFileSync(
      file,
      `PrintRaft ${__VERSION__}, build ${__BUILD__}, ${new Date().toISOString()}\n${details}\n`,
    );
    const pidFile = pidFilePath(directory);
    if (readFileSync(pidFile, 'utf8').trim() === String(process.pid)) rmSync(pidFile);
    hint = ` Details are in ${file}.`;
  } catch {
    // The disk may be the cause of the crash. Return the message anyway.
  }
  const [reason = ''] = errorMessage(cause).split('\n');
  return `stopped after an internal error (${reason}).${hint}`;
}

/** Crash reports. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../shared/contract/message-of.ts';
import { pidFileOf } from './run-node.ts';

/**
 * Synchronously writes crash.txt and returns a message for the user. The caller must then exit without a
 * clean shutdown: memory can no longer be trusted, and acknowledged writes are already on disk.
 */
export function keepCrash(directory: string, cause: unknown): string {
  const file = join(directory, 'crash.txt');
  let kept = '';
  try {
    const details = cause instanceof Error ? (cause.stack ?? cause.message) : String(cause);
    writeFileSync(file, `PrintRaft ${__BUILD__}, ${new Date().toISOString()}\n${details}\n`);
    const pidFile = pidFileOf(directory);
    if (readFileSync(pidFile, 'utf8').trim() === String(process.pid)) rmSync(pidFile);
    kept = ` Details are in ${file}.`;
  } catch {
    // The disk may be the cause of the crash. Return the message anyway.
  }
  const [reason = ''] = messageOf(cause).split('\n');
  return `ended by a fault in the program (${reason}).${kept}`;
}

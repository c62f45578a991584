/** A run takes most of an hour, and is often stopped before its end. */
import { mkdtempSync, rmSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';

/**
 * Has a signal end this process as `exit` does, upon which its workstations, networks and file systems are taken down by the
 * modules that made them; and has all its temporary files lie in one folder, which goes then, too.
 */
export function leaveNothing(): void {
  const scratch = mkdtempSync(join(tmpdir(), 'printraft-bench-'));
  process.env[process.platform === 'win32' ? 'TEMP' : 'TMPDIR'] = scratch;
  // Who was just killed may still be writing there.
  process.on('exit', () => rmSync(scratch, { recursive: true, force: true, maxRetries: 5 }));
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => process.exit(128 + constants.signals[signal]));
}

/**
 * A disk that stalls on demand, for a workstation started with the returned `setting`. Not supported on
 * Windows.
 */
import { execFileSync } from 'node:child_process';
import { closeSync, openSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { createTempDir } from './fixtures.ts';

export async function stallableDisk() {
  const pipe = join(await createTempDir(), 'pipe');
  return {
    setting: {
      node: ['--import', new URL('./slow-sync.mjs', import.meta.url).href],
      env: { PRINTRAFT_SYNC_PIPE: pipe },
    },
    hang: () => void execFileSync('mkfifo', [pipe]),
    /** Unblocks the waiting threads and removes the pipe. */
    recover() {
      const fd = openSync(pipe, 'r+');
      unlinkSync(pipe);
      closeSync(fd);
    },
  };
}

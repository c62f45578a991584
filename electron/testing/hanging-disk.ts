/** A disk that stops answering when a test says so, for a workstation that is started with its `setting`. Not on Windows. */
import { execFileSync } from 'node:child_process';
import { closeSync, openSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { emptyPlace } from './place.ts';

export async function hangingDisk() {
  const pipe = join(await emptyPlace(), 'pipe');
  return {
    setting: {
      node: ['--import', new URL('./slow-sync.mjs', import.meta.url).href],
      env: { PRINTRAFT_SYNC_PIPE: pipe },
    },
    hang: () => void execFileSync('mkfifo', [pipe]),
    /** Whoever waits at the pipe finds it empty, and nobody else finds it. */
    recover() {
      const held = openSync(pipe, 'r+');
      unlinkSync(pipe);
      closeSync(held);
    },
  };
}

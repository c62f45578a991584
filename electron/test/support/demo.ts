/** `npm run demo` with its own directory and ports, for one test. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { createTempDir, startEntry } from './fixtures.ts';
import { firstPort } from './free-ports.ts';
import type { RunningEntry } from './run-entry.ts';

export const READY = /Press Ctrl-C to stop/;
/** Time to start three workstations and seed them on a busy machine. */
export const READY_MS = 240_000;

type Demo = Readonly<{
  cwd: string;
  http: number;
  run: (...args: string[]) => RunningEntry;
  url: (number: number) => string;
  pid: (number: number) => Promise<number>;
}>;

export async function demo(): Promise<Demo> {
  const cwd = await createTempDir();
  const http = await firstPort();
  const env = { PRINTRAFT_DEMO_PORTS: `${http},${http + 10}` };
  const pid = async (number: number) =>
    Number(await readFile(join(cwd, '.demo', String(number), 'printraft.pid'), 'utf8'));
  onTestFinished(async () => {
    for (const number of [1, 2, 3]) {
      const left = await pid(number).catch(() => null);
      try {
        if (left !== null) process.kill(left, 'SIGKILL');
      } catch {
        // Already exited.
      }
    }
  });
  return {
    cwd,
    http,
    run: (...args) => startEntry('demo', args, { cwd, env }),
    url: (number) => `http://127.0.0.1:${http + number - 1}`,
    pid,
  };
}

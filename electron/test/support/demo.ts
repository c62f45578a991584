/** `npm run demo` with its own directory and ports, for one test. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { isFree } from '../../node/config/listen-addresses.ts';
import { createTempDir, startEntry } from './fixtures.ts';
import { freePorts } from './free-ports.ts';
import type { RunningEntry } from './run-entry.ts';

export const READY = /Press Ctrl-C to stop/;
/** Time to start three workstations and seed them on a busy machine. */
export const READY_MS = 120_000;

type Demo = Readonly<{
  cwd: string;
  http: number;
  run: (...args: string[]) => RunningEntry;
  url: (number: number) => string;
  pid: (number: number) => Promise<number>;
}>;

/** Finds a port p such that p to p+2 (HTTP) and p+10 to p+12 (peers) are free. */
export async function firstPort(): Promise<number> {
  for (;;) {
    const [first = 0] = await freePorts(1);
    const all = [0, 1, 2, 10, 11, 12].map((n) => ({ host: '127.0.0.1', port: first + n }));
    if (first <= 65_000 && (await Promise.all(all.map(isFree))).every(Boolean)) return first;
  }
}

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

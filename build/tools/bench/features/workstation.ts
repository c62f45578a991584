/** A headless workstation of any checkout, and its command line, with `probe.mjs` in each process. */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '#electron/test/support/free-ports.ts';
import { RunningProcess } from '#electron/test/support/running-process.ts';
import { until } from '#electron/test/support/until.ts';
import { headlessProgram } from '../printraft.ts';
import { Api } from './api.ts';

const PROBE = ['--import', new URL('probe.mjs', import.meta.url).href];
/** Loading extra CA certificates would add to every start. */
const env = { NODE_EXTRA_CA_CERTS: undefined };
const PATIENCE_MS = 600_000;
/** Some lists take an earlier checkout hours. */
const MAX_CLI_MS = 25_000;

/** A command was stopped, because it had cost the workstation `MAX_CLI_MS`. */
export class TooSlow extends Error {}

/** `cpuMs` counts all threads since the start, and `stallMs` is the longest since the previous reading. */
type Reading = Readonly<{ cpuMs: number; stallMs: number }>;

async function readProbe(child: RunningProcess, id: string): Promise<Reading> {
  const [, cpuMs, stallMs] = await child.waitForOutput(
    new RegExp(`probe ${id} (\\S+) (\\S+)\n`),
    PATIENCE_MS,
  );
  return { cpuMs: Number(cpuMs), stallMs: Number(stallMs) };
}

export type Workstation = AsyncDisposable &
  Readonly<{
    url: string;
    api: Api;
    read: () => Promise<Reading>;
    /** Starts a CPU profile of the main thread, and returns the function that saves it. */
    profile: (path: string) => Promise<() => Promise<unknown>>;
    /** Runs `printraft`. */
    cli: (...args: string[]) => Promise<void>;
    /** The CPU time of all runs of `printraft` so far. */
    cliMs: () => number;
  }>;

/** Resolves with the first answer. A new folder gets a new shop. */
export async function startWorkstation(checkout: string, directory: string): Promise<Workstation> {
  const [http = '', link = ''] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const url = `http://${http}`;
  const options = [`--data=${directory}`, `--http=${http}`, `--link=${link}`];
  if (!existsSync(directory)) options.push('--create=Benchmark');
  const program = [...PROBE, ...(await headlessProgram(checkout)), ...options];
  const child = new RunningProcess(process.execPath, program, { env, ipc: true });
  await child.waitForOutput(/http:\/\/127/, PATIENCE_MS);
  const api = new Api(url, (await readFile(join(directory, 'api-token'), 'utf8')).trim());
  const assertRunning = () => {
    if (!child.isRunning) throw new Error(`The workstation of ${checkout} exited:\n${child.stderr}`);
  };
  await until('the first answer', () => api.get('/printers?limit=1').catch(assertRunning), PATIENCE_MS);
  let readings = 0;
  let cliMs = 0;
  let stallMs = 0;
  const ask = async (...words: string[]) => {
    const id = String(++readings);
    child.send([id, ...words].join(' '));
    const reading = await readProbe(child, id);
    stallMs = Math.max(stallMs, reading.stallMs);
    return reading;
  };
  return {
    url,
    api,
    async read() {
      const reading = { cpuMs: (await ask()).cpuMs, stallMs };
      stallMs = 0;
      return reading;
    },
    async profile(path) {
      await ask(path);
      return () => ask(path);
    },
    async cli(...args) {
      const entry = join(checkout, 'dist/node/printraft.js');
      const cli = new RunningProcess(process.execPath, [...PROBE, entry, '--data', directory, ...args], {
        env,
      });
      const limitMs = (await ask()).cpuMs + MAX_CLI_MS;
      while (!(await Promise.race([cli.ended, sleep(1_000)])))
        if ((await ask()).cpuMs > limitMs) {
          await cli.kill();
          throw new TooSlow();
        }
      if ((await cli.ended).code !== 0) throw new Error(`printraft ${args.join(' ')} failed: ${cli.stderr}`);
      cliMs += (await readProbe(cli, 'exit')).cpuMs;
    },
    cliMs: () => cliMs,
    async [Symbol.asyncDispose]() {
      await child.kill('SIGTERM');
    },
  };
}

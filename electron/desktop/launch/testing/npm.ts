/** Runs npm scripts against a real Electron with debugging enabled. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { chmod, mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';
import { chooseElectron, electronPaths } from '#build/tools/test/choose-electron.ts';
import { freePorts } from '../../../test/support/free-ports.ts';
import { createTempDir } from '../../../test/support/fixtures.ts';
import { RunningProcess } from '../../../test/support/running-process.ts';
import { until } from '../../../test/support/until.ts';

export const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));

/**
 * Returns a directory for ELECTRON_OVERRIDE_DIST_PATH that wraps the suite's Electron with both debug ports
 * open.
 */
export async function debuggableElectron(): Promise<string> {
  const { platform, env } = process;
  const { executable } = electronPaths(platform);
  // Already unpacked during suite setup.
  const unpack = () => Promise.resolve();
  const real = await chooseElectron({ platform, env, root: ROOT, exists: existsSync, unpack });
  const folder = await createTempDir();
  const program = join(folder, executable);
  await mkdir(dirname(program), { recursive: true });
  const debugFlags = '--remote-debugging-port=0 --inspect=0';
  await writeFile(program, `#!/bin/sh\nexec '${join(real, executable)}' "$@" ${debugFlags}\n`);
  await chmod(program, 0o755);
  return folder;
}

/** Creates a data directory, free ports and the flags for them. */
export async function isolatedNodeFlags(): Promise<
  Readonly<{ data: string; http: number; flags: readonly string[] }>
> {
  const data = await createTempDir();
  const [http = 0, peerPort = 0] = await freePorts(2);
  const addressFlags = ['--http', `127.0.0.1:${http}`, '--link', `127.0.0.1:${peerPort}`];
  const flags = ['--data', data, '--create', 'A', ...addressFlags];
  return { data, http, flags };
}

/** Runs an npm script. Its process tree is killed when the test ends. */
export class Npm extends RunningProcess {
  constructor(root: string, script: readonly string[], electron: string) {
    const env = { ELECTRON_OVERRIDE_DIST_PATH: electron, npm_config_update_notifier: 'false' };
    super('npm', script, { cwd: root, env });
    onTestFinished(async () => {
      // Kill the whole tree: descendants hold npm's pipes open, which would block the close event.
      for (const pid of this.isRunning ? this.processTree() : []) killIfRunning(pid);
      await this.kill('SIGKILL');
    });
  }

  /** Counts matches in stdout. */
  countMatches(pattern: RegExp): number {
    return [...this.stdout.matchAll(new RegExp(pattern, 'g'))].length;
  }

  /** Returns the DevTools URL of the most recently started app. */
  async devTools(): Promise<string> {
    await this.waitForOutput(/DevTools listening on ws:\S+/);
    return [...this.stderr.matchAll(/DevTools listening on (ws:\S+)/g)].at(-1)?.[1] ?? '';
  }

  /**
   * Returns this PID and all descendants, parents first. PIDs wrap around, so numeric order means nothing.
   */
  processTree(): readonly number[] {
    const parents = new Map(
      readdirSync('/proc')
        .filter(isNumber)
        .map((pid) => [Number(pid), parentOf(pid)]),
    );
    const all = new Set([this.pid]);
    // A child may be listed before its parent.
    for (let known = 0; known < all.size;) {
      known = all.size;
      for (const [pid, parent] of parents) if (all.has(parent)) all.add(pid);
    }
    return [...all];
  }
}

const isNumber = (name: string) => /^\d+$/.test(name);

/** NaN if the process has exited. */
export function parentOf(pid: string): number {
  try {
    // The name in parentheses can contain anything; the state and parent PID follow it.
    return Number(/\) \S+ (\d+) [^)]*$/.exec(readFileSync(`/proc/${pid}/stat`, 'utf8'))?.[1]);
  } catch {
    return NaN;
  }
}

/** Signals a process, ignoring one that has already exited. */
export function killIfRunning(pid: number, signal: NodeJS.Signals = 'SIGKILL'): void {
  try {
    process.kill(pid, signal);
  } catch {
    // Already exited.
  }
}

/** Zombies do not count as running. */
function isRunning(pid: number): boolean {
  try {
    return !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}

/** Waits until all the processes have exited. */
export async function waitForExit(pids: readonly number[]): Promise<void> {
  await until(`the exit of ${pids.join(', ')}`, () => !pids.some(isRunning));
}

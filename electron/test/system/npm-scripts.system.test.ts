/**
 * Signals sent to npm must reach the workstation. Supervisors and containers know only npm's PID, and an
 * intermediate shell would die without forwarding them.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../support/free-ports.ts';
import { createTempDir } from '../support/fixtures.ts';
import { until } from '../support/until.ts';
import { HEADLESS_ENV } from '../support/headless-env.ts';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

/** Runs an npm script against the test suite's build. */
async function npm(script: readonly string[], data: string) {
  const [http, link] = await freePorts(2);
  const flags = ['--data', data, '--http', `127.0.0.1:${http}`, '--link', `127.0.0.1:${link}`];
  const child = spawn('npm', [...script, '--ignore-scripts', '--', ...flags], {
    cwd: ROOT,
    stdio: 'ignore',
    env: { ...process.env, ...HEADLESS_ENV },
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const pidFile = join(data, 'printraft.pid');
  const pid = await until(
    'a running workstation',
    async () => {
      if (!existsSync(pidFile)) return null;
      const response = await fetch(`http://127.0.0.1:${http}/api/v1/printers`).catch(() => null);
      return response === null ? null : Number(await readFile(pidFile, 'utf8'));
    },
    60_000,
  );
  onTestFinished(() => {
    if (isRunning(pid)) process.kill(pid, 'SIGKILL');
  });
  return { child, pid, pidFile };
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

it.each([
  ['npm start', 'SIGTERM', ['start']],
  ['npm start', 'SIGINT', ['start']],
  ['npm run node', 'SIGTERM', ['run', 'node']],
] as const)('%s stops cleanly on %s and leaves no process behind', async (_, signal, script) => {
  const { child, pid, pidFile } = await npm(script, await createTempDir());
  const ended = once(child, 'exit');
  child.kill(signal);
  await until('the workstation to exit', () => !isRunning(pid));
  expect(existsSync(pidFile)).toBe(false);
  expect(await ended).toEqual([0, null]);
});

/** Tests the launcher's timeouts and cleanup, with short limits. */
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createTempDir } from '../support/fixtures.ts';
import { until } from '../support/until.ts';
import { fetchElectron } from '../../desktop/launch/fetch-electron.ts';
import { launch } from '../../desktop/launch/launch.ts';
import type { Limits } from '../../desktop/launch/launch.ts';
import { nodeScript } from '../../desktop/launch/testing/project.ts';

const NEVER = new AbortController().signal;
const isRunning = (pid: number) => {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
};
const readPid = async (file: string) => Number(await readFile(file, 'utf8').catch(() => '')) || null;

/** An installer that hangs along with a child. Records the child's PID and the temporary directory. */
const HANGS = `
  const { spawn } = require('node:child_process');
  const { writeFileSync } = require('node:fs');
  const child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1e6)'], { stdio: 'inherit' });
  writeFileSync(require('node:os').tmpdir() + '/half of a download', '');
  writeFileSync(__dirname + '/folder', require('node:os').tmpdir());
  writeFileSync(__dirname + '/child', String(child.pid));
`;

async function installer(script: string): Promise<{ place: string; file: string }> {
  const place = await createTempDir();
  const file = join(place, 'install.js');
  await writeFile(file, script);
  return { place, file };
}

it('kills a hanging download and its children at the timeout, and deletes partial files', async () => {
  const { place, file } = await installer(HANGS);
  const startedAt = performance.now();
  // Long enough for all processes to start.
  expect(await fetchElectron({ installer: file, env: process.env, timeoutMs: 5_000, stop: NEVER })).toMatch(
    /^The Electron download timed out after 5 s \(npx install-electron /,
  );
  expect(performance.now() - startedAt).toBeLessThan(30_000);
  const child = await readPid(join(place, 'child'));
  await until('the child process to exit', () => child !== null && !isRunning(child));
  expect(existsSync(await readFile(join(place, 'folder'), 'utf8'))).toBe(false);
});

it('cancels a download immediately, even if aborted before it starts', async () => {
  const { place, file } = await installer(HANGS);
  const controller = new AbortController();
  const fetching = fetchElectron({
    installer: file,
    env: process.env,
    timeoutMs: 60_000,
    stop: controller.signal,
  });
  const child = await until('the child process', () => readPid(join(place, 'child')));
  controller.abort();
  await fetching;
  await until('the child process to exit', () => !isRunning(child));

  const stop = AbortSignal.abort();
  await fetchElectron({ installer: file, env: process.env, timeoutMs: 60_000, stop });
});

it('leaves no processes or temporary files after a download', async () => {
  const { place, file } = await installer(`${HANGS} process.exit(0);`);
  expect(await fetchElectron({ installer: file, env: process.env, timeoutMs: 60_000, stop: NEVER })).toBe(
    null,
  );
  const child = await readPid(join(place, 'child'));
  await until('the child process to exit', () => child !== null && !isRunning(child));
  expect(existsSync(await readFile(join(place, 'folder'), 'utf8'))).toBe(false);
});

/** Launches a fake app with short limits. `signal` simulates a terminal signal. */
async function launchFake(script: string, limits: Partial<Limits>) {
  const place = await createTempDir();
  const dist = join(place, 'electron');
  await mkdir(dist);
  await writeFile(join(dist, 'electron'), nodeScript(script), { mode: 0o755 });
  const output: string[] = [];
  const controller = new AbortController();
  const listeners: ((signal: NodeJS.Signals) => void)[] = [];
  const ended = launch({
    root: place,
    scheme: join(place, 'scheme.cjs'),
    isRoot: false,
    userArgs: [],
    platform: 'linux',
    env: { ...process.env, DISPLAY: ':20999', ELECTRON_OVERRIDE_DIST_PATH: dist },
    directory: place,
    limits: { fetchMs: 1_000, readyMs: 60_000, stopMs: 60_000, ...limits },
    signals: {
      stop: controller.signal,
      subscribe: (listener) => void listeners.push(listener),
      close: () => undefined,
    },
    print: (line) => output.push(line),
    warn: (line) => output.push(line),
  });
  const signal = (name: NodeJS.Signals) => {
    controller.abort();
    for (const listener of listeners) listener(name);
  };
  return { place, said: output, ended, signal, dist };
}

it('warns about a slow start but keeps waiting', async () => {
  const { said: output, ended } = await launchFake(
    'setTimeout(() => process.send("ready", () => process.exit(0)), 1500)',
    { readyMs: 200 },
  );
  expect(await ended).toEqual({ kind: 'ended', code: 0 });
  expect(output.slice(0, 2)).toEqual([
    'Still waiting for the window after 0 s. Press Ctrl-C to quit.',
    'The PrintRaft window is open, but the workstation could not start. See the window for details.',
  ]);
});

it('kills an app that does not stop and exits with 1', async () => {
  const app = await launchFake(
    `process.on('SIGTERM', () => require('node:fs').writeFileSync(__dirname + '/signalled', ''));
     setInterval(() => {}, 1e6);
     require('node:fs').writeFileSync(__dirname + '/pid', String(process.pid));`,
    { stopMs: 3_000 },
  );
  const pid = await until('startup', () => readPid(join(app.dist, 'pid')));
  app.signal('SIGTERM');
  app.signal('SIGTERM');
  expect(await app.ended).toEqual({ kind: 'ended', code: 1 });
  expect(app.said).toEqual(['The app did not stop within 3 s and was killed.']);
  expect(await readdir(app.dist)).toContain('signalled');
  expect(isRunning(pid)).toBe(false);
});

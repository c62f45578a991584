/** Tests the launcher's timeouts and cleanup, with short limits. */
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createTempDir } from '../support/fixtures.ts';
import { until } from '../support/until.ts';
import { fetchElectron } from '../../desktop/launch/fetch-electron.ts';
import { launch } from '../../desktop/launch/launch.ts';
import type { Limits } from '../../desktop/launch/launch.ts';
import { startMirror } from '../../desktop/launch/testing/mirror.ts';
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

/** Downloads from a mirror that answers with `send`, and gives up after 2 s of silence. */
async function fetchFrom(send: Parameters<typeof startMirror>[1]) {
  const cache = await createTempDir();
  const { env } = await startMirror('an executable', send);
  for (const [name, value] of Object.entries({ ...env, XDG_CACHE_HOME: await createTempDir() }))
    vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  const directory = join(cache, 'runtime');
  const program = join(directory, 'electron');
  const reason = await fetchElectron({ directory, program, stallMs: 2_000, stop: NEVER });
  return { reason, directory, left: await readdir(cache) };
}

it('gives up a stalled download, and deletes what it has', async () => {
  expect(await fetchFrom((response) => response.write('PK'))).toMatchObject({
    reason: 'The Electron download received nothing for 2 s',
    left: [],
  });
});

it('finishes a slow download, and keeps the symbolic links', async () => {
  const { reason, directory, left } = await fetchFrom(async (response, archive) => {
    for (const byte of archive.subarray(0, 12)) {
      response.write(Buffer.of(byte));
      await sleep(200);
    }
    response.end(archive.subarray(12));
  });
  expect({ reason, left }).toEqual({ reason: null, left: ['runtime'] });
  expect(await readFile(join(directory, 'Versions/Current'), 'utf8')).toBe('an executable');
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
    limits: { stallMs: 1_000, readyMs: 60_000, stopMs: 60_000, ...limits },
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

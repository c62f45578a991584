/** Stopping npm must stop the workstations, although the shell between them may not forward signals. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { copyFile, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { isolatedNodeFlags, killIfRunning, ROOT } from '../../desktop/launch/testing/npm.ts';
import { READY_MS } from '../support/demo.ts';
import { firstPort } from '../support/free-ports.ts';
import { createTempDir } from '../support/fixtures.ts';
import { HEADLESS_ENV } from '../support/headless-env.ts';
import { until } from '../support/until.ts';

/** Runs a script against the test suite's build, in its own folder and process group. */
async function npmRun(script: string) {
  const cwd = await createTempDir();
  await copyFile(join(ROOT, 'package.json'), join(cwd, 'package.json'));
  for (const folder of ['build', 'dist']) await symlink(join(ROOT, folder), join(cwd, folder));
  const { data, flags } = await isolatedNodeFlags();
  const port = await firstPort();
  const isDemo = script === 'demo';
  const npm = spawn('npm', ['run', script, '--ignore-scripts', '--', ...(isDemo ? [] : flags)], {
    cwd,
    detached: true,
    env: { ...process.env, ...HEADLESS_ENV, PRINTRAFT_DEMO_PORTS: `${port},${port + 10}` },
  });
  await once(npm, 'spawn');
  const pid = Number(npm.pid);
  onTestFinished(() => killIfRunning(-pid));
  for (const stream of [npm.stdout, npm.stderr]) stream.resume();
  const folders = isDemo ? ['1', '2', '3'].map((number) => join(cwd, '.demo', number)) : [data];
  const filesNamed = (name: string) => folders.map((folder) => join(folder, name));
  await until('the workstations', () => filesNamed('api-address').every(existsSync), READY_MS);
  return { npm, pid, pidFiles: filesNamed('printraft.pid') };
}

describe.skipIf(process.platform === 'win32').each(['start', 'node', 'demo'])('npm run %s', (script) => {
  it.each([
    ['SIGTERM to npm', (pid: number) => process.kill(pid, 'SIGTERM')],
    ['Ctrl-C', (pid: number) => process.kill(-pid, 'SIGINT')],
  ])('stops cleanly on %s and leaves no process behind', async (_, stop) => {
    const { npm, pid, pidFiles } = await npmRun(script);
    expect(pidFiles.filter(existsSync)).toEqual(pidFiles);
    stop(pid);
    // The pipes close when the last process that inherited them has exited.
    await until('every process to exit', () => npm.stdout.closed && npm.stderr.closed);
    expect(pidFiles.filter(existsSync)).toEqual([]);
  });
});

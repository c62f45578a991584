/** Installs the file of `npm pack` outside the checkout, and uses it through its two commands. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdtemp, readdir, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startMirror } from '#electron/desktop/launch/testing/mirror.ts';
import { isolatedNodeFlags, ROOT } from '#electron/desktop/launch/testing/npm.ts';
import { READY_MS } from '#electron/test/support/demo.ts';
import { firstPort } from '#electron/test/support/free-ports.ts';
import { HEADLESS_ENV } from '#electron/test/support/headless-env.ts';
import { type ProcessOptions, RunningProcess } from '#electron/test/support/running-process.ts';
import { until } from '#electron/test/support/until.ts';

const MB = 1e6;

let home: string;
let packedBytes: number;
let filesAtFirst: Awaited<ReturnType<typeof installedFiles>>;

const prefix = () => join(home, 'my programs');
const installed = () => join(prefix(), 'lib/node_modules/printraft');

async function installedFiles() {
  const paths = (await readdir(prefix(), { recursive: true })).sort();
  return Promise.all(
    paths.map(async (path) => {
      const { size, mtimeMs } = await stat(join(prefix(), path));
      return { path, size, mtimeMs };
    }),
  );
}

function start(command: string, args: readonly string[], env: ProcessOptions['env'] = {}): RunningProcess {
  const running = new RunningProcess(join(prefix(), 'bin', command), args, {
    cwd: home,
    env: { XDG_CACHE_HOME: join(home, 'cache'), ...env },
  });
  onTestFinished(async () => {
    await running.kill('SIGTERM');
  });
  return running;
}

async function printraft(...args: string[]): Promise<string> {
  const running = start('printraft', args);
  const { code } = await running.ended;
  if (code !== 0) throw new Error(running.stderr);
  return running.stdout;
}

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'printraft-npm-'));
  const npm = (cwd: string, ...args: string[]) =>
    promisify(execFile)('npm', [...args, '--offline', '--cache', join(home, 'npm')], { cwd });
  // The suite has built dist/, and other tests are using it.
  const { stdout } = await npm(ROOT, 'pack', '--ignore-scripts', '--pack-destination', home);
  const file = join(home, stdout.trim());
  packedBytes = (await stat(file)).size;
  await npm(home, 'install', '--global', '--prefix', prefix(), file);
  filesAtFirst = await installedFiles();
  return () => rm(home, { recursive: true, force: true });
});

// Nothing may be written inside the installed package.
afterEach(async () => expect(await installedFiles()).toEqual(filesAtFirst));

it('is at most 10 MB, and 40 MB when installed', () => {
  expect(packedBytes).toBeLessThan(10 * MB);
  expect(filesAtFirst.reduce((sum, { size }) => sum + size, 0)).toBeLessThan(40 * MB);
});

it('prints a file on a simulated printer', async () => {
  const { data, flags } = await isolatedNodeFlags();
  const node = start('printraft-node', flags);
  const printer = start(
    'printraft',
    'simulate-printer --port 0 --slots 1 --print-seconds 2 --sample test.gcode'.split(' '),
  );
  const [, address = ''] = await printer.waitForOutput(/Address +(\S+)/);
  await node.waitForOutput(/Sign in/);
  const shop = (line: string) => printraft('--data', data, ...line.split(' '));

  await shop('printers add --name Lefty --maker Voron --model 2.4');
  await shop(`printers connect Lefty moonraker ${address}`);
  await shop('spools add --material PLA --colour White --total 1000');
  await shop('spools move S-0001 --printer Lefty');
  await shop('jobs add test.gcode');
  await shop('jobs start J-0001 --printer Lefty --cleared');
  await until('the end of the print', async () => /^J-0001 .*\bdone\b/im.test(await shop('jobs list')));
  expect(await shop('spools list')).toContain('990');
});

it("downloads Electron into the user's cache, and opens the package with it", async () => {
  const { flags } = await isolatedNodeFlags();
  const mirror = await startMirror('#!/bin/sh\nprintf "%s\\n" "$0" "$@"\n');
  const app = start('printraft', ['start', ...flags], {
    ...mirror.env,
    DISPLAY: ':20999',
    ELECTRON_OVERRIDE_DIST_PATH: undefined,
  });
  expect(await app.ended).toEqual({ code: 0, signal: null });
  expect(app.stdout).toContain(`\n${join(home, 'cache/printraft/electron-')}`);
  expect(app.stdout).toContain(['', `${installed()}/`, ...flags].join('\n'));
  for (const file of ['node/main.cjs', 'node/scheme.cjs', 'node/preload.cjs', 'desktop/icons'])
    expect(existsSync(join(installed(), 'dist', file))).toBe(true);
});

it('serves the web UI if no window can be opened', async () => {
  const { http, flags } = await isolatedNodeFlags();
  await start('printraft', ['start', ...flags], HEADLESS_ENV).waitForOutput(/Press Ctrl-C to stop/);
  const page = await fetch(`http://127.0.0.1:${http}/`, { headers: { accept: 'text/html' } });
  expect(await page.text()).toContain('<title>PrintRaft');
});

it("runs the demo in the user's cache", async () => {
  const port = await firstPort();
  const demo = start('printraft', ['demo', '--workstations', '1'], {
    PRINTRAFT_DEMO_PORTS: `${port},${port + 10}`,
  });
  await demo.waitForOutput(/Press Ctrl-C to stop/, READY_MS);
  expect(demo.stdout).not.toContain('Could not');
  expect(existsSync(join(home, 'cache/printraft/demo/cluster.json'))).toBe(true);
  expect(await printraft('demo', '--kill', '1')).toContain('Restart it with: printraft demo --only 1');
});

it('names its own commands in its help', async () => {
  expect(await printraft('--help')).toMatch(/^ +start .*^ +demo /ms);
  for (const command of ['start', 'demo'])
    expect(await printraft(command, '--help')).not.toMatch(/npm (run|start)/);
  await expect(printraft('--data', 'shop', 'start')).rejects.toThrow("The options must follow 'start'.");
});

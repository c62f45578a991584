/** Tests `npm start` with real Electron: startup, single instance and shutdown. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { connectToPage } from '../../desktop/testing/app-page.ts';
import { closeWindow, isWindowVisible } from '../../desktop/testing/main-process.ts';
import { addPrinterWithRetry } from '../support/add-printer.ts';
import { until } from '../support/until.ts';
import {
  killIfRunning,
  parentOf,
  Npm,
  debuggableElectron,
  isolatedNodeFlags,
  ROOT,
  waitForExit,
} from '../../desktop/launch/testing/npm.ts';

/** Reuses the test suite's build. */
const start = (electron: string, flags: readonly string[]) =>
  new Npm(ROOT, ['start', '--ignore-scripts', '--', ...flags], electron);

// The process tree is read from /proc.
describe.runIf(process.platform === 'linux')('npm start', () => {
  it('opens the app, prints its URL and data directory, and exits fully on SIGTERM to npm', async () => {
    const { data, http, flags } = await isolatedNodeFlags();
    const npm = start(await debuggableElectron(), flags);
    await npm.waitForOutput(/Quit from its menu or press Ctrl-C here\.\n/);
    expect(npm.stdout).toContain(
      [
        'The PrintRaft window is open.',
        `The web UI and REST API are at http://127.0.0.1:${http}.`,
        `Data is stored in ${data}.`,
      ].join('\n'),
    );
    expect(npm.stderr).not.toMatch(/without a window|:ERROR:/);
    const page = await connectToPage(npm);
    expect(page.url()).toMatch(/^app:\/\/printraft\//);
    await addPrinterWithRetry(`http://127.0.0.1:${http}`, 'made-over-rest');
    await page.getByRole('link', { name: 'Printers' }).click();
    await page.getByText('made-over-rest').first().waitFor();

    const pids = npm.processTree();
    // npm, the launcher, the app and Chromium's helpers.
    expect(pids.length).toBeGreaterThan(4);
    await npm.kill('SIGTERM');
    await waitForExit(pids);
    expect(existsSync(join(data, 'printraft.pid'))).toBe(false);
  });

  it('shows the existing window and exits if started again on the same data', async () => {
    const { data, flags } = await isolatedNodeFlags();
    const electron = await debuggableElectron();
    const first = start(electron, flags);
    await first.waitForOutput(/The PrintRaft window is open/);
    await closeWindow(first);
    await until('a hidden window', async () => !(await isWindowVisible(first)));

    const second = start(electron, ['--data', data]);
    expect(await second.ended).toEqual({ code: 0, signal: null });
    expect(second.stderr).toContain('PrintRaft is already running; showing its window.\n');
    expect(second.stdout + second.stderr).not.toMatch(/without a window|window is open/);
    await until('the window', () => isWindowVisible(first));
    await first.kill('SIGTERM');
  });

  it('exits cleanly when Ctrl-C signals the whole process group', async () => {
    const { data, flags } = await isolatedNodeFlags();
    const npm = start(await debuggableElectron(), flags);
    await npm.waitForOutput(/The PrintRaft window is open/);
    const pids = npm.processTree();
    for (const pid of pids) killIfRunning(pid, 'SIGINT');
    await npm.ended;
    await waitForExit(pids);
    expect(existsSync(join(data, 'printraft.pid'))).toBe(false);
    expect(npm.stderr).not.toContain('was killed');
  });

  it('leaves no orphaned app if the launcher is killed', async () => {
    const { data, flags } = await isolatedNodeFlags();
    const npm = start(await debuggableElectron(), flags);
    await npm.waitForOutput(/The PrintRaft window is open/);
    const pids = npm.processTree();
    process.kill(parentOf(readFileSync(join(data, 'printraft.pid'), 'utf8').trim()), 'SIGKILL');
    await waitForExit(pids);
    expect(existsSync(join(data, 'printraft.pid'))).toBe(false);
  });
});

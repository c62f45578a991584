/** Runs `npm run dev` on a copy of the project and edits sources while the real app runs. */
import { existsSync } from 'node:fs';
import { open, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { connectToPage } from '#electron/desktop/testing/app-page.ts';
import { showPrinters } from '#electron/desktop/testing/solo-app.ts';
import {
  killIfRunning,
  Npm,
  debuggableElectron,
  isolatedNodeFlags,
  waitForExit,
} from '#electron/desktop/launch/testing/npm.ts';
import { copyProject } from '#electron/desktop/launch/testing/working-copy.ts';
import { addPrinterWithRetry } from '#electron/test/support/add-printer.ts';
import { until } from '#electron/test/support/until.ts';

const dev = (root: string, electron: string, flags: readonly string[]) =>
  new Npm(root, ['run', 'dev', '--', ...flags], electron);

/** Generous: several builds and the app start at once, possibly on a busy machine. */
const BUILD_TIMEOUT_MS = 120_000;
const BUILT = { timeout: BUILD_TIMEOUT_MS };

const OPEN_NOW = 'The PrintRaft window is open';

/** Resolves once the window has opened `times` times. */
const waitForOpen = (npm: Npm, times: number) =>
  npm.waitForOutput(
    new RegExp(Array.from({ length: times }, () => OPEN_NOW).join('.*'), 's'),
    BUILD_TIMEOUT_MS,
  );

const NAVIGATION = 'renderer/shell/navigation.tsx';
const LABEL = '{t(`shell.screens.${target}`)}';
const MACHINES = "{'Machines'}";
const SENTENCES = 'electron/desktop/launch/output-text.ts';
const OPEN = "open: 'The PrintRaft window is open.'";

// The process tree is read from /proc.
describe.runIf(process.platform === 'linux')('npm run dev', { timeout: 4 * BUILD_TIMEOUT_MS }, () => {
  it('reloads on renderer changes, restarts on other changes and survives build errors', async () => {
    const copy = await copyProject();
    const { data, http, flags } = await isolatedNodeFlags();
    const pid = async () => Number(await readFile(join(data, 'printraft.pid'), 'utf8'));
    const npm = dev(copy.root, await debuggableElectron(), flags);
    await waitForOpen(npm, 1);
    const first = await pid();
    const page = await connectToPage(npm);
    await showPrinters(page);
    await addPrinterWithRetry(`http://127.0.0.1:${http}`, 'older-than-the-change');

    // A renderer change keeps the process, the window and its screen.
    await copy.edit(NAVIGATION, LABEL, MACHINES);
    await page.getByText('Machines').first().waitFor(BUILT);
    expect(await pid()).toBe(first);

    // A build error is reported and the app keeps running.
    const good = await copy.edit(NAVIGATION, MACHINES, "{'Machines}");
    await npm.waitForOutput(
      /The renderer build failed; the previous build keeps running\./,
      BUILD_TIMEOUT_MS,
    );
    expect(npm.stdout + npm.stderr).toContain('renderer/shell/navigation.tsx:');
    await addPrinterWithRetry(`http://127.0.0.1:${http}`, 'made-during-the-error');
    await page.getByText('made-during-the-error').first().waitFor();
    expect(await pid()).toBe(first);
    await copy.write(NAVIGATION, good.replace("'Machines'", "'Apparatus'"));
    await page.getByText('Apparatus').first().waitFor(BUILT);

    // A main process change restarts the app with the same data.
    await copy.edit('electron/desktop/window.ts', "title: 'PrintRaft'", "title: 'PrintRaft, changed'");
    await waitForOpen(npm, 2);
    expect(await pid()).not.toBe(first);
    const newPage = await connectToPage(npm);
    // Every screen's link now has the same label.
    await newPage.locator('nav a[href="#/printers"]').first().click();
    await newPage.getByText('older-than-the-change').first().waitFor();
    await newPage.getByText('made-during-the-error').first().waitFor();

    const pids = npm.processTree();
    await npm.kill('SIGTERM');
    await waitForExit(pids);
    expect(existsSync(join(data, 'printraft.pid'))).toBe(false);
    expect(npm.stderr).not.toMatch(/without a window|was killed/);
  });

  it('serves the changed page in headless mode and exits on Ctrl-C', async () => {
    const copy = await copyProject();
    const { http, flags } = await isolatedNodeFlags();
    const npm = dev(copy.root, '/nowhere', flags);
    await npm.waitForOutput(
      /^ELECTRON_OVERRIDE_DIST_PATH is set to .*\. Starting PrintRaft without a window\.$/m,
      BUILD_TIMEOUT_MS,
    );
    await npm.waitForOutput(/Press Ctrl-C to stop/);
    const html = async () => (await fetch(`http://127.0.0.1:${http}/`)).text();
    const before = await html();
    expect(before).not.toContain('<meta name="changed"');
    const openHandle = await open(join(copy.root, 'dist/renderer/index.html'));
    onTestFinished(() => openHandle.close());
    await copy.edit('renderer/index.html', '</head>', '<meta name="changed" /></head>');
    const isChanged = async () => (await html()).includes('<meta name="changed"');
    await until('the changed page', isChanged, BUILD_TIMEOUT_MS);
    // The file was replaced atomically, so no reader can see a partial write.
    expect(await openHandle.readFile('utf8')).toBe(before);

    await copy.edit(SENTENCES, OPEN, OPEN.replace('is open', 'lies open'));
    await until(
      'another workstation',
      () => npm.countMatches(/Press Ctrl-C to stop/) === 2,
      BUILD_TIMEOUT_MS,
    );
    const pids = npm.processTree();
    for (const pid of pids) killIfRunning(pid, 'SIGINT');
    await npm.ended;
    await waitForExit(pids);
  });
});

/** Sliced files between the app window, the library and the disk. */
import { createHash } from 'node:crypto';
import { createReadStream, existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { expect, it } from 'vitest';
import { evalInMain } from '../../desktop/testing/main-process.ts';
import { startSolo, waitForShopUi } from '../../desktop/testing/solo-app.ts';
import { profileName } from '../../files/library/blobs.ts';
import { samplePath } from '../../files/slicer/testing/files.ts';
import { filesDir } from '../../node/data-dir/access.ts';
import { createTempDir } from '../support/fixtures.ts';
import { until } from '../support/until.ts';
import { dropFiles } from '#renderer/test/support/drop-files.ts';

const MEGABYTES = 200;
const TIMEOUT_MS = 90_000;

/** Pads a sample with moves. */
async function writeLargeFile(path: string): Promise<void> {
  const sample = await readFile(samplePath('corner-bracket.gcode'));
  const at = sample.indexOf('G1 X');
  const moves = Array<Buffer>(MEGABYTES).fill(Buffer.from('G1 X10 Y1\n'.repeat(100_000)));
  await writeFile(path, [sample.subarray(0, at), ...moves, sample.subarray(at)]);
}

async function hashOf(path: string): Promise<string> {
  const hash = createHash('sha256');
  await pipeline(createReadStream(path), hash);
  return hash.digest('hex');
}

it('streams a large file into the library and back to disk', { timeout: 3 * TIMEOUT_MS }, async () => {
  const folder = await createTempDir();
  const original = join(folder, 'large.gcode');
  const copy = join(folder, 'copy.gcode');
  await writeLargeFile(original);
  const data = await createTempDir();
  const { app } = await startSolo(data);
  const page = await waitForShopUi(app);
  await page.getByRole('link', { name: 'Library' }).click();
  const before = Number(await evalInMain(app, 'process.memoryUsage.rss()'));
  await evalInMain(
    app,
    'void setInterval(() => (globalThis.peak = Math.max(globalThis.peak ?? 0, process.memoryUsage.rss())), 20)',
  );

  await dropFiles(page, original);
  await page.getByText(/^[\d.]+ MB of 200/).waitFor();
  await page.getByRole('button', { name: 'More actions for large' }).click({ timeout: TIMEOUT_MS });
  const chosen = JSON.stringify({ canceled: false, filePath: copy });
  await evalInMain(app, `void (require('electron').dialog.showSaveDialog = async () => (${chosen}))`);
  await page.getByRole('menuitem', { name: 'Download' }).click();
  await until('the copy is saved', () => existsSync(copy), TIMEOUT_MS);

  const id = await hashOf(original);
  expect(await hashOf(copy)).toBe(id);
  const profile = join(filesDir(data), profileName(id, 1));
  await until('the usage profile is stored', () => existsSync(profile), TIMEOUT_MS);
  expect(Number(await evalInMain(app, 'globalThis.peak')) - before).toBeLessThan(0.75 * MEGABYTES * 1e6);
  expect(app.stderr).not.toContain('Policy violation');
});

it('opens the file picker from the app menu', async () => {
  const { app } = await startSolo(await createTempDir());
  const page = await waitForShopUi(app);
  const opened = page.waitForEvent('filechooser');
  // Playwright's own calls count as user gestures, so ask the main process when the last one has expired.
  const hasGesture = `require('electron').webContents.getAllWebContents()[0].executeJavaScript('navigator.userActivation.isActive')`;
  await until('the page has no user gesture', async () => (await evalInMain(app, hasGesture)) === false);
  await evalInMain(app, `require('electron').Menu.getApplicationMenu().getMenuItemById('addFiles').click()`);
  await (await opened).setFiles(samplePath('spacer.gcode'));
  await page.getByText('Added to the library', { exact: true }).waitFor();
});

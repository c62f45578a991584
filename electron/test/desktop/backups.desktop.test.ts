/** Backups in the app, which asks for paths with native dialogs. */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { storedText } from '#renderer/test/support/access.ts';
import { addPrinter } from '#renderer/test/support/add-printer.ts';
import {
  button,
  dialogOf,
  expectText,
  fill,
  openByButton,
  openSettings,
  printerOf,
  submit,
} from '#renderer/test/support/pages.ts';
import { connectToPage } from '../../desktop/testing/app-page.ts';
import { evalInMain } from '../../desktop/testing/main-process.ts';
import { showPrinters, startSolo, startUnjoinedApp, waitForShopUi } from '../../desktop/testing/solo-app.ts';
import type { RunningApp } from '../support/app-process.ts';
import { createTempDir } from '../support/fixtures.ts';

const PASSPHRASE = 'under the doormat';

/** Makes the app's native dialogs choose `path`. */
async function answerDialogs(app: RunningApp, path: string): Promise<void> {
  const answer = `async () => (${JSON.stringify({ canceled: false, filePath: path, filePaths: [path] })})`;
  await evalInMain(
    app,
    `void Object.assign(require('electron').dialog, { showSaveDialog: ${answer}, showOpenDialog: ${answer} })`,
  );
}

it('backs up to the chosen folder, and saves a backup that another app restores', async () => {
  const { app } = await startSolo(await createTempDir());
  const office = await waitForShopUi(app);
  await addPrinter(office, 'BEFORE', { connected: true });

  const drive = await createTempDir();
  const backups = office.getByRole('region', { name: 'Backups' });
  await openSettings(office, 'backups');
  await answerDialogs(app, drive);
  await button(office, 'Change folder…').click();
  await expectText(backups, drive);
  await button(office, 'Back up now').click();
  await expectText(backups, 'Saved and verified');
  expect(await readdir(drive, { recursive: true })).toContainEqual(expect.stringMatching(/\.zip$/));

  const file = join(await createTempDir(), 'shop.zip');
  const save = await openByButton(office, 'Save a backup…', 'Save a backup');
  await fill(save, { Passphrase: PASSPHRASE, 'Repeat passphrase': PASSPHRASE });
  await answerDialogs(app, file);
  await button(save, 'Save backup').click();
  await expectText(dialogOf(office, 'Backup created'), 'Printer keys are included');
  expect(await storedText(office)).not.toContain(PASSPHRASE);
  await app.kill();

  const spareApp = await startUnjoinedApp(await createTempDir());
  const spare = await connectToPage(spareApp);
  const restore = await openByButton(spare, 'Restore from a backup…', 'Restore from a backup');
  await answerDialogs(spareApp, file);
  await button(spare, 'Choose a backup…').click();
  await fill(restore, { Passphrase: PASSPHRASE });
  await submit(restore, 'Restore');
  await printerOf(await showPrinters(spare), 'BEFORE').waitFor();
  expect(app.stderr + spareApp.stderr).not.toContain('Policy violation');
});

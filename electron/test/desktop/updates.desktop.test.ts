/** The app poses as an AppImage, and its update is a shell script, so that the install step really runs. */
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { FORMAT } from '#shared/contract/format.ts';
import { evalInMain } from '../../desktop/testing/main-process.ts';
import { startSolo, waitForErrorPage, waitForShopUi } from '../../desktop/testing/solo-app.ts';
import { startFeed, UPDATE_KEY } from '../../desktop/testing/update-feed.ts';
import { ELECTRON } from '../support/app-process.ts';
import { createTempDir, readTree } from '../support/fixtures.ts';
import { until } from '../support/until.ts';

const UPDATE = '#!/bin/sh\nls "$PRINTRAFT_DATA" > "$0.tmp" && mv "$0.tmp" "$0.saw"\n';

it.runIf(process.platform === 'linux')('survives bad downloads, then installs a good one', async () => {
  const data = await createTempDir();
  const home = await createTempDir();
  const image = join(home, 'PrintRaft.AppImage');
  await writeFile(image, 'old');
  const feed = await startFeed('appImage', 'PrintRaft-99.0.0.AppImage', Buffer.from(UPDATE));
  const { app } = await startSolo(data, {
    APPIMAGE: image,
    APPDIR: dirname(process.env[ELECTRON]!),
    XDG_CACHE_HOME: home,
    PRINTRAFT_UPDATE_KEY: UPDATE_KEY,
  });
  const page = await waitForShopUi(app);
  await evalInMain(app, `void (require('electron').dialog.showMessageBox = async () => ({ response: 1 }))`);
  await page.evaluate(() => {
    location.hash = '#/settings/about';
  });
  const section = page.getByRole('region', { name: 'Updates' });
  const press = (name: string) => section.getByRole('button', { name }).press('Enter');
  await section.getByRole('switch').press('Space');
  await section.getByText('Enter an update address').waitFor();

  feed.fault = 'wrongKey';
  await section.getByRole('textbox').fill(feed.url);
  await section.getByRole('switch').press('Space');
  await section.getByText('no valid signature').waitFor();
  feed.fault = 'checksum';
  await press('Check now');
  await section.getByText('did not match its checksum').waitFor();
  feed.fault = 'cut';
  await press('Check now');
  await section.getByText('could not be downloaded').waitFor();
  expect(await readFile(image, 'utf8')).toBe('old');

  feed.fault = null;
  await press('Check now');
  await section.getByText('Version 99.0.0 is ready').waitFor();
  // The window may close before the key is released.
  await press('Restart to update').catch(() => undefined);
  await until('the new version to start', () => existsSync(`${image}.saw`));
  const seen = await readFile(`${image}.saw`, 'utf8');
  expect(seen).toContain('shop.json');
  expect(seen).not.toContain('printraft.pid');
  expect(await app.ended).toMatchObject({ code: 0 });
});

it('explains a downgrade and leaves the data untouched', async () => {
  const data = await createTempDir();
  const first = await startSolo(data);
  await waitForShopUi(first.app);
  await first.app.kill('SIGTERM');
  const shopFile = join(data, 'shop.json');
  const stored = JSON.parse(await readFile(shopFile, 'utf8')) as object;
  await writeFile(shopFile, JSON.stringify({ ...stored, format: FORMAT + 1 }));
  const read = () => Promise.all(['records', 'identity'].map((part) => readTree(join(data, part))));
  const before = await read();
  const { reason } = await waitForErrorPage((await startSolo(data)).app);
  expect(reason).toContain('newer version of PrintRaft');
  expect(await read()).toEqual(before);
});

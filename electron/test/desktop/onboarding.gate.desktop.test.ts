/** The window follows its workstation from no shop into one. */
import { expect, it } from 'vitest';
import { addFirstPrinter, invite, joinWith, waitUntilJoined } from '#renderer/test/support/joining.ts';
import { button, printerOf } from '#renderer/test/support/pages.ts';
import { connectToPage } from '../../desktop/testing/app-page.ts';
import { showPrinters, startUnjoinedApp } from '../../desktop/testing/solo-app.ts';
import { createTempDir } from '../support/fixtures.ts';

it('starts a shop in one app, and joins it from another', async () => {
  const start = async (name: string) => startUnjoinedApp(await createTempDir(), '--name', name);
  const apps = await Promise.all([start('Office'), start('Workshop')]);
  const [office, workshop] = await Promise.all([connectToPage(apps[0]), connectToPage(apps[1])]);
  await office.getByLabel('Shop name').fill('Southside');
  await button(office, 'Start a new shop').click();
  await waitUntilJoined(office);

  await joinWith(workshop, await invite(office));
  await waitUntilJoined(workshop);
  await addFirstPrinter(workshop);
  await printerOf(await showPrinters(office), 'MINI').waitFor();
  for (const app of apps) expect(app.stderr).not.toContain('Policy violation');
});

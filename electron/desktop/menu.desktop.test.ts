/** Application menu items trigger their actions in the UI. */
import { expect, it } from 'vitest';
import { hasFocus } from '../../renderer/testing/keyboard.ts';
import { button, dialogOf } from '../../renderer/testing/pages.ts';
import { emptyPlace } from '../testing/place.ts';
import { until } from '../testing/until.ts';
import { pageOf } from './testing/app-page.ts';
import { closeWindow, inMain, isShown } from './testing/main-process.ts';
import { showsConsole, startLobby, startSolo } from './testing/solo-app.ts';

const item = (id: string) => `require('electron').Menu.getApplicationMenu().getMenuItemById('${id}')`;
const choose = (id: string) => `${item(id)}.click()`;

it("New job restores the window from the tray and opens the form", async () => {
  const { app } = await startSolo(await emptyPlace());
  const page = await showsConsole(app);
  await inMain(app, choose('goShop'));
  await page.getByRole('heading', { level: 1, name: 'Shop' }).waitFor();
  await closeWindow(app);
  await until('no window', async () => !(await isShown(app)));
  await inMain(app, choose('newJob'));
  await dialogOf(page, 'New job').waitFor();
  expect(await isShown(app)).toBe(true);
});

it("About focuses the About section, from another screen or from Settings", async () => {
  const { app } = await startSolo(await emptyPlace());
  const page = await showsConsole(app);
  const about = page.getByRole('region', { name: 'About PrintRaft' });
  const isLedTo = async () => {
    await inMain(app, choose('about'));
    await hasFocus(about);
    await button(about, 'Copy diagnostics').waitFor();
    const end = await about.evaluate((part) => part.getBoundingClientRect().bottom - innerHeight);
    expect(end).toBeLessThanOrEqual(0);
  };
  await isLedTo();
  await page.getByRole('radio', { name: 'English' }).focus();
  await isLedTo();
});

it("offers About, diagnostics and language selection during onboarding", async () => {
  const app = await startLobby(await emptyPlace());
  const page = await pageOf(app);
  await page.getByRole('heading', { level: 1, name: 'Join your shop' }).waitFor();
  expect(await inMain(app, `${item('newJob')}.enabled`)).toBe(false);
  await inMain(app, choose('about'));
  const about = dialogOf(page, 'About PrintRaft');
  await button(about, 'Copy diagnostics').click();
  await about.getByText('Copied to clipboard.').waitFor();
  expect(await inMain(app, `require('electron').clipboard.readText()`)).toContain('joining: idle');
  await button(about, 'Close').click();

  await button(page, 'Language').click();
  await page.getByRole('menuitemradio', { name: 'Deutsch' }).click();
  const inGerman = async () => (await inMain(app, `${item('newJob')}.label`)) === 'Neuer Auftrag …';
  await until('the menu in German', inGerman);

  await page.getByLabel('Name der Werkstatt').fill('Halle');
  await button(page, 'Gründen').click();
  await page.getByRole('heading', { level: 1, name: 'Drucker' }).waitFor();
  await until('the whole menu', async () => (await inMain(app, `${item('newJob')}.enabled`)) === true);
});

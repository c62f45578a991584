/** Application menu items trigger their actions in the UI. */
import { expect, it } from 'vitest';
import { hasFocus } from '#renderer/test/support/keyboard.ts';
import { button, dialogOf } from '#renderer/test/support/pages.ts';
import { createTempDir } from '../support/fixtures.ts';
import { until } from '../support/until.ts';
import { connectToPage } from '../../desktop/testing/app-page.ts';
import { closeWindow, evalInMain, isWindowVisible } from '../../desktop/testing/main-process.ts';
import { waitForShopUi, startUnjoinedApp, startSolo } from '../../desktop/testing/solo-app.ts';

const item = (id: string) => `require('electron').Menu.getApplicationMenu().getMenuItemById('${id}')`;
const clickItem = (id: string) => `${item(id)}.click()`;

it('New job restores the window from the tray and opens the form', async () => {
  const { app } = await startSolo(await createTempDir());
  const page = await waitForShopUi(app);
  await evalInMain(app, clickItem('goShop'));
  await page.getByRole('heading', { level: 2, name: 'Computers' }).waitFor();
  await closeWindow(app);
  await until('no window', async () => !(await isWindowVisible(app)));
  await evalInMain(app, clickItem('newJob'));
  await dialogOf(page, 'New job').waitFor();
  expect(await isWindowVisible(app)).toBe(true);
});

it('About focuses the About section, from another screen or from Settings', async () => {
  const { app } = await startSolo(await createTempDir());
  const page = await waitForShopUi(app);
  const about = page.getByRole('region', { name: 'About PrintRaft' });
  const expectAboutFocused = async () => {
    await evalInMain(app, clickItem('about'));
    await hasFocus(page.locator('.settings-page', { has: about }));
    await button(about, 'Copy diagnostics').waitFor();
    const end = await about.evaluate((part) => part.getBoundingClientRect().bottom - innerHeight);
    expect(end).toBeLessThanOrEqual(0);
  };
  await expectAboutFocused();
  await page.getByRole('link', { name: 'General' }).click();
  await expectAboutFocused();
});

it('offers About, diagnostics and language selection during onboarding', async () => {
  const app = await startUnjoinedApp(await createTempDir());
  const page = await connectToPage(app);
  await page.getByRole('heading', { level: 1, name: 'Welcome to PrintRaft' }).waitFor();
  expect(await evalInMain(app, `${item('newJob')}.enabled`)).toBe(false);
  await evalInMain(app, clickItem('about'));
  const about = dialogOf(page, 'About PrintRaft');
  await button(about, 'Copy diagnostics').click();
  await about.getByText('Copied to clipboard.').waitFor();
  expect(await evalInMain(app, `require('electron').clipboard.readText()`)).toContain('joining: idle');
  await button(about, 'Close').click();

  await button(page, 'Language').click();
  await page.getByRole('menuitemradio', { name: 'Deutsch' }).click();
  const isGerman = async () => (await evalInMain(app, `${item('newJob')}.label`)) === 'Neuer Auftrag …';
  await until('the menu in German', isGerman);

  await page.getByLabel('Name der Werkstatt').fill('Halle');
  await button(page, 'Werkstatt gründen').click();
  await page.getByRole('heading', { level: 1, name: 'Heute' }).waitFor();
  await until('the whole menu', async () => (await evalInMain(app, `${item('newJob')}.enabled`)) === true);
});

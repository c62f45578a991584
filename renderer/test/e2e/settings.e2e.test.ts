import { describe, expect, it } from 'vitest';
import { addOwnName } from '../support/access.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  fill,
  openByButton,
  openByMenu,
  submit,
  goTo,
  expectText,
  openSettings,
} from '../support/pages.ts';

const fixture = setupE2e();

describe('settings', () => {
  it('apply theme and language immediately and persist them', async () => {
    const page = await fixture().ui.open(1, { colorScheme: 'light' });
    await goTo(page, 'Settings');
    const theme = page.getByRole('radiogroup', { name: 'Theme' });
    await theme.getByRole('radio', { name: 'Dark' }).check();
    expect(await page.evaluate(() => document.documentElement.dataset.theme)).toBe('dark');
    // The radio group is one tab stop, navigated with the arrow keys.
    await page.keyboard.press('ArrowLeft');
    expect(await page.evaluate(() => document.documentElement.dataset.theme)).toBe('light');
    await theme.getByRole('radio', { name: 'System default' }).check();

    await page.getByRole('radio', { name: 'Deutsch' }).check();
    await page.getByRole('heading', { level: 1, name: 'Einstellungen' }).waitFor();
    expect(await page.evaluate(() => document.documentElement.lang)).toMatch(/^de/);
    await page.reload();
    await page.getByRole('heading', { level: 1, name: 'Einstellungen' }).waitFor();
    await page.getByRole('radio', { name: 'English' }).check();
    await page.getByRole('heading', { level: 1, name: 'Settings' }).waitFor();
    const system = page
      .getByRole('radiogroup', { name: 'Language' })
      .getByRole('radio', { name: 'System default' });
    await system.check();
  });

  it('list the same people as the sidebar, until one is removed', async () => {
    const page = await fixture().ui.open(1);
    await addOwnName(page, 'Ada');
    await openSettings(page, 'people');
    const form = await openByButton(page, 'Add person', 'Add a person');
    await fill(form, { Name: 'Ben' });
    await submit(form, 'Add person');
    await button(page, 'Working as Ada').click();
    await page.getByRole('menuitemradio', { name: 'Ben' }).click();
    await button(page, 'Working as Ben').waitFor();
    const people = page.getByRole('list', { name: 'People' });
    await submit(await openByMenu(people, 'Ben', 'Remove person', 'Remove Ben?'), 'Remove person');
    await button(page, 'Who are you?').waitFor();
  });

  it('take over the names that an earlier version kept on the device', async () => {
    const page = await fixture().ui.open(1);
    const old = JSON.stringify({ picked: 'Grace', known: ['Grace', 'Alan'] });
    await page.evaluate((value) => localStorage.setItem('printraft.operators', value), old);
    await page.reload();
    await button(page, 'Working as Grace').waitFor();
    await openSettings(page, 'people');
    await expectText(page.getByRole('list', { name: 'People' }), 'Alan', 'Grace');
  });

  it('are a list and then a page on a phone', async () => {
    const page = await fixture().ui.open(1);
    await page.setViewportSize({ width: 390, height: 844 });
    await page.evaluate(() => (location.hash = '#/settings'));
    const sections = page.getByRole('navigation', { name: 'Settings' });
    await sections.waitFor();
    expect(await page.getByRole('region', { name: 'Appearance' }).count()).toBe(0);
    await sections.getByRole('link', { name: 'Backups' }).click();
    await button(page, 'Back up now').waitFor();
    expect(await sections.count()).toBe(0);
    await page.getByRole('link', { name: 'All settings' }).click();
    await sections.waitFor();
  });

  it('show the licences of the bundled packages', async () => {
    const page = await fixture().ui.open(1);
    await openSettings(page, 'about');
    await button(page, 'Show licences').click();
    const dialog = page.getByRole('dialog', { name: 'Third-party licences' });
    await expectText(dialog, /react-dom [\d.]+ \(MIT\)/, /fastify [\d.]+ \(MIT\)/);
  });

  it('hide the desktop sections', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Settings');
    await page.getByRole('region', { name: 'Appearance' }).waitFor();
    expect(await page.getByRole('region', { name: 'Startup' }).count()).toBe(0);
    await openSettings(page, 'about');
    await expectText(page.getByRole('region', { name: 'About PrintRaft' }), /^\d+\.\d+\.\d+\S*$/m);
    expect(await page.getByRole('region', { name: 'Updates' }).count()).toBe(0);
    expect(await page.getByRole('button', { name: /diagnostics|logs/ }).count()).toBe(0);
  });
});

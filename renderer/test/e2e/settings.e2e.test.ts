import { describe, expect, inject, it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  dialogOf,
  fieldOf,
  waitForDetached,
  goTo,
  expectText,
  openSettings,
} from '../support/pages.ts';

const fixture = setupE2e([], { workstations: 1 });
const isApp = inject('host') === 'desktop';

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

  it('remove and deselect an operator', async () => {
    const page = await fixture().ui.open(1);
    await button(page, 'Select operator').click();
    await page.getByRole('menuitem', { name: 'Add a name' }).click();
    const dialog = dialogOf(page, 'Select operator');
    await fieldOf(dialog, 'Name').fill('Ada');
    await button(dialog, 'Use this name').click();
    await waitForDetached(dialog);
    await goTo(page, 'Settings');
    const people = page.getByRole('region', { name: 'Operators' });
    await expectText(people, 'Ada', 'current operator');
    await button(people, 'Remove Ada').click();
    await expectText(people, 'Ada was removed from the list.', 'No operators yet');
    await button(page, 'Select operator').waitFor();
  });

  it.skipIf(isApp)('are a list and then a page on a phone', async () => {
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

  it(isApp ? 'show the desktop sections' : 'hide the desktop sections', async () => {
    const page = await fixture().ui.open(1);
    await goTo(page, 'Settings');
    await page.getByRole('region', { name: 'Appearance' }).waitFor();
    expect(await page.getByRole('region', { name: 'Startup' }).count()).toBe(Number(isApp));
    await openSettings(page, 'about');
    await expectText(page.getByRole('region', { name: 'About PrintRaft' }), /\d+\.\d+\.\d+.* \(build /);
    expect(await page.getByRole('region', { name: 'Updates' }).count()).toBe(Number(isApp));
    expect(await page.getByRole('button', { name: /diagnostics|logs/ }).count()).toBe(isApp ? 2 : 0);
    if (!isApp) return;
    await openSettings(page, 'notifications');
    const finished = page.getByRole('switch', { name: 'Finished prints' });
    expect(await finished.isChecked()).toBe(true);
    await finished.press('Space');
    await expect.poll(() => finished.isChecked()).toBe(false);
    await finished.press('Space');
    await expect.poll(() => finished.isChecked()).toBe(true);
  });
});

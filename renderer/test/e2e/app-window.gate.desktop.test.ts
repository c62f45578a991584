/** What the UI does differently in the desktop app: its own sections, its files and its storage on disk. */
import { expect, it } from 'vitest';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { setupApp } from '../support/app-fixture.ts';
import { dropFiles } from '../support/drop-files.ts';
import {
  button,
  dialogOf,
  expectText,
  fieldOf,
  goTo,
  openSettings,
  submit,
  waitForDetached,
} from '../support/pages.ts';
import { storedFileNames } from '../support/stored-files.ts';

const fixture = setupApp([
  { type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S' },
  { type: 'order.create', customer: 'Grace', externalId: '#1', lines: [{ sku: 'MUG', quantity: 1 }] },
]);

it('opens every screen without an error or a policy violation', async () => {
  const page = await fixture().ui.open();
  for (const screen of ['Today', 'Jobs', 'Orders', 'Filament', 'Activity', 'Computers', 'Library'] as const)
    await goTo(page, screen);
  await dropFiles(page, samplePath('corner-bracket.gcode'));
  const picture = page.getByRole('row', { name: 'corner-bracket' }).locator('img');
  await expect
    .poll(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth))
    .toBeGreaterThan(0);
});

it('shows the desktop sections of Settings', async () => {
  const page = await fixture().ui.open();
  await goTo(page, 'Settings');
  await page.getByRole('region', { name: 'Startup' }).waitFor();
  await openSettings(page, 'about');
  await expectText(page.getByRole('region', { name: 'About PrintRaft' }), /^\d+\.\d+\.\d+\S*$/m);
  expect(await page.getByRole('region', { name: 'Updates' }).count()).toBe(1);
  expect(await page.getByRole('button', { name: /diagnostics|logs/ }).count()).toBe(2);
  await button(page, 'Show licences').click();
  const licences = dialogOf(page, 'Third-party licences');
  await expectText(licences, /react-dom [\d.]+ \(MIT\)/);
  await page.keyboard.press('Escape');
  await waitForDetached(licences);
  await openSettings(page, 'notifications');
  const finished = page.getByRole('switch', { name: 'Finished prints' });
  expect(await finished.isChecked()).toBe(true);
  await finished.press('Space');
  await expect.poll(() => finished.isChecked()).toBe(false);
  await finished.press('Space');
  await expect.poll(() => finished.isChecked()).toBe(true);
});

it('shows the F11 hint on the wall', async () => {
  const page = await fixture().ui.open();
  await page.evaluate(() => (location.hash = '#/wall'));
  await expectText(page.getByRole('main'), 'F11');
});

it('keeps the file of an import when the app is restarted', async () => {
  const { shop, ui } = fixture();
  const page = await ui.open();
  await button(page.getByRole('main'), 'Import and export').click();
  await page.getByRole('menuitem', { name: 'Import…', exact: true }).click();
  const buffer = Buffer.from('Maker,Model\nVoron,Trident\n');
  await fieldOf(dialogOf(page, 'Import'), 'File').setInputFiles({
    name: 'left.csv',
    mimeType: 'text/plain',
    buffer,
  });
  await expect.poll(() => storedFileNames(page)).toContain('left.csv');
  await shop.restart(1, 'SIGTERM');
  const restored = dialogOf(await ui.page(), 'Import');
  await expectText(restored, /left\.csv/, /1 printer will be added\./);
  await submit(restored.locator('footer'), 'Close');
});

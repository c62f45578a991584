/** A seller's first evening: from the welcome page to the first automatic start, by the checklist alone. */
import type { FileChooser, Locator } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { stubRequest } from '#build/tools/screenshots/scenes/intercept.ts';
import { newSpool, SimulatedPrinter } from '#electron/printers/simulator/printer.ts';
import { startSimulatedPrinter } from '#electron/printers/simulator/simulated-printers.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import { countInteractions } from '../support/count-interactions.ts';
import { COLOURS, listingsFile, ordersFile, slicedFiles } from '../support/etsy-seller.ts';
import { setupOnboarding } from '../support/onboarding-fixture.ts';
import {
  button,
  dialogOf,
  expectText,
  goTo,
  openByButton,
  submit,
  waitForDetached,
} from '../support/pages.ts';

const { joiner, ui } = setupOnboarding();

/** A P1S with a spool of each colour in its AMS. */
async function startPrinter(name: string) {
  const printer = new SimulatedPrinter();
  printer.slots = [...Object.values(COLOURS).map((hex) => newSpool('PLA', hex)), null];
  const running = await startSimulatedPrinter('bambu', { printer, model: 'P1S', tickMs: 0 });
  onTestFinished(() => running.close());
  return { ...running, name };
}

async function chooseFiles(opener: Locator, files: Parameters<FileChooser['setFiles']>[0]): Promise<void> {
  const chooser = opener.page().waitForEvent('filechooser');
  await opener.click();
  await (await chooser).setFiles(files);
}

it('starts a print by itself after at most 40 clicks, and asks nothing on the second day', async () => {
  const printers = await Promise.all([1, 2, 3, 4, 5, 6, 7, 8].map((n) => startPrinter(`Shelf ${n}`)));
  const page = await ui().open((await joiner()).number, { locale: 'en-GB' }, 'Welcome to PrintRaft');
  // A Bambu Lab printer's announcement cannot name a simulator's ports, so the search's answer is given.
  const found = printers.map(
    ({ url, name, identity }) => ({ kind: 'bambu', url, name, serial: identity }) as const,
  );
  await stubRequest('discover', { printers: found })(page);
  await page.reload();
  const get = async (path: string): Promise<unknown> =>
    (await fetchAsOwner(`${new URL(page.url()).origin}/api/v2/${path}`)).json();
  const list = async (path: string) => ((await get(path)) as { items: Record<string, unknown>[] }).items;
  const checklist = page.getByRole('region', { name: 'Your first print' });
  const importOrders = async (day: number) => {
    const dialog = page.getByRole('dialog');
    await chooseFiles(dialog.getByText('Choose a file…'), ordersFile(day));
    await button(dialog, 'Import all').click();
    await page.getByRole('heading', { level: 1, name: 'Orders' }).waitFor();
    await waitForDetached(dialog);
  };
  const interactions = await countInteractions(page);

  await page.getByLabel('Shop name').fill('Garage');
  await button(page, 'Start a new shop').click();
  await button(checklist, 'Selling products').click();

  const first = await openByButton(checklist, 'Add a printer', 'Add printer');
  await button(first, 'Add all 8').click();
  const all = dialogOf(page, 'Add printers');
  const typeCode = async (name: string, code: string) => {
    await all.getByLabel(`Access code for ${name}`).click();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText(code);
  };
  for (const { name, secret } of printers) await typeCode(name, name === 'Shelf 8' ? 'mistyped' : secret);
  await button(all, 'Add 8 printers').click();
  await expectText(all, '1 printer could not be connected.');
  expect(await list('printers')).toHaveLength(7);
  await typeCode('Shelf 8', printers[7]?.secret ?? '');
  await submit(all, 'Add 1 printer');

  await chooseFiles(button(checklist, 'Add your print files'), slicedFiles());
  await expect.poll(() => list('files')).toHaveLength(23);

  const listings = await openByButton(checklist, 'Import your products', 'Products from your store');
  await chooseFiles(button(listings, 'Choose an export…'), listingsFile());
  await button(listings, 'Use USD').click();
  await waitForDetached(button(listings, 'Use USD'));
  await submit(listings, 'Add 15 products');

  await goTo(page, 'Today');
  await button(checklist, 'Import your orders').click();
  await importOrders(1);

  await goTo(page, 'Today');
  expect((await checklist.boundingBox())?.y).toBeLessThan(200);
  const spools = await openByButton(
    checklist,
    'Add the 32 spools in your printers',
    'Spools in your printers',
  );
  await page.keyboard.type('19.99');
  await submit(spools, 'Add 32 spools');

  await button(checklist, 'Turn on auto-start').click();
  await waitForDetached(button(checklist, 'Turn on auto-start'));
  // Only a printer that is started by hand offers this.
  await expect.poll(() => button(page, 'Only clear').count()).toBe(0);
  await page
    .getByRole('button', { name: /^Plate is clear/ })
    .first()
    .click();
  await expect.poll(() => printers.flatMap(({ printer }) => printer.starts)).toHaveLength(1);
  const { clicks, fields } = await interactions();
  expect(clicks).toBeLessThanOrEqual(40);
  // The shop's name, the access codes and the price of a spool.
  expect(fields).toBe(1 + 8 + 1);
  expect(await list('prints')).toMatchObject([{ decision: expect.anything() as unknown }]);
  expect(await get('settings')).toMatchObject({ currency: 'USD', purpose: 'selling' });
  expect(await list('filaments')).toMatchObject(
    Object.keys(COLOURS).map((colour) => ({ colour, priceCents: 1_999 })),
  );

  await goTo(page, 'Orders');
  await button(page, 'Import and export').click();
  await page.getByRole('menuitem', { name: 'Import…' }).click();
  await importOrders(2);
  // Each printed product has a job for each day, and each personalised line waits only for its file.
  expect(await list('jobs')).toHaveLength(2 * 13);
  const kinds = (await list('attention')).map(({ kind }) => kind);
  expect(kinds.filter((kind) => kind === 'toFill')).toHaveLength(2 * 2);
  expect(new Set(kinds)).toEqual(new Set(['plate', 'toFill', 'staffedHours']));
});

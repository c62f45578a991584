/** Slots without a spool record, and spools in a simulated AMS, whose trays change without anyone telling PrintRaft. */
import { expect, it, onTestFinished } from 'vitest';
import { newSpool, SimulatedPrinter } from '#electron/printers/simulator/printer.ts';
import { startSimulatedPrinter } from '#electron/printers/simulator/simulated-printers.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import { connectPrinter } from '../support/connected-printers.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  expectText,
  openByButton,
  submit,
  printerOf,
  openPanel,
  fill,
  todayRow,
  goTo,
  toastOf,
} from '../support/pages.ts';

const fixture = setupE2e();

const spool = (id: string, material: string, colour: string, hex: string) =>
  ({
    type: 'spool.create',
    id,
    filament: { product: { maker: 'Polymaker PolyTerra', material, colour, hex } },
    totalMg: 1_000_000,
    remainingMg: 800_000,
  }) as const;

it('prints in a shop without spools, and takes a word on what a slot holds', async () => {
  const url = fixture().shop.url(1);
  await seedAsOwner(url, [
    { type: 'printer.create', id: 'M', maker: 'Prusa', model: 'MK4S' },
    { type: 'job.create', id: 'J', file: 'hook.gcode', material: 'PLA', colour: 'Black', weightMg: 20_000 },
  ]);
  const get = async (path: string): Promise<unknown> => (await fetchAsOwner(`${url}/api/v2/${path}`)).json();
  const page = await fixture().ui.open(1);
  const card = await openPanel(page, 'M');
  const dialog = await openByButton(card, 'Load slot 1', 'Spool for M');
  await fill(dialog, { Material: 'PLA', Colour: 'Red' });
  await submit(dialog, 'Load spool');
  await expectText(card, 'PLA Red');
  expect(await get('printers/M')).toMatchObject({ stated: [{ slot: 1, material: 'PLA', colour: 'Red' }] });

  await button(card, 'Unload slot 1').click();
  await expectText(card, 'Not recorded');
  await page.keyboard.press('Escape');
  await goTo(page, 'Today');
  await todayRow(page, 'M Ready to start')
    .getByRole('button', { name: /^Start / })
    .click();
  await expect.poll(() => get('jobs/J')).toMatchObject({ running: 1 });
  expect(await toastOf(page, 'You started job').innerText()).not.toContain('spool');

  await goTo(page, 'Printers');
  const running = (await openPanel(page, 'M')).getByRole('group', { name: /^Printing/ });
  await expectText(running, 'PLA');
  const filament = { material: 'PLA', colour: 'Green' };
  await seedAsOwner(url, [{ type: 'printer.setFilament', id: 'M', slot: 1, filament }]);
  await expectText(running, 'PLA Green');
});

it('sets a tray, asks about a changed one, and follows a tag', async () => {
  const url = fixture().shop.url(1);
  const printer = new SimulatedPrinter();
  const tagged = newSpool('PETG', '#008080', { tag: 'A'.repeat(32) });
  printer.slots = [newSpool('ABS', '#0000ff'), tagged, null, null, null];
  const server = await startSimulatedPrinter('bambu', { printer, tickMs: 0 });
  onTestFinished(() => server.close());
  await seedAsOwner(url, [
    { type: 'printer.create', id: 'A', maker: 'Bambu Lab', model: 'P1S', nozzlesUm: [600] },
    spool('S-white', 'PLA', 'Cotton White', '#ffffff'),
    spool('S-red', 'PLA', 'Lava Red', '#e01b24'),
  ]);
  await connectPrinter(url, 'A', 'bambu', server);
  const record = async (): Promise<unknown> => (await fetchAsOwner(`${url}/api/v2/printers/A`)).json();
  const page = await fixture().ui.open(1);
  const card = await openPanel(page, 'A');
  await expectText(card, 'PETG');

  await seedAsOwner(url, [{ type: 'spool.move', id: 'S-white', printer: 'A', slot: 1 }]);
  await expect.poll(() => printer.described(1)).toMatchObject({ material: 'PLA', colourHex: '#ffffff' });
  await card.getByText('Slot A1: The printer reports').waitFor({ state: 'detached' });

  printer.load(1, newSpool('PLA', '#f72323'));
  await expectText(card, 'Slot A1: The printer reports PLA Red, but the spool is PLA Cotton White.');
  const dialog = await openByButton(card, 'Choose spool', 'Choose the spools in A');
  await expectText(dialog, 'Lava Red', 'Add as new spool');
  await submit(dialog, 'Save');
  await card.getByText('Slot A1: The printer reports').waitFor({ state: 'detached' });
  await expect.poll(record).toMatchObject({ loaded: ['S-red', 'S-0001'] });

  printer.load(2, null);
  printer.load(4, tagged);
  await expect.poll(record).toMatchObject({ loaded: ['S-red', null, null, 'S-0001'] });

  printer.load(1, newSpool('ABS', '#0000ff'));
  await button(card, 'Choose spool').waitFor();
  const response = await fetchAsOwner(`${url}/api/v2/spools/S-red/link`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': 'keep-red' },
    body: JSON.stringify({ printer: 'A', slot: 1 }),
  });
  expect(await response.json()).toMatchObject({ entity: { doubt: null } });
  await button(card, 'Choose spool').waitFor({ state: 'detached' });

  await expectText(card, 'Differs from the record');
  await expectText(printerOf(page, 'A'), 'PLA Lava Red', 'PETG');
});

it('replaces the only spool of a filament with a new one like it, and asks about an unlikely weight', async () => {
  const url = fixture().shop.url(1);
  await seedAsOwner(url, [
    { type: 'printer.create', id: 'N', maker: 'Prusa', model: 'MK4S' },
    { ...spool('S-last', 'ASA', 'White', '#ffffff'), totalMg: 750_000, remainingMg: 0 },
    { type: 'spool.move', id: 'S-last', printer: 'N' },
  ]);
  const page = await fixture().ui.open(1, {}, 'Printers');
  const panel = await openPanel(page, 'N');
  const dialog = await openByButton(panel, 'Change spool ASA White', 'Spool for N');
  await expectText(dialog.getByRole('option').first(), /^New spool of .*ASA White/, '750 g');
  await submit(dialog, 'Change spool');
  await expectText(panel, /ASA White S-\d+/, '750 g');

  await panel.getByRole('link', { name: '750 g', exact: true }).click();
  const weigh = await openByButton(page.getByRole('main'), 'Weigh', /^Weigh spool /);
  await fill(weigh, { 'Remaining (g)': '7400' });
  await button(weigh, 'Save weight').click();
  await expectText(weigh.getByRole('alert'), 'Is there really 7400 g left on a spool of 750 g?');
  await submit(weigh, 'Yes, save it');
  await expectText(page.getByRole('main'), '7400 g');
});

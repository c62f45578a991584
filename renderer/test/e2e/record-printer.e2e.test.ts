import { readFile } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { startSimulatedPrinter } from '#electron/printers/simulator/simulated-printers.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import { connectPrinter, waitForPrinter } from '../support/connected-printers.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, expectText, openByMenu, printerOf, submit } from '../support/pages.ts';

const fixture = setupE2e([{ type: 'printer.create', id: 'A', maker: 'Voron', model: '2.4' }], {
  workstations: 3,
});

it('records a printer across closing the dialog, and saves the same file that every workstation serves', async () => {
  const { shop, ui } = fixture();
  const server = await startSimulatedPrinter('moonraker', { tickMs: 0 });
  onTestFinished(() => server.close());
  await connectPrinter(shop.url(1), 'A', 'moonraker', server);
  const page = await ui.open(2);
  const open = () => openByMenu(printerOf(page, 'A'), 'A', 'Record this printer', 'Record A');

  const first = await open();
  await button(first, 'Start recording').click();
  await expectText(first, /[23]:\d\d left/);
  await submit(first.locator('footer'), 'Close');
  server.printer.store('Lovelace.gcode');
  server.printer.start('Lovelace.gcode');
  await waitForPrinter(shop.url(1), 'A', 'printing');
  const dialog = await open();
  await button(dialog, 'Stop recording').click();
  await expectText(dialog, 'The recording is ready.');

  const served = async (number: number) =>
    (await fetchAsOwner(`${shop.url(number)}/api/v2/printers/A/recording/file`)).text();
  const text = await served(1);
  expect(text).toContain('"state":"printing"');
  expect(text).not.toMatch(new RegExp(`Lovelace|${server.secret}|${server.identity}`));
  expect([await served(2), await served(3)]).toEqual([text, text]);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(dialog, 'Save recording').click(),
  ]);
  expect(await readFile(await download.path(), 'utf8')).toBe(text);
});

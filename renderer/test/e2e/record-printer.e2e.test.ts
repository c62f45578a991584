import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, inject, it, onTestFinished } from 'vitest';
import { evalInMain } from '../../../electron/desktop/testing/main-process.ts';
import { startSimulatedPrinter } from '../../../electron/printers/simulator/simulated-printers.ts';
import { fetchAsOwner } from '../../../electron/test/support/owner.ts';
import { connectPrinter, waitForPrinter } from '../support/connected-printers.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, expectText, openByMenu, printerOf, submit } from '../support/pages.ts';

const fixture = setupE2e([{ type: 'printer.create', id: 'A', maker: 'Voron', model: '2.4' }]);

it('records a printer across closing the dialog, and saves the same file that every workstation serves', async () => {
  const { shop, ui } = fixture();
  const server = await startSimulatedPrinter('moonraker', { tickMs: 0 });
  const folder = await mkdtemp(join(tmpdir(), 'printraft-recording-'));
  onTestFinished(() => server.close());
  onTestFinished(() => rm(folder, { recursive: true }));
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

  const filePath = join(folder, 'saved.jsonl');
  const save = () => button(dialog, 'Save recording').click();
  if (inject('host') === 'browser') {
    const [download] = await Promise.all([page.waitForEvent('download'), save()]);
    await download.saveAs(filePath);
  } else {
    const chosen = JSON.stringify({ canceled: false, filePath });
    await evalInMain(
      shop.app(2),
      `void (require('electron').dialog.showSaveDialog = async () => (${chosen}))`,
    );
    await save();
  }
  await expect.poll(() => readFile(filePath, 'utf8'), { timeout: 20_000 }).toContain('"state":"printing"');
  const text = await readFile(filePath, 'utf8');
  expect(text).not.toMatch(new RegExp(`Lovelace|${server.secret}|${server.identity}`));
  for (const number of [1, 3])
    expect(await (await fetchAsOwner(`${shop.url(number)}/api/v2/printers/A/recording/file`)).text()).toBe(
      text,
    );
});

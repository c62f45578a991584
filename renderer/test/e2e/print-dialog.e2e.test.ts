/** A print from the printer's panel, whose spool PrintRaft does not know. */
import { readFile } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { startSimulatedPrinter } from '#electron/printers/simulator/simulated-printers.ts';
import { fetchAsOwner, seedAsOwner } from '#electron/test/support/owner.ts';
import { job, printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { connectPrinter } from '../support/connected-printers.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  expectFieldError,
  expectText,
  fieldOf,
  fill,
  openByButton,
  submit,
  toastsOf,
  openPanel,
} from '../support/pages.ts';

const TITLE = 'Wall bracket for the dehumidifier in the cellar';
const NAME = `${TITLE}_0.2mm_PLA_2h14m.gcode`;
const fixture = setupE2e([printer('A'), spool('S1'), spool('S2'), job('J', { file: NAME })]);

it('asks about a print, proposes its spool, and corrects, assigns and undoes it', async () => {
  const url = fixture().shop.url(1);
  const read = async (path: string): Promise<unknown> => (await fetchAsOwner(`${url}/api/v2/${path}`)).json();
  const server = await startSimulatedPrinter('moonraker', { tickMs: 0 });
  onTestFinished(() => server.close());
  await connectPrinter(url, 'A', 'moonraker', server);
  const page = await fixture().ui.open(1);
  const card = await openPanel(page, 'A');
  server.printer.store(NAME, { content: await readFile(samplePath('corner-bracket.gcode')) });
  server.printer.start(NAME);
  await button(card, 'Assign to job…').waitFor();
  server.printer.finish();
  // The plate is known once the file has been read, which changes the grams that the dialog would show.
  await expect
    .poll(() => read('prints/P-0001'))
    .toMatchObject({ outcome: 'done', plateIndex: 1, usage: [{ spool: null }] });
  await seedAsOwner(url, [{ type: 'spool.move', id: 'S1', printer: 'A', slot: 1 }]);
  await expectText(card, 'Spool unknown');
  const dialog = await openByButton(card, 'Check', TITLE);
  await expectText(dialog, 'Done', 'The spool is not known.', 'Proposed');
  expect(await fieldOf(dialog, 'Spool').getAttribute('value')).toBe('S1');
  await button(dialog, 'Add to library').click();
  await dialog.getByRole('link', { name: 'Show in the library' }).waitFor();
  await fill(dialog, { 'Used (g)': '80' });
  await button(dialog, 'Split between two spools').click();
  expect(await fieldOf(dialog, 'Used (g) (1)').inputValue()).toBe('40');
  await fill(dialog, {
    'Spool (2)': 'S2',
    'Used (g) (2)': 'some',
    'Print time (h:mm)': '2:10',
    'Assign to job': 'J',
  });
  await button(dialog, 'Accept').click();
  await expectFieldError(dialog, 'Used (g) (2)', /Enter a number/);
  await fill(dialog, { 'Used (g) (2)': '25' });
  await submit(dialog, 'Accept');
  await button(card, 'Check').waitFor({ state: 'detached' });
  expect(await read('spools/S1')).toMatchObject({ remainingMg: 960_000 });
  expect(await read('spools/S2')).toMatchObject({ remainingMg: 975_000 });
  expect(await read('prints/P-0001')).toMatchObject({ duration: { seconds: 7_800, source: 'entered' } });
  expect(await read('jobs/J')).toMatchObject({ status: 'Done' });

  await toastsOf(page).getByRole('button', { name: /^Undo/ }).click();
  await button(card, 'Check').waitFor();
  expect(await read('spools/S2')).toMatchObject({ remainingMg: 1_000_000 });
  expect(await read('jobs/J')).toMatchObject({ status: 'Queued' });

  await submit(await openByButton(card, 'Check', TITLE), 'Accept');
  expect(await read('prints/P-0001')).toMatchObject({
    reviewed: true,
    usage: [{ spool: 'S1', source: 'measured' }],
  });
});

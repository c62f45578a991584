/** Follows docs/guide/getting-started.md, then docs/guide/workstations.md, with the simulated printer. */
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createTempDir } from '#electron/test/support/fixtures.ts';
import { freePorts } from '#electron/test/support/free-ports.ts';
import { runEntry } from '#electron/test/support/run-entry.ts';
import { invite, joinWith, waitUntilJoined } from '../support/joining.ts';
import { setupOnboarding } from '../support/onboarding-fixture.ts';
import {
  button,
  expectText,
  fill,
  goTo,
  jobOf,
  openByButton,
  spoolOf,
  submit,
  openPanel,
  dialogOf,
} from '../support/pages.ts';

const { joiner, member, processOf } = setupOnboarding();
const SLOW = { timeout: 60_000 };

it('leads through the checklist to a print that survives a crash', async () => {
  const [port = 0] = await freePorts(1);
  const sample = join(await createTempDir(), 'test.gcode');
  const simulator = runEntry('printraft', {
    args: ['simulate-printer', '--port', String(port), '--print-seconds', '10', '--sample', sample],
  });
  onTestFinished(async () => {
    await simulator.kill();
  });
  await simulator.waitForOutput(new RegExp(`127.0.0.1:${port}`));

  const office = await member();
  await goTo(office, 'Today');
  const checklist = office.getByRole('region', { name: 'Your first print' });
  const printer = await openByButton(checklist, 'Add a printer', 'Add printer');
  await fill(printer, { Brand: 'moonraker', Address: `127.0.0.1:${port}`, Name: 'Trial' });
  await submit(printer, 'Add printer');
  const spool = await openByButton(checklist, 'Add a spool', 'Add spool');
  await fill(spool, { Material: 'PLA', Colour: 'Red', 'Initial weight (g)': '1000' });
  await submit(spool, 'Add spool');

  const chooser = office.waitForEvent('filechooser');
  await button(checklist, 'Choose a file').click();
  await (await chooser).setFiles(sample);
  await goTo(office, 'Printers');
  const card = await openPanel(office, 'Trial');
  await submit(
    await openByButton(card, 'Plate is clear, start', 'Start test'),
    'Plate is clear and spool is loaded, start',
  );
  await goTo(office, 'Today');
  await checklist.waitFor({ state: 'detached', ...SLOW });

  const pages = { Office: office, Second: await joiner('Second'), Third: await joiner('Third') };
  for (const page of [pages.Second, pages.Third]) {
    await joinWith(page, await invite(office));
    await waitUntilJoined(page);
  }
  await office.getByRole('main').getByText('Healthy').waitFor(SLOW);

  await goTo(office, 'Jobs');
  await button(office, 'More actions for test').click();
  await office.getByRole('menuitem', { name: 'Print again' }).click();
  await submit(dialogOf(office, 'Print again'), 'Add to queue');
  await goTo(office, 'Printers');
  await openPanel(office, 'Trial');
  await button(card, 'Plate is clear, start').click();
  await button(card, 'Pause').waitFor();
  const text = await card.innerText();
  const [, owner] = Object.entries(pages).find(([name]) => text.includes(name))!;
  await processOf(owner).kill();

  const survivor = owner === office ? pages.Second : office;
  await goTo(survivor, 'Jobs');
  await jobOf(survivor, 'J-0002').getByText('Done').waitFor(SLOW);
  await jobOf(survivor, 'J-0002').getByRole('link').click();
  await expectText(survivor.getByRole('region', { name: 'Prints' }), 'Done', 'Trial', /\b10\sg/);
  await goTo(survivor, 'Filament');
  await expectText(spoolOf(survivor, 'S-0001'), /980\sg/);
});

it('keeps the checklist hidden after a reload', async () => {
  const page = await member();
  await goTo(page, 'Today');
  await button(page, 'Hide checklist').click();
  await page.reload();
  await waitUntilJoined(page);
  expect(await page.getByText('Your first print').count()).toBe(0);
});

/** Corrections from the history of a spool and of a printer. */
import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { job, printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import {
  button,
  dialogOf,
  expectText,
  fill,
  goTo,
  openPanel,
  spoolOf,
  submit,
  toastOf,
} from '../support/pages.ts';

/** Each print takes 20 g. */
const print = (name: string, printer: string, spool: string): CommandInput[] => [
  job(name, { printer, spool, weightMg: 20_000 }),
  { type: 'job.start', id: name },
  { type: 'job.finish', id: name },
  { type: 'printer.clear', id: printer },
];

const fixture = setupE2e([
  printer('A'),
  printer('B'),
  printer('C'),
  // Screens show a spool's colour, not its id.
  ...['S1', 'OLD', 'NEW', 'LOW'].map((id) => spool(id, {}, { colour: id })),
  { type: 'spool.move', id: 'S1', printer: 'A', slot: 1 },
  { type: 'spool.weigh', id: 'S1', remainingMg: 95_000 },
  ...print('hook', 'A', 'S1'),
  { type: 'spool.move', id: 'OLD', printer: 'B', slot: 1 },
  ...['base', 'lid', 'knob', 'clip'].flatMap((name) => print(name, 'B', 'OLD')),
  { type: 'printer.changeSpool', id: 'B', from: 'OLD', spool: 'NEW' },
  { type: 'spool.move', id: 'LOW', printer: 'C', slot: 1 },
  ...print('cap', 'C', 'LOW'),
]);

const rowOf = (history: Locator, text: string | RegExp) =>
  history.getByRole('listitem').filter({ hasText: text });

async function gramsOn(id: string): Promise<number> {
  const response = await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/spools/${id}`);
  return ((await response.json()) as { remainingMg: number }).remainingMg / 1_000;
}

it('undoes a mistyped weighing after a print, restores it, and moves the print', async () => {
  const page = await fixture().ui.open(1);
  await goTo(page, 'Filament');
  await spoolOf(page, 'S1').getByRole('link').click();
  const history = page.getByRole('region', { name: 'History', exact: true });
  const weighing = rowOf(history, 'Weighed: 95 g');
  await expectText(history, /hook.*−20 g.*75 g.*Weighed.*−905 g.*95 g.*Loaded.*Starting weight.*1000 g/s);

  await button(weighing, 'Undo').click();
  await toastOf(page, 'You undid').waitFor();
  await expectText(rowOf(history, 'hook'), '−20 g', '980 g');
  await expectText(weighing.locator('s'), 'Weighed: 95 g');
  expect(await gramsOn('S1')).toBe(980);

  await button(weighing, 'Restore').click();
  await expectText(rowOf(history, 'hook'), '75 g');

  await button(rowOf(history, 'hook'), 'Move to spool…').click();
  const dialog = dialogOf(page, 'hook.gcode');
  await fill(dialog, { Spool: 'OLD' });
  await expectText(dialog, 'OLD');
  await submit(dialog, 'Save');
  await rowOf(history, 'hook').waitFor({ state: 'detached' });
  expect(await gramsOn('S1')).toBe(95);
});

it('dates back a spool change that was recorded three prints late, and undoes that', async () => {
  const page = await fixture().ui.open(1);
  const history = (await openPanel(page, 'B')).getByRole('region', { name: 'History', exact: true });
  const oldGrams = await gramsOn('OLD');

  await button(rowOf(history, /Loaded.*NEW/), 'Date back').click();
  await expect.poll(() => page.getByRole('menuitem').count()).toBe(4);
  await page.getByRole('menuitem', { name: /^Since lid/ }).click();
  await expectText(history, /clip.*NEW.*knob.*NEW.*lid.*NEW.*Loaded.*dated back.*Unloaded.*base.*OLD/s);
  expect(await history.evaluate((section) => section.contains(document.activeElement))).toBe(true);
  expect([await gramsOn('OLD'), await gramsOn('NEW')]).toEqual([oldGrams + 60, 940]);

  await toastOf(page, '3 prints moved to spool').getByRole('button', { name: /^Undo/ }).click();
  await expectText(history, /Loaded.*NEW.*Unloaded.*clip.*OLD/s);
  expect([await gramsOn('OLD'), await gramsOn('NEW')]).toEqual([oldGrams, 1_000]);
});

it("leads from a printer to its spool, and says why an overdrawn one's rows end below 0 g", async () => {
  const corrected = await fetchAsOwner(`${fixture().shop.url(1)}/api/v2/prints/P-0006/correct`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': 'overdraw' },
    body: JSON.stringify({ usage: [{ usedMg: 1_050_000 }] }),
  });
  expect(corrected.status).toBe(200);
  const page = await fixture().ui.open(1);
  await (await openPanel(page, 'C')).getByRole('link', { name: '0 g', exact: true }).click();
  await expectText(page.getByRole('main'), /0 g left.*More was used than this spool held.*-50 g/s);
});

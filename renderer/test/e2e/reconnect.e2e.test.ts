/** A browser tab outlives its workstation. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, waitForDetached, noticeOf, printerOf, expectText, valuesOf } from '../support/pages.ts';
import {
  countPrinters,
  fillPrinterForm,
  PRINTER_LABELS,
  printerFields,
  retryUntilAccepted,
} from '../support/printer-form.ts';

const fixture = setupE2e(
  [{ type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S', note: '' }],
  { workstations: 3 },
);

beforeEach(async () => {
  await fixture().shop.waitForLeader();
});
afterEach(async () => {
  await fixture().shop.startAll();
});

describe("when the page's own workstation is killed", () => {
  it('shows a banner, keeps the records and reconnects', async () => {
    const { shop, ui } = fixture();
    const page = await ui.open(2);
    await shop.kill(2);
    await expectText(noticeOf(page), /^Read-only: PrintRaft is not responding on this computer/);
    await page.getByRole('link', { name: 'Shop health: Not connected' }).waitFor();
    await expectText(printerOf(page, 'MK4S-1'), /Prusa MK4S/);
    await shop.start(2);
    await waitForDetached(noticeOf(page));
    await page.getByRole('link', { name: 'Shop health: Healthy' }).waitFor();
  });

  it('holds a submitted form and applies it once after reconnecting', async () => {
    const { shop } = fixture();
    const dialog = await fillPrinterForm(fixture(), 3, 'own workstation');
    await shop.kill(3);
    await expectText(noticeOf(dialog.page()), /is not responding/);
    expect(await valuesOf(dialog, PRINTER_LABELS)).toEqual(printerFields('own workstation'));
    await button(dialog, 'Add printer').click();
    await shop.start(3);
    await retryUntilAccepted(dialog);
    expect(await countPrinters(shop, 'own workstation')).toEqual([1, 1, 1]);
  });
});

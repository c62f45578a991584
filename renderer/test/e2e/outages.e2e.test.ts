import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { until } from '#electron/test/support/until.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { findHiddenFormMessages } from '../support/layout.ts';
import {
  button,
  dialogOf,
  fieldOf,
  fill,
  waitForDetached,
  noticeOf,
  openByButton,
  printerOf,
  expectText,
  submitButton,
  submit,
  valuesOf,
} from '../support/pages.ts';
import {
  countPrinters,
  fillPrinterForm,
  PRINTER_LABELS,
  printerFields,
  submitUntilAccepted,
} from '../support/printer-form.ts';

const fixture = setupE2e(
  [{ type: 'printer.create', id: 'MK4S-1', maker: 'Prusa', model: 'MK4S', note: '' }],
  { workstations: 3 },
);

/** Too short to fit a form with an error message. */
const SMALL = { width: 390, height: 480 };
const others = (number: number) => fixture().shop.numbers.filter((other) => other !== number);

beforeEach(async () => {
  await fixture().shop.waitForLeader();
});
afterEach(async () => {
  for (const number of fixture().shop.numbers) {
    if (fixture().shop.isRunning(number)) fixture().shop.signal(number, 'SIGCONT');
  }
  await fixture().shop.startAll();
});

describe('leader failure', () => {
  it('keeps a filled form and submits it to the new leader', async () => {
    const { shop } = fixture();
    const leader = await shop.waitForLeader();
    const dialog = await fillPrinterForm(fixture(), others(leader)[0]!, 'kept');
    await shop.kill(leader);
    await shop.waitForLeader();
    expect(await valuesOf(dialog, PRINTER_LABELS)).toEqual(printerFields('kept'));
    await submit(dialog, 'Add printer');
    await printerOf(dialog.page(), 'kept').waitFor();
    await shop.start(leader);
    expect(await countPrinters(shop, 'kept')).toEqual([1, 1, 1]);
  });

  it('applies an in-flight command exactly once', async () => {
    const { shop } = fixture();
    const leader = await shop.waitForLeader();
    const dialog = await fillPrinterForm(fixture(), others(leader)[1]!, 'moment');
    const killed = shop.kill(leader);
    await submitUntilAccepted(dialog);
    await killed;
    await shop.start(leader);
    expect(await countPrinters(shop, 'moment')).toEqual([1, 1, 1]);
  });
});

describe('quorum loss', () => {
  it('shows records read-only, names the missing workstations, keeps form input and recovers', async () => {
    const { shop, ui } = fixture();
    const page = await ui.open(1);
    await Promise.all([shop.kill(2), shop.kill(3)]);
    await expectText(noticeOf(page), /^Read-only: waiting for Workstation 2 or Workstation 3\./);
    await page.getByRole('link', { name: 'Shop health: Read-only' }).waitFor();
    await expectText(printerOf(page, 'MK4S-1'), /Prusa MK4S/);

    // A leader takes a moment to notice that it has lost quorum.
    await until('there is no leader', async () => (await shop.leader()) === null);
    await page.setViewportSize(SMALL);
    const dialog = await openByButton(page, 'Add printer', 'Add printer');
    await fill(dialog, printerFields('majority'));
    await button(dialog, 'Add printer').click();
    await expectText(dialog.getByRole('alert'), /Not saved: the shop cannot save changes right now/);
    await expect.poll(() => page.evaluate(findHiddenFormMessages)).toEqual([]);
    expect(await valuesOf(dialog, PRINTER_LABELS)).toEqual(printerFields('majority'));

    await shop.start(2);
    await waitForDetached(noticeOf(page));
    await submit(dialog, 'Add printer');
    await shop.start(3);
    expect(await countPrinters(shop, 'majority')).toEqual([1, 1, 1]);
  });
});

describe('page reload', () => {
  it('restores a filled form', async () => {
    const { shop } = fixture();
    const dialog = await fillPrinterForm(fixture(), 1, 'reloaded');
    const page = dialog.page();
    await page.reload();
    const restored = dialogOf(page, 'Add printer');
    await restored.waitFor();
    expect(await valuesOf(restored, PRINTER_LABELS)).toEqual(printerFields('reloaded'));
    await submit(restored, 'Add printer');
    expect(await countPrinters(shop, 'reloaded')).toEqual([1, 1, 1]);
  });

  it('retries an in-flight command without applying it twice', async () => {
    const { shop } = fixture();
    const dialog = await fillPrinterForm(fixture(), 1, 'under way');
    const page = dialog.page();
    // Pause the other nodes so the command stays in flight.
    for (const number of others(1)) shop.signal(number, 'SIGSTOP');
    await button(dialog, 'Add printer').click();
    await expect.poll(() => submitButton(dialog).getAttribute('aria-busy')).toBe('true');
    await page.reload();
    const restored = dialogOf(page, 'Add printer');
    await restored.waitFor();
    await expectText(restored.getByRole('alert'), /change could not be confirmed/);
    expect(await fieldOf(restored, 'Model').inputValue()).toBe('under way');
    for (const number of others(1)) shop.signal(number, 'SIGCONT');
    await shop.waitForLeader();
    await submitUntilAccepted(restored);
    expect(await countPrinters(shop, 'under way')).toEqual([1, 1, 1]);
  });
});

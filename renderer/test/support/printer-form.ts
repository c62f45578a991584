/** Helpers for submitting the Add printer form during outages. */
import type { Locator } from 'playwright-core';
import type { ShopProcesses } from '#electron/test/support/shop-processes.ts';
import { until } from '#electron/test/support/until.ts';
import type { E2eContext } from './e2e-fixture.ts';
import { fill, openByButton, submitButton } from './pages.ts';
import { fetchList } from './rest-records.ts';

export const PRINTER_LABELS = ['Manufacturer', 'Model', 'Note'];
/** The shop assigns the id, so a command applied twice would create two printers. */
export const printerFields = (model: string) => ({ Manufacturer: 'Prusa', Model: model, Note: 'New' });

/** Opens and fills the form on the given workstation. */
export async function fillPrinterForm({ ui }: E2eContext, number: number, model: string): Promise<Locator> {
  const page = await ui.open(number);
  const dialog = await openByButton(page, 'Add printer', 'Add printer');
  await fill(dialog, printerFields(model));
  return dialog;
}

/** Returns the number of printers of this model on each workstation. */
export async function countPrinters(shop: ShopProcesses, model: string): Promise<readonly number[]> {
  await shop.waitForLeader();
  const lists = await Promise.all(shop.numbers.map((number) => fetchList(shop, number, 'printers')));
  return lists.map((list) => list.filter((printer) => JSON.stringify(printer).includes(`"${model}"`)).length);
}

/** Submits the form and retries until it is accepted. */
export async function submitUntilAccepted(dialog: Locator): Promise<void> {
  await submitButton(dialog).click();
  await retryUntilAccepted(dialog);
}

/** Waits for a submitted form to be accepted, resubmitting whenever it shows an error. */
export async function retryUntilAccepted(dialog: Locator): Promise<void> {
  const send = submitButton(dialog);
  await until(
    'the form is accepted',
    async () => {
      // Read presence and text in one call, because the dialog could close between two.
      const [alertText] = await dialog.getByRole('alert').allInnerTexts();
      if (alertText === undefined) return true;
      const busy = await send.getAttribute('aria-busy', { timeout: 500 }).catch(() => null);
      if (busy !== 'false' || alertText === '') return false;
      await send.click({ timeout: 500 }).catch(() => undefined);
      return false;
    },
    30_000,
  );
}

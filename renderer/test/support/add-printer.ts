import type { Page } from 'playwright-core';
import { button, dialogOf, fill, goTo, printerOf, submit } from './pages.ts';

/** Adds a printer by its form. A `connected` one has a key, and an address at which nothing answers. */
export async function addPrinter(page: Page, id: string, { connected = false } = {}): Promise<void> {
  await goTo(page, 'Printers');
  await button(page, 'Add printer').first().click();
  const dialog = dialogOf(page, 'Add printer');
  if (connected) {
    await fill(dialog, {
      Brand: 'bambu',
      Address: '127.0.0.1:1',
      'Access code': '12345678',
      'Serial number': id,
    });
  }
  await fill(dialog, { Manufacturer: 'Bambu Lab', Model: 'A1', ID: id });
  if (connected) await button(dialog, 'Add printer').click();
  await submit(dialog, connected ? 'Add it anyway' : 'Add printer');
  await printerOf(page, id).waitFor();
}

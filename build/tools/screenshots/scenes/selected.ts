import type { PageDriver } from '../page-driver.ts';

/** Switches to the spool list and selects the first three rows. */
export async function selectSpools({ press, page }: PageDriver): Promise<void> {
  await press('All spools');
  const boxes = page.locator('.spool-table tbody').getByRole('checkbox');
  for (const n of [0, 1, 2]) await boxes.nth(n).check();
}

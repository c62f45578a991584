/** The list of orders: sorting it, and its layout as the window narrows. */
import { expect, it } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { setupE2e } from '../support/e2e-fixture.ts';

const fixture = setupE2e(
  Object.entries({ Cleo: 200, Ada: 300, Bob: 100 }).map(([customer, priceCents]): CommandInput => ({
    type: 'order.create',
    customer,
    lines: [{ sku: 'kit', quantity: 1, priceCents }],
  })),
);

async function openOrders() {
  const page = await fixture().ui.open(1);
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.evaluate(() => (location.hash = '#/orders'));
  const table = page.getByRole('table', { name: 'Orders' });
  await table.waitFor();
  return { page, table, header: (name: string) => table.getByRole('columnheader', { name }) };
}

it('sorts by a column, and returns to the usual order', async () => {
  const { table, header } = await openOrders();
  const customers = () => table.getByRole('link').allInnerTexts();
  expect(await customers()).toEqual(['Cleo', 'Ada', 'Bob']);
  await header('Income').getByRole('button').press('Enter');
  await expect.poll(customers).toEqual(['Bob', 'Cleo', 'Ada']);
  await header('Income').getByRole('button').press('Enter');
  await expect.poll(customers).toEqual(['Ada', 'Cleo', 'Bob']);
  expect(await header('Income').getAttribute('aria-sort')).toBe('descending');
  await header('Status').getByRole('button').click();
  await expect.poll(customers).toEqual(['Cleo', 'Ada', 'Bob']);
});

it('drops the least important columns first, and then stacks each row', async () => {
  const { page, table, header } = await openOrders();
  const layoutAt = async (width: number) => {
    await page.setViewportSize({ width, height: 768 });
    const name = await table.getByRole('rowheader').first().boundingBox();
    const state = await table.getByRole('cell', { name: 'Open' }).first().boundingBox();
    return { hasProfit: await header('Profit').isVisible(), isStacked: name?.x === state?.x };
  };
  expect(await layoutAt(1366)).toEqual({ hasProfit: true, isStacked: false });
  expect(await layoutAt(1100)).toEqual({ hasProfit: false, isStacked: false });
  expect(await layoutAt(390)).toEqual({ hasProfit: false, isStacked: true });
});

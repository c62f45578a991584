/** Packing many orders at once. */
import { expect, it } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { setupE2e } from '../support/e2e-fixture.ts';
import { button, expectText, goTo, openByButton, toastOf } from '../support/pages.ts';

const ORDERS = 25;
const NO_PLATE = { fileId: null, plateIndex: null, material: null, colour: null };

const fixture = setupE2e([
  {
    type: 'part.import',
    id: 'box',
    name: 'Box',
    plates: [],
    stock: [{ material: 'PLA', colours: [], quantity: 99 }],
    createdAt: 0,
  },
  { type: 'part.create', id: 'carton', name: 'Carton', bought: { stock: 30 } },
  {
    type: 'product.import',
    id: 'PD',
    sku: 'BOX',
    name: 'Parts box',
    parts: [{ ...NO_PLATE, part: 'box', quantity: 1 }],
    boughtParts: [{ part: 'carton', quantity: 1 }],
    createdAt: 0,
  },
  ...Array.from({ length: ORDERS }, (_, n): CommandInput => ({
    type: 'order.create',
    customer: `<b>${n}</b>`,
    lines: [{ sku: 'BOX', quantity: 1 }],
  })),
]);

it('picks, slips and ships 25 orders in three clicks, and undoes that', async () => {
  const page = await fixture().ui.open(1);
  await page.evaluate(() => (window.print = () => document.body.setAttribute('data-printed', '')));
  await goTo(page, 'Orders');

  const dialog = await openByButton(page, 'Pack 25 orders', 'Pack orders');
  await expectText(dialog, '<b>7</b>', /Parts box[^]*25 orders\s+25/, /Carton\s+Bought part\s+25/);
  await button(dialog, 'Print list and 25 slips').click();
  await page.locator('body[data-printed]').waitFor();
  for (const format of ['A4', 'Letter'])
    expect((await page.pdf({ format })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(
      1 + ORDERS,
    );
  await button(dialog, 'Mark 25 as shipped').click();

  await expectText(page.getByRole('main'), '0 open, 0 ready');
  await toastOf(page, '25 orders').getByRole('button', { name: /^Undo/ }).click();
  await expectText(page.getByRole('main'), '0 open, 25 ready');
});

it('keeps its ticks through a reload on a phone, and ships only the ticked orders', async () => {
  const page = await fixture().ui.open(1);
  await page.evaluate(() => (window.print = () => undefined));
  await goTo(page, 'Orders');
  await page.setViewportSize({ width: 390, height: 844 });
  const dialog = await openByButton(page, 'Pack 25 orders', 'Pack orders');
  const left = dialog.getByRole('checkbox', { name: /^<b>7<\/b>/ });
  const picked = dialog.getByRole('checkbox', { name: 'Picked Carton' });
  await left.uncheck();
  await picked.check();
  await button(dialog, 'Print list and 24 slips').click();

  await page.reload();
  await expectText(dialog, '24 of 25 selected');
  expect([await left.isChecked(), await picked.isChecked()]).toEqual([false, true]);
  await button(dialog, 'Mark 24 as shipped').click();
  await expectText(page.getByRole('main'), '0 open, 1 ready');
});

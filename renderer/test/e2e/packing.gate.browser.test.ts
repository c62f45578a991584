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
    printed: 0,
    printCost: { millicents: 0, gaps: 0 },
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

it('picks, slips and delivers 25 orders in three clicks, and undoes that', async () => {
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
  await button(dialog, 'Mark 25 as delivered').click();

  await expectText(page.getByRole('main'), '0 open, 0 ready');
  await toastOf(page, '25 orders').getByRole('button', { name: /^Undo/ }).click();
  await expectText(page.getByRole('main'), '0 open, 25 ready');
});

/** The orders here have one more field than the real ones, to show that a new field needs no code for CSV. */
import { expect, it, vi } from 'vitest';
import type { FieldMap } from '../../domain/fields.ts';
import { orderFields } from '../../domain/orders/schema.ts';
import { drain } from '../../domain/steps.ts';
import { order, OrderShop, product } from '../../domain/testing/orders.ts';
import { planFileSteps } from '../import-file.ts';
import { writeOrders } from './export.ts';

vi.mock('../../domain/orders/schema.ts', async (importOriginal) => {
  const original = await importOriginal<Readonly<{ orderFields: FieldMap }>>();
  const { input } = await import('../../domain/fields.ts');
  const { line } = await import('../../domain/text.ts');
  const carrier = input(line(40).default(''), { csv: ['Carrier'] });
  return { ...original, orderFields: { ...original.orderFields, carrier } };
});

/** `externalId`, `lines`, `work` and `items` are in other columns. */
const WITHOUT_OWN_COLUMN = [
  'externalId',
  'storeRef',
  'priority',
  'currency',
  'taxPercent',
  'leadDays',
  'expiresAt',
  'terms',
  'needsCheck',
  'lines',
  'work',
  'attachments',
  'acceptedQuote',
  'items',
  'rejects',
  'shipments',
  'returns',
  'refunds',
  'source',
  'submittedBy',
  'needsApproval',
  'readyAt',
  'cancelledAt',
  'declineReason',
];

const newShop = () => new OrderShop().do(product());
const exportOf = (shop: OrderShop) => [...writeOrders(shop)].slice(1).join('').trimEnd().split('\r\n');

it('has a column for every field of an order', () => {
  const headers = exportOf(newShop())[0]?.split(',') ?? [];
  const fields: FieldMap = orderFields;
  const missing = Object.keys(fields).filter((name) => !headers.includes(fields[name]?.csv?.[0] ?? name));
  expect(missing).toEqual(WITHOUT_OWN_COLUMN);
});

it('keeps the order of the columns, and adds new fields at the end', () => {
  const shop = newShop().do(
    order('A', [{ sku: 'NEW', quantity: 2 }], { dueAt: Date.UTC(2031, 2, 18), note: 'Gift' }),
  );
  const [header, row] = exportOf(shop);
  expect(header).toMatch(
    /^Order,Order ID,Customer,Status,Created \(UTC\),Due \(UTC\),Delivered \(UTC\),SKU,.*,Incomplete,Note,Set-up fee,Discount,Refunded,Store fees,Line discount,Shipping charged,Carrier$/,
  );
  expect(row).toMatch(/^A,A,Ada,open,\d{4}-[^,]+,2031-03-18[^,]*,,NEW,.*,Gift,/);
});

it('imports a new field from any row of an order, and exports it in all of them', () => {
  const shop = newShop();
  const csv = 'Order,SKU,Quantity,Carrier\n7,A,1,\n7,B,1,DHL\n';
  const { commands } = drain(planFileSteps('orders', csv, shop));
  shop.do({ type: 'batch', commands });
  expect(exportOf(shop).map((row) => row.split(',').at(-1))).toEqual(['Carrier', 'DHL', 'DHL']);
});

it.each(['Colour', 'Color', 'Farbe'])(
  'imports the colour of a line from the column %s, and exports it',
  (header) => {
    const shop = newShop();
    const csv = `Order,Name,SKU,Quantity,${header}\n7,Ada,LID,1,Red\n7,Ada,LID,2,\n`;
    shop.do(...drain(planFileSteps('orders', csv, shop)).commands);
    expect(shop.order('O-0001').items).toMatchObject([{ colour: 'Red' }, { colour: '#000000' }]);
    expect(exportOf(shop).join()).toMatch(/,Item,Colour,Quantity,.*,Lid,Red,1,.*,Lid,,2,/);
  },
);

it('adds the work to the set-up fee, so that the file has the whole price', () => {
  const fields = { setupCents: 500, work: [{ name: 'Design', priceCents: 4_500 }] };
  const [headers = [], row = []] = exportOf(
    newShop().do(order('O', [{ sku: 'LID', quantity: 1 }], fields)),
  ).map((line) => line.split(','));
  expect(['Set-up fee', 'Order price'].map((header) => Number(row[headers.indexOf(header)]))).toEqual([
    50, 55,
  ]);
});

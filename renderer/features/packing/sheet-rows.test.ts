import { expect, it } from 'vitest';
import { type ParcelRow, pickList, rowsOf, rowsOfShipment } from '#shared/domain/orders/pick-list.ts';
import { BOX, LID, order, OrderShop, product } from '#shared/domain/testing/orders.ts';
import { sheetRowsOf } from './sheet-rows.ts';

const printed = (rows: readonly ParcelRow[]) =>
  rows
    .flatMap(sheetRowsOf)
    .map(({ line, items }) => [
      `${line.quantity} ${line.name}`,
      ...items.map(({ wanted, name }) => `${wanted} ${name}`),
      ...(line.boughtParts ?? []).map(({ part, quantity }) => `${quantity * line.quantity} ${part}`),
    ]);

it('lists only what each parcel holds, before and after it has left', () => {
  const parts = [BOX, LID].map((fileId) => ({ fileId, quantity: 1 }));
  const shop = new OrderShop().do(
    { type: 'part.create', id: 'magnet', name: 'Magnet', bought: { stock: 99 } },
    product({ name: 'Kit', parts, boughtParts: [{ part: 'magnet', quantity: 4 }] }),
    ...['PT-0001', 'PT-0002'].map((id) => ({ type: 'part.count', id, stock: 9 }) as const),
    order('A', [{ sku: 'LID', quantity: 5 }]),
    { type: 'order.ship', id: 'A', lines: [{ line: 1, units: 2 }] },
    { type: 'order.return', id: 'A', items: [{ item: 1, parts: 1 }], replace: true },
  );
  const second = [
    ['3 Kit', '3 box', '3 lid', '12 magnet'],
    ['1 lid', '1 lid'],
  ];
  expect(printed(rowsOf(shop.orders.get('A')!))).toEqual(second);

  const sent = shop.do({ type: 'order.deliver', id: 'A' }).orders.get('A')!;
  expect(sent.shipments.map((shipment) => printed(rowsOfShipment(sent, shipment)))).toEqual([
    [['2 Kit', '2 box', '2 lid', '8 magnet']],
    second,
  ]);
});

it("has one row for red lids, whether a store's option or the form's colour asked for them", () => {
  const options = [{ name: 'Colour', kind: 'colour', values: [{ value: 'Red' }, { value: 'Blue' }] }];
  const lids = (id: string, fields: object) => order(id, [{ sku: 'LID', quantity: 1, ...fields }]);
  const shop = new OrderShop().do(
    product({ options }),
    ...['Red', 'Blue'].map((colour) => ({ type: 'part.count', id: 'PT-0001', stock: 5, colour }) as const),
    lids('A', { values: [{ option: 'Colour', value: 'Red' }] }),
    lids('B', { colour: 'Red' }),
    lids('C', { colour: 'Blue' }),
  );
  const { rows } = pickList(shop, [...shop.orders.values()]);
  expect(rows.flatMap(sheetRowsOf).map(({ line, items }) => [line.quantity, items[0]?.colour])).toEqual([
    [2, 'Red'],
    [1, 'Blue'],
  ]);
});

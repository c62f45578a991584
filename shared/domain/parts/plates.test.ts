import { expect, it } from 'vitest';
import { fileId } from '../testing/files.ts';
import { colouredFile, order, OrderShop } from '../testing/orders.ts';
import { defaultPlate } from './plates.ts';

it("prefers a plate with as many colours as an order's item has fixed, even to the one that it names", () => {
  const shop = new OrderShop().do(
    colouredFile('plain', '#000000'),
    colouredFile('lettered', '#000000', '#ffffff'),
    order('O', [{ fileId: fileId('plain'), quantity: 1 }]),
    { type: 'part.merge', id: 'PT-0003', parts: ['PT-0004'] },
  );
  const item = { ...shop.order('O').items[0], fileId: fileId('lettered'), plateIndex: 1 };
  expect(defaultPlate(shop, item)?.fileId).toBe(fileId('plain'));
});

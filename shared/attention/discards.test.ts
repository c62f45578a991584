import { expect, it } from 'vitest';
import type { Part } from '../domain/model.ts';
import { clearPlate, connect, reportsOf } from '../domain/testing/connected.ts';
import { fileId } from '../domain/testing/files.ts';
import { LID, order, OrderShop, product } from '../domain/testing/orders.ts';
import { plateFile } from '../domain/testing/parts.ts';
import { ENGLISH } from '../i18n/translator.ts';
import { attentionItems } from './items.ts';
import { formatItem } from './messages.ts';
import { oldPartsIn } from './versions.ts';

const rowsOf = (shop: OrderShop, ...kinds: string[]) =>
  attentionItems({ shop, statuses: new Map(), health: null, now: 0 })
    .filter(({ kind }) => kinds.includes(kind))
    .map((item) => formatItem(ENGLISH, item).detail);

const revise = (oldPartsGood: boolean) => ({
  type: 'part.revise' as const,
  id: 'PT-0001',
  plates: [{ fileId: fileId('fixed') }],
  oldPartsGood,
});

const lidShop = () => new OrderShop().do(plateFile('fixed', { quantity: 4 }), product());
const printing = () =>
  lidShop()
    .do(order('O', [{ sku: 'LID', quantity: 3 }]))
    .start('J-0001');
const FINISH = { type: 'job.finish', id: 'J-0001' } as const;

it('offers to stop a print of a condemned version, and otherwise says to discard its parts', () => {
  const shop = printing().do(revise(false));
  expect(rowsOf(shop, 'oldVersion')).toEqual(['If it finishes, its 4 parts are scrap.']);
  expect(rowsOf(shop.do(FINISH), 'oldVersion', 'plate')).toEqual(['Discard 4']);
  expect([shop.clear().stock(), shop.stock('PT-0003'), shop.order('O').good]).toEqual([0, 0, 0]);
});

it.each([
  ['its parts are still good', (shop: OrderShop) => shop.do(revise(true))],
  ['the new version is undone', (shop: OrderShop) => shop.do(revise(false)).undo()],
])('lets the print go on if %s', (_, change) => {
  const shop = change(printing());
  expect(rowsOf(shop, 'oldVersion')).toEqual([]);
  expect(rowsOf(shop.do(FINISH), 'plate')).toEqual(['3 for Ada (O) and 1 to stock']);
});

it('offers to stop an old version that prints for no order', () => {
  const shop = lidShop().do({ type: 'job.create', fileId: LID }).start('J-0001').do(revise(false));
  expect(rowsOf(shop, 'oldVersion')).toEqual(['The part has a new version.']);
});

it('stops such a print on a connected printer, and then asks no more', () => {
  const shop = lidShop().do({ type: 'spool.move', id: 'S1', printer: 'P1', slot: 1 }, connect('P1'));
  shop.do(clearPlate(shop, 'P1'), { type: 'job.create', fileId: LID });
  shop.do({ type: 'job.start', id: 'J-0001', printer: 'P1' });
  shop.do(reportsOf(shop, 'P1').advance('starting'));
  shop.do(revise(false));
  const items = attentionItems({ shop, statuses: new Map(), health: null, now: shop.now });
  expect(items.find(({ kind }) => kind === 'oldVersion')).toMatchObject({ action: 'stop' });
  expect(rowsOf(shop.do({ type: 'job.stop', id: 'J-0001' }), 'oldVersion')).toEqual([]);
  shop.do(reportsOf(shop, 'P1').end('cancelled'));
  expect(shop.openJobs()).toMatchObject([{ status: 'Queued', fileId: fileId('fixed') }]);
});

it('counts the old parts of an order that has been shipped in part, or reopened by a return', () => {
  const shop = lidShop().do(
    { type: 'part.count', id: 'PT-0001', stock: 10 },
    order('O', [{ sku: 'LID', quantity: 6 }]),
    { type: 'order.ship', id: 'O', lines: [{ line: 1, units: 4 }] },
  );
  const oldParts = () => oldPartsIn(shop)(shop.parts.get('PT-0001') as Part);
  expect(oldParts()).toBe(6);
  shop.do({ type: 'order.deliver', id: 'O' }, { type: 'order.reject', id: 'O', parts: 1, reason: 'Cracked' });
  expect(oldParts()).toBe(4);
});

/** A plate makes 4 of a personalised tag, of which 1 was ordered. */
function tagShop() {
  const shop = new OrderShop().do(
    plateFile('emma', { quantity: 4 }),
    product({ options: [{ name: 'Name', kind: 'text' }] }),
    order('O', [{ sku: 'LID', quantity: 1, values: [{ option: 'Name', value: 'Emma' }] }]),
    { type: 'order.fill', id: 'O', line: 1, fileId: fileId('emma') },
  );
  return shop.start('J-0001');
}

it('says to discard the spares of a personalised plate', () => {
  const shop = tagShop().do(FINISH);
  expect(rowsOf(shop, 'plate')).toEqual(['1 for Ada (O) · Discard 3']);
  expect(shop.clear().order('O').good).toBe(1);
});

it('says to discard all of it once its order is cancelled, until that is undone', () => {
  const shop = tagShop().do(FINISH, { type: 'order.cancel', id: 'O' });
  expect(rowsOf(shop, 'plate')).toEqual(['Discard 4']);
  expect(rowsOf(shop.undo(), 'plate')).toEqual(['1 for Ada (O) · Discard 3']);
});

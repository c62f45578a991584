import { expect, it } from 'vitest';
import { countOf } from '#shared/domain/parts/stock.ts';
import { reportsOf } from '#shared/domain/testing/connected.ts';
import { automaticShop, dispatch } from '#shared/domain/testing/dispatch.ts';
import { file, fileId, plate } from '#shared/domain/testing/files.ts';
import { order } from '#shared/domain/testing/orders.ts';
import type { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { canPrintAgain, clearAfterEjection } from './alarm-answers.ts';
import { allOf } from './direct-start.ts';

const ID = 'P-0001';

/** P1 has finished a print for an order, and nobody has answered its alarm. */
function finishedWithAlarm(selfClearing: boolean) {
  const shop = automaticShop('P1').do(
    { type: 'printer.edit', id: 'P1', selfClearing, clears: 'plate', ejectSnippet: 'G1 Z50' },
    file('clip', { plates: [plate({ objectCount: 1, scan: { heightMm: 10, repeats: 1 } })] }),
    order('O', [{ fileId: fileId('clip'), quantity: 3 }]),
  );
  const report = () => reportsOf(shop, 'P1');
  shop.do(dispatch(shop, 'J-0001')).do(report().advance('starting')).do(report().advance('printing'));
  return shop
    .do({ type: 'print.alarm', print: ID, seenBy: 'detector', photoAt: null })
    .do(report().end('done'));
}

const clear = (shop: ShopFixture, id = ID) =>
  clearAfterEjection({ printer: shop.printer('P1'), print: undefined, status: undefined }, shop, id);

it('counts the ejected parts and frees the printer with one answer', () => {
  const shop = finishedWithAlarm(true);
  shop.do(allOf({ type: 'print.dismissAlarm', id: ID }, clear(shop)));
  expect(countOf(shop.orders.get('O')?.items[0]?.allocated ?? [])).toBe(1);
  expect(shop.try(dispatch(shop, 'J-0001')).ok).toBe(true);
});

it('confirms no plate that still has its parts, or that another print has used', () => {
  expect(clear(finishedWithAlarm(false))).toBeNull();
  expect(clear(finishedWithAlarm(true), 'P-0000')).toBeNull();
});

it('can print an open job again, but not a file that only the printer has', () => {
  const queued = finishedWithAlarm(false);
  const outside = automaticShop('P1');
  outside.do(reportsOf(outside, 'P1').run(true));
  expect([queued, outside].map((shop) => canPrintAgain(shop, shop.print(ID)))).toEqual([true, false]);
});

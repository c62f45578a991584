import { expect, it } from 'vitest';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { NEW_FILAMENT, newSpoolOf, resolveSpool } from './new-spool.ts';

const TEAL = { material: 'PETG', colour: 'Teal' };

function change(value: string) {
  const product = { material: 'PLA', colour: 'White' };
  const shop = new ShopFixture()
    .do({ type: 'printer.create', id: 'P', maker: 'Prusa', model: 'MK4S' })
    .do({ type: 'spool.create', filament: { product }, totalMg: 750_000, remainingMg: 0, priceCents: 1_900 })
    .do({ type: 'spool.move', id: 'S-0001', printer: 'P' });
  const { spool, add = expect.unreachable() } = resolveSpool(shop, value, 'S-0001', TEAL);
  shop.do({
    type: 'batch',
    commands: [add, { type: 'printer.changeSpool', id: 'P', from: 'S-0001', spool, retire: true }],
  });
  return shop;
}

it('adds and loads a full spool like the one that ran out', () => {
  expect(change(newSpoolOf('F-0001')).spools.get('S-0002')).toMatchObject({
    filament: 'F-0001',
    printer: 'P',
    totalMg: 750_000,
    remainingMg: 750_000,
    priceCents: 1_900,
  });
});

it('adds a filament that the shop does not have yet', () => {
  const { spools, filaments } = change(NEW_FILAMENT);
  expect(spools.get('S-0002')).toMatchObject({ printer: 'P', remainingMg: 1_000_000, priceCents: null });
  expect(filaments.get(spools.get('S-0002')?.filament)).toMatchObject(TEAL);
});

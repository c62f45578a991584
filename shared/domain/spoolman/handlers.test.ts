import { expect, it } from 'vitest';
import { job, ShopFixture, spool } from '../testing/shop-fixture.ts';

const G = 1_000;

it('keeps the numbers of generated and imported ids, and never gives one out twice', () => {
  const ids = ['S-SM-7', 'red', 'S-0007', 'S-0002', 'S-SM-2', 'S-3', 'S-0000', 'S-100001'];
  const shop = new ShopFixture().do(...ids.map((id) => spool(id)));
  expect(ids.map((id) => shop.spool(id).spoolman.id)).toEqual([
    7, 100_001, 100_002, 2, 100_003, 100_004, 100_005, 100_006,
  ]);
});

it('changes nothing about a spool if part of the update is refused', () => {
  const shop = new ShopFixture().do(spool('S1'), job('J1', { spool: 'S1' }));
  for (const change of [{ deleted: true }, { filament: 'F-0002' }] as const) {
    shop.do({ type: 'spoolman.addFilament', material: 'ABS', colour: 'Red' });
    expect(shop.refusal({ type: 'spoolman.updateSpool', id: 'S1', usedMg: G, ...change })).toMatchObject({
      code: 'inUse',
    });
  }
  expect(shop.refusal({ type: 'spoolman.updateFilament', id: 'F-0001', material: 'TPU' })).toMatchObject({
    code: 'inUse',
  });
  expect(shop.spool('S1').remainingMg).toBe(1_000 * G);
});

import { expect, it } from 'vitest';
import { OWNER } from '../access/permissions.ts';
import { familyOf } from '../filaments/materials.ts';
import { NO_MATERIAL } from '../filaments/schema.ts';
import { stockOf } from '../spools/stock.ts';
import { getSpoolState, isLowStock } from '../spools/warning.ts';
import { token } from '../testing/people.ts';
import { printer, ShopFixture, spool } from '../testing/shop-fixture.ts';

const G = 1_000;

it('counts no stock for a spool of unknown weight until it is weighed', () => {
  const shop = new ShopFixture().do(
    { type: 'spoolman.addFilament', material: 'PLA', colour: 'Red' },
    { type: 'spoolman.addSpool', filament: 'F-0001' },
    { type: 'spoolman.use', id: 'S-0001', mg: -500 * G },
  );
  const stock = () => [stockOf(shop)[0]?.remainingMg, getSpoolState(shop.spool('S-0001'))];
  expect(stock()).toEqual([0, 'unweighed']);
  expect(isLowStock(shop.spool('S-0001'))).toBe(false);
  shop.do({ type: 'spool.weigh', id: 'S-0001', remainingMg: 400 * G });
  expect(stock()).toEqual([400 * G, 'ok']);
});

it.each(['Red', 'Soft PLA', 'Woodfill', 'Support for PLA'])(
  'guesses no material from the name %s',
  (colour) => expect(familyOf({ material: NO_MATERIAL, colour })).toBe(NO_MATERIAL),
);

it("leaves a spool loaded when its printer's token names a location, and when that is renamed", () => {
  const shop = new ShopFixture().do(printer('P1'), spool('S1'), {
    ...token('Voron', 'spoolman'),
    printer: 'P1',
  });
  shop.do({ type: 'spool.move', id: 'S1', printer: 'P1' });
  shop.as({ kind: 'token', id: 'T-0001' }).do({ type: 'spoolman.updateSpool', id: 'S1', location: 'Gate 0' });
  shop.as(OWNER).do({ type: 'spoolman.renameLocation', from: 'Gate 0', to: 'Left' });
  expect(shop.spool('S1')).toMatchObject({ printer: 'P1', spoolman: { location: { name: 'Left' } } });
});

it('deletes a filament only once its archived spools are deleted', () => {
  const shop = new ShopFixture().do(spool('S1'), { type: 'spool.retire', id: 'S1' });
  const deletion = { type: 'spoolman.deleteFilament', id: 'F-0001' } as const;
  expect(shop.refusal(deletion)).toMatchObject({ code: 'inUse' });
  shop.do({ type: 'spoolman.updateSpool', id: 'S1', deleted: true }, deletion);
});

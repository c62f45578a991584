import { expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import { ShopFixture } from '../testing/shop-fixture.ts';
import { NO_MATERIAL } from './schema.ts';

const name = { maker: 'Contoso', material: 'ASA', colour: 'Basics' };
const spool = (traits: object): CommandInput => ({
  type: 'spool.create',
  filament: { product: { ...name, ...traits } },
  totalMg: 1_000,
  remainingMg: 1_000,
});

it('adds a spool to a filament of the same name only if nothing contradicts it', () => {
  const shop = new ShopFixture().do(
    spool({ hex: '#000000' }),
    spool({}),
    spool({ hex: '#ffffff' }),
    spool({ hex: '#ffffff', diameterUm: 2_850 }),
  );
  expect([...shop.spools.values()].map(({ filament }) => filament)).toEqual([
    'F-0001',
    'F-0001',
    'F-0002',
    'F-0003',
  ]);
  expect(shop.refusal({ type: 'filament.edit', id: 'F-0002', hex: '#000000' })).toEqual({
    code: 'duplicateProduct',
    params: { id: 'F-0001' },
  });
});

it('saves what a new spool adds to its filament, until that is undone', () => {
  const shop = new ShopFixture().do(spool({}), spool({ hex: '#000000' }));
  expect(shop.filaments.get('F-0001')).toMatchObject({ hex: '#000000', spools: 2 });
  shop.do({ type: 'activity.undo', id: '2' });
  expect(shop.filaments.get('F-0001')).toMatchObject({ hex: null, spools: 1, retired: false });
});

it('gives a filament without a material one, once', () => {
  const shop = new ShopFixture().do(spool({ material: NO_MATERIAL }));
  shop.do({ type: 'filament.edit', id: 'F-0001', material: 'petg' });
  expect(shop.filaments.get('F-0001')?.material).toBe('PETG');
  expect(shop.refusal({ type: 'filament.edit', id: 'F-0001', material: 'PETG' })).toBe('accepted');
  expect(shop.refusal({ type: 'filament.edit', id: 'F-0001', material: 'ABS' })).toEqual({
    code: 'materialFixed',
    params: { material: 'PETG' },
  });
});

import { expect, it } from 'vitest';
import { migrated, oldFile, on, partPlate } from '../testing/migrated.ts';
import { TO_FORMAT_13 } from './migration.ts';

const made = (quantity: number, ...names: string[]) => ({
  material: 'PLA',
  colours: names.map((colour) => ({ colour, hex: null })),
  quantity,
});

const cost = { millicents: 0, gaps: 0 };
const COUNTERS = {
  wanted: 3,
  fromStock: 1,
  printed: 0,
  spare: 0,
  coming: 2,
  printCost: cost,
  stockCost: cost,
};

/** A white sign with black lettering. */
function signShop(anyColour: boolean, stockKey = 'PLA/#000000/red') {
  const item = {
    part: 'sign',
    ...on('sign'),
    material: null,
    colour: null,
    held: [made(1, 'Black', 'White')],
  };
  const stock = [made(2, 'Black', 'Red'), made(1, 'Pink')];
  return migrated(TO_FORMAT_13, {
    settings: [{ id: 'shop', anyColour }],
    files: [oldFile('sign', 1, ['#ffffff', '#000000'])],
    parts: [{ id: 'sign', name: 'Sign', plates: [partPlate('sign')], stock }],
    orders: [{ id: 'O', lines: [], items: [{ ...item, ...COUNTERS }] }],
    jobs: [{ id: 'J', part: 'sign', stockKey }],
  });
}

it('fixes the colours of an open order, and puts the main colour of its parts and of stock first', () => {
  const shop = signShop(false);
  expect(shop.get('orders', 'O')?.['items']).toMatchObject([
    {
      material: 'PLA',
      colour: '#ffffff',
      colours: ['#ffffff', '#000000'],
      held: [made(1, 'White', 'Black')],
    },
  ]);
  expect(shop.get('parts', 'sign')?.['stock']).toEqual([made(2, 'Red', 'Black'), made(1, 'Pink')]);
  expect(shop.get('jobs', 'J')?.['stockKey']).toBe('PLA/red/#000000');
});

it.each([
  ['PLA/creme', 'PLA/cream'],
  ['PLA/red wine', 'PLA/wine'],
  ['PLA/blue petrol', 'PLA/teal'],
  ['PLA/grey light', 'PLA/grey light'],
  ['PLA/#ff0000', 'PLA/#ff0000'],
])('spells the stock job %s as %s', (before, after) => {
  expect(signShop(false, before).get('jobs', 'J')?.['stockKey']).toBe(after);
});

it('leaves the colours open in a shop that allows any', () => {
  expect(signShop(true).get('orders', 'O')?.['items']).toMatchObject([{ colours: [null, null] }]);
});

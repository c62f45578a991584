import { expect, it } from 'vitest';
import { file, fileId, plate } from '#shared/domain/testing/files.ts';
import { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { contentsOf, withoutShownColour } from './colours.ts';

const beige = { tool: 0, material: 'PLA', colourHex: '#f2d7a0', weightMg: 1_000, lengthMm: null };

/** What the customer gets of ten parts, if the order has four in `held`. */
function contents(colour: string | null, held?: string, material = 'PLA') {
  const shop = new ShopFixture().do(
    file('nut', { plates: [plate({ filaments: [{ ...beige, defaultColour: true }] })] }),
    {
      type: 'order.create',
      id: 'O',
      customer: 'Ada',
      lines: [{ fileId: fileId('nut'), quantity: 10, colour }],
    },
  );
  const item = shop.orders.get('O')!.items[0]!;
  const entries = held ? [{ material, colours: [{ colour: held, hex: null }], quantity: 4 }] : [];
  return contentsOf(shop, { ...item, allocated: entries }).map((entry) =>
    [entry.quantity, entry.material, entry.colours[0]?.colour ?? 'any'].filter(Boolean).join(' '),
  );
}

it("does not take a slicer's default for a colour", () => {
  expect(contents(null)).toEqual(['10 any']);
  expect(contents(null, 'Grey')).toEqual(['6 any', '4 Grey']);
});

it('keeps the name that the customer used for a colour that suits it', () => {
  expect(contents('Black', 'Jet Black')).toEqual(['10 Black']);
});

it('names an accepted substitute', () => {
  expect(contents('Black', 'Pink')).toEqual(['6 Black', '4 Pink']);
  expect(contents('Black', 'Black', 'PETG')).toEqual(['6 Black', '4 PETG Black']);
});

it.each<[option: string, value: string, shown: string[], isKept: boolean]>([
  ['Color', 'White', ['White', 'White'], false],
  ['Farbe', 'Weiß', ['Jade White'], false],
  ['', 'White', ['#ffffff'], false],
  ['Color', 'Snow', ['White'], true],
  ['Color', 'White', ['Black'], true],
  ['Color', 'White', ['White', 'Black'], true],
  ['Ribbon', 'White', ['White'], true],
  ['Color', 'White', [], true],
])('shows "%s: %s" beside %j: %s', (option, value, shown, isKept) => {
  expect(withoutShownColour([{ option, value }], shown)).toEqual(isKept ? [{ option, value }] : []);
});

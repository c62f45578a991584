import { expect, it } from 'vitest';
import { order, OrderShop, product } from '#shared/domain/testing/orders.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { formatBriefObstacle, formatContents } from './format-order.ts';

function contentsOf(...lines: readonly object[]) {
  const ordered = lines.map((line) => ({ sku: 'LID', quantity: 1, ...line }));
  const shop = new OrderShop().do(product({ name: 'Wall hook' }), order('A', ordered));
  return formatContents(ENGLISH, shop, { lines: shop.order('A').lines.map(({ line }) => line) });
}

it('names a product and its colour once, whatever the store calls it', () => {
  expect(contentsOf({ name: 'Wall hook - Blue', colour: 'Blue' })).toBe('Wall hook (Blue)');
});

it("follows a product's name with the buyer's text", () => {
  expect(contentsOf({ values: [{ option: 'Personalization', value: 'Emma' }] })).toBe('Wall hook: Emma');
});

it('names an unknown listing by the start of its title', () => {
  const name = 'Flexi cat, Articulated fidget toy | Gift for cat lovers, desk pet';
  expect(contentsOf({ sku: '127.0.0.1:6220:77', name })).toBe('Flexi cat');
});

it('says less of each line as there are more', () => {
  const colours = ['Blue', 'Green', 'Orange'].map((colour) => ({ colour }));
  expect(contentsOf(...colours.slice(0, 2))).toBe('Wall hook (Blue), Wall hook (Green)');
  expect(contentsOf(...colours)).toBe('Wall hook');
  const long = { sku: 'DRAGON', name: 'Articulated dragon with folding wings and an egg' };
  expect(contentsOf({}, long)).toBe('Wall hook and 1 more');
  expect(contentsOf(long, {})).toBe('2 items');
});

it('sums up any number of shortages', () => {
  const blockers = ['Red', 'Blue'].map(
    (colour) => ({ code: 'shortfall', material: 'PLA', colour, shortMg: 5_000 }) as const,
  );
  expect(formatBriefObstacle(ENGLISH, { code: 'blocked', job: 'J', printer: null, blockers })).toBe(
    'Short of filament',
  );
});

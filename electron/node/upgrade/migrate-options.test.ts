import { expect, it } from 'vitest';
import { configure, optionContext } from '#shared/domain/catalogue/configure.ts';
import { type Product, skusOf } from '#shared/domain/catalogue/schema.ts';
import { minimumParts } from '#shared/domain/catalogue/stocked.ts';
import { termsOf } from '#shared/domain/catalogue/variants.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { parseOptions } from '#shared/domain/stores/values.ts';
import { load, migrate, oldRecord, snapshotRecords } from './testing/snapshot-records.ts';

const CHOICE = { fileId: null, plateIndex: null, material: null, colour: null };

function oldProduct(sku: string, part: string, aliases: string[], colours: Record<string, string> = {}) {
  const parts = [{ ...CHOICE, part, quantity: 1 }];
  const product = oldRecord('products', {
    id: sku,
    sku,
    name: sku,
    aliases,
    parts,
    createdAt: 1,
  });
  return {
    ...product,
    aliasColours: Object.entries(colours).map(([alias, colour]) => ({ sku: alias, colour })),
  };
}

const PRODUCTS = [
  oldProduct(
    'VASE',
    'small',
    ['VASE (Size:Small)', 'VASE (Colour:Sunset)', 'VASE (Ocean)', 'V-RED', 'OLD (2024)'],
    {
      'VASE (Colour:Sunset)': 'Orange',
      'VASE (Ocean)': 'Blue',
      'V-RED': 'Red',
    },
  ),
  oldProduct('VASE-L', 'large', ['VASE (Size:Large)', 'etsy:7 (Size:Large)']),
  oldProduct('HOOK', 'hook', ['etsy:7 (Size:Tiny)', 'HOOK (Wall:Brick,Screws:Yes)']),
];

it.each([
  ['VASE', '', 'small null'],
  ['VASE', 'Size:Small', 'small null'],
  ['VASE', 'Size:Large', 'large null'],
  ['VASE', 'Size:Large,Colour:Sunset', 'large Orange'],
  ['VASE', 'Ocean', 'small Blue'],
  ['V-RED', '', 'small Red'],
  ['OLD (2024)', '', 'small null'],
  ['VASE-L', '', 'large null'],
  ['etsy:7', 'Size:Large', 'large null'],
  ['etsy:7', 'Size:Tiny', 'hook null'],
  ['HOOK', 'Wall:Brick,Screws:Yes', 'hook null'],
  ['VASE', 'Size:Huge', ''],
])('still answers %s with %j', async (sku, values, expected) => {
  const { shop } = await load(await migrate(snapshotRecords({ products: PRODUCTS })));
  const made = [...shop.products.values()]
    .filter((product) => skusOf(product).includes(sku))
    .flatMap(
      (product) => configure(optionContext(shop), product, { sku, values: parseOptions(values) }).parts,
    );
  expect(made.map(({ part, colour }) => `${part} ${colour}`).join()).toBe(expected);
});

it('gives waiting lines their values, and the shop what its stores left out', async () => {
  const line = (id: number, sku: string, product: string | null = null) => ({
    ...CHOICE,
    id,
    sku,
    product,
    part: null,
    name: 'Vase',
    quantity: 1,
    priceCents: null,
  });
  const lines = [
    line(1, 'VASE (Size:Huge)'),
    line(2, 'VASE [personalised i18p5o]'),
    line(3, 'VASE (Size:Small)', 'VASE'),
  ];
  const order = (id: string) => ({
    ...oldRecord('orders', { id, customer: 'Ada', lines: [], createdAt: 1 }),
    lines,
  });
  const settings = {
    leadDays: 3,
    writeBack: false,
    language: 'en',
    ignoredSkus: ['GIFT (Amount:25)', 'VASE (Size:Digital)'],
  };
  const store = {
    id: 'S',
    kind: 'shopify',
    url: '',
    secretName: '',
    settings,
    connectedAt: 1,
    cursor: 1,
    earlier: null,
    chosen: null,
  };
  const tables = { products: PRODUCTS, orders: [order('A')], stores: [store] };
  const { shop } = await load(await migrate(snapshotRecords(tables, { orders: [order('B')] })));
  for (const migrated of [shop.orders.get('A'), shop.archive.orders.get('B')])
    expect(migrated?.lines).toMatchObject([
      { sku: 'VASE', values: [{ option: 'Size', value: 'Huge' }] },
      { sku: 'VASE', values: [{ value: '', isText: true }] },
      { sku: 'VASE (Size:Small)', values: [] },
    ]);
  expect(settingsOf(shop).ignoredSkus).toEqual(['GIFT']);
});

it("keeps a size at its own price and out of the product's minimum", async () => {
  const mug = { ...oldProduct('MUG', 'small', []), priceCents: 800, minimumStock: 3 };
  const large = { ...oldProduct('MUG-L', 'large', ['MUG (Size:Large)']), priceCents: 1_500 };
  const { shop } = await load(await migrate(snapshotRecords({ products: [mug, large] })));
  const migrated = shop.products.get('MUG') as Product;
  const { choices } = configure(optionContext(shop), migrated, {
    sku: 'MUG',
    values: parseOptions('Size:Large'),
  });
  expect(termsOf(migrated, choices).priceCents).toBe(1_500);
  expect(minimumParts(shop, migrated)).toMatchObject([{ part: 'small', quantity: 3 }]);
  expect(skusOf(shop.products.get('MUG-L') as Product)).toContain('MUG (Size:Large)');
});

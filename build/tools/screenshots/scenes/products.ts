/** The product list, the Stock page and their forms. */
import type { CommandInput } from '#shared/domain/commands.ts';
import type { SampleFiles } from '../library-shop.ts';
import { menu, press, type Scene } from './scene.ts';

const MAGNET = 'Magnet 6 × 3 mm';
const BOX = 'Parts box with lid';

/** Follows the sample orders. */
export const sampleProducts = ({ bracket, clips }: SampleFiles): CommandInput[] => [
  {
    type: 'part.create',
    id: 'M6',
    name: MAGNET,
    bought: { priceCents: 350, packSize: 100, stock: 12, reorderBelow: 50 },
  },
  { type: 'part.create', id: 'C1', name: 'Carton', bought: { priceCents: 80, stock: 3, onOrder: 25 } },
  {
    type: 'product.create',
    sku: 'SHELF-KIT-REINFORCED-PETG-BLACK',
    name: 'Shelf kit with four reinforced corner brackets and a dozen cable clips, black',
    priceCents: 129_900,
    minimumStock: 3,
    boughtParts: [{ part: 'M6', quantity: 4 }],
    colours: ['Black', 'Orange'],
    parts: [
      { fileId: bracket, quantity: 4 },
      { fileId: clips, quantity: 12, colour: 'Black' },
    ],
  },
  {
    type: 'product.create',
    id: 'OLD',
    sku: 'CLIP',
    name: 'Cable clip',
    parts: [{ fileId: clips, quantity: 1 }],
  },
  { type: 'product.retire', id: 'OLD' },
];

const LISTINGS = `Handle,Title,Option1 Name,Option1 Value,Option2 Name,Option2 Value,Variant SKU,Variant Price,Status
clips,Cable Clips,Color,Black,,,CC-BLK,4.00,active
clips,,,Orange,,,CC-ORA,4.50,
vase,Spiral Vase,Format,S,Color,White,SV-S,8.00,active
vase,,,XL,,Teal,SV-XL,15.50,
topper,Personalised Cake Topper,,,,,,9.00,active
bracket,Corner Bracket,,,,,CB,2.00,draft
`;

/** Opens the table of listings for a store's export of products. */
export const chooseListings =
  (csv: string): NonNullable<Scene['act']> =>
  async ({ page, press }) => {
    await press('From your store');
    const chooser = page.waitForEvent('filechooser');
    await press('Choose an export…');
    await (await chooser).setFiles({ name: 'products.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) });
    await page.locator('.listings table').waitFor();
  };

const onList = { stage: 'orders', screen: 'products' } as const;

const onStock = { stage: 'orders', screen: 'stock' } as const;

export const PRODUCTS: readonly Scene[] = [
  { name: 'products-list', ...onList },
  { name: 'stock-list', ...onStock },
  { name: 'stock-empty', stage: 'empty', screen: 'stock' },
  {
    name: 'products-options',
    ...onList,
    async act({ page, menu, press, item, field }) {
      await menu(BOX, 'Edit');
      await press('Add an option');
      await item('Size or version').click();
      await field('Value').first().fill('XL');
      await page.locator('.part-ticks input').first().check();
      await page.locator('.option-trial').scrollIntoViewIfNeeded();
    },
  },
  {
    name: 'products-variants',
    ...onList,
    async act({ page, menu, press, item, field }) {
      await menu(BOX, 'Edit');
      await press('Add an option');
      await item('Pack size').click();
      await field('Value').first().fill('Duo');
      await field('Value').last().fill('Trio');
      await page.locator('details:has(.variant-rows) summary').click();
      await page.locator('.variant-row').last().scrollIntoViewIfNeeded();
    },
  },
  {
    name: 'products-listings',
    ...onList,
    act: chooseListings(LISTINGS),
  },
  { name: 'products-empty', stage: 'library', screen: 'products' },
];

export const PRODUCT_FORMS = {
  'product.create': { name: 'products-new', ...onList, act: press('New product') },
  'product.listings': { name: 'products-sources', ...onList, act: press('From your store') },
  'product.edit': { name: 'products-edit', ...onList, act: menu(BOX, 'Edit') },
  'bought.create': { name: 'bought-new', ...onStock, act: press('New bought part') },
  'bought.edit': { name: 'bought-edit', ...onStock, act: menu(MAGNET, 'Edit') },
  'bought.order': { name: 'bought-order', ...onStock, act: menu(MAGNET, 'Mark as ordered…') },
  'bought.receive': { name: 'bought-receive', ...onStock, act: menu('Carton', 'Receive…') },
  'part.count': { name: 'parts-count', stage: 'orders', screen: 'files/PT-0007', act: press('Count…') },
} as const satisfies Readonly<Record<string, Scene>>;

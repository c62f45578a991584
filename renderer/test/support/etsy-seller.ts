/** What a seller on Etsy brings to the first evening: 15 listings, 23 sliced files and each day's orders. */
import { cycle, FILAMENTS, PRINTERS } from '#electron/cli/demo/farm/catalogue.ts';
import { writeSlicedFile } from '#electron/cli/demo/farm/slicer.ts';
import { writeCsv } from '#shared/transfer/csv.ts';
import { etsyCsv } from '#shared/transfer/testing/order-files.ts';

export const COLOURS = { White: '#ffffff', Black: '#000000', Red: '#ff0000', Blue: '#0000ff' };
const SIZES = ['Small', 'Medium', 'Large'];

const SIZED = ['Spiral Vase', 'Planter', 'Flexi Dragon', 'Desk Tray', 'Wall Hook'];
const PLAIN = [
  'Bookmark',
  'Cable Clip',
  'Coaster',
  'Phone Stand',
  'Soap Dish',
  'Dice Tower',
  'Pen Cup',
  'Headphone Hanger',
];
const PERSONALISED = ['Personalised Pet Tag', 'Personalised Cake Topper'];
const PRODUCTS = [...SIZED, ...PLAIN, ...PERSONALISED];

const titleOf = (product: string) => `${product}, 3D Printed Gift`;
const skuOf = (product: string) => `SKU-${101 + PRODUCTS.indexOf(product)}`;

const upload = (name: string, content: string | Uint8Array) => ({
  name,
  mimeType: 'application/octet-stream',
  buffer: Buffer.from(content),
});

/** Each is sliced in white for a P1S, whichever colours it is sold in. */
export const slicedFiles = () =>
  [...SIZED.flatMap((product) => SIZES.map((size) => `${product} ${size}`)), ...PLAIN].map((name, n) => {
    const shape = [[0, 0, 0, 30 + 3 * n, 90 - 2 * n, 10 + n]] as const;
    const part = { name, shape, count: 1, grams: 20 + 4 * n, minutes: 40 + 9 * n };
    const { content } = writeSlicedFile({
      series: cycle(PRINTERS, 0).series,
      filament: cycle(FILAMENTS, 0),
      part,
    });
    return upload(`${name.replaceAll(' ', '_')}_P1S.gcode.3mf`, content);
  });

export function listingsFile() {
  const variations = [1, 2].flatMap((n) =>
    ['TYPE', 'NAME', 'VALUES'].map((word) => `VARIATION ${n} ${word}`),
  );
  const header = ['TITLE', 'DESCRIPTION', 'PRICE', 'CURRENCY_CODE', 'QUANTITY', 'TAGS', ...variations, 'SKU'];
  const rows = PRODUCTS.map((product) => [
    titleOf(product),
    '',
    '12.00',
    'USD',
    '9',
    'gift',
    'Color',
    'Primary color',
    Object.keys(COLOURS).join(),
    ...(SIZED.includes(product) ? ['Custom Property', 'Size', SIZES.join()] : ['', '', '']),
    skuOf(product),
  ]);
  return upload('EtsyListingsDownload.csv', [...writeCsv([header, ...rows])].join(''));
}

/** An order for each product. Every day has other colours and sizes. */
export function ordersFile(day: number) {
  const today = new Date().toLocaleDateString('en-US');
  const rows = PRODUCTS.map((product, n) => ({
    'Sale Date': today,
    'Date Paid': today,
    'Order ID': String(3_000 + 100 * day + n),
    Currency: 'USD',
    'Item Name': titleOf(product),
    Price: '12.00',
    SKU: skuOf(product),
    Variations: [
      `Primary color:${cycle(Object.keys(COLOURS), n + day)}`,
      ...(SIZED.includes(product) ? [`Size:${cycle(SIZES, n + day)}`] : []),
      ...(PERSONALISED.includes(product)
        ? [`Personalization:${cycle(['Luna', 'Otis', 'Coco'], n + day)}`]
        : []),
    ].join(),
  }));
  return upload('EtsySoldOrderItems.csv', etsyCsv(...rows));
}

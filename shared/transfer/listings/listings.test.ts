import { describe, expect, it } from 'vitest';
import type { OrderPreset } from '../../contract/import-export.ts';
import { openQuestions } from '../../domain/orders/questions.ts';
import { colourText } from '../../domain/parts/schema.ts';
import { settingsOf } from '../../domain/settings/schema.ts';
import { drain } from '../../domain/steps.ts';
import { file } from '../../domain/testing/files.ts';
import { colouredFile, order, OrderShop } from '../../domain/testing/orders.ts';
import { detectFormat } from '../detect-format.ts';
import { planFileSteps } from '../import-file.ts';
import { listingCommands } from './commands.ts';
import { matchListings } from './match.ts';
import { readListings } from './read.ts';
import { ETSY_LISTINGS, SHOPIFY_PRODUCTS, WOO_PRODUCTS } from './testing/samples.ts';

const TEMPLATE =
  'font = "Sans";\nname = "Alex";\nphone = "";\nsize = 10; // [10:Small, 20:Large]\ntext(name);';

const shopWith = (...names: string[]) =>
  new OrderShop().do(...names.map((name) => file(name)), {
    type: 'part.addTemplate',
    name: 'name_tag',
    source: TEMPLATE,
  });
const sellersShop = () => shopWith('Book-mark P1S', 'SpiralVase_S', 'spiral vase large x2', 'wall hooks');

const matchesOf = (shop: OrderShop, csv: string, store: OrderPreset = 'shopify') => [
  ...matchListings(shop, drain(readListings(store, csv, settingsOf(shop), {})).listings),
];

/** Presses the table's button, and returns how many commands that sent. */
function confirm(shop: OrderShop, csv: string, store?: OrderPreset): number {
  const commandFor = listingCommands(shop);
  const commands = matchesOf(shop, csv, store)
    .filter(({ problem }) => problem === null)
    .map((match) =>
      commandFor(
        match,
        match.sizes.map(({ suggested }) => suggested),
      ),
    )
    .filter((outcome) => typeof outcome !== 'string');
  shop.do(...commands);
  return commands.length;
}

function importFile(shop: OrderShop, csv: string, kind: 'products' | 'orders' = 'products') {
  const plan = drain(planFileSteps(kind, csv, shop));
  if (plan.commands.length > 0) shop.do({ type: 'batch', commands: plan.commands });
  return plan;
}

/** Orders one, and returns its price and what is printed. */
function sell(shop: OrderShop, sku: string, ...texts: string[]): string {
  const values = texts.map((text) => ({
    option: text.split('=').at(-2) ?? '',
    value: text.split('=').at(-1) ?? '',
  }));
  const id = `O${shop.orders.size}`;
  const { lines = [], items = [] } = shop.do(order(id, [{ sku, quantity: 1, values }])).orders.get(id) ?? {};
  return [
    lines[0]?.priceCents,
    ...items.map((item) => `${item.wanted} ${item.name} ${colourText(item)}`.trim()),
  ].join(' ');
}

const HEADER =
  'Handle,Title,Option1 Name,Option1 Value,Option2 Name,Option2 Value,Variant SKU,Variant Price,Status\n';
const productOf = (shop: OrderShop, sku: string) =>
  [...shop.products.values()].find((product) => product.sku === sku);

describe('a confirmed export', () => {
  it.each([
    ['shopify', SHOPIFY_PRODUCTS, ['VASE-L-R'], 1_550],
    ['woocommerce', WOO_PRODUCTS, ['VASE-L', 'Color=Red'], 1_550],
    ['etsy', ETSY_LISTINGS, ['Modern Spiral Vase | Home Decor', 'Size=Large (20 cm)', 'Color=Red'], 800],
  ] as const)('from %s makes products whose orders ask nothing', (store, csv, [sku, ...values], price) => {
    const shop = sellersShop();
    expect(detectFormat(csv)).toEqual({ kind: 'products', sure: true });
    expect(confirm(shop, csv, store)).toBe(4);
    expect(productOf(shop, 'BOOK')).toMatchObject({ priceCents: 400, colours: ['White', 'Red'] });
    expect(sell(shop, sku, ...values)).toBe(`${price} 1 spiral vase large Red`);
    expect(sell(shop, 'book-red', 'Red')).toBe('400 1 Book-mark P1S Red');
    expect(sell(shop, 'Wall Hook - Strong')).toBe('300 1 wall hooks #000000');
    expect(sell(shop, 'TAG', 'Your name=Mia')).toBe('600 1 Personalised Name Tag');
    expect(openQuestions(shop)).toEqual([]);
    expect(confirm(shop, csv, store)).toBe(0);
  });

  it("knows a title with a dash in Shopify's file of orders", () => {
    const shop = sellersShop();
    confirm(shop, SHOPIFY_PRODUCTS);
    const orders =
      'Name,Financial Status,Lineitem quantity,Lineitem name,Lineitem sku\n#1,paid,1,Wall Hook - Strong,\n';
    expect([importFile(shop, orders, 'orders').creates.length, openQuestions(shop)]).toEqual([1, []]);
  });

  it('gives a product the SKU that all its variants share', () => {
    const shop = shopWith('Cable Clips');
    confirm(shop, `${HEADER}c,Cable Clips,Color,Red,,,CLIP,3,active\nc,,,Blue,,,CLIP,3,\n`);
    expect(productOf(shop, 'CLIP')).toMatchObject({ name: 'Cable Clips', colours: ['Red', 'Blue'] });
    expect(sell(shop, 'CLIP', 'Color=Blue')).toBe('300 1 Cable Clips Blue');
  });

  it("fills a template's texts and size, but not its font", () => {
    const shop = shopWith();
    confirm(shop, `${HEADER}tag,Custom Name Tag,Size,Small,,,T-S,5,\ntag,,,Large,,,T-L,7,\n`);
    expect(productOf(shop, 'T')?.options.map(({ kind, parameter }) => `${kind} ${parameter}`)).toEqual([
      'parts size',
      'text name',
      'text phone',
    ]);
  });

  it('never prints the sample of a personalised listing, and needs none', () => {
    const shop = shopWith('keyring');
    confirm(shop, `${HEADER}a,Personalized Keyring,,,,,KEY,5,\nb,Personalised Cake Topper,,,,,TOP,9,\n`);
    for (const sku of ['KEY', 'TOP']) sell(shop, sku, 'Name=Mia');
    expect([productOf(shop, 'TOP')?.parts, shop.openJobs(), openQuestions(shop)]).toEqual([[], [], []]);
  });

  it('understands a pair, a second colour and parts that two options choose', () => {
    const shop = shopWith('pot round S', 'pot round L', 'pot square S', 'pot square L').do(
      colouredFile('sign', '#ffffff', '#000000'),
    );
    const pots = ['Round,Size,Small', 'Round,,Large', 'Square,,Small', 'Square,,Large'].map(
      (cells, n) => `pot,Pot,Shape,${cells},P${n},5,\n`,
    );
    confirm(
      shop,
      `${HEADER}${pots.join('')}a,Box,Pack,Single,,,B1,5,\na,,,Pair,,,B2,9,\nb,Sign,Text colour,Red,Base colour,Blue,S1,4,\n`,
    );
    expect(['P1', 'P2', 'B2', 'S1'].map((sku) => sell(shop, sku))).toEqual([
      '500 1 pot round L #000000',
      '500 1 pot square S #000000',
      '900 2 box #000000',
      '400 1 sign Blue/Red',
    ]);
  });
});

describe('the suggested part', () => {
  it.each([
    ['Dragon', ['dragon', 'dragon egg'], ['dragon']],
    ['Articulated Dragon Egg', ['dragon', 'dragon egg'], ['dragon egg']],
    ['Dice Tower', ['dice tower base', 'dice tower top'], [undefined]],
    ['Cable Clip', ['cable_clip A1 mini PETG'], ['cable clip A1 mini PETG']],
    ['Coaster, Gift for Dragon Fans', ['dragon'], [undefined]],
    ['Vase', ['vase', 'vase large'], ['vase', 'vase large'], 'Small,Large'],
    ['Vase', ['vase XL', 'vase L'], [undefined, 'vase L', 'vase XL'], 'Small,Large,Extra Large'],
    ['Vase', ['vase'], [undefined, undefined], 'Small,Large'],
  ] as [string, string[], unknown[], string?][])(
    'for %s among %j is %j',
    (title, names, expected, sizes = '') => {
      const shop = shopWith(...names);
      const rows = sizes.split(',').map((size) => `a,"${title}",Size,${size},,,,1,\n`);
      const [match] = matchesOf(shop, HEADER + rows.join(''));
      expect(match?.sizes.map(({ suggested }) => shop.parts.get(suggested[0])?.name)).toEqual(expected);
    },
  );

  it("is the first of one thing's parts for several printers, but not another listing's", () => {
    const shop = shopWith('dragon').do(
      file('hook A1', { printerModel: 'Bambu Lab A1' }),
      file('hook P1S', { printerModel: 'Bambu Lab P1S' }),
    );
    const matches = matchesOf(shop, `${HEADER}a,Hook,,,,,A,1,\nb,Dragon Egg,,,,,B,1,\nc,Dragon,,,,,C,1,\n`);
    expect(matches.map(({ sizes }) => shop.parts.get(sizes[0]?.suggested[0])?.name)).toEqual([
      'hook A1',
      undefined,
      'dragon',
    ]);
  });
});

describe('importing again', () => {
  const MORE = `${SHOPIFY_PRODUCTS}bookmark,,,,,,Blue,,,BOOK-BLU,5.00,true,,,\nspiral-vase,,,,,,Medium,,Red,VASE-M-R,11.00,true,,,\n`;

  it('adds what is new, and undoes no edit', () => {
    const shop = sellersShop();
    confirm(shop, SHOPIFY_PRODUCTS);
    const options = [{ name: 'Color', kind: 'colour' as const, values: [{ value: 'White' }] }];
    shop.do(
      {
        type: 'product.edit',
        id: 'PD-0001',
        sku: 'MARK',
        name: 'Mark',
        priceCents: 450,
        colours: ['White'],
        options,
      },
      { type: 'product.edit', id: 'PD-0002', variants: [], minimumStock: 1 },
      { type: 'product.retire', id: 'PD-0004' },
      file('spiral vase M'),
    );
    expect([
      confirm(shop, SHOPIFY_PRODUCTS),
      confirm(shop, MORE),
      confirm(shop, MORE),
      shop.products.size,
    ]).toEqual([0, 2, 0, 4]);
    expect(productOf(shop, 'MARK')).toMatchObject({
      name: 'Mark',
      priceCents: 450,
      colours: ['White', 'Blue'],
      aliases: [],
    });
    expect(shop.openJobs()).toHaveLength(4);
    expect([sell(shop, 'BOOK-BLU'), sell(shop, 'VASE-M-R')]).toEqual([
      '500 1 Book-mark P1S Blue',
      '1100 1 spiral vase M Red',
    ]);
    expect(productOf(shop, 'VASE')?.variants.flatMap(({ sku }) => sku ?? [])).toEqual(['VASE-M-R']);
  });

  it.each([1, 2])("keeps two of Etsy's listings with one title apart, after importing %i", (count) => {
    const shop = shopWith('mug');
    const header = 'TITLE,PRICE,CURRENCY_CODE,QUANTITY,VARIATION 1 NAME,VARIATION 1 VALUES,SKU';
    const rows = ['Mug,4,EUR,9,Color,"Red,Blue",M1', 'Mug,9,EUR,9,Color,"Green,Black",M2'];
    confirm(shop, [header, ...rows.slice(0, count)].join('\n'), 'etsy');
    confirm(shop, [header, ...rows].join('\n'), 'etsy');
    expect([...shop.products.values()].map(({ sku, colours }) => `${sku} ${colours.join()}`)).toEqual([
      'M1 Red,Blue',
      'M2 Green,Black',
    ]);
  });

  describe("a listing of Etsy's without a SKU", () => {
    const csvOf = (...rows: string[]) =>
      ['TITLE,IMAGE1,PRICE,CURRENCY_CODE,QUANTITY', ...rows.map((row) => `${row},4,EUR,9`)].join('\n');

    it('is known by its first picture once its title has changed, and orders go by either title', () => {
      const shop = shopWith('mug');
      confirm(shop, csvOf('Mug,1.jpg'), 'etsy');
      confirm(shop, csvOf('Mug for tea,1.jpg'), 'etsy');
      confirm(shop, csvOf('Mug for tea,2.jpg'), 'etsy');
      importFile(shop, csvOf('Large teacup,2.jpg'));
      expect(shop.products.size).toBe(1);
      expect(['Mug', 'Large teacup'].map((title) => sell(shop, title))).toEqual([
        '400 1 mug #000000',
        '400 1 mug #000000',
      ]);
    });

    it.each([
      ['is still on sale', ['Mug,1.jpg'], ['Mug,2.jpg', 'Cup,1.jpg']],
      ['has been copied twice', ['Mug,1.jpg'], ['Bowl,1.jpg', 'Cup,1.jpg']],
      ['has shared it with another', ['Mug,1.jpg', 'Bowl,1.jpg'], ['Cup,1.jpg']],
    ])('is new if the listing that had its picture %s', (_, before, after) => {
      const shop = shopWith('mug', 'cup', 'bowl');
      confirm(shop, csvOf(...before), 'etsy');
      confirm(shop, csvOf(...after), 'etsy');
      expect(sell(shop, 'Cup')).toBe('400 1 cup #000000');
    });

    it('is new if another part has its name, though the listing that it was copied from has sold out', () => {
      const shop = shopWith('mug', 'mug XL');
      confirm(shop, csvOf('Mug,1.jpg'), 'etsy');
      importFile(shop, csvOf('Mug XL,1.jpg'));
      expect(sell(shop, 'Mug XL')).toBe('400 1 mug XL #000000');
    });

    it('is not known by a picture that two listings have shown, even if one of them had no part', () => {
      const shop = shopWith('mug');
      confirm(shop, csvOf('Mug,1.jpg'), 'etsy');
      confirm(shop, csvOf('Mug,1.jpg', 'Bowl,1.jpg'), 'etsy');
      expect(matchesOf(shop, csvOf('Bowl,1.jpg'), 'etsy')).toMatchObject([{ product: undefined }]);
    });
  });

  it("says when a listing has taken another product's SKU, whose orders would print that one", () => {
    const shop = shopWith('mug', 'cup');
    confirm(shop, `${HEADER}m,Mug,,,,,A,4,\nc,Cup,,,,,B,3,\n`);
    const matches = matchesOf(shop, `${HEADER}m,Mug,,,,,B,4,\nc,Cup,,,,,C,3,\n`);
    expect(matches.map(({ problem }) => problem)).toEqual([
      { code: 'takenSku', sku: 'B', name: 'Cup' },
      null,
    ]);
  });

  it("joins a second store's listings to the same products", () => {
    const shop = sellersShop();
    confirm(shop, SHOPIFY_PRODUCTS);
    confirm(shop, WOO_PRODUCTS, 'woocommerce');
    expect([shop.products.size, sell(shop, 'VASE-L', 'Color=White')]).toEqual([
      4,
      '1550 1 spiral vase large White',
    ]);
  });
});

describe('a file that a spreadsheet has saved', () => {
  const listingsOf = (csv: string, store: OrderPreset) =>
    drain(readListings(store, csv, settingsOf(new OrderShop()), {}));

  it.each([
    ['IDs with a decimal place', WOO_PRODUCTS.replace(/^(\d+),/gm, '$1.0,')],
    ['Published with a decimal place', WOO_PRODUCTS.replaceAll(',1,', ',1.0,')],
    ['full-width brackets', WOO_PRODUCTS.replaceAll('(s)', '（s）')],
    [
      'parents typed by hand',
      WOO_PRODUCTS.replaceAll(',BOOK,Color', ',book,Color').replaceAll('id:', 'ID: '),
    ],
  ])('has the same listings with %s', (_, csv) => {
    expect(listingsOf(csv, 'woocommerce')).toEqual(listingsOf(WOO_PRODUCTS, 'woocommerce'));
  });

  it('is refused if a long SKU has been rounded', () => {
    expect(listingsOf(SHOPIFY_PRODUCTS.replace('BOOK-RED', '4.00638E+12'), 'shopify')).toMatchObject({
      listings: [],
      errors: [{ line: 3, column: 'SKU', reason: { code: 'roundedNumber' } }],
    });
  });
});

describe('an import without a person', () => {
  it('names each bad listing, and imports the others', () => {
    const shop = shopWith('hook', 'mug', 'cup', 'tower base', 'tower top', 'vase');
    const rows = [
      'Hook,,,,,,1,',
      'Mug,,,,,X,1,',
      'Cup,,,,,x,1,',
      'Lid,,,,,L,1,draft',
      'Owl,,,,,O,1,',
      'Tower,,,,,T,1,',
      'Tall Vase,,,,,V,1,',
      'Box,,,,,L,1,',
    ];
    const { warnings } = importFile(shop, HEADER + rows.map((row, n) => `h${n},${row}\n`).join(''));
    expect(warnings.map(({ line, message }) => `${line} ${message}`)).toEqual([
      '2 “Hook” has no SKU: orders find it by its title',
      '3 skipped “Mug”: Cup also has the SKU X.',
      '4 skipped “Cup”: Mug also has the SKU x.',
      '5 skipped “Lid”: Box also has the SKU L.',
      '6 no part is called exactly “Owl”: its first order will ask in Today',
      '7 several parts fit “Tower”: its first order will ask in Today',
      '8 no part is called exactly “Tall Vase”: its first order will ask in Today',
    ]);
    expect([...shop.products.values()].map(({ name }) => name)).toEqual(['Hook', 'Box']);
  });

  it('leaves out a draft, prices in another currency, and an option that it would have to guess', () => {
    const shop = sellersShop();
    expect(importFile(shop, `${HEADER}a,Lid,,,,,L,1,draft\n`).warnings).toMatchObject([
      { reason: { params: { problem: { code: 'draft' } } } },
    ]);
    importFile(shop, ETSY_LISTINGS.replaceAll('EUR', 'USD'));
    expect(productOf(shop, 'BOOK')?.priceCents).toBeNull();
    importFile(shop, `${HEADER}a,Box,Pack,Single,,,B1,5,\na,,,Pair,,,B2,9,\n`);
    sell(shop, 'B2', 'Pack=Pair');
    expect(openQuestions(shop)).toMatchObject([{ type: 'option', option: 'Pack' }]);
  });

  it('names a bad price, and imports nothing', () => {
    expect(importFile(sellersShop(), SHOPIFY_PRODUCTS.replace('15.50', 'ask'))).toMatchObject({
      errors: [{ line: 7 }],
      commands: [],
    });
  });
});

describe('an export that a person has edited', () => {
  const WOO = 'ID,Type,SKU,Name,Regular price,Parent\n';

  it.each([
    ['Shopify', `${HEADER}vase,,,Large,,,V-L,9,\nvase,,,Small,,,V-S,5,\na,Box,,,,,B,5,\n`, 'vase'],
    [
      'WooCommerce',
      `${WOO}2,variation,V-L,Vase - L,9,V\n3,variation,V-S,Vase - S,5,V\n4,simple,B,Box,5,\n`,
      'V',
    ],
  ])("names %s's variants that lack their product's row, and imports the rest", (_, csv, name) => {
    const shop = sellersShop();
    expect(importFile(shop, csv).warnings).toMatchObject([
      { line: 2, reason: { params: { name, problem: { code: 'noProductRow' } } } },
    ]);
    expect([...shop.products.values()].map(({ sku }) => sku)).toEqual(['B']);
  });

  it.each([
    ['1001.0', '1001'],
    ['1001.10', '1001.10'],
    ['1001.00', '1001.00'],
    ['0100.0', '0100.0'],
  ])('reads the SKU %s as %s', (cell, sku) => {
    const shop = sellersShop();
    importFile(shop, `${HEADER}a,Box,,,,,${cell},5,\n`);
    expect([...shop.products.values()]).toMatchObject([{ sku }]);
  });
});

import { describe, expect, it } from 'vitest';
import type { ImportOptions } from '../../contract/import-export.ts';
import type { Order } from '../../domain/orders/schema.ts';
import { drain } from '../../domain/steps.ts';
import { BOX, LID, order, OrderShop, product } from '../../domain/testing/orders.ts';
import { PEOPLE, SUBMITTER } from '../../domain/testing/people.ts';
import { spool } from '../../domain/testing/shop-fixture.ts';
import { detectFormat } from '../detect-format.ts';
import { exportShop } from '../export.ts';
import { planFileSteps } from '../import-file.ts';
import { etsyCsv, PRIVATE, shopifyCsv } from '../testing/order-files.ts';
import { writeOrders } from './export.ts';

const newShop = () => new OrderShop().do({ type: 'settings.edit', currency: 'EUR' }, product());

function run(shop: OrderShop, csv: string, options?: ImportOptions) {
  const plan = drain(planFileSteps('orders', csv, shop, options));
  if (plan.commands.length > 0) shop.do({ type: 'batch', commands: plan.commands });
  const texts = (notes: typeof plan.errors) =>
    notes.map(({ line, column, message }) => [line, column, message].filter(Boolean).join(': '));
  return { ...plan, errors: texts(plan.errors), warnings: texts(plan.warnings) };
}

const ordersOf = (shop: OrderShop) =>
  [...shop.orders.values()].map(({ externalId, customer, lines }) => [
    externalId,
    customer,
    ...lines.map(({ quantity, sku, priceCents }) => `${quantity} ${sku} ${priceCents}`),
  ]);

describe('detection', () => {
  it.each([
    [shopifyCsv({}), 'orders'],
    [etsyCsv({}), 'orders'],
    ['Order,Customer,SKU,Quantity,Material,Colour\n', 'orders'],
    ['Bestellnummer;Artikel;Menge\n', 'orders'],
    ['File,Weight,Quantity,Customer,Order,SKU,Material,Colour\n', 'jobs'],
    ['Order number,SKU,Qty,Material,Colour,Remaining\n', 'spools'],
  ])('recognises file %#', (csv, kind) => {
    expect(detectFormat(csv)).toEqual({ kind, sure: true });
  });

  it("says which file to download instead of Etsy's list of orders", () => {
    const csv =
      'Sale Date,Order ID,Buyer User ID,Full Name,Number of Items,SKU\n01/02/27,1,g,Grace,3,"A,B"\n';
    expect(detectFormat(csv).kind).toBe('orders');
    expect(run(newShop(), csv).errors).toEqual([expect.stringContaining('“Order Items”')]);
  });
});

it.each([
  ['Ada Lovelace\n12 High St\nLondon', 'Ada Lovelace'],
  ['Ada Lovelace, 12 High St, London N1 9GU', 'Ada Lovelace'],
  ['Ada Lovelace, Hauptstr. 5, 10115 Berlin', 'Ada Lovelace'],
  ['0171 2345678', '7'],
  ['Lovelace, Ada', 'Lovelace, Ada'],
  ['Hill School, class 5b', 'Hill School, class 5b'],
  ['10234', '10234'],
  ['Hill School, Class of 2031', 'Hill School, Class of 2031'],
  ['Hill School, 2031 leavers', 'Hill School, 2031 leavers'],
  ['Acme, PO 4471, room 12', 'Acme, PO 4471, room 12'],
  ['Ada Lovelace, Seestrasse 5, 8002 Zürich', 'Ada Lovelace'],
  ['Ada Lovelace, Springfield, IL 62704', 'Ada Lovelace'],
  ['Ada Lovelace, Sydney NSW 2000', 'Ada Lovelace'],
])('keeps only the name or reference of the customer %j', (cell, customer) => {
  const shop = newShop();
  run(shop, `Order,Customer,SKU,Quantity\n7,"${cell}",LID,1\n`);
  expect(shop.order('O-0001').customer).toBe(customer);
});

it.each([
  ['Hal Ito', 'Hal Ito'],
  ['', 'halito'],
])("takes an Etsy order's Ship Name %j before its buyer's user name", (shipName, customer) => {
  const shop = newShop();
  run(shop, etsyCsv({ Buyer: 'halito', 'Ship Name': shipName }));
  expect(shop.order('O-0001').customer).toBe(customer);
});

describe('Shopify', () => {
  it('groups rows into orders, oldest first, and queues their parts', () => {
    const shop = newShop();
    const csv = shopifyCsv(
      { Name: '#1000', 'Billing Name': '' },
      { Name: '#999', 'Lineitem quantity': '6' },
      { Name: '#1000', 'Lineitem sku': 'lid', 'Lineitem price': '1,204.00' },
    );
    expect(run(shop, csv)).toMatchObject({ preset: 'shopify', errors: [], warnings: [] });
    expect(ordersOf(shop)).toEqual([
      ['shopify:#999', 'Ada Lovelace', '6 LID 450'],
      ['shopify:#1000', 'Charles Babbage', '1 LID 450', '1 lid 120400'],
    ]);
    expect(shop.order('O-0001')).toMatchObject({ wanted: 6, openJobs: [{ copies: 2 }] });
  });

  it.each([
    [{ 'Cancelled at': '2027-01-02 11:00:00 +0100' }, 'is cancelled'],
    [{ 'Financial Status': 'voided' }, 'is cancelled'],
    [{ 'Financial Status': 'refunded' }, 'is refunded'],
    [{ 'Financial Status': 'pending' }, 'is not paid'],
    [{ 'Fulfillment Status': 'fulfilled' }, 'has been shipped'],
  ])('skips every row of an order with %o', (cells, reason) => {
    const plan = run(newShop(), shopifyCsv(cells, {}));
    expect(plan).toMatchObject({ commands: [], errors: [], warnings: [`2: skipped: #1001 ${reason}`] });
  });

  it('skips single lines, and points out refunds, notes and another currency', () => {
    const shop = newShop();
    const csv = shopifyCsv(
      {
        'Fulfillment Status': 'partial',
        'Financial Status': 'partially_refunded',
        Notes: 'x',
        Currency: 'GBP',
      },
      { 'Lineitem fulfillment status': 'fulfilled' },
      { 'Lineitem name': 'Tip', 'Lineitem sku': '', 'Lineitem requires shipping': 'false' },
    );
    expect(run(shop, csv).warnings).toEqual([
      '2: Currency: prices are in GBP: they are not converted, and reports leave them out',
      '2: Financial Status: #1001 is partly refunded: check its quantities',
      expect.stringContaining('2: Notes: #1001 has a note'),
      '3: skipped: this line of #1001 has been shipped',
      '4: skipped: this line of #1001 needs no shipping',
    ]);
    expect(ordersOf(shop)).toEqual([['shopify:#1001', 'Ada Lovelace', '1 LID 450']]);
  });

  it('imports unpaid orders if their column is ignored', () => {
    const columns = [{ header: 'Financial Status', field: null }];
    expect(run(newShop(), shopifyCsv({ 'Financial Status': 'pending' }), { columns }).creates).toHaveLength(
      1,
    );
  });
});

describe('importing again', () => {
  it('adds only new orders, even after a cancellation, and keeps sources apart', () => {
    const shop = newShop();
    run(shop, shopifyCsv({ Name: '3001' }));
    shop.do({ type: 'order.cancel', id: 'O-0001' });
    const plan = run(shop, shopifyCsv({ Name: '3002' }, { Name: '3001' }));
    expect(plan).toMatchObject({ same: [{ line: 3, id: 'O-0001' }], creates: [{ line: 2 }] });
    expect(plan.warnings).toEqual(['3: 3001 was imported as O-0001, which is cancelled and stays so']);
    run(shop, etsyCsv({}));
    expect(ordersOf(shop).map(([id]) => id)).toEqual(['shopify:3001', 'shopify:3002', 'etsy:3001']);
  });

  it('takes over a refund, and warns that the order is still open', () => {
    const shop = newShop();
    run(shop, shopifyCsv({}));
    expect(run(shop, shopifyCsv({ 'Financial Status': 'refunded' }))).toMatchObject({
      commands: [{ type: 'order.refund', id: 'O-0001', line: 1, cents: 450 }],
      warnings: ['2: #1001 is refunded, but O-0001 is still open here'],
    });
  });

  it.each([
    [{ 'Lineitem quantity': '2' }, /O-0001 was imported without this line of #1001, or with less of it/],
    [{ 'Billing Name': 'Another Shop' }, /imported as O-0001, which has other details/],
  ])('changes nothing, but warns of %o', (cells, warning) => {
    const shop = newShop();
    run(shop, shopifyCsv({}));
    expect(run(shop, shopifyCsv(cells))).toMatchObject({
      commands: [],
      warnings: [expect.stringMatching(warning)],
    });
  });
});

describe('Etsy', () => {
  it('skips shipped and unpaid orders, and lists shipped ones last', () => {
    const shop = newShop();
    const csv = etsyCsv(
      { 'Order ID': '1', 'Date Shipped': '01/03/2027' },
      { 'Order ID': '2', 'Date Paid': '' },
      {},
    );
    expect(run(shop, csv).warnings).toEqual(['3: skipped: 2 is not paid', '2: skipped: 1 has been shipped']);
    expect(ordersOf(shop)).toEqual([['etsy:3001', 'Grace Hopper', '1 LID 450']]);
  });

  it('holds a variation until a person has said what it is, and then remembers it', () => {
    const shop = newShop();
    expect(run(shop, etsyCsv({ Variations: 'Size:Large' })).warnings).toEqual([
      expect.stringMatching(/^2: “.+” has an option or a value to explain: it will wait in Today$/),
    ]);
    expect(shop.openJobs()).toEqual([]);
    shop.do({
      type: 'product.answer',
      id: 'PD',
      options: [{ name: 'Size', kind: 'parts', values: [{ value: 'Large' }] }],
    });
    expect(run(shop, etsyCsv({ 'Order ID': '2', Variations: 'Size:Large' })).warnings).toEqual([]);
    expect(shop.order('O-0002').wanted).toBe(1);
  });

  it.each([
    ['BOX-XL', 'Colour:black', 1],
    ['BOX-XL', 'Size:XL', 0],
    ['BOX-XL', 'Size:L', 0],
    ['BOX-XL', 'Colour:Red', 1],
    ['BOX-XL', 'Colour:Sunset', 0],
    ['LID', 'Personalization:Not requested on this item.', 1],
    ['LID', 'Personalization:Ada, with love', 0],
  ])('takes %s with %s for the product: %i', (SKU, Variations, wanted) => {
    const parts = [{ fileId: BOX, colour: 'Black', quantity: 1 }];
    const shop = newShop().do(product({ id: 'B', sku: 'BOX-XL', parts }));
    run(shop, etsyCsv({ SKU, Variations }));
    expect(shop.openJobs()).toHaveLength(wanted);
  });

  it('drops an option that asks for an address', () => {
    const shop = newShop();
    run(shop, etsyCsv({ Variations: 'Colour:Red,Address:12 High Street' }));
    expect(shop.order('O-0001').unknownSkus).toHaveLength(1);
    expect([...exportShop(shop)].join('')).not.toContain('High Street');
  });

  it('holds every personalised line, whatever was chosen for an earlier one', () => {
    const shop = newShop();
    run(shop, etsyCsv({ Variations: 'Personalization:Ada' }));
    shop.do({ type: 'product.answer', id: 'PD', options: [{ name: 'Personalization', kind: 'text' }] });
    run(shop, etsyCsv({ 'Order ID': '2', Variations: 'Personalization:Ada' }));
    expect(shop.order('O-0002').openJobs).toEqual([]);
  });

  it('tells lines without a SKU apart by their names, however long', () => {
    const shop = newShop();
    const title = 'Articulated dragon, '.repeat(6);
    run(shop, etsyCsv(...['red', 'blue', 'red'].map((end) => ({ SKU: '', 'Item Name': title + end }))));
    expect(shop.order('O-0001').unknownSkus).toHaveLength(2);
    expect(shop.order('O-0001').lines[1]?.line.name).toBe(`${title}blue`);
  });
});

describe('what was ordered', () => {
  const asked = (shop: OrderShop) =>
    [...shop.orders.values()].flatMap(({ lines }) =>
      lines.map(({ sku, product, colour, values }) =>
        product
          ? `${product} ${colour}`
          : [`? ${sku}`, ...values.map(({ option, value }) => `${option}=${value}`)].join(' | '),
      ),
    );

  it.each([
    ['Lid - Red', 'PD Red'],
    ['Lid - Hellblau', 'PD Hellblau'],
    ['Lid - for jars - Matte Black', 'PD Matte Black'],
    ['Lid - Large / Red', '? LID | =Large | =Red'],
    ['Lid - Red Panda', '? LID | =Red Panda'],
    ['Lid - Red / White', '? LID | =Red | =White'],
    ['Lid - Red & White', '? LID | =Red & White'],
    ['Lid - Baby', '? LID | =Baby'],
  ])("reads Shopify's %s", (name, expected) => {
    const shop = newShop();
    run(shop, shopifyCsv({ 'Lineitem name': name }));
    expect(asked(shop)).toEqual([expected]);
    expect(shop.order('O-0001').lines[0]?.line.name).toBe(name.slice(0, name.lastIndexOf(' - ')));
  });

  it.each([
    ['Primary color:Red', 'PD Red'],
    ['Farbe:rot', 'PD Red'],
    ['Primärfarbe:Rot', 'PD Red'],
    ['Farbe wählen:Rot', 'PD Red'],
    ['Farbauswahl:Rot', 'PD Red'],
    ['Couleur principale:Rouge', 'PD Red'],
    ['Colour options:Red', 'PD Red'],
    ['Colour name:Red', 'PD Red'],
    ['Text colour:Red', '? LID | Text colour=Red'],
    ['Colour:Red,Add personalization:No thanks', 'PD Red'],
    ['Colour:Galaxy Black', 'PD Galaxy Black'],
    ['Colour:Ocean', 'PD Ocean'],
    ['Size:100-150 mm', '? LID | Size=100-150 mm'],
    ['Keyring:Silver', '? LID | Keyring=Silver'],
    ['Size:1,5 cm,Colour:Red', '? LID | Size=1,5 cm | Colour=Red'],
  ])("reads Etsy's %s", (Variations, expected) => {
    const shop = newShop().do(spool('G', {}, { colour: 'Galaxy Black' }), {
      type: 'product.edit',
      id: 'PD',
      colours: ['Red', 'Ocean'],
    });
    run(shop, etsyCsv({ Variations }));
    expect(asked(shop)).toEqual([expected]);
  });

  it.each(['Personnalisation', 'Name on tag'])('keeps the text of the option %s', (name) => {
    const shop = newShop();
    run(shop, etsyCsv({ Variations: `${name}:Jo` }));
    expect(shop.order('O-0001').lines.map(({ line }) => line.values)).toMatchObject([
      [{ option: name, value: 'Jo' }],
    ]);
    expect(shop.openJobs()).toEqual([]);
  });

  it.each([
    ['Order,SKU,Quantity,Item\n1,LID,1,Lid - Red', 'PD Red'],
    ['Order,SKU,Quantity,Item\n1,LID,1,Lid – Red', 'PD Red'],
    ['Order,SKU,Quantity,Item\n1,LID,1,Lid (Red)', 'PD Red'],
    ['Order,SKU,Quantity,Item\n1,LID,1,Lid - for jars', 'PD null'],
    ['Order,SKU,Quantity,Item\n1,LID,1,Lid (for jars)', 'PD null'],
    ['Bestellnummer;SKU;Anzahl;Versanddatum\n1;LID;1;\n2;LID;1;04.01.2027', 'PD null'],
    ['Order,SKU,Quantity,Item,Colour\n1,LID,1,Lid - Red,Blue', 'PD Blue'],
    ['Bestellnummer;SKU;Anzahl;Varianten\n1;LID;1;Farbe:Rot', 'PD Rot'],
    [
      'Bestellnummer;SKU;Menge;Artikelname;Bestellstatus\n1;LID;1;Lid - Rot;Offen\n2;LID;1;Lid;Storniert',
      'PD Rot',
    ],
    ['Order,SKU,Quantity,Order Status\n1,LID,1,Processing\n2,LID,1,Cancelled', 'PD null'],
  ])('reads the file %j of another store', (csv, expected) => {
    const shop = newShop();
    run(shop, csv);
    expect(asked(shop)).toEqual([expected]);
  });

  it('leaves a product that is the variant as it is', () => {
    const parts = [
      { fileId: LID, colour: 'Red', quantity: 1 },
      { fileId: BOX, colour: 'Black', quantity: 1 },
    ];
    const shop = newShop().do(product({ id: 'B', sku: 'BOX-L', parts }));
    run(shop, shopifyCsv({ 'Lineitem name': 'Box - Red', 'Lineitem sku': 'BOX-L' }));
    expect(shop.openJobs().map(({ colour }) => colour)).toEqual(['Red', 'Black']);
  });

  it('remembers the colour that a person gave for a variant', () => {
    const shop = newShop();
    run(shop, shopifyCsv({ 'Lineitem name': 'Lid - Sunset' }));
    shop.do({
      type: 'product.answer',
      id: 'PD',
      options: [{ name: 'Option 1', kind: 'colour', values: [{ value: 'Sunset', colour: 'Orange' }] }],
    });
    run(shop, shopifyCsv({ Name: '#2', 'Lineitem name': 'Lid - Sunset' }));
    expect(shop.openJobs().map(({ colour }) => colour)).toEqual(['Orange', 'Orange']);
  });

  it('knows a listing without a SKU under any title', () => {
    const shop = newShop();
    const row = (title: string) => ({ SKU: '', 'Listing ID': '7', 'Item Name': title, 'Order ID': title });
    run(shop, etsyCsv(row('Clip'), row('Cable clip')));
    expect(asked(shop)).toEqual(['? etsy:7', '? etsy:7']);
  });
});

describe('WooCommerce', () => {
  const csv = (...rows: string[]) =>
    [
      'Order Number,Order Status,First Name (Billing),Last Name (Billing),Item #,SKU,Name,Product Variation,Quantity,Quantity (- Refund),Item Cost',
      ...rows,
    ].join('\n');

  it('opens only what is being processed, without refunded units', () => {
    const shop = newShop();
    const others = ['Completed', 'Cancelled', 'Refunded', 'Failed', 'Draft', 'wc-pending', 'Packed'];
    const plan = run(
      shop,
      csv(
        '1,Processing,Ada,Lovelace,1,LID,Lid - Red,pa_color: Red,5,3,4.5',
        '1,Processing,Ada,Lovelace,2,LID,Lid,,2,0,4.5',
        ...others.map((status, n) => `${n + 2},${status},Grace,Hopper,1,LID,Lid,,2,2,4.5`),
      ),
    );
    expect(plan).toMatchObject({ preset: 'woocommerce', errors: [], warnings: { length: 8 } });
    expect(ordersOf(shop)).toEqual([['woocommerce:1', 'Ada Lovelace', '3 LID 450']]);
    expect(shop.order('O-0001').lines[0]?.line).toMatchObject({ name: 'Lid', colour: 'Red' });
  });

  it("holds a line with the buyer's text, and keeps the text without its price", () => {
    const shop = newShop();
    run(shop, csv('1,Processing,Ada,Lovelace,1,LID,Lid,Colour: Red | Your text: Jo (+ $2.00),1,1,4.5'));
    expect(shop.order('O-0001').lines[0]?.line.values[1]).toEqual({ option: 'Your text', value: 'Jo' });
    expect(shop.openJobs()).toEqual([]);
  });
});

describe('bad rows', () => {
  it.each([
    [{ 'Lineitem quantity': 'two' }, '4: Lineitem quantity: must be a whole number'],
    [{ 'Lineitem quantity': '0' }, '4: Lineitem quantity: must be at least 1'],
    [{ 'Lineitem quantity': '' }, '4: Lineitem quantity: is missing'],
    [{ 'Lineitem price': '-1' }, '4: Lineitem price: must not be negative'],
    [{ 'Lineitem sku': '', 'Lineitem name': '' }, '4: Lineitem sku: is missing'],
    [{ 'Billing Name': 'Someone Else' }, '4: Billing Name: differs from line 3'],
    [{ 'Financial Status': 'mislaid' }, '4: Financial Status: must be one of'],
    [{ Name: '' }, '4: Name: is missing'],
    [{ Name: '3.93512E+09' }, '4: Name: a spreadsheet has rounded this number'],
  ])('names %o, and imports nothing', (cells, error) => {
    const plan = run(newShop(), shopifyCsv({ Name: '#1' }, {}, cells));
    expect(plan).toMatchObject({ commands: [], errors: [expect.stringContaining(error)] });
  });

  it('refuses a file that was cut off before a SKU', () => {
    expect(run(newShop(), etsyCsv({}, {}).slice(0, -8)).errors).toEqual([
      expect.stringMatching(/^3: the row ends/),
    ]);
  });
});

describe('personal details', () => {
  it.each([
    shopifyCsv({ Notes: 'Leave it at 1 Secret Lane' }, { Name: '#2', 'Billing Name': 'secret@example.com' }),
    shopifyCsv({ 'Lineitem quantity': '1 Secret Lane' }, { 'Lineitem price': '+44 5550142 99' }),
    etsyCsv(
      { Variations: 'Size:S,Gift message:Rex,\n1 Secret Lane' },
      { Variations: 'Phone number:5550142,Recipient:secret@example.com' },
    ),
    'Order,SKU,Qty,Address,E-Mail,Telefon,Deliver to\n1,LID,1,Secret,secret@a.de,5550142,Secret Lane\n',
  ])('keeps them out of the plan and the shop: file %#', (csv) => {
    const shop = newShop();
    const plan = run(shop, csv);
    expect(csv).toMatch(PRIVATE);
    expect(plan.creates.length + plan.errors.length).toBeGreaterThan(0);
    expect(JSON.stringify(plan) + [...exportShop(shop)].join('')).not.toMatch(PRIVATE);
  });

  it.each(['Email', 'Shipping Street', 'Billing Zip', 'Phone', 'Payment Reference', 'Payment Method'])(
    'refuses to map %s',
    (header) => {
      const plan = run(newShop(), shopifyCsv({}), { columns: [{ header, field: 'note' }] });
      expect(plan.errors).toEqual([
        `1: ${header}: addresses, contact and payment details cannot be imported`,
      ]);
      expect(plan.columns.map((column) => column.header)).not.toContain(header);
    },
  );
});

describe('the plain format', () => {
  it("reads a German sheet with a mapped column, and takes the product's price by default", () => {
    const shop = newShop();
    const csv = 'Nr;Kunde;SKU;Menge;Preis;Termin\n7;Zed;LID;2;3,50;18.03.2027\n7;;LID;1;;\n';
    expect(run(shop, csv, { columns: [{ header: 'Nr', field: 'order' }] }).errors).toEqual([]);
    expect(ordersOf(shop)).toEqual([['7', 'Zed', '2 LID 350', '1 LID 500']]);
    expect(shop.order('O-0001').dueAt).toBeGreaterThan(Date.parse('2027-03-18T12:00Z'));
  });

  it('exports figures and no formulas, and recognises its own export', () => {
    const shop = newShop().do(
      order('A', [
        { fileId: LID, quantity: 4, priceCents: 300 },
        { fileId: BOX, quantity: 1, priceCents: 800 },
      ]),
      order('B', [{ sku: 'NEW', quantity: 2 }], { customer: '=cmd()', externalId: 'shopify:#1' }),
    );
    const csv = [...writeOrders(shop.printPlates('J-0001'))].join('');
    const rows = csv
      .trimEnd()
      .split('\r\n')
      .map((row) => row.split(','));
    const column = (name: string) => rows.slice(1).map((row) => row[rows[0]?.indexOf(name) ?? -1]);
    expect(column('Customer')).toEqual(['Ada', 'Ada', "'=cmd()"]);
    expect(column('Good parts')).toEqual(['4', '0', '0']);
    expect(column('Order price')).toEqual(['20.00', '', '']);
    // Shopify's fees are not known.
    expect(column('Order cost')).toEqual(['2.00', '', '']);
    expect(column('Order margin')).toEqual(['16.00', '', '']);
    expect(detectFormat(csv)).toEqual({ kind: 'orders', sure: true });
    expect(run(shop, csv)).toMatchObject({
      commands: [],
      errors: [],
      warnings: [],
      same: [{ id: 'A' }, { id: 'B' }],
    });
  });
});

it('imports a pending order that is paid on delivery', () => {
  const pending = (method: string) => shopifyCsv({ 'Financial Status': 'pending', 'Payment Method': method });
  expect(run(newShop(), pending('Cash on Delivery (COD)')).creates).toHaveLength(1);
  expect(run(newShop(), pending('Bank Deposit')).creates).toHaveLength(0);
});

it.each([
  ['1042', 'Order,Customer,SKU,Quantity\n1042,Zed,LID,2\n'],
  ['shopify:#1001', shopifyCsv({})],
])("does not take a submitter's order %s from an earlier version for the file's", (externalId, csv) => {
  const shop = newShop().do(...PEOPLE, order('theirs', [{ sku: 'LID', quantity: 4 }], { externalId }));
  const entity = { ...(shop.orders.get('theirs') as Order), customer: 'Sam', submittedBy: SUBMITTER.id };
  shop.commit([{ table: 'orders', id: 'theirs', entity }]);
  expect(run(shop, csv)).toMatchObject({ errors: [], creates: [{ id: 'O-0001' }] });
  expect(run(shop, csv)).toMatchObject({ creates: [], same: [{ id: 'O-0001' }] });
  expect(run(shop, `Order,Customer,SKU,Quantity\n${externalId},Sam,LID,4\n`).same).toMatchObject([
    { id: 'theirs' },
  ]);
});

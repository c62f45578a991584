/** Tables from other programs and from spreadsheets, from detection to the resulting records. */
import { strToU8, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import type { ImportOptions } from '../contract/import-export.ts';
import { Tables } from '../domain/state/tables.ts';
import { drain } from '../domain/steps.ts';
import { exportShop } from './export.ts';
import { convertFilamentManager } from './filament-manager.ts';
import { detectKindSteps, planFileSteps } from './import-file.ts';
import { applyCommands } from './testing/import-csv.ts';
import { shopOf } from './testing/shops.ts';

const G = 1_000;

function plan(file: string | Uint8Array, shop = new Tables(), options: ImportOptions = {}) {
  const text = typeof file === 'string' ? file : convertFilamentManager(file)!;
  const detected = drain(detectKindSteps(text, options));
  expect(detected).toMatchObject({ sure: true });
  return drain(planFileSteps(detected.kind!, text, shop, options));
}

/** Imports a file. Each spool is returned with its filament's fields. */
function load(file: string | Uint8Array, shop = new Tables(), options: ImportOptions = {}) {
  const { errors, warnings, commands } = plan(file, shop, options);
  expect(errors).toEqual([]);
  applyCommands(commands, shop);
  const spools = [...shop.spools.values()].map((spool) => ({
    ...shop.filaments.get(spool.filament),
    ...spool,
  }));
  return { shop, spools, warnings };
}

/** A table of teal PLA spools with further columns. */
function table(header: string, ...rows: string[]): string {
  const delimiter = /[;\t]/.exec(header)?.[0] ?? ',';
  return [['Material', 'Color', header], ...rows.map((row) => ['PLA', 'Teal', row])]
    .map((cells) => cells.join(delimiter))
    .join('\n');
}

const shopIn = (timeZone: string) => shopOf([{ type: 'settings.edit', timeZone }]);

describe('Spoolman CSV', () => {
  const csv = `archived,filament.color_hex,filament.diameter,filament.id,filament.material,filament.name,filament.vendor.name,filament.weight,filament_id,first_used,id,location,used_weight
False,008080,1.75,4,ASA,Lagoon,Contoso,800.0,4,2027-01-09 07:00:00.250000,11,Dry box,120.33333333333
True,100000,2.85,5,ASA,Lagoon,Contoso,2300.0,5,,12,,2300.0
False,,1.75,6,,Mystery,,50.0,6,,13,,0.0`;

  it('imports spools once, and locates warnings by line', () => {
    const { shop, spools, warnings } = load(csv, shopIn('Asia/Tokyo'));
    expect(spools).toMatchObject([
      {
        id: 'S-SM-11',
        remainingMg: 679_667,
        maker: 'Contoso',
        hex: '#008080',
        location: 'Dry box',
        openedAt: Date.parse('2027-01-09T07:00:00.250Z'),
      },
      { id: 'S-SM-12', remainingMg: 0, hex: '#100000', diameterUm: 2_850, retired: true },
      { id: 'S-SM-13', remainingMg: 50_000, material: 'UNKNOWN' },
    ]);
    expect(warnings[0]).toMatchObject({ line: 4, column: 'filament.material' });
    expect(plan(csv, shop)).toMatchObject({ commands: [], errors: [] });
  });

  it('imports filaments that a spreadsheet saved in a local format', () => {
    const { shop } = load(
      'diameter;id;material;name;price;vendor.name;vendor_id\n1,75;4;ASA;Lagoon;31,9;Contoso;2',
    );
    expect(shop.filaments.get('F-SM-4')).toMatchObject({ maker: 'Contoso', priceCents: 3_190 });
  });
});

it('imports a SpoolManager export once, and keeps newer weights', () => {
  const csv = `Spool Name,Color Name,Color Code [hex],Vendor,Material,Diameter [mm],Temperature [C],Total weight [g],Spool weight [g],Used weight [g],Used length [mm],First use [dd.mm.yyyy hh:mm],Cost,Cost unit,Note
Top rack,Lagoon,#008080,Contoso,ASA,2.85,255,800.0,240.0,99.5,14000,05.01.2027 09:30,31.9,€,brittle
Spare,-,#ff0000,-,ABS,-,-,500.0,-,-,-,-,-,€,-
Spare,-,#ff0000,-,ABS,-,-,500.0,-,-,-,-,-,€,-`;
  const { shop, spools } = load(csv, shopIn('Europe/Berlin'));
  const spare = { remainingMg: 500 * G, maker: '', colour: 'Red', openedAt: null };
  expect(spools).toMatchObject([
    {
      remainingMg: 700_500,
      emptyReelMg: 240 * G,
      diameterUm: 2_850,
      nozzleC: 255,
      priceCents: 3_190,
      note: 'Top rack: brittle',
      openedAt: Date.parse('2027-01-05T08:30Z'),
    },
    spare,
    spare,
  ]);
  applyCommands([{ type: 'spool.weigh', id: spools[0]!.id, remainingMg: 5, note: '' }], shop);
  expect(plan(csv, shop)).toMatchObject({ commands: [], errors: [] });
});

describe('FilamentManager archive', () => {
  const archive = (spools: string, vendor = 'Contoso') =>
    zipSync({
      'profiles.csv': strToU8(`id,vendor,material,density,diameter\r\n2,${vendor},ASA,1.07,1.75\r\n`),
      'spools.csv': strToU8(`id,profile_id,name,cost,weight,used,temp_offset\r\n${spools}`),
    });

  it('joins spools to their profiles, once', () => {
    const file = archive('9,2,Lagoon,30.0,800.0,50.25,0\r\n');
    const { shop, spools } = load(file);
    expect(spools).toMatchObject([{ id: 'S-FM-9', material: 'ASA', colour: 'Lagoon', remainingMg: 749_750 }]);
    expect(plan(file, shop)).toMatchObject({ commands: [], errors: [] });
  });

  it('is refused if it is cut off or unpacks to too much', () => {
    const repeatsLongProfile = archive('1,2\n'.repeat(100), 'x'.repeat(60_000));
    for (const file of [
      archive('').slice(0, -30),
      repeatsLongProfile,
      archive('\n'.repeat(100_000)),
      archive('1,2\n'.repeat(100_000)),
    ])
      expect(convertFilamentManager(file)).toBeNull();
  });
});

describe('amounts', () => {
  it.each<[string, string, number, number]>([
    ['Total (g),Used (g)', '750,200', 750, 550],
    ['Weight [kg],Used', '2.5,2600', 2_500, 0],
    ['Remaining,Used', '300,200', 500, 300],
    ['Size,Remaining (%)', '1 kg,35%', 1_000, 350],
    ['Total,Remaining', '750,50%', 750, 375],
    ['Total,Remaining,Remaining (%)', '750,20%,', 750, 150],
    ['Total;Used (kg)', '800;12,5 %', 800, 700],
    ['Net weight,Gross weight,Tare', '1000,1235,215', 1_000, 1_020],
    ['Total,Remaining (m),Left', '750,100,300', 750, 300],
    ['Total,Remaining', '"1,000","1,025"', 1_000, 1_025],
    ['Total,Remaining', '1.000,', 1_000, 1_000],
    ['Total,Used', '1000.000,2.500', 1_000, 997.5],
    ['Total\tUsed', '2,000\t1,234', 2_000, 766],
    ['Gewicht in g;Rest;Preis', '2.345;1.234;19,99 €', 2_345, 1_234],
  ])('%s: %s', (header, row, total, remaining) => {
    expect(load(table(header, row))).toMatchObject({
      spools: [{ totalMg: total * G, remainingMg: remaining * G }],
      warnings: [],
    });
  });

  it('asks for the decimal mark if nothing in the file shows it', () => {
    const csv = table('Total,Remaining', '2000,"1,234"');
    expect(plan(csv).errors).toMatchObject([{ reason: { code: 'ambiguousNumber' } }]);
    expect(load(csv, new Tables(), { decimal: 'point' }).spools).toMatchObject([{ remainingMg: 1_234 * G }]);
  });

  it('creates as many spools as the quantity says', () => {
    const { spools, warnings } = load(table('Weight (g),Quantity', '750,3', '500,0', '250,', ',2'));
    expect(spools.map(({ remainingMg }) => remainingMg / G)).toEqual([750, 750, 750, 250, 1_000, 1_000]);
    expect(warnings).toMatchObject([
      { line: 3, reason: { code: 'noSpools' } },
      { line: 5, reason: { code: 'totalAssumed' } },
    ]);
    expect(plan(table('Qty', '1000000000')).errors).toMatchObject([{ line: 2, column: 'Quantity' }]);
  });

  it('numbers the spools of a row with an id, so that they are recognised again', () => {
    const csv = table('ID,Total,Qty', 'T,750,2');
    const { shop } = load(csv);
    expect([...shop.spools.keys()]).toEqual(['T', 'T-2']);
    expect(plan(csv, shop)).toMatchObject({ commands: [], errors: [] });
  });
});

describe('dates', () => {
  it.each<[string, string[], ImportOptions, string]>([
    ['another row', ['Opened', '4/3/27', '21/3/27'], {}, '2027-03-04'],
    ['another column', ['Opened,Bought', '4/3/27,3/21/27'], {}, '2027-04-03'],
    ['the column before the file', ['Opened,Dried', '4/3/27,3/21/27', '21/3/27,'], {}, '2027-03-04'],
    ['the header', ['Opened (MM/DD/YY)', '4/3/27'], {}, '2027-04-03'],
    ['the user', ['Opened', '4/3/27'], { dateOrder: 'dmy' }, '2027-03-04'],
  ])('take their order from %s', (_source, [header, ...rows], options, day) => {
    expect(load(table(header!, ...rows), new Tables(), options).spools[0]?.openedAt).toBe(Date.parse(day));
  });

  it.each([[['4/3/27']], [['4/3/27', '21/3/27', '3/21/27']]])('are not guessed from %j', (rows) => {
    expect(plan(table('Opened', ...rows)).errors).toMatchObject([
      { line: 2, reason: { code: 'ambiguousDate' } },
    ]);
  });

  it.each([
    ['Due', '2029-07-04', '2029-07-05T05:59:59.999Z'],
    ['Deadline', '"Jul 4, 2029 9:00 AM"', '2029-07-04T15:00Z'],
    ['Due (UTC)', '2029-07-04 09:00', '2029-07-04T09:00Z'],
  ])('%s %s in Denver is %s', (header, cell, utc) => {
    const csv = `File,Weight,Material,${header}\nlid.gcode,5,ASA,${cell}`;
    expect(plan(csv, shopIn('America/Denver')).commands).toMatchObject([{ dueAt: Date.parse(utc) }]);
  });
});

describe('products', () => {
  it.each([
    ['Hex', '008080', '#40E0D0'],
    ['rgb', '"#008080,#ffffff"', '"#008080,#000000"'],
    ['Diameter', '1.75', '2.85 mm'],
    ['material_type', 'Basic', 'CF'],
    ['SKU', 'T-1', 'T-2'],
  ])('stay apart by %s, also through an export', (header, first, second) => {
    const shop = shopOf([{ type: 'filament.create', material: 'PLA', colour: 'Teal' }]);
    const { spools } = load(
      table(`remaining_grams,${header}`, `1,${first}`, `2,${second}`, `3,${first}`),
      shop,
    );
    const expected = [{ filament: 'F-0001' }, { filament: 'F-0002' }, { filament: 'F-0001' }];
    expect(spools).toMatchObject(expected);
    expect(load([...exportShop(shop)].join('')).spools).toMatchObject(expected);
  });

  it('are not guessed if a row fits several', () => {
    const { spools } = load(table('Total,Hex', '1,008080', '2,40e0d0', '3,'));
    expect(spools.map(({ hex }) => hex)).toEqual(['#008080', '#40e0d0', null]);
  });

  it('keep their diameter if the row has none', () => {
    const shop = shopOf([{ type: 'filament.create', material: 'PLA', colour: 'Teal', diameterUm: 2_850 }]);
    expect(load(table('Total', '750'), shop).spools).toMatchObject([{ filament: 'F-0001' }]);
  });
});

it('restores the time zone into a new shop only', () => {
  const file = [...exportShop(shopIn('Asia/Tokyo'))].join('');
  expect(plan(file).commands).toMatchObject([{ type: 'settings.edit', timeZone: 'Asia/Tokyo' }]);
  expect(plan(file, load(table('Total', '750')).shop).commands).toEqual([]);
});

it.each([
  ['Remaining (%)', ['0.75', '1'], [750, 1_000]],
  ['Remaining (%)', ['1', '1', '0'], [1_000, 1_000, 0]],
  ['Remaining (%)', ['0.5', '80'], [5, 800]],
  ['Remaining (%)', ['0.5%', '1%'], [5, 10]],
  ['Remaining (%)', ['1'], [10]],
  ['Used (%)', ['0.25', '0'], [750, 1_000]],
  ['Used (%)', ['25'], [750]],
])('reads %s of %j', (header, cells, grams) => {
  const { spools } = load(table(`Weight (g),${header}`, ...cells.map((cell) => `1000,${cell}`)));
  expect(spools.map(({ remainingMg }) => remainingMg / G)).toEqual(grams);
});

describe('a price', () => {
  const shopWith = (currency: string) => shopOf([{ type: 'settings.edit', currency }]);
  const priced = (header: string, cell: string) => table(`Remaining,${header}`, `750,${cell}`);

  it.each([
    ['EUR', 'Price', '¥2400'],
    ['EUR', 'Price (USD)', '2400'],
    ['EUR', 'Price,Currency', '2400,JPY'],
    ['CAD', 'Price', 'US$2400'],
    ['USD', 'Price', '$2400 CAD'],
  ])('is a question in %s for %s: %s', (currency, header, cell) => {
    const csv = priced(header, cell);
    expect(plan(csv, shopWith(currency))).toMatchObject({
      commands: [],
      errors: [{ reason: { code: 'foreignPrice' } }],
    });
    expect(load(csv, shopWith(currency), { prices: 'confirmed' }).spools).toMatchObject([
      { priceCents: 240_000 },
    ]);
  });

  it.each([
    ['JPY', '￥2400'],
    ['CAD', '$2400'],
    ['AUD', 'A$2400'],
    ['BRL', 'R$ 2400'],
    ['DKK', '2400 kr.'],
    ['CHF', 'Fr. 2400'],
    ['PLN', '2400 zł'],
    ['EUR', '2400 Euro'],
  ])('is no question in %s for %s', (currency, cell) => {
    expect(load(priced('Price', cell), shopWith(currency)).spools).toMatchObject([{ priceCents: 240_000 }]);
  });

  it('is a question if a full export goes into a shop that keeps another currency', () => {
    const file = [...exportShop(shopWith('JPY'))].join('');
    const { shop } = load(table('Total', '750'), shopWith('EUR'));
    expect(plan(file, shop).errors).toMatchObject([{ reason: { code: 'foreignPrice' } }]);
    expect(plan(file, shop, { prices: 'confirmed' }).errors).toEqual([]);
  });
});

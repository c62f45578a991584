/** A table reads the same, whatever people keep around it. */
import { describe, expect, it } from 'vitest';
import type { FileKind } from '../contract/import-export.ts';
import { drain } from '../domain/steps.ts';
import { detectKindSteps, planFileSteps } from './import-file.ts';
import { shopifyCsv } from './testing/order-files.ts';
import { commands, errors, shop } from './testing/small-shop.ts';

const TABLES: readonly (readonly [FileKind, string])[] = [
  ['spools', 'Material;Colour;Total;Remaining\nPLA;Red;1000;750,5\nASA;Grey;750;20\n'],
  ['filament', 'Material,Colour,Hex,Nozzle\nPLA,Mint,#00ffaa,210\n'],
  ['printers', 'Maker\tModel\nPrusa\tMINI\n'],
  ['jobs', 'File,Weight,Spool\nc.gcode,12,S1\n'],
  ['orders', 'Order,Customer,SKU,Quantity\n1042,Zed,HOOK,2\n'],
  ['orders', shopifyCsv({})],
  [
    'spoolman',
    'id,filament.id,filament.name,filament.material,filament.diameter,filament.density,initial_weight\n7,3,Sky,PLA,1.75,1.24,1000\n',
  ],
];

const AROUND: Readonly<Record<string, (table: string, delimiter: string) => string>> = {
  'a title': (table) => `Stock, January; 12" reels\n\n${table}`,
  'a title that names columns': (table, d) =>
    `[Draft] Spools${d}${d}\nName:${d}Ada${d}Due:${d}Friday\n${table}`,
  'a sep= line': (table, d) => `sep=${d}\r\n${table}`,
  'empty rows': (table, d) => `\n${d}${d}\n${table.replaceAll('\n', `\n${d}\n\n`)}`,
  'a total row': (table, d) => `${table}Total${d}1750\n`,
  subtotals: (table, d) => `${table}${d}PLA total:${d}2 spools\n\nGesamtsumme${d}$39.98\n`,
  footnotes: (table, d) =>
    `${table}Last counted in December\n${d}* estimated\nTotal${d}1750\n\nAsk Ada${d}\n`,
  'a stray cell': (table, d) => `${table}${d.repeat(150)}x\n`,
  'a stray cell that widens every row': (table, d) =>
    `${table.replace(/\r?\n/g, `${d.repeat(16_000)}\n`)}${d.repeat(16_000)}x\n`,
  'a repeated header': (table) => table + table.slice(0, table.indexOf('\n') + 1),
};

describe.each(Object.entries(AROUND))('with %s', (_what, surround) => {
  it.each(TABLES)('%s are imported as from a clean file', (kind, table) => {
    const file = surround(table, /[,;\t]/.exec(table)![0]);
    const clean = drain(planFileSteps(kind, table, shop()));
    expect(clean.commands).not.toEqual([]);
    expect(drain(detectKindSteps(file))).toEqual(drain(detectKindSteps(table)));
    expect(drain(planFileSteps(kind, file, shop()))).toMatchObject({ errors: [], commands: clean.commands });
  });
});

it('counts lines from the top of the file', () => {
  expect(errors('filament', 'sep=|\r\nStock\r\n\r\nMaterial|Colour|Hex\r\nPLA|Red|x\r\n')).toMatchObject([
    { line: 5, column: 'Hex' },
  ]);
});

it('joins the lines of a cell', () => {
  expect(commands('spools', 'ID,Location\nS3,"Rack 2\ntop"\n')).toMatchObject([{ location: 'Rack 2 top' }]);
});

it('offers the unknown columns below a title for mapping', () => {
  const { columns } = drain(planFileSteps('spools', 'Spools\nKunststoff,Ton,Masse\nPLA,Rot,750\n', shop()));
  expect(columns.map(({ header }) => header)).toEqual(['Kunststoff', 'Ton', 'Masse']);
});

it('skips a sum without a label, but no row that was left unfinished', () => {
  const table = 'Material,Colour,Total\nPLA,Red,1000\nPLA,Blue,750\n';
  expect(commands('spools', `${table},,0\n,,1750\n`)).toHaveLength(2);
  expect(errors('spools', `${table},,500\n`)).toMatchObject([{ line: 4 }, { line: 4 }]);
  expect(commands('printers', 'Maker,Model\nTotal,Mk 2\n')).toHaveLength(1);
});

it.each([
  ['Weight,Remaining', '1,0.75', 1_000, 750],
  ['Weight,Remaining', '2.5,600', 2_500, 600],
  ['Weight (kg),Used', '1,0.25', 1_000, 750],
  ['Weight,Remaining', '1000,5', 1_000, 5],
  ['Weight,Remaining', '1000,0.75', 1_000, 750],
  ['Weight,Remaining (g)', '1000,0.75', 1_000, 0.75],
  ['Lot,Remaining', 'a,0.4', 1_000, 400],
  ['Lot,Remaining', 'a,5', 1_000, 5],
])('reads %s of %s as %d g with %d g left', (header, cells, total, left) => {
  expect(commands('spools', `Material,Colour,${header}\nPLA,Black,${cells}\n`)).toMatchObject([
    { totalMg: total * 1_000, remainingMg: left * 1_000 },
  ]);
});

it('names a footnote that it skips, and takes no unfinished row for one', () => {
  const table = 'Material,Colour,Total\nPLA,Red,1000\n';
  expect(drain(planFileSteps('spools', `${table}Last counted in December\n`, shop())).warnings).toMatchObject(
    [{ line: 3, reason: { code: 'footnote' } }],
  );
  for (const rest of ['PLA Matte\n', '\nPETG\n', 'PLA Silk Dual\nASA,Grey,750\n'])
    expect(errors('spools', table + rest), rest).not.toEqual([]);
});

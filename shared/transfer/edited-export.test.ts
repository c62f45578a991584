/** An edited export changes only what the person edited. */
import { describe, expect, it } from 'vitest';
import { SHEET_NAMES, type SheetName } from '../contract/import-export.ts';
import { type CommandInput, CommandSchema } from '../domain/commands.ts';
import { newRecord } from '../domain/fields.ts';
import { productFields } from '../domain/catalogue/schema.ts';
import type { Tables } from '../domain/state/tables.ts';
import { fieldHash, fingerprint } from './sheets/export-code.ts';
import { SHEETS } from './sheets/index.ts';
import { applyCommands, csvOf, planCsv } from './testing/import-csv.ts';
import { shop } from './testing/small-shop.ts';

const run = (state: Tables, ...inputs: CommandInput[]) =>
  applyCommands(
    inputs.map((input) => CommandSchema.parse(input)),
    state,
  );

function shopWithProducts(): Tables {
  const state = shop();
  for (const sku of ['KIT', 'LID']) {
    const entity = newRecord(productFields, {
      id: sku,
      sku,
      name: sku,
      priceCents: 500,
      parts: [],
      createdAt: 1,
    });
    state.commit([{ table: 'products', id: sku, entity }]);
  }
  return state;
}

/** A day's work after the export. */
const LATER: CommandInput[] = [
  { type: 'job.start', id: 'J1', printer: 'P1', anyway: true },
  { type: 'job.finish', id: 'J1' },
  { type: 'job.edit', id: 'J1', priority: 3 },
  { type: 'spool.move', id: 'S2', location: 'Bin' },
  { type: 'spool.weigh', id: 'S2', remainingMg: 20_000 },
  { type: 'spool.create', id: 'S4', filament: { id: 'F1' }, totalMg: 750_000, remainingMg: 750_000 },
  { type: 'spool.move', id: 'S4', printer: 'P1', slot: 2 },
  { type: 'filament.edit', id: 'F1', colour: 'Crimson', priceCents: 1_999 },
  { type: 'printer.edit', id: 'P1', name: 'Lefty' },
  { type: 'printer.maintain', id: 'P2', on: true },
  { type: 'product.edit', id: 'KIT', priceCents: 700 },
  { type: 'product.retire', id: 'LID' },
];

const withoutCodes = (csv: string) => csv.replace(/,[^,\r]*\r\n/g, '\r\n');

describe.each([
  ['an export', (csv: string) => csv],
  ['an export without codes', withoutCodes],
])('%s', (_what, convert) => {
  function edited(name: SheetName, from: string | RegExp, to: string) {
    const state = shopWithProducts();
    const csv = convert(csvOf(name, state)).replace(from, to);
    run(state, ...LATER);
    return { state, csv };
  }

  it.each<[SheetName, string | RegExp, string, object]>([
    ['spools', 'Shelf', 'Attic', { type: 'spool.move', id: 'S3', location: 'Attic' }],
    ['filament', 'eSun', 'Acme', { type: 'filament.edit', id: 'F1', maker: 'Acme' }],
    ['printers', /,2\.4,/, ',Trident,', { type: 'printer.edit', id: 'P2', model: 'Trident' }],
    ['jobs', 'a.gcode,100,2', 'a.gcode,100,5', { type: 'job.edit', id: 'J1', copies: 5 }],
    ['products', 'KIT,KIT', 'KIT,Box', { type: 'product.edit', id: 'KIT', name: 'Box' }],
  ])('of %s changes only the edited cell', (name, from, to, command) => {
    const { state, csv } = edited(name, from, to);
    const plan = planCsv(name, csv, state);
    expect(plan).toMatchObject({ errors: [], commands: [command] });
    expect(plan.changes.flatMap(({ values }) => values)).toHaveLength(1);
  });

  it('finds a product whose SKU has changed since', () => {
    const state = shopWithProducts();
    const csv = convert(csvOf('products', state)).replace('KIT,KIT', 'KIT,Box');
    run(
      state,
      { type: 'product.edit', id: 'KIT', sku: 'KIT-2' },
      { type: 'product.edit', id: 'KIT', sku: 'KIT-3' },
    );
    expect(planCsv('products', csv, state)).toMatchObject({
      errors: [],
      creates: [],
      changes: [{ id: 'KIT', values: [{ field: 'name', after: 'Box' }] }],
    });
  });

  it('shows the old and the new value', () => {
    const { state, csv } = edited('spools', 'Shelf', 'Attic');
    expect(planCsv('spools', csv, state).changes).toMatchObject([
      { id: 'S3', values: [{ field: 'location', before: 'Shelf', after: 'Attic' }] },
    ]);
  });

  it('asks about a value that has changed on both sides', () => {
    const { state, csv } = edited('spools', /(?<=^S2,.*,1000,)500/m, '450');
    expect(planCsv('spools', csv, state).errors).toMatchObject([
      { line: 3, column: 'Remaining (g)', reason: { params: { file: '450', shop: '20' } } },
    ]);
    expect(planCsv('spools', csv, state, { keep: 'shop' })).toMatchObject({ errors: [], commands: [] });
    expect(planCsv('spools', csv, state, { keep: 'file' }).commands).toMatchObject([
      { type: 'spool.weigh', id: 'S2', remainingMg: 450_000 },
    ]);
  });

  it('can set a value back to one from before the export', () => {
    const state = shop();
    run(
      state,
      { type: 'spool.move', id: 'S3', location: 'Attic' },
      { type: 'spool.weigh', id: 'S1', remainingMg: 9_000 },
    );
    const csv = convert(csvOf('spools', state)).replace('Attic', 'Shelf');
    expect(planCsv('spools', csv, state).commands).toMatchObject([{ id: 'S3', location: 'Shelf' }]);
  });
});

it('a list that is no export sets the values that it has', () => {
  const state = shop();
  run(state, { type: 'spool.weigh', id: 'S3', remainingMg: 20_000 });
  expect(planCsv('spools', 'ID,Remaining (g)\nS3,500\n', state).commands).toHaveLength(1);
});

it('a product is found by its code after its SKU has changed', () => {
  const state = shopWithProducts();
  const csv = csvOf('products', state);
  run(state, { type: 'product.edit', id: 'KIT', sku: 'KIT-2' });
  expect(planCsv('products', csv, state)).toMatchObject({ errors: [], commands: [] });
});

it('the hashes in a code tell the columns apart, and stay as they were released', () => {
  for (const { columns } of SHEET_NAMES.map((name) => SHEETS[name]))
    expect(new Set(columns.map(({ field }) => fieldHash(field))).size).toBe(columns.length);
  expect([fieldHash('location'), fingerprint('Shelf')]).toMatchInlineSnapshot(`
    [
      "ker",
      "v0xru",
    ]
  `);
});

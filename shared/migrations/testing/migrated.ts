/** Runs one migration on plain records, so that its tests depend neither on later ones nor on today's rules. */
import { canonical } from '../../domain/canonical.ts';
import { drain } from '../../domain/steps.ts';
import { migrate } from '../migrations.ts';
import { type Change, type Fields, type OldArchive, OldShop } from '../old-shop.ts';
import type { Context, Migration } from '../types.ts';

type Tables = Readonly<Record<string, readonly object[]>>;

function archiveOf(given: readonly object[] = []): OldArchive {
  let records = given as Fields[];
  const change = (edit: Change, containing = '') => {
    records = records.map((record) => (canonical(record).includes(containing) ? edit(record) : record));
  };
  return {
    records: (matching) => records.filter((record) => matching?.test(canonical(record)) ?? true),
    change,
    fill: change,
    append: (record) => (records = [...records, record]),
  };
}

/** A record needs only the fields that the test is about, and those without a default that a step reads. */
export function migrated(
  migration: Migration,
  tables: Tables,
  archives: Tables = {},
  context: Partial<Context> = {},
) {
  const names = ['jobs', 'prints', 'orders', 'activity'];
  const shop = new OldShop(new Map(names.map((name) => [name, archiveOf(archives[name])])));
  for (const [table, rows] of Object.entries(tables)) shop.tables.set(table, rows as Fields[]);
  drain(migrate(shop, [migration], { at: 0, isExport: false, seal: null, ...context }));
  const all = (table: string) => [...shop.archived(table), ...shop.rows(table)];
  return {
    rows: (table: string) => shop.rows(table),
    archived: (name: string) => [...shop.archived(name)],
    /** A live or archived record. */
    get: (table: string, id: unknown) => all(table).find((record) => record['id'] === id),
  };
}

/** A file whose id is its name. Its plate takes an hour, and has a body of 100 g and lettering of 5 g in PLA. */
export function oldFile(name: string, objectCount: number | null = null, colours = ['#000000']) {
  const filaments = colours.map((colourHex, tool) => ({
    tool,
    material: 'PLA',
    colourHex,
    weightMg: tool === 0 ? 100_000 : 5_000,
  }));
  const plates = [{ index: 1, estimateSeconds: 3_600, objectCount, filaments }];
  return { id: name, name, format: 'gcode', printerModel: 'MK4S', nozzleUm: 400, plates };
}

/** The plate of `oldFile(name)`. */
export const on = (name: string) => ({ fileId: name, plateIndex: 1 });

/** That plate, as a part lists it from format 12 on. */
export const partPlate = (name: string, fields: object = {}) => ({
  ...on(name),
  quantity: 1,
  quantityFrom: 'file',
  weightMg: null,
  replacedBy: null,
  ...fields,
});

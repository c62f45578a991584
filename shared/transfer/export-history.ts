/**
 * Works out what an export without codes held, from the activity log. It was made at the moment when the records were
 * most like its rows.
 */
import type { ActivityChange, Change, Product, State } from '../domain/model.ts';
import { bySku } from '../domain/state/keys.ts';
import { ShopOverlay } from '../domain/state/overlay.ts';
import { viewFieldsOf } from '../domain/entities.ts';
import { type Fields, mappableColumns, type Sheet } from './sheets/sheet.ts';
import { exportedRows } from './sheets/write.ts';

/** A row of the file, and its record as it is now. */
export type KnownRow = Readonly<{ given: Fields; record: Fields }>;

/** The fields of other records that a row repeats. */
const NAMES = { printers: ['name'], filaments: ['maker', 'material', 'colour'] } as const;

/** Returns each record's values at that moment, by id. */
export function* exportedValuesSteps(
  sheet: Sheet,
  rows: readonly KnownRow[],
  shop: State,
): Generator<undefined, ReadonlyMap<unknown, Fields>> {
  const columns = mappableColumns({ ...sheet, importColumns: [] });
  const past = new ShopOverlay(shop);
  let rowOf = exportedRows(sheet, past);
  const states = new Map(rows.map((row) => [row.record['id'], { ...row, differences: 0, exists: true }]));
  const exported = new Map<unknown, Fields>();
  /** The values that have been rewound since the best moment so far. */
  const rewound = new Map<unknown, Fields>();
  let total = 0;
  const compare = (id: unknown) => {
    const state = states.get(id);
    if (state === undefined) return;
    const { given, record, exists } = state;
    const row = rowOf(record);
    const differences = columns.filter(
      ({ field, write }) => given[field] !== undefined && write(given) !== write(row),
    );
    total -= state.differences;
    state.differences = differences.length + (exists ? 0 : 1);
    total += state.differences;
    rewound.set(id, row);
  };
  for (const id of states.keys()) {
    compare(id);
    yield;
  }

  let fewest = Infinity;
  let existing = states.size;
  for (let position = shop.archive.activity.length - 1; ; position--) {
    if (total < fewest) {
      fewest = total;
      for (const [id, row] of rewound) exported.set(id, row);
      rewound.clear();
    }
    if (position < 0 || fewest === 0 || existing === 0) return exported;
    for (const change of shop.archive.activity.at(position)?.changes ?? []) {
      const state = change.table === sheet.table ? states.get(change.id) : undefined;
      if (state?.exists === true) {
        state.record = { ...state.record, ...valuesBefore(sheet, change) };
        state.exists = change.before !== null;
        if (!state.exists) existing -= 1;
        compare(change.id);
      } else if (rewindName(past, change)) {
        rowOf = exportedRows(sheet, past);
        for (const [id, { record }] of states) {
          if (record['printer'] === change.id || record['filament'] === change.id) compare(id);
          yield;
        }
      }
    }
    yield;
  }
}

/** Returns the product that last gave up each SKU, by `bySku`. */
export function* formerSkusSteps({
  archive,
  products,
}: State): Generator<undefined, ReadonlyMap<string, Product>> {
  const owners = new Map<string, Product>();
  for (let position = 0; position < archive.activity.length; position++) {
    for (const { table, id, before } of archive.activity.at(position)?.changes ?? []) {
      const product = table === 'products' ? products.get(id) : undefined;
      const sku = before?.['sku'];
      if (product !== undefined && typeof sku === 'string') owners.set(bySku(sku), product);
    }
    yield;
  }
  return owners;
}

/** Leaves out the values that an earlier version logged in another form. */
function valuesBefore({ table }: Sheet, { before }: ActivityChange): Fields {
  const fields = viewFieldsOf(table);
  return Object.fromEntries(
    Object.entries(before ?? {}).filter(([name, value]) => fields[name]?.schema.safeParse(value).success),
  );
}

/** Gives a printer or a filament its earlier name. Returns whether the change renamed one. */
function rewindName(past: ShopOverlay, { table, id, before }: ActivityChange): boolean {
  if (table !== 'printers' && table !== 'filaments') return false;
  const names = NAMES[table].flatMap((name) =>
    typeof before?.[name] === 'string' ? [[name, before[name]] as const] : [],
  );
  const record = past[table].get(id);
  if (record === undefined || names.length === 0) return false;
  past.commit([{ table, id, entity: { ...record, ...Object.fromEntries(names) } } as Change], []);
  return true;
}

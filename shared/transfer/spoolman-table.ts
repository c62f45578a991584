/**
 * Imports Spoolman's CSV exports (`/api/v1/export/spools?fmt=csv` and `…/filaments?fmt=csv`). Their columns are the
 * keys of its JSON export, so each row is converted to such a record. The cells are read like those of any other
 * table, because a spreadsheet may have saved them in a local format.
 */
import type { ImportOptions } from '../contract/import-export.ts';
import type { State } from '../domain/model.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { failedJsonPlan } from './json-plan.ts';
import { MAX_ERRORS } from './limits.ts';
import { ok } from './sheets/cell-format.ts';
import { amount, type Codec, nonEmptyText, yesNo } from './sheets/codecs.ts';
import { formatTimestamp, parseDate } from './sheets/dates.ts';
import { PLACES, type Quantity } from './sheets/decimals.ts';
import { type LineError, readSheet } from './sheets/read.ts';
import type { Fields, TableLayout } from './sheets/sheet.ts';
import { spoolmanSteps } from './spoolman.ts';
import { type FileContent, headerOf, tableRows } from './table.ts';

export const isSpoolmanHeader = (header: readonly string[]): boolean =>
  header.includes('id') &&
  header.some((name) => /^(?:filament\.(?:id|name|material)|vendor[._]id)$/.test(name));

type Reader = Pick<Codec<unknown>, 'read' | 'quantity'>;

/** Reads grams or millimetres, where a sheet would read milligrams or micrometres. */
const number = (quantity: Quantity): Reader => ({
  quantity,
  read(cell, format) {
    const read = amount(quantity).read(cell, format);
    return read.ok && read.value !== undefined ? ok(read.value / 10 ** PLACES[quantity]) : read;
  },
});

const time: Reader = {
  quantity: 'date',
  read(cell, format) {
    const read = cell === '' ? ok<number>(undefined) : parseDate(cell, 'start', format);
    return read.ok && read.value !== undefined ? ok(formatTimestamp(read.value)) : read;
  },
};

/** The columns of spools and filaments. In a table of spools, the filament's start with `filament.`. */
const READERS: readonly (readonly [Reader, names: string])[] = [
  [
    nonEmptyText,
    'id name material vendor.name color_hex multi_color_hexes article_number comment location lot_nr',
  ],
  [number('mg'), 'weight spool_weight initial_weight used_weight remaining_weight vendor.empty_spool_weight'],
  [number('cents'), 'price'],
  [number('um'), 'diameter'],
  [number('mgPerCm3'), 'density'],
  [number('whole'), 'settings_extruder_temp settings_bed_temp'],
  [time, 'first_used'],
  [yesNo, 'archived'],
];

const column = (reader: Reader, field: string) => ({
  ...reader,
  field,
  header: field,
  aliases: [],
  computed: false,
  write: () => '',
});

const COLUMNS = READERS.flatMap(([reader, names]) =>
  names.split(' ').flatMap((name) => [column(reader, name), column(reader, `filament.${name}`)]),
);

/** Each extra field has a column of its own. */
const layoutFor = (header: readonly string[]): TableLayout => ({
  requiredColumns: [['id']],
  columns: [
    ...COLUMNS,
    ...header
      .filter((name) => /^(?:filament\.)?(?:vendor\.)?extra\./.test(name))
      .map((name) => column(nonEmptyText, name)),
  ],
});

/** Plans the import like `spoolmanSteps`, but locates records by line and column. */
export function* spoolmanTableSteps(
  content: FileContent,
  shop: State,
  {
    limits,
    dateOrder,
    decimal,
    prices,
  }: ImportOptions & Readonly<{ limits: Readonly<{ commands: number; rows: number }> }>,
) {
  const records: Fields[] = [];
  const lines: number[] = [];
  const errors: LineError[] = [];
  const warnings: LineError[] = [];
  // Spoolman writes UTC without an offset.
  for (const item of readSheet(
    layoutFor(headerOf(content)),
    tableRows(content),
    { dateOrder, decimal, prices },
    { ...settingsOf(shop), timeZone: 'UTC' },
  )) {
    if (item.kind === 'error' && errors.push(item.error) >= MAX_ERRORS) break;
    if (item.kind === 'warning') warnings.push(item.warning);
    if (item.kind === 'given') {
      records.push(item.given);
      if (lines.push(item.line) > limits.rows) return { ...failedJsonPlan([]), overflow: limits.rows };
    }
    yield;
  }
  if (errors.length > 0) return { ...failedJsonPlan([]), errors };
  const plan = yield* spoolmanSteps(records, shop, { limits });
  const locate = <T extends Readonly<{ path: string }>>({ path, ...rest }: T) => {
    const [, index, column = null] = /^\[(\d+)\](?:\.filament$|\.(.+))?/.exec(path) ?? [];
    return { ...rest, line: lines[Number(index)], column };
  };
  return {
    ...plan,
    creates: plan.creates.map(locate),
    changes: plan.changes.map(locate),
    same: plan.same.map(locate),
    errors: plan.errors.map(locate),
    warnings: [...plan.warnings.map(locate), ...warnings],
  };
}

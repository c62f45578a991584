/**
 * Applies only the edits in an export. A cell that still has its exported value gets the record's present one: if a spool
 * was exported with 800 g and a print has left 700 g, a row with a new shelf and 800 g only moves it.
 */
import { fileMessage } from '../contract/file-issues.ts';
import type { ImportOptions } from '../contract/import-export.ts';
import type { State } from '../domain/model.ts';
import { liveOrArchived } from '../domain/state/archives.ts';
import { bySku } from '../domain/state/keys.ts';
import { exportedValuesSteps, formerSkusSteps } from './export-history.ts';
import { viewRecord } from '../domain/jobs/figures.ts';
import { rowError } from './import-planner.ts';
import { fingerprint, identityOf, readExportCode } from './sheets/export-code.ts';
import type { Row, SheetItem } from './sheets/read.ts';
import type { Column, Fields, Sheet } from './sheets/sheet.ts';
import { exportedRows } from './sheets/write.ts';

const PAUSE = { kind: 'pause' } as const;

/** Passes on what `readSheet` yields, with an export's rows brought up to date. */
export function* withEditsOnly(
  sheet: Sheet,
  items: Iterable<SheetItem>,
  shop: State,
  { keep, maxRows }: Pick<ImportOptions, 'keep'> & Readonly<{ maxRows: number }>,
): Generator<SheetItem | Readonly<{ kind: 'overflow' }>, undefined> {
  const rows: (Row &
    Readonly<{ kind: 'given'; record?: Fields; code: ReturnType<typeof readExportCode> }>)[] = [];
  let findRecord: ReturnType<typeof recordFinder> | undefined;
  for (const item of items) {
    if (item.kind === 'columns' && item.isExport) findRecord = recordFinder(sheet, shop);
    if (item.kind !== 'given' || findRecord === undefined) yield item;
    else if (rows.push({ ...item, ...findRecord(item) }) <= maxRows) yield PAUSE;
    else {
      yield { kind: 'overflow' };
      return;
    }
  }
  if (rows.length === 0) return;
  if (sheet.table === 'products') {
    // A product that has a row under its present SKU is not meant by another.
    const listed = new Set(rows.map(({ record }) => record?.['id']));
    const isLost = ({ record, exportCode }: (typeof rows)[number]) => !record && exportCode === undefined;
    const formerSkus = rows.some(isLost) ? yield* pausing(formerSkusSteps(shop)) : undefined;
    for (const [n, row] of rows.entries()) {
      const record = isLost(row) ? formerSkus?.get(bySku(String(row.given['sku']))) : undefined;
      if (record !== undefined && !listed.has(record.id)) rows[n] = { ...row, record };
    }
  }
  const uncoded = rows.flatMap(({ given, record, code }) => (record && !code ? [{ given, record }] : []));
  const history = yield* pausing(exportedValuesSteps(sheet, uncoded, shop));

  const rowOf = exportedRows(sheet, shop);
  const groups = groupsOf(sheet);
  for (const { record, code, ...row } of rows) {
    if (record === undefined) {
      yield row;
      continue;
    }
    if (sheet.table === 'products' && record['retired'] === true) {
      yield { kind: 'warning', warning: rowError(sheet, row, null, fileMessage('removedSinceExport')) };
      continue;
    }
    const now = rowOf(record);
    const given = { ...row.given };
    const differsFromExport = (values: Fields) => (column: Column) =>
      fingerprint(column.write(values)) !==
      (code?.fingerprintOf(column.field) ?? fingerprint(column.write(history.get(record['id']) ?? now)));
    let hasConflict = false;
    for (const group of groups) {
      const cells = group.filter(({ field }) => row.given[field] !== undefined);
      const differing = cells.find(({ write }) => write(row.given) !== write(now));
      if (differing === undefined) continue;
      const edited = cells.find(differsFromExport(row.given));
      if (edited && (keep === 'file' || !group.some(differsFromExport(now)))) continue;
      for (const { field } of cells) given[field] = now[field];
      const values = { file: describe(cells, row.given), shop: describe(group, now) };
      if (edited && keep === undefined) {
        hasConflict = true;
        yield {
          kind: 'error',
          error: rowError(sheet, row, edited.field, fileMessage('changedSinceExport', values)),
        };
      }
      // Without a code, this could also be an edit back to an earlier value.
      if (!edited && !code)
        yield {
          kind: 'warning',
          warning: rowError(sheet, row, differing.field, fileMessage('olderValue', values)),
        };
    }
    if (!hasConflict) yield { ...row, given };
  }
}

function* pausing<T>(steps: Generator<undefined, T>): Generator<typeof PAUSE, T> {
  let step = steps.next();
  for (; step.done !== true; step = steps.next()) yield PAUSE;
  return step.value;
}

const describe = (columns: readonly Column[], values: Fields) =>
  columns
    .map(({ write }) => write(values))
    .filter((cell) => cell !== '')
    .join(', ') || '–';

/** The columns that can be edited. Those of a group are taken together from the file, or from the shop. */
function groupsOf({ columns, linkedFields = [] }: Sheet): readonly (readonly Column[])[] {
  const editable = columns.filter(({ computed, field }) => !computed && field !== 'id');
  return [...Map.groupBy(editable, ({ field }) => (linkedFields.includes(field) ? '' : field)).values()];
}

/** Returns a function that finds a row's record, and the row's code if it was written for that record. */
function recordFinder({ table }: Sheet, shop: State) {
  // A product's row has no id. Of those that have had a SKU, the one on sale counts.
  const products = table === 'products' ? [...shop.products.values()] : [];
  const byIdentity = new Map(products.map((product) => [identityOf(product), product]));
  const onSaleLast = products.toSorted((a, b) => Number(b.retired) - Number(a.retired));
  const withSku = new Map(onSaleLast.map((product) => [bySku(product.sku), product]));
  return ({ given: { id, sku }, exportCode }: Row) => {
    const code = readExportCode(exportCode);
    let record: Fields | undefined =
      typeof id === 'string' ? viewRecord(shop, table, liveOrArchived(shop, table, id)) : undefined;
    if (table === 'products' && typeof sku === 'string') {
      const isExportedSku = code?.fingerprintOf('sku') === fingerprint(sku);
      record = (isExportedSku ? byIdentity.get(code.identity) : undefined) ?? withSku.get(bySku(sku));
    }
    return { record, code: record && code?.identity === identityOf(record) ? code : null };
  };
}

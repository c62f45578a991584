/** Reads a file's rows, and groups them into orders. */
import { fileMessage } from '../../contract/file-issues.ts';
import type { FileColumn, ImportOptions } from '../../contract/import-export.ts';
import type { Settings } from '../../domain/settings/schema.ts';
import { rowError } from '../import-planner.ts';
import { MAX_ERRORS } from '../limits.ts';
import { tooManyErrors } from '../rows.ts';
import { isRounded } from '../sheets/codecs.ts';
import { type LineError, readSheet, type Row } from '../sheets/read.ts';
import type { RowIssue, TableLayout } from '../sheets/sheet.ts';
import { type FileContent, tableRows } from '../table.ts';
import type { OrderRow } from './layouts.ts';

export type OrderFileRow = Omit<Row, 'given'> & Readonly<{ given: OrderRow }>;
/** An order in the file. Its rows need not be next to each other. */
export type FileOrder = Readonly<{ number: string; rows: [OrderFileRow, ...OrderFileRow[]] }>;

type OrdersRead = Readonly<{
  orders: readonly FileOrder[];
  errors: readonly LineError[];
  warnings: readonly LineError[];
  columns: readonly FileColumn[];
}>;

/** Returns null if the file has more than `maxRows` rows. */
export function* readOrders(
  layout: TableLayout,
  content: FileContent,
  settings: Settings,
  { maxRows, ...options }: ImportOptions & Readonly<{ maxRows: number }>,
): Generator<undefined, OrdersRead | null> {
  const orders: FileOrder[] = [];
  const byNumber = new Map<string, FileOrder>();
  const byRef = new Map<string, FileOrder>();
  const errors: LineError[] = [];
  const warnings: LineError[] = [];
  let columns: readonly FileColumn[] = [];
  let count = 0;
  for (const item of readSheet(layout, tableRows(content), options, settings)) {
    if (item.kind === 'error') errors.push(item.error);
    if (item.kind === 'warning') warnings.push(item.warning);
    if (item.kind === 'columns') columns = item.columns;
    if (item.kind === 'given') {
      if (++count > maxRows) return null;
      const row: OrderFileRow = item;
      const { order: number = '', storeRef } = row.given;
      // Two Shopify orders can have one number. Only the first row of each has its id.
      const latest = byNumber.get(number);
      const order = storeRef && latest?.rows[0].given.storeRef ? byRef.get(`${storeRef} ${number}`) : latest;
      const issue = checkRow(row.given, columns) ?? (order && findConflict(row.given, order.rows[0]));
      if (issue !== undefined) {
        const { field, ...message } = issue;
        errors.push(rowError(layout, row, field, message));
      } else {
        const own = order ?? { number, rows: [row] };
        if (order === undefined) orders.push(own);
        else order.rows.push(row);
        byNumber.set(number, own);
        if (storeRef) byRef.set(`${storeRef} ${number}`, own);
      }
    }
    if (errors.length >= MAX_ERRORS)
      return { orders: [], errors: [...errors, tooManyErrors(errors)], warnings, columns };
    yield;
  }
  return { orders, errors, warnings, columns };
}

/** What is ordered. A row may leave out trailing cells, but not these. */
const ESSENTIAL_FIELDS = ['order', 'sku', 'variations', 'quantity'];

function checkRow(row: OrderRow, columns: readonly FileColumn[]): RowIssue | undefined {
  const has = (name: string) => columns.some(({ field }) => field === name);
  if (ESSENTIAL_FIELDS.some((field) => !(field in row) && has(field)))
    return { field: null, ...fileMessage('rowCutShort') };
  if (row.order === undefined) return { field: 'order', ...fileMessage('missing') };
  // Different orders would get the same number.
  if (isRounded(row.order)) return { field: 'order', ...fileMessage('roundedNumber') };
  if (row.sku === undefined && row.item === undefined)
    return { field: has('sku') ? 'sku' : 'item', ...fileMessage('missing') };
  return row.quantity === undefined ? { field: 'quantity', ...fileMessage('missing') } : undefined;
}

function findConflict(row: OrderRow, { given: first, line }: OrderFileRow): RowIssue | undefined {
  const field = (['customer', 'dueAt'] as const).find(
    (name) => row[name] !== undefined && first[name] !== undefined && row[name] !== first[name],
  );
  return field && { field, ...fileMessage('orderConflict', { line }) };
}

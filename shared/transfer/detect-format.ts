/** Detects a file's format from its contents. File names are unreliable and ignored. */
import { EXPORT_FORMAT } from '../contract/full-export.ts';
import { type FileMessage, fileMessage } from '../contract/file-issues.ts';
import { type FileKind, type ImportOptions, MAX_COLUMNS, SHEET_NAMES } from '../contract/import-export.ts';
import { parseCsv } from './csv.ts';
import { SHEETS } from './sheets/index.ts';
import { matchHeaders } from './sheets/headers.ts';
import { detectPreset, PLAIN_ORDERS } from './orders/layouts.ts';
import type { TableLayout } from './sheets/sheet.ts';
import { isSpoolmanHeader } from './spoolman-table.ts';

/** The format, with `sure` set if it is unambiguous, or the reason why the file cannot be imported. */
export type DetectedFormat =
  Readonly<{ kind: FileKind; sure: boolean }> | (Readonly<{ kind: null }> & Required<FileMessage>);

const unrecognised = (message: Required<FileMessage>): DetectedFormat => ({ kind: null, ...message });

/** @returns a message if the file is empty or clearly binary, otherwise null */
export function checkIsText(bytes: Uint8Array): Required<FileMessage> | null {
  if (bytes.length === 0) return fileMessage('empty');
  const startsWith = (...start: number[]) => start.every((byte, i) => bytes[i] === byte);
  // The ZIP (.xlsx, .ods) and OLE (.xls) signatures.
  if (startsWith(0x50, 0x4b, 3, 4) || startsWith(0xd0, 0xcf, 0x11, 0xe0)) return fileMessage('workbook');
  const isUtf16 = startsWith(0xff, 0xfe) || startsWith(0xfe, 0xff);
  return !isUtf16 && bytes.subarray(0, 4_096).includes(0) ? fileMessage('notText') : null;
}

/** @param text the whole file */
export function detectFormat(text: string, options: ImportOptions = {}): DetectedFormat {
  const start = text.trimStart().slice(0, 1);
  if (start === '') return unrecognised(fileMessage('empty'));
  return start === '{' || start === '[' ? detectJson(text) : detectCsv(text, options);
}

type Fields = Readonly<Record<string, unknown>>;
const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

function detectJson(text: string): DetectedFormat {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    return unrecognised(fileMessage('damagedJson'));
  }
  if (Array.isArray(json)) return { kind: 'spoolman', sure: true };
  const fields: Fields = isObject(json) ? json : {};
  const has = (...names: string[]) => names.some((name) => name in fields);
  if (fields['format'] === EXPORT_FORMAT) return { kind: 'everything', sure: true };
  if (has('spools', 'vendors')) return { kind: 'spoolman', sure: true };
  if (has('printers', 'jobs', 'print_jobs')) return { kind: 'original', sure: true };
  // Both formats have filaments, but only legacy ones have a `type`.
  if (has('filaments')) {
    const [first]: unknown[] = isObject(fields['filaments']) ? Object.values(fields['filaments']) : [];
    return { kind: isObject(first) && 'type' in first ? 'original' : 'spoolman', sure: false };
  }
  return unrecognised(fileMessage('unknownJson'));
}

function detectCsv(text: string, options: ImportOptions): DetectedFormat {
  const header = [...firstRow(text)];
  if (isSpoolmanHeader(header)) return { kind: 'spoolman', sure: true };
  if (detectPreset(header) !== undefined) return { kind: 'orders', sure: true };
  const [best, second] = ([...SHEET_NAMES, 'orders'] as const)
    .map((kind) => ({ kind, ...rate(kind === 'orders' ? PLAIN_ORDERS : SHEETS[kind], header, options) }))
    .sort(bestFirst);
  if (best === undefined || best.count === 0) return unrecognised(fileMessage('unknownTable'));
  return { kind: best.kind, sure: best.hasRequired && (second === undefined || bestFirst(best, second) < 0) };
}

/** How well a header fits a sheet. `own` counts only the exported columns under their own names. */
function rate(sheet: TableLayout, header: readonly string[], { columns }: ImportOptions) {
  const matched = matchHeaders(sheet, header, columns).filter(({ column }) => column !== undefined);
  const has = (field: string) => matched.some(({ column }) => column?.field === field);
  return {
    hasRequired: sheet.requiredColumns.some((fields) => fields.every(has)),
    isDistinctive: sheet.distinctiveColumns?.some(has) === true,
    count: matched.length,
    own: matched.filter(
      ({ column, isExact }) =>
        isExact && column?.computed === false && sheet.columns.some((own) => own === column),
    ).length,
  };
}

const bestFirst = (a: ReturnType<typeof rate>, b: ReturnType<typeof rate>) =>
  Number(b.hasRequired) - Number(a.hasRequired) ||
  Number(b.isDistinctive) - Number(a.isDistinctive) ||
  b.count - a.count ||
  b.own - a.own;

/** Maximum number of blank lines before the header. */
const MAX_LEADING_BLANKS = 100;

/** The cells of a CSV file's header. */
export function* firstRow(text: string): Generator<string> {
  let blank = 0;
  for (const row of parseCsv(text)) {
    if (row.kind === 'fault' || blank > MAX_LEADING_BLANKS) return;
    blank += 1;
    if (row.cells.every((cell) => cell.trim() === '')) continue;
    yield* row.cells.slice(0, MAX_COLUMNS);
    return;
  }
}

/** Detects a file's format from its contents. File names are unreliable and ignored. */
import { EXPORT_FORMAT } from '../contract/full-export.ts';
import { type FileMessage, fileMessage } from '../contract/file-issues.ts';
import { type FileKind, type ImportOptions, SHEET_NAMES } from '../contract/import-export.ts';
import { detectListings } from './listings/layouts.ts';
import { SHEETS } from './sheets/index.ts';
import { matchHeaders } from './sheets/headers.ts';
import { detectPreset, PLAIN_ORDERS } from './orders/layouts.ts';
import type { TableLayout } from './sheets/sheet.ts';
import { isSpoolmanHeader } from './spoolman-table.ts';
import { type FileContent, headerOf } from './table.ts';

/** The format, with `sure` set if it is unambiguous, or the reason why the file cannot be imported. */
export type DetectedFormat =
  Readonly<{ kind: FileKind; sure: boolean }> | (Readonly<{ kind: null }> & Required<FileMessage>);

const unrecognised = (message: Required<FileMessage>): DetectedFormat => ({ kind: null, ...message });

/** A title such as `[Draft] Stock` does not start like JSON. */
export const isJson = (content: FileContent): content is string =>
  typeof content === 'string' && /^\s*(?:\{|\[\s*(?:[[\]{"]|$))/.test(content);

export function detectFormat(content: FileContent, options: ImportOptions = {}): DetectedFormat {
  if (typeof content === 'string' && content.trim() === '') return unrecognised(fileMessage('empty'));
  if (typeof content === 'string' && content.includes('\0')) return unrecognised(fileMessage('nul'));
  return isJson(content) ? detectJson(content) : detectTable(headerOf(content), options);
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

function detectTable(header: readonly string[], options: ImportOptions): DetectedFormat {
  if (isSpoolmanHeader(header)) return { kind: 'spoolman', sure: true };
  if (detectPreset(header) !== undefined) return { kind: 'orders', sure: true };
  if (detectListings(header) !== undefined) return { kind: 'products', sure: true };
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
    count: matched.filter(({ column }) => !sheet.incidentalColumns?.includes(column?.field ?? '')).length,
    isSuggested:
      sheet.isSuggestedBy?.(new Map(matched.map((match) => [match.column?.field, match.header]))) === true,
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
  Number(b.isSuggested) - Number(a.isSuggested) ||
  b.own - a.own;

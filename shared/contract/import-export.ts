/** Types for importing and exporting files from the UI. */
import { z } from 'zod';
import { PrintSearch } from './print-search.ts';
import type { SingleInput } from '../domain/commands.ts';
import type { FileMessage } from './file-issues.ts';
import { MAX_COLUMNS, MAX_ROWS } from './import-limits.ts';
import { MAX_FILE_BYTES } from './limits.ts';
import type { Listing } from './listings.ts';
import { Sha256 } from '../domain/files/schema.ts';
import { Placement } from '../domain/parts/schema.ts';
import { Id } from '../domain/text.ts';
import { ProfitScope } from './profit.ts';
import { ReportScope } from './reports.ts';
import { PlateDownload } from './library.ts';

/** CSV tables. */
export const SHEET_NAMES = ['filament', 'printers', 'spools', 'jobs', 'products'] as const;
export type SheetName = (typeof SHEET_NAMES)[number];
/**
 * Importable formats: a CSV table, orders, a full export, a Spoolman export, or the legacy system's state file.
 */
export const FILE_KINDS = [...SHEET_NAMES, 'orders', 'everything', 'spoolman', 'original'] as const;
export type FileKind = (typeof FILE_KINDS)[number];

export const isSheet = (kind: FileKind): kind is SheetName =>
  (SHEET_NAMES as readonly FileKind[]).includes(kind);

/** The shops whose exports of orders and of products are recognised. */
export const ORDER_PRESETS = ['shopify', 'etsy', 'woocommerce'] as const;
export type OrderPreset = (typeof ORDER_PRESETS)[number];

const PERSONAL_COLUMNS = [
  /addr|street|(?<!\p{L})(?:city|town|zip)|post(?:al)?.?code|province|country|(?:ship|bill)\w*.state/u,
  /adress|anschrift|stra(?:ß|ss)e|^(?:plz|postleitzahl|ort|stadt|land)$/,
  /mail|phone|mobil|^tel/,
  /payment(?!.?status)|(?<!\p{L})card|iban|zahlung(?!sstatus)/u,
];

/** Whether a header names an address, contact or payment detail. These are stored only if a product asks for them. */
export const isPersonalColumn = (header: string): boolean =>
  PERSONAL_COLUMNS.some((pattern) => pattern.test(header.toLowerCase()));

/** Starts the field of a column that holds an option's values. The option's name follows. */
export const OPTION_FIELD = 'option:';

export const DATE_ORDERS = ['dmy', 'mdy'] as const;
export type DateOrder = (typeof DATE_ORDERS)[number];
export const DECIMAL_MARKS = ['point', 'comma'] as const;
export type DecimalMark = (typeof DECIMAL_MARKS)[number];

export const CONFLICT_SIDES = ['shop', 'file'] as const;

/** How to read a table. Whatever is omitted is detected. */
export const ImportOptions = z.object({
  /** `field` is a field's name or its column header in an export. Null ignores the column. */
  columns: z
    .array(z.unknown())
    .max(MAX_COLUMNS)
    .pipe(z.array(z.object({ header: z.string().max(1_000), field: z.string().max(80).nullable() })))
    .optional(),
  dateOrder: z
    .enum(DATE_ORDERS)
    .optional()
    .meta({ description: 'Whether `4/3/26` starts with the day or the month.' }),
  decimal: z
    .enum(DECIMAL_MARKS)
    .optional()
    .meta({ description: 'The decimal mark, for numbers such as `1,234`.' }),
  sheet: z
    .string()
    .max(200)
    .optional()
    .meta({ description: 'The sheet to import, if a workbook has several with data.' }),
  keep: z.enum(CONFLICT_SIDES).optional().meta({
    description: 'Which value to keep if it was edited in an export and has also changed in the shop.',
  }),
  weights: z
    .literal('confirmed')
    .optional()
    .meta({ description: 'Imports weights that are implausible for a spool.' }),
  repeats: z.literal('confirmed').optional().meta({
    description: 'Adds partly used spools without an ID, although the shop has ones just like them.',
  }),
  prices: z
    .literal('confirmed')
    .optional()
    .meta({ description: "Takes prices that are marked with another currency to be in the shop's." }),
  /** The numbers of new orders that are saved as cancelled, and not printed. */
  cancelled: z
    .array(z.unknown())
    .max(MAX_ROWS)
    .pipe(z.array(z.string().max(200)))
    .optional(),
});
export type ImportOptions = z.output<typeof ImportOptions>;

/** A column of a CSV file, the field that it goes to (null if it is ignored) and its first value. */
export type FileColumn = Readonly<{ header: string; field: string | null; example: string }>;

const BASE64 = /^[A-Za-z0-9+/]*={0,2}$/;

/** `kind`: null to detect the format. `file`: base64-encoded contents. */
export const PlanParams = ImportOptions.extend({
  kind: z.enum(FILE_KINDS).nullable(),
  file: z
    .string()
    .max(Math.ceil(MAX_FILE_BYTES / 3) * 4, `must be a file of at most ${MAX_FILE_BYTES} bytes`)
    .refine((text) => text.length % 4 === 0 && BASE64.test(text), 'must be base64'),
});

/**
 * A position in a file: a line with a column name or number, or a JSON path. With neither, it means the whole
 * file. `character` is the 1-based offset in the line.
 */
export type FilePosition = Readonly<{
  line?: number;
  column?: string | number | null;
  character?: number;
  path?: string;
}>;
export type FileNote = FilePosition & FileMessage;
/** `number` is what the file calls a new order. */
export type FileRow = FilePosition & Readonly<{ id: string; number?: string }>;
/** A value that an import changes, in the field's stored unit. `cells` has both values as an export writes them. */
export type ChangedValue = Readonly<{
  field: string;
  column: string;
  before: unknown;
  after: unknown;
  cells: readonly [before: string, after: string];
}>;
export type ChangedRow = FileRow & Readonly<{ values?: readonly ChangedValue[] }>;

/** Maximum number of rows or errors listed individually. The rest are only counted. */
export const MAX_LISTED = 500;

/** Records of a full or Spoolman export that this import skips. Zero counts are omitted. */
export type Remainder = Readonly<{
  /** Records that do not fit in this batch. Importing the same file again adds them. */
  left?: number;
  /** Records that the rules refuse. Each has a warning. */
  leftOut?: number;
}>;

/** The preview of an import. Nothing changes until `commands` is sent as one batch. */
export type ImportPreview = Readonly<{
  /** The given or detected format, or null if unrecognised. */
  kind: FileKind | null;
  /** Whether the format is unambiguous. */
  sure: boolean;
  counts: Readonly<{ creates: number; changes: number; same: number; errors: number; warnings: number }>;
  /** Each list holds at most `MAX_LISTED` items. */
  creates: readonly FileRow[];
  changes: readonly ChangedRow[];
  errors: readonly FileNote[];
  warnings: readonly FileNote[];
  /** Unrecognised column headers. */
  ignored: readonly string[];
  /** For a sheet: the file's columns, and the fields that they can be mapped to. */
  columns?: readonly FileColumn[];
  fields?: readonly string[];
  /** For a workbook: its sheets that have data. */
  sheets?: readonly string[];
  /** For orders: the shop that exported them, if it was recognised. */
  preset?: OrderPreset;
  /** For a store's export of products. A person confirms them in a table, so there are no commands. */
  listings?: readonly Listing[];
  /** All commands, in order. Empty if there are errors. */
  commands: readonly SingleInput[];
}> &
  Remainder;

/** The available exports. */
export const EXPORTS = [...SHEET_NAMES, 'orders', 'prints', 'everything'] as const;
export type ExportName = (typeof EXPORTS)[number];

/** A whole export, one order, or the prints that a search finds. */
export type ExportTarget = ExportName | Readonly<{ order: Id }> | Readonly<{ prints: PrintSearch }>;

/** Returns the default file name for an export. */
export function exportFileName(target: ExportTarget | 'activity'): string {
  if (typeof target === 'object' && 'prints' in target) return exportFileName('prints');
  if (typeof target === 'object') return `order-${target.order.replace(/[^\w-]/g, '_')}.csv`;
  return target === 'everything' ? 'printraft.json' : `${target}.csv`;
}

/** Where `/api/v2/` serves an export. */
export function exportPath(target: ExportTarget | 'activity'): string {
  if (typeof target === 'object' && 'prints' in target) return exportPath('prints');
  if (typeof target === 'object') return `orders/${encodeURIComponent(target.order)}/csv`;
  return target === 'everything' ? 'export' : `export/${target}`;
}

const MAX_CELLS = 20;
const isRow = (row: unknown) =>
  Array.isArray(row) &&
  row.length > 0 &&
  row.length <= MAX_CELLS &&
  row.every((cell) => typeof cell === 'string');

/**
 * A table of strings built by the page, such as `activity.csv`. Avoids `z.array`, which would take seconds to
 * report an issue for each of 100,000 rows.
 */
const rows = z.custom<string[][]>(
  (table) => Array.isArray(table) && table.every(isRow),
  `must be a list of rows of 1 to ${MAX_CELLS} strings`,
);
export const SaveParams = z.discriminatedUnion('kind', [
  z.object({ kind: z.enum(EXPORTS) }),
  z.object({ kind: z.literal('activity'), rows }),
  z.object({ kind: z.literal('slicingReport'), text: z.string().max(20_000) }),
  z.object({ kind: z.literal('order'), id: Id }),
  z.object({ kind: z.literal('foundPrints'), search: PrintSearch }),
  z.object({ kind: z.literal('profit'), scope: ProfitScope }),
  z.object({ kind: z.literal('report'), scope: ReportScope }),
  /** A sliced file from the library. */
  z.object({ kind: z.literal('file'), id: Sha256, placement: Placement.optional() }),
  z.object({ kind: z.literal('attachment'), order: Id, id: Sha256 }),
  PlateDownload.extend({ kind: z.literal('plate'), part: Id }),
  z.object({ kind: z.literal('recording'), printer: Id }),
]);

/** The outcome of saving a file. */
export type SaveResult = Readonly<
  { outcome: 'saved'; name: string } | { outcome: 'dismissed' } | { outcome: 'failed'; message: string }
>;

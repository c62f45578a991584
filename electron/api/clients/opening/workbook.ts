/** Reads one sheet of an .xlsx workbook. Formulas give their saved values. */
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { type Cell, isDateFormat, readXlsx, serialToDate, type Sheet } from 'hucre';
import type { FileIssue } from '#shared/contract/file-issues.ts';
import { MAX_COLUMNS, MAX_ROWS, MAX_WORKBOOK_MEGABYTES } from '#shared/contract/import-limits.ts';
import { CURRENCY_SIGN } from '#shared/transfer/sheets/currencies.ts';
import type { WorkbookCell, Worksheet } from '#shared/transfer/worksheet.ts';

/** `sheets` names the visible sheets that have data. */
export type WorkbookResult = Readonly<{ sheets: readonly string[] }> &
  (Readonly<{ content: Worksheet }> | Readonly<{ issue: FileIssue }>);

const MAX_UNPACKED_BYTES = MAX_WORKBOOK_MEGABYTES * 1024 * 1024;
/** Leaves room for a title, the header and totals. */
const MAX_SHEET_ROWS = MAX_ROWS + 1_000;

const refused = (issue: FileIssue, sheets: readonly string[] = []): WorkbookResult => ({ issue, sheets });
const TOO_LARGE = refused({ code: 'workbookTooLarge', params: { megabytes: MAX_WORKBOOK_MEGABYTES } });
const DAMAGED = refused({ code: 'damagedWorkbook', params: {} });

/** @param name the sheet to read; needed if several have data */
export async function readWorkbook(bytes: Uint8Array, name?: string): Promise<WorkbookResult> {
  let workbook;
  try {
    const sizes = partSizes(bytes);
    if (!sizes.has('xl/workbook.xml')) return refused({ code: 'notWorkbook', params: {} });
    if (sizes.values().reduce((sum, size) => sum + size) > MAX_UNPACKED_BYTES) return TOO_LARGE;
    const parts = unzipSync(bytes, { filter: ({ name }) => sizes.has(name) });
    for (const [path, part] of Object.entries(parts)) {
      if (!/^xl\/worksheets\/[^/]+\.xml$/.test(path)) continue;
      if (isCutOff(part)) return DAMAGED;
      parts[path] = strToU8(withUnsavedAsErrors(strFromU8(part)));
    }
    workbook = await readXlsx(zipSync(parts, { level: 0 }), {
      sheets: ({ hidden, veryHidden }) => hidden !== true && veryHidden !== true,
      sparse: true,
      readStyles: true,
      dates: 'serial',
      maxDecompressedBytes: MAX_UNPACKED_BYTES,
    });
  } catch {
    return DAMAGED;
  }
  const filled = workbook.sheets.filter(({ cells }) => cells?.values().some(isFilled));
  const sheets = filled.map((sheet) => sheet.name);
  if (sheets.length === 0) return refused({ code: 'empty', params: {} });
  const sheet = filled.find(
    (candidate) => candidate.name === name || (name === undefined && filled.length === 1),
  );
  if (sheet === undefined)
    return refused({ code: 'chooseSheet', params: { sheets: sheets.join(', ') } }, sheets);
  return { sheets, ...readSheet(sheet, workbook.dateSystem === '1904') };
}

/** The unpacked size of each XML part, according to the archive's directory. */
function partSizes(bytes: Uint8Array): ReadonlyMap<string, number> {
  const sizes = new Map<string, number>();
  let entries = 0;
  unzipSync(bytes, {
    filter({ name, originalSize }) {
      // A ZIP64 directory can claim billions of entries.
      if (++entries > 65_535) throw new RangeError('too many entries');
      if (/\.(?:xml|rels)$/.test(name)) sizes.set(name, originalSize);
      return false;
    },
  });
  return sizes;
}

/** The reader takes a sheet that breaks off for one with fewer rows. */
const isCutOff = (xml: Uint8Array) => !/<\/(?:\w+:)?worksheet\s*>/.test(strFromU8(xml.subarray(-1_000)));

/** A cell with a formula, and either no value or an empty one. */
const WITHOUT_VALUE =
  /<((?:\w+:)?)c(\s[^<>]*)?>\s*<\1f(?:\s[^<>]*)?(?:\/>|>[^<]*<\/\1f>)\s*(<\1v\s*\/>|<\1v><\/\1v>)?\s*<\/\1c>/g;

/** hucre 1.3 takes a shared formula or a text formula without a saved value for an empty cell (its #676 and #679). */
const withUnsavedAsErrors = (xml: string) =>
  xml.replace(WITHOUT_VALUE, (cell, prefix: string, attributes: string | undefined, emptyValue?: string) => {
    const isEmptyText = emptyValue !== undefined && /\st=["']str["']/.test(attributes ?? '');
    const untyped = attributes?.replace(/\st=["']\w+["']/, '') ?? '';
    return isEmptyText ? cell : `<${prefix}c${untyped} t="e"><${prefix}v>#N/A</${prefix}v></${prefix}c>`;
  });

const isFilled = ({ value, formula }: Cell) => (value === null ? formula !== undefined : value !== '');

function readSheet({ cells = new Map<string, Cell>(), merges = [] }: Sheet, is1904: boolean) {
  const rows = new Map<number, Map<number, WorkbookCell>>();
  const used = new Set<number>();
  for (const [key, cell] of cells) {
    if (!isFilled(cell)) continue;
    const [row = 0, column = 0] = key.split(',').map(Number);
    rows.set(row, (rows.get(row) ?? new Map<number, WorkbookCell>()).set(column, valueOf(cell, is1904)));
    used.add(column);
    if (rows.size > MAX_SHEET_ROWS)
      return { issue: { code: 'tooManyRows', params: { max: MAX_ROWS } } } as const;
  }
  if (used.size > MAX_COLUMNS)
    return { issue: { code: 'tooManyColumns', params: { actual: used.size, max: MAX_COLUMNS } } } as const;
  // Empty columns keep the others in their places, unless a far-off cell would make the table too wide.
  const width = Math.max(...used) + 1;
  const columns =
    width > MAX_COLUMNS ? [...used].sort((a, b) => a - b) : Array.from({ length: width }, (_, at) => at);
  // A text that is merged down several rows, such as a maker or a customer, belongs to each of them.
  for (const { startRow, endRow, startCol } of merges) {
    const value = rows.get(startRow)?.get(startCol);
    for (let row = startRow + 1; value !== undefined && row <= endRow; row++)
      rows.get(row)?.set(startCol, value);
  }
  const lines = [...rows]
    .sort(([a], [b]) => a - b)
    .map(([row, values]) => {
      const padded = columns.map((at) => (values.has(at) ? values.get(at) : ''));
      return JSON.stringify([row + 1, ...padded]);
    });
  return { content: { rows: lines } };
}

const SECONDS_PER_DAY = 86_400;
/** Excel shows 15 digits, which hides the error in 0.1 + 0.2. */
const shown = (value: number) => Number(value.toPrecision(15));
const pad = (value: number) => String(value).padStart(2, '0');

function valueOf({ value, type, style }: Cell, is1904: boolean): WorkbookCell {
  if (
    value === null ||
    type === 'error' ||
    (type === 'formula' && /^#[A-Z/0]+[!?]$|^#N\/A$/.test(String(value)))
  )
    return null;
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value !== 'number') return String(value);
  const format = style?.numFmt ?? '';
  // Without its quoted text, colour and language: `[h]:mm` of `[Red][h]:mm "hours"`.
  const codes = format.replace(/"[^"]*"|\\.|\[(?![hms]+\])[^\]]*\]/gi, '');
  if (!/general/i.test(codes) && isDateFormat(format)) {
    const seconds = Math.round(value * SECONDS_PER_DAY);
    if (!/[dy]/i.test(codes) && /[hs]/i.test(codes))
      return `${Math.floor(seconds / 3_600)}:${pad(Math.floor(seconds / 60) % 60)}:${pad(seconds % 60)}`;
    // A workbook's times have no zone.
    const date = serialToDate(seconds / SECONDS_PER_DAY, is1904).toJSON() as string | null;
    return date?.slice(0, 19).replace('T00:00:00', '') ?? null;
  }
  if (codes.includes('%')) return { number: shown(value * 100), unit: '%' };
  // An article number, such as 0042.
  if (/^00+$/.test(format) && Number.isInteger(value)) return String(value).padStart(format.length, '0');
  return { number: shown(value), unit: unitIn(format) };
}

/** The unit or currency that a format shows: `kg` for `General "kg"`, and `¥` for `[$¥-411]#,##0`. */
function unitIn(format: string): string {
  const [positive = ''] = format.split(';');
  const words = positive
    .replace(/\[\$([^\]-]*)[^\]]*\]/g, ' $1 ')
    .replace(/\[[^\]]*\]|[_*].|general|["\\]/gi, '')
    .toLowerCase()
    .split(/[\s\d#?,.()+-]+/);
  return words.find((word) => /^(?:kg|g|lbs?|oz|h|min)$/.test(word) || CURRENCY_SIGN.test(word)) ?? '';
}

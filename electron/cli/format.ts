/** Terminal text: escaping of untrusted strings, tables, times and weights. */
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import type { Job } from '#shared/domain/model.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';

/**
 * Characters that control the terminal, or that reorder or hide nearby text. Joiners (U+200C, U+200D) and the
 * soft hyphen are allowed because words and emoji need them.
 */
const CONTROL_CHARACTERS =
  /[\p{Cc}\p{Zl}\p{Zp}\p{Cs}\u061c\u200b\u200e\u200f\u202a-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]/gu;

/** Makes untrusted text safe to print by escaping control characters, as in `\u{1b}`. */
export function escapeText(text: string): string {
  return text.replace(
    CONTROL_CHARACTERS,
    (character) => `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`,
  );
}

/** Returns indented JSON that is safe to print and parses to the same value. */
export function toSafeJson(value: unknown): string {
  // The only raw newlines are those from the indentation.
  return JSON.stringify(value, null, 2).replace(CONTROL_CHARACTERS, (character) =>
    character === '\n' ? character : `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

const WIDE =
  /^(\p{Emoji_Presentation}|.\ufe0f|[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\u3000-\u303f\uff01-\uff60\uffe0-\uffe6])/u;

const graphemes = new Intl.Segmenter('en', { granularity: 'grapheme' });

/** The width in terminal columns. */
export function displayWidth(text: string): number {
  // Fast path for ASCII: a table can have thousands of cells.
  if (/^[\x20-\x7e]*$/.test(text)) return text.length;
  let width = 0;
  for (const { segment } of graphemes.segment(text)) width += WIDE.test(segment) ? 2 : 1;
  return width;
}

/** The conventional base for an isolated combining mark (Unicode §7.9). */
const DOTTED_CIRCLE = '\u25cc';

/** Adds a dotted circle where the first or last character would otherwise combine with a cell's padding. */
function isolateMarks(text: string): string {
  if (/^[\x20-\x7e]*$/.test(text)) return text;
  const prefixed = displayWidth(` ${text}`) === 1 + displayWidth(text) ? text : DOTTED_CIRCLE + text;
  return displayWidth(`${prefixed} `) === displayWidth(prefixed) + 1 ? prefixed : prefixed + DOTTED_CIRCLE;
}

/** Formats epoch seconds as local `YYYY-MM-DD HH:MM`, or as a dash if missing or out of range. */
export function formatTime(seconds: number | undefined): string {
  const date = new Date((seconds ?? Number.NaN) * 1000);
  if (Number.isNaN(date.getTime())) return NONE;
  const twoDigits = (part: number) => String(part).padStart(2, '0');
  const day = `${date.getFullYear()}-${twoDigits(date.getMonth() + 1)}-${twoDigits(date.getDate())}`;
  return `${day} ${twoDigits(date.getHours())}:${twoDigits(date.getMinutes())}`;
}

/** Fills a cell that has no value. */
export const NONE = '–';

type Value = string | number | boolean | readonly string[] | null | undefined;
type FieldName<Row> = string & keyof { [K in keyof Row as Row[K] extends Value ? K : never]: unknown };
type Cell<Row> = FieldName<Row> | ((row: Row) => Value);

/**
 * A table's columns by title. Each names a field of the row, or computes a value. A field is shown in the unit that ends
 * its name. Numbers are aligned to the right, as is a column in `{ right }`.
 */
export type Columns<Row> = Readonly<Record<string, Cell<Row> | Readonly<{ right: Cell<Row> }>>>;

const GAP = '  ';

/** Formats a header and one line per row, each ending in a newline. Escapes the cells. */
export function formatTable<Row>(rows: readonly Row[], columns: Columns<NoInfer<Row>>): string {
  const padded = Object.entries(columns).map(([title, column]) => formatColumn(rows, title, column));
  const formatLine = (n: number) => padded.map((cells) => cells[n]).join(GAP);
  return Array.from({ length: rows.length + 1 }, (_, n) => `${formatLine(n).trimEnd()}\n`).join('');
}

/** Returns the title and then the cells, all of the same width. */
function formatColumn<Row>(rows: readonly Row[], title: string, column: Columns<Row>[string]): string[] {
  const cell = typeof column === 'object' ? column.right : column;
  const values = rows.map((row) => (typeof cell === 'function' ? cell(row) : (row[cell] as Value)));
  const formatAmount = typeof cell === 'string' ? unitFormatOf(cell) : undefined;
  const isRight =
    typeof column === 'object' ||
    formatAmount !== undefined ||
    values.some((value) => typeof value === 'number');
  const texts = [title, ...values.map((value) => isolateMarks(escapeText(formatValue(value, formatAmount))))];
  // Math.max(...texts) would exceed the argument limit on long lists.
  const width = texts.reduce((widest, text) => Math.max(widest, displayWidth(text)), 0);
  return texts.map((text) => {
    const space = ' '.repeat(width - displayWidth(text));
    return isRight ? space + text : text + space;
  });
}

function unitFormatOf(field: string): ((amount: number) => string) | undefined {
  if (field.endsWith('Mg')) return formatGrams;
  if (field.endsWith('Cents')) return formatPrice;
  return field.endsWith('Bytes') ? formatSize : undefined;
}

function formatValue(value: Value, formatAmount: (amount: number) => string = String): string {
  if (typeof value === 'string') return value;
  if (typeof value === 'number') return formatAmount(value);
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  return value?.join(', ') || NONE;
}

/** Formats a table, or says that there are no rows. @param plural what the rows are, such as `spools` */
export function formatList<Row>(
  plural: string,
  rows: readonly Row[],
  columns: Columns<NoInfer<Row>>,
): string {
  return rows.length === 0 ? `No ${plural} found.\n` : formatTable(rows, columns);
}

export const formatGrams = (mg: number): string => `${mg / 1_000} g`;

export const formatPrice = (cents: number): string => (cents / 100).toFixed(2);

export const formatSize = (bytes: number): string =>
  bytes < 1_000_000 ? `${Math.ceil(bytes / 1_000)} kB` : `${(bytes / 1_000_000).toFixed(1)} MB`;

/** `80 g PLA Black + 20 g S-0002`. A colour appears only if it is required. */
export function formatMaterials(materials: Job['materials']): string {
  return materials
    .map(({ weightMg, spool, material, colour, colourRequired }) =>
      [formatGrams(weightMg), spool ?? material, colourRequired && formatMaterial(ENGLISH, { colour })]
        .filter(Boolean)
        .join(' '),
    )
    .join(' + ');
}

const DECIMAL = /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i;

/** Parses a decimal number, or returns null. The server validates the range. */
export function parseGrams(text: string): number | null {
  const trimmed = text.trim();
  if (!DECIMAL.test(trimmed)) return null;
  const grams = Number(trimmed);
  return Number.isFinite(grams) ? grams : null;
}

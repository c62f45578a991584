/** Terminal text: escaping of untrusted strings, tables, times and weights. */
import type { Job } from '#shared/domain/model.ts';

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
  if (Number.isNaN(date.getTime())) return '–';
  const twoDigits = (part: number) => String(part).padStart(2, '0');
  const day = `${date.getFullYear()}-${twoDigits(date.getMonth() + 1)}-${twoDigits(date.getDate())}`;
  return `${day} ${twoDigits(date.getHours())}:${twoDigits(date.getMinutes())}`;
}

export type Column<Row> = Readonly<{
  title: string;
  cell: (row: Row) => string;
  /** Aligns the column to the right. */
  right?: boolean;
}>;

const GAP = '  ';

/** Formats a header and one line per row, each ending in a newline. Escapes the cells. */
export function formatTable<Row>(columns: readonly Column<Row>[], rows: readonly Row[]): string {
  const lines = [
    columns.map(({ title }) => title),
    ...rows.map((row) => columns.map(({ cell }) => isolateMarks(escapeText(cell(row))))),
  ];
  // Math.max(...rows) would exceed the argument limit on long lists.
  const widths = columns.map((_, n) =>
    lines.reduce((widest, cells) => Math.max(widest, displayWidth(cells[n] ?? '')), 0),
  );
  return lines
    .map((cells) => {
      const padded = cells.map((cell, n) => pad(cell, widths[n] ?? 0, columns[n]?.right ?? false));
      return `${padded.join(GAP).trimEnd()}\n`;
    })
    .join('');
}

/** Fills a cell that has no value. */
export const NONE = '–';

/** Formats a table, or says that there are no rows. @param plural what the rows are, such as `spools` */
export function formatList<Row>(
  plural: string,
  rows: readonly Row[],
  columns: readonly Column<Row>[],
): string {
  return rows.length === 0 ? `No ${plural} found.\n` : formatTable(columns, rows);
}

export const formatGrams = (mg: number): string => `${mg / 1_000} g`;

export const formatPrice = (cents: number | null): string =>
  cents === null ? NONE : (cents / 100).toFixed(2);

export const formatSize = (bytes: number): string =>
  bytes < 1_000_000 ? `${Math.ceil(bytes / 1_000)} kB` : `${(bytes / 1_000_000).toFixed(1)} MB`;

/** `80 g PLA Black + 20 g S-0002`. A colour appears only if it is required. */
export function formatMaterials(materials: Job['materials']): string {
  return materials
    .map(({ weightMg, spool, material, colour, colourRequired }) =>
      [formatGrams(weightMg), spool ?? material, colourRequired && colour].filter(Boolean).join(' '),
    )
    .join(' + ');
}

function pad(cell: string, width: number, right: boolean): string {
  const space = ' '.repeat(Math.max(0, width - displayWidth(cell)));
  return right ? space + cell : cell + space;
}

const DECIMAL = /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i;

/** Parses a decimal number, or returns null. The server validates the range. */
export function parseGrams(text: string): number | null {
  const trimmed = text.trim();
  if (!DECIMAL.test(trimmed)) return null;
  const grams = Number(trimmed);
  return Number.isFinite(grams) ? grams : null;
}

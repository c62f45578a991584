/**
 * Errors and warnings about an imported file. Each is a code with parameters, so that the UI can translate
 * it. REST and the CLI use the English `FileMessage.message`.
 */
import type { z } from 'zod';
import type { Refusal } from '../domain/answers.ts';
import { ENGLISH } from '../words/words.ts';
import type { Words } from '../words/words.ts';
import { type ShapeFlaw, shapeFlaw, shapeWords } from './shape-flaws.ts';
import { sentence } from './words.ts';

type None = Readonly<Record<string, never>>;
type OfCell = Readonly<{ cell: string }>;

/** Issues whose parameters are interpolated directly. */
type Plain = Readonly<{
  /* The whole file. */
  empty: None;
  workbook: None;
  notText: None;
  damagedJson: None;
  notJson: None;
  notExport: None;
  newerExport: None;
  noHistory: None;
  unknownJson: None;
  unknownTable: None;
  notSpoolman: None;
  notState: None;
  tooLong: Readonly<{ megabytes: number }>;
  tooManyValues: None;
  tooManyRows: Readonly<{ most: number }>;
  /* Encoding and CSV syntax. */
  halfCharacter: None;
  cutCharacter: None;
  mixedEncodings: None;
  noLetter: Readonly<{ byte: number }>;
  nul: None;
  behindQuote: None;
  openQuote: None;
  strayQuote: None;
  longRow: Readonly<{ most: number }>;
  /* Columns and rows. */
  tooManyColumns: Readonly<{ has: number; most: number }>;
  noHeader: None;
  columnTwice: Readonly<{ one: string; other: string }>;
  tooManyCells: Readonly<{ has: number; header: number }>;
  longCell: Readonly<{ has: number; most: number }>;
  idTwice: Readonly<{ id: string; line: number }>;
  sameFilament: Readonly<{ line: number }>;
  enough: None;
  /* A cell, or a field of a third-party record. */
  missing: None;
  notYesNo: None;
  notDate: None;
  noNumber: OfCell;
  tooLarge: OfCell;
  thousands: OfCell;
  twoWays: Readonly<{ cell: string; one: string; other: string }>;
  notWhole: OfCell;
  tooManyDecimals: Readonly<{ cell: string; places: number }>;
  notList: None;
  notListOrObject: None;
  shortened: Readonly<{ most: number }>;
  /* Invalid records. */
  otherProduct: Readonly<{ filament: string; product: string }>;
  materialStays: Readonly<{ material: string }>;
  filamentStays: Readonly<{ filament: string }>;
  totalStays: None;
  moreThanTotal: None;
  slotAlone: None;
  inPrinter: Readonly<{ printer: string }>;
  jobOver: Readonly<{ status: string }>;
  noneLeft: Readonly<{ done: number; copies: number }>;
  spoolGone: Readonly<{ spool: string; wanted: string }>;
  notByFile: None;
  knownFilament: Readonly<{ product: string; id: string }>;
  noFilament: Readonly<{ number: string }>;
  fullUnknown: None;
  anotherHere: None;
  equalHere: Readonly<{ id: string }>;
}>;

/** Issues that nest other messages or need their own formatter. */
type Made = Readonly<{
  refusal: Readonly<{ refusal: Refusal }>;
  /** A file-level issue with its position. */
  at: Readonly<{ line: number; character: number; flaw: FileFlaw }>;
  inList: Readonly<{ flaw: FileFlaw }>;
  leftOut: Readonly<{ flaw: FileFlaw }>;
  shape: Readonly<{ shape: ShapeFlaw }>;
  oneOf: Readonly<{ words: readonly string[] }>;
  /** Each entry of `ways` is a sufficient set of columns. */
  columnsMissing: Readonly<{ ways: readonly (readonly string[])[] }>;
  /** `most` is the limit per import; `parts` is a number of rows or records that stays within it. */
  tooMuch: Readonly<{
    what: 'rows' | 'records';
    parts: number;
    most: number;
    of: 'changes' | 'spools' | 'kilobytes';
  }>;
}>;

export type FileFlaws = Plain & Made;
export type FileFlawCode = keyof FileFlaws;
export type FileFlaw = { [C in FileFlawCode]: Readonly<{ code: C; params: FileFlaws[C] }> }[FileFlawCode];

/** An English message about a file. `why`, if present, allows it to be translated. */
export type Said = Readonly<{ message: string; why?: FileFlaw }>;

type Say<C extends keyof Made> = (words: Words, params: Made[C]) => string;

const MADE: { readonly [C in keyof Made]: Say<C> } = {
  refusal: (words, { refusal }) => sentence(words, refusal),
  at: (words, { line, character, flaw }) =>
    words.t('imports.wrong.at', { line, character, why: flawWords(words, flaw) }),
  inList: (words, { flaw }) => words.t('imports.wrong.inList', { why: flawWords(words, flaw) }),
  leftOut: (words, { flaw }) => words.t('imports.wrong.leftOut', { why: flawWords(words, flaw) }),
  shape: (words, { shape }) => shapeWords(words, shape),
  oneOf: ({ t }, { words }) => t('imports.wrong.oneOf', { words: words.join(', ') }),
  columnsMissing: ({ t, all }, { ways }) =>
    t('imports.wrong.columnsMissing', {
      ways: ways.map(all).reduce((one, other) => t('imports.orElse', { one, other })),
    }),
  tooMuch: ({ t }, { what, parts, most, of }) =>
    t(`imports.wrong.tooMuch.${what}`, { parts, most: t(`imports.most.${of}`, { number: most }) }),
};

const isMade = (code: FileFlawCode): code is keyof Made => code in MADE;

/** Formats an issue: a sentence for the whole file, a fragment for a cell. */
export function flawWords(words: Words, { code, params }: FileFlaw): string {
  // Each code is paired with its parameters, but TypeScript cannot correlate them across a union.
  if (isMade(code))
    return (MADE[code] as (words: Words, params: FileFlaw['params']) => string)(words, params);
  const say = words.t as (key: string, params: FileFlaw['params']) => string;
  return say(`imports.wrong.${code satisfies keyof Plain}`, params);
}

/** Builds the English message and translatable code for an issue. */
export function said<C extends FileFlawCode>(
  ...[code, params]: FileFlaws[C] extends None ? [code: C] : [code: C, params: FileFlaws[C]]
): Required<Said> {
  const why = { code, params: params ?? {} } as FileFlaw;
  return { message: flawWords(ENGLISH, why), why };
}

/** Converts a zod issue, falling back to zod's own message if it has no code. */
export function issueSaid(issue: z.core.$ZodIssue): Said {
  const shape = shapeFlaw(issue);
  return shape === null ? { message: issue.message } : said('shape', { shape });
}

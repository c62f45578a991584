/**
 * Errors and warnings about an imported file. Each is a code with parameters, so that the UI can translate
 * it. REST and the CLI use the English `FileMessage.message`.
 */
import type { z } from 'zod';
import type { Refusal } from '../domain/results.ts';
import { ENGLISH } from '../i18n/translator.ts';
import type { Translator } from '../i18n/translator.ts';
import { type SchemaIssue, toSchemaIssue, formatSchemaIssue } from './schema-issues.ts';
import { formatRefusal } from './refusal-messages.ts';

type NoParams = Readonly<Record<string, never>>;
type CellParams = Readonly<{ cell: string }>;

/** Issues whose parameters are interpolated directly. */
type SimpleIssues = Readonly<{
  /* The whole file. */
  empty: NoParams;
  workbook: NoParams;
  notText: NoParams;
  damagedJson: NoParams;
  notJson: NoParams;
  notExport: NoParams;
  newerExport: NoParams;
  noHistory: NoParams;
  unknownJson: NoParams;
  unknownTable: NoParams;
  notSpoolman: NoParams;
  notState: NoParams;
  tooLong: Readonly<{ megabytes: number }>;
  tooManyValues: NoParams;
  tooManyRows: Readonly<{ most: number }>;
  /* Encoding and CSV syntax. */
  halfCharacter: NoParams;
  cutCharacter: NoParams;
  mixedEncodings: NoParams;
  noLetter: Readonly<{ byte: number }>;
  nul: NoParams;
  behindQuote: NoParams;
  openQuote: NoParams;
  strayQuote: NoParams;
  longRow: Readonly<{ most: number }>;
  /* Columns and rows. */
  tooManyColumns: Readonly<{ has: number; most: number }>;
  noHeader: NoParams;
  noSuchColumn: Readonly<{ header: string }>;
  noSuchField: Readonly<{ field: string; fields: string }>;
  columnTwice: Readonly<{ one: string; other: string }>;
  tooManyCells: Readonly<{ has: number; header: number }>;
  longCell: Readonly<{ has: number; most: number }>;
  idTwice: Readonly<{ id: string; line: number }>;
  sameFilament: Readonly<{ line: number }>;
  enough: NoParams;
  /* A cell, or a field of a third-party record. */
  missing: NoParams;
  notYesNo: NoParams;
  notDate: NoParams;
  noNumber: CellParams;
  tooLarge: CellParams;
  ambiguousNumber: CellParams;
  ambiguousDate: Readonly<{ cell: string; one: string; other: string }>;
  notWhole: CellParams;
  tooManyDecimals: Readonly<{ cell: string; places: number }>;
  notList: NoParams;
  notListOrObject: NoParams;
  shortened: Readonly<{ most: number }>;
  /* Invalid records. */
  otherProduct: Readonly<{ filament: string; product: string }>;
  materialStays: Readonly<{ material: string }>;
  filamentStays: Readonly<{ filament: string }>;
  totalStays: NoParams;
  totalAssumed: Readonly<{ grams: number }>;
  noSpools: NoParams;
  slotAlone: NoParams;
  inPrinter: Readonly<{ printer: string }>;
  jobOver: Readonly<{ status: string }>;
  noneLeft: Readonly<{ done: number; copies: number }>;
  spoolGone: Readonly<{ spool: string; wanted: string }>;
  notInLibrary: NoParams;
  notByFile: NoParams;
  knownFilament: Readonly<{ product: string; id: string }>;
  noFilament: Readonly<{ number: string }>;
  materialUnknown: Readonly<{ name: string }>;
  filamentSkipped: NoParams;
  fullUnknown: NoParams;
  anotherHere: NoParams;
  equalHere: Readonly<{ id: string }>;
}>;

/** Issues that nest other messages or need their own formatter. */
type CompositeIssues = Readonly<{
  refusal: Readonly<{ refusal: Refusal }>;
  /** A file-level issue with its position. */
  at: Readonly<{ line: number; character: number; issue: FileIssue }>;
  inList: Readonly<{ issue: FileIssue }>;
  leftOut: Readonly<{ issue: FileIssue }>;
  shape: Readonly<{ shape: SchemaIssue }>;
  oneOf: Readonly<{ values: readonly string[] }>;
  /** Each entry of `ways` is a sufficient set of columns. */
  columnsMissing: Readonly<{ ways: readonly (readonly string[])[] }>;
  /** `most` is the limit per import; `parts` is a number of rows or records that stays within it. */
  tooMuch: Readonly<{
    unit: 'rows' | 'records';
    parts: number;
    most: number;
    of: 'changes' | 'spools' | 'kilobytes';
  }>;
}>;

export type FileIssueParams = SimpleIssues & CompositeIssues;
export type FileIssueCode = keyof FileIssueParams;
export type FileIssue = {
  [C in FileIssueCode]: Readonly<{ code: C; params: FileIssueParams[C] }>;
}[FileIssueCode];

/** An English message about a file. `reason`, if present, allows it to be translated. */
export type FileMessage = Readonly<{ message: string; reason?: FileIssue }>;

type Formatter<C extends keyof CompositeIssues> = (
  translator: Translator,
  params: CompositeIssues[C],
) => string;

const FORMATTERS: { readonly [C in keyof CompositeIssues]: Formatter<C> } = {
  refusal: (translator, { refusal }) => formatRefusal(translator, refusal),
  at: (translator, { line, character, issue }) =>
    translator.t('imports.wrong.at', { line, character, reason: formatFileIssue(translator, issue) }),
  inList: (translator, { issue }) =>
    translator.t('imports.wrong.inList', { reason: formatFileIssue(translator, issue) }),
  leftOut: (translator, { issue }) =>
    translator.t('imports.wrong.leftOut', { reason: formatFileIssue(translator, issue) }),
  shape: (translator, { shape }) => formatSchemaIssue(translator, shape),
  oneOf: ({ t }, { values }) => t('imports.wrong.oneOf', { values: values.join(', ') }),
  columnsMissing: ({ t, andList }, { ways }) =>
    t('imports.wrong.columnsMissing', {
      ways: ways.map(andList).reduce((one, other) => t('imports.orElse', { one, other })),
    }),
  tooMuch: ({ t }, { unit, parts, most, of }) =>
    t(`imports.wrong.tooMuch.${unit}`, { parts, most: t(`imports.most.${of}`, { number: most }) }),
};

const isComposite = (code: FileIssueCode): code is keyof CompositeIssues => code in FORMATTERS;

/** Formats an issue: a sentence for the whole file, a fragment for a cell. */
export function formatFileIssue(translator: Translator, { code, params }: FileIssue): string {
  // Each code is paired with its parameters, but TypeScript cannot correlate them across a union.
  if (isComposite(code))
    return (FORMATTERS[code] as (translator: Translator, params: FileIssue['params']) => string)(
      translator,
      params,
    );
  const translate = translator.t as (key: string, params: FileIssue['params']) => string;
  return translate(`imports.wrong.${code satisfies keyof SimpleIssues}`, params);
}

/** Builds the English message and translatable code for an issue. */
export function fileMessage<C extends FileIssueCode>(
  ...[code, params]: FileIssueParams[C] extends NoParams ? [code: C] : [code: C, params: FileIssueParams[C]]
): Required<FileMessage> {
  const reason = { code, params: params ?? {} } as FileIssue;
  return { message: formatFileIssue(ENGLISH, reason), reason };
}

/** Converts a zod issue, falling back to zod's own message if it has no code. */
export function zodIssueMessage(issue: z.core.$ZodIssue): FileMessage {
  const shape = toSchemaIssue(issue);
  return shape === null ? { message: issue.message } : fileMessage('shape', { shape });
}

/**
 * Errors and warnings about an imported file. Each is a code with parameters, so that the UI can translate
 * it. REST and the CLI use the English `FileMessage.message`.
 */
import { formatListingProblem, type ListingProblem } from './listings.ts';
import type { z } from 'zod';
import type { Refusal } from '../domain/results.ts';
import { ENGLISH, type Translator } from '../i18n/translator.ts';
import { type SchemaIssue, toSchemaIssue, formatSchemaIssue } from './schema-issues.ts';
import { formatRefusal } from './refusal-messages.ts';

type NoParams = Readonly<Record<string, never>>;
type CellParams = Readonly<{ cell: string }>;

/** Issues whose parameters are interpolated directly. */
type SimpleIssues = Readonly<{
  /* The whole file. */
  empty: NoParams;
  notWorkbook: NoParams;
  damagedWorkbook: NoParams;
  workbookTooLarge: Readonly<{ megabytes: number }>;
  tooSlow: Readonly<{ seconds: number }>;
  chooseSheet: Readonly<{ sheets: string }>;
  notText: NoParams;
  damagedJson: NoParams;
  notJson: NoParams;
  notExport: NoParams;
  newerExport: NoParams;
  noHistory: NoParams;
  oldOrders: Readonly<{ max: number }>;
  unknownJson: NoParams;
  unknownTable: NoParams;
  notSpoolman: NoParams;
  notLegacyState: NoParams;
  fileTooLarge: Readonly<{ megabytes: number }>;
  tooManyValues: NoParams;
  tooManyRows: Readonly<{ max: number }>;
  /* CSV syntax. */
  nul: NoParams;
  textAfterQuote: NoParams;
  unclosedQuote: NoParams;
  strayQuote: NoParams;
  rowTooLong: Readonly<{ max: number }>;
  /* Columns and rows. */
  tooManyColumns: Readonly<{ actual: number; max: number }>;
  noHeader: NoParams;
  noSuchColumn: Readonly<{ header: string }>;
  noSuchField: Readonly<{ field: string; fields: string }>;
  duplicateColumn: Readonly<{ one: string; other: string }>;
  tooManyCells: Readonly<{ actual: number; header: number }>;
  cellTooLong: Readonly<{ actual: number; max: number }>;
  duplicateId: Readonly<{ id: string; line: number }>;
  duplicateFilament: Readonly<{ line: number }>;
  tooManyErrors: NoParams;
  /* A cell, or a field of a third-party record. */
  missing: NoParams;
  noValue: NoParams;
  notYesNo: NoParams;
  notDate: NoParams;
  notNumber: CellParams;
  tooLarge: CellParams;
  ambiguousNumber: CellParams;
  ambiguousDate: Readonly<{ cell: string; one: string; other: string }>;
  foreignPrice: Readonly<{ sign: string; currency: string }>;
  notWhole: CellParams;
  tooManyDecimals: Readonly<{ cell: string; places: number }>;
  notList: NoParams;
  notListOrObject: NoParams;
  shortened: Readonly<{ max: number }>;
  /* An export that is older than the shop's records. */
  changedSinceExport: Readonly<{ file: string; shop: string }>;
  olderValue: Readonly<{ file: string; shop: string }>;
  removedSinceExport: NoParams;
  /* Invalid records. */
  productMismatch: Readonly<{ filament: string; product: string }>;
  materialImmutable: Readonly<{ material: string }>;
  filamentImmutable: Readonly<{ filament: string }>;
  totalAssumed: Readonly<{ grams: number }>;
  repeatedSpool: Readonly<{ id: string }>;
  implausibleTotal: Readonly<{ total: number }>;
  implausibleRemaining: Readonly<{ total: number; left: number }>;
  noSpools: NoParams;
  footnote: NoParams;
  totalRow: NoParams;
  slotNeedsPrinter: NoParams;
  spoolLoaded: Readonly<{ printer: string }>;
  jobEnded: Readonly<{ status: string }>;
  noCopiesLeft: Readonly<{ done: number; copies: number }>;
  spoolRetired: Readonly<{ spool: string; wanted: string }>;
  notInLibrary: NoParams;
  cannotEndJob: NoParams;
  knownFilament: Readonly<{ product: string; id: string }>;
  noFilament: Readonly<{ number: string }>;
  materialUnknown: Readonly<{ name: string }>;
  filamentSkipped: NoParams;
  numberSwapped: Readonly<{ number: string; spare: string; id: string }>;
  numberInUse: Readonly<{ number: string; spare: string }>;
  extraLeftOut: Readonly<{ max: number }>;
  idConflict: NoParams;
  filamentExists: Readonly<{ id: string }>;
  /* Orders and products. */
  noSuchPart: Readonly<{ name: string }>;
  ambiguousPart: Readonly<{ name: string }>;
  etsySummary: NoParams;
  personalColumn: NoParams;
  notQuantity: NoParams;
  notPrice: NoParams;
  rowCutShort: NoParams;
  roundedNumber: NoParams;
  orderConflict: Readonly<{ line: number }>;
  orderDiffers: Readonly<{ number: string; id: string }>;
  orderCancelled: Readonly<{ number: string; id: string }>;
  lineMissing: Readonly<{ number: string; id: string }>;
  nothingToCancel: Readonly<{ number: string }>;
  notCancelled: Readonly<{ number: string; id: string }>;
  numberTaken: Readonly<{ number: string; id: string }>;
  noDueDate: Readonly<{ number: string }>;
  partlyRefunded: Readonly<{ number: string }>;
  buyerMessage: Readonly<{ number: string }>;
  otherCurrency: Readonly<{ currency: string }>;
  unknownSku: Readonly<{ sku: string }>;
  unknownValue: Readonly<{ name: string }>;
  listingNoPart: Readonly<{ name: string }>;
  listingManyParts: Readonly<{ name: string }>;
  listingNoSku: Readonly<{ name: string }>;
  listingCurrency: Readonly<{ currency: string }>;
}>;

/** Why an order, or a line of it, needs no printing. */
export type SkipReason =
  'cancelled' | 'refunded' | 'shipped' | 'unpaid' | 'held' | 'otherStatus' | 'notPhysical' | 'ignored';

/** Issues that nest other messages or need their own formatter. */
type CompositeIssues = Readonly<{
  refusal: Readonly<{ refusal: Refusal }>;
  inList: Readonly<{ issue: FileIssue }>;
  skipped: Readonly<{ issue: FileIssue }>;
  /** `id`: the order that an earlier import made of it, which is still open. */
  orderSkipped: Readonly<{ number: string; reason: SkipReason; id?: string }>;
  lineSkipped: Readonly<{ number: string; reason: SkipReason }>;
  listingSkipped: Readonly<{ name: string; problem: ListingProblem }>;
  shape: Readonly<{ shape: SchemaIssue }>;
  oneOf: Readonly<{ values: readonly string[] }>;
  /** Each entry of `alternatives` is a sufficient set of columns. */
  columnsMissing: Readonly<{ alternatives: readonly (readonly string[])[] }>;
  /** `most` is the limit per import; `parts` is a number of rows or records that stays within it. */
  importTooLarge: Readonly<{
    unit: 'rows' | 'records';
    parts: number;
    max: number;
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
  inList: (translator, { issue }) =>
    translator.t('imports.issues.inList', { reason: formatFileIssue(translator, issue) }),
  skipped: (translator, { issue }) =>
    translator.t('imports.issues.skipped', { reason: formatFileIssue(translator, issue) }),
  orderSkipped: ({ t }, { number, reason, id }) => {
    const state = t(`imports.skipReasons.${reason}`);
    return id === undefined
      ? t('imports.issues.orderSkipped', { number, state })
      : t('imports.issues.orderStillOpen', { number, state, id });
  },
  lineSkipped: ({ t }, { number, reason }) =>
    t('imports.issues.lineSkipped', { number, state: t(`imports.skipReasons.${reason}`) }),
  listingSkipped: (translator, { name, problem }) =>
    translator.t('imports.issues.listingSkipped', {
      name,
      reason: formatListingProblem(translator, problem),
    }),
  shape: (translator, { shape }) => formatSchemaIssue(translator, shape),
  oneOf: ({ t }, { values }) => t('imports.issues.oneOf', { values: values.join(', ') }),
  columnsMissing: ({ t, andList }, { alternatives }) =>
    t('imports.issues.columnsMissing', {
      alternatives: alternatives
        .map(andList)
        .reduce((earlier, other) => t('imports.alternatives', { one: earlier, other })),
    }),
  importTooLarge: ({ t }, { unit, parts, max, of }) =>
    t(`imports.issues.importTooLarge.${unit}`, { parts, max: t(`imports.limits.${of}`, { number: max }) }),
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
  return translate(`imports.issues.${code satisfies keyof SimpleIssues}`, params);
}

/** Builds the English message and translatable code for an issue. */
export function fileMessage<C extends FileIssueCode>(
  ...[code, params]: FileIssueParams[C] extends NoParams ? [code: C] : [code: C, params: FileIssueParams[C]]
): Required<FileMessage> {
  return issueMessage({ code, params: params ?? {} } as FileIssue);
}

export const issueMessage = (reason: FileIssue): Required<FileMessage> => ({
  message: formatFileIssue(ENGLISH, reason),
  reason,
});

/** Converts a zod issue, falling back to zod's own message if it has no code. */
export function zodIssueMessage(issue: z.core.$ZodIssue): FileMessage {
  const shape = toSchemaIssue(issue);
  return shape === null ? { message: issue.message } : fileMessage('shape', { shape });
}

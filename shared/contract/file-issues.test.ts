import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '../i18n/language.ts';
import { createTranslator, ENGLISH } from '../i18n/translator.ts';
import {
  type FileIssue,
  type FileIssueCode,
  type FileIssueParams,
  formatFileIssue,
  fileMessage,
} from './file-issues.ts';

/** One example per code. Adding a code without one is a type error. */
const EXAMPLES: FileIssueParams = {
  empty: {},
  notWorkbook: {},
  damagedWorkbook: {},
  workbookTooLarge: { megabytes: 32 },
  tooSlow: { seconds: 30 },
  chooseSheet: { sheets: 'Spools, Notes' },
  noValue: {},
  repeatedSpool: { id: 'S-0001' },
  implausibleTotal: { total: 1 },
  implausibleRemaining: { total: 1_000, left: 9_700 },
  changedSinceExport: { file: '450', shop: '20' },
  olderValue: { file: '500', shop: '20' },
  removedSinceExport: {},
  notText: {},
  damagedJson: {},
  notJson: {},
  unknownJson: {},
  notExport: {},
  newerExport: {},
  noHistory: {},
  idConflict: {},
  filamentExists: { id: 'F-1' },
  oldOrders: { max: 1_000 },
  etsySummary: {},
  personalColumn: {},
  notQuantity: {},
  notPrice: {},
  rowCutShort: {},
  roundedNumber: {},
  orderConflict: { line: 4 },
  orderDiffers: { number: '#1001', id: 'O-1' },
  lineMissing: { number: '#1001', id: 'O-1' },
  nothingToCancel: { number: '#1001' },
  notCancelled: { number: '#1001', id: 'O-1' },
  numberTaken: { number: '#1001', id: 'O-1' },
  noDueDate: { number: '#1001' },
  foreignPrice: { sign: '¥', currency: 'EUR' },
  totalRow: {},
  numberSwapped: { number: '42', spare: '100001', id: 'S-0042' },
  numberInUse: { number: '42', spare: '100001' },
  extraLeftOut: { max: 64 },
  partlyRefunded: { number: '#1' },
  buyerMessage: { number: '#1' },
  unknownValue: { name: 'Lid' },
  otherCurrency: { currency: 'GBP' },
  unknownSku: { sku: 'LID' },
  listingNoPart: { name: 'Vase' },
  listingManyParts: { name: 'Vase' },
  listingNoSku: { name: 'Vase' },
  listingCurrency: { currency: 'USD' },
  listingSkipped: { name: 'Vase', problem: { code: 'draft' } },
  noSuchPart: { name: 'lid.gcode' },
  ambiguousPart: { name: 'lid.gcode' },
  orderCancelled: { number: '#1001', id: 'O-1' },
  orderSkipped: { number: '#1001', reason: 'unpaid', id: 'O-1' },
  lineSkipped: { number: '#1001', reason: 'notPhysical' },
  skipped: { issue: { code: 'missing', params: {} } },
  unknownTable: {},
  notSpoolman: {},
  notLegacyState: {},
  fileTooLarge: { megabytes: 6 },
  tooManyValues: {},
  tooManyRows: { max: 200 },
  nul: {},
  textAfterQuote: {},
  unclosedQuote: {},
  strayQuote: {},
  rowTooLong: { max: 65_536 },
  tooManyColumns: { actual: 201, max: 200 },
  noHeader: {},
  duplicateColumn: { one: 'Colour', other: 'Color' },
  tooManyCells: { actual: 9, header: 3 },
  cellTooLong: { actual: 20_000, max: 16_384 },
  duplicateId: { id: 'P-1', line: 4 },
  duplicateFilament: { line: 4 },
  tooManyErrors: {},
  missing: {},
  notYesNo: {},
  notDate: {},
  notList: {},
  notListOrObject: {},
  notNumber: { cell: '5 g' },
  tooLarge: { cell: '99999' },
  ambiguousNumber: { cell: '1,234,567' },
  ambiguousDate: { cell: '1.234', one: '1,234', other: '1234' },
  notWhole: { cell: '1.5' },
  tooManyDecimals: { cell: '1.23456', places: 3 },
  shortened: { max: 80 },
  productMismatch: { filament: 'F-1', product: 'Prusament PLA Red' },
  materialImmutable: { material: 'PLA' },
  filamentImmutable: { filament: 'F-1' },
  totalAssumed: { grams: 750 },
  noSpools: {},
  footnote: {},
  materialUnknown: { name: 'Lagoon' },
  filamentSkipped: {},
  noSuchColumn: { header: 'Bin' },
  noSuchField: { field: 'shelf', fields: 'ID, Note' },
  slotNeedsPrinter: {},
  cannotEndJob: {},
  spoolLoaded: { printer: 'P-1' },
  jobEnded: { status: 'Done' },
  spoolRetired: { spool: 'S-1', wanted: 'PLA Red' },
  notInLibrary: {},
  noCopiesLeft: { done: 3, copies: 3 },
  knownFilament: { product: 'Prusament PLA Red', id: 'F-1' },
  noFilament: { number: '17' },
  refusal: { refusal: { code: 'printing', params: { kind: 'spool', id: 'S-1' } } },
  inList: { issue: { code: 'notNumber', params: { cell: 'x' } } },
  shape: { shape: { kind: 'tooBig', bound: 64, unit: 'slots' } },
  oneOf: { values: ['Queued', 'Running'] },
  columnsMissing: { alternatives: [['ID'], ['Filament'], ['Material', 'Colour']] },
  importTooLarge: { unit: 'rows', parts: 950, max: 1_000, of: 'changes' },
};

const ISSUES = Object.entries(EXAMPLES).map(
  // `EXAMPLES` pairs each code with its parameters.
  ([code, params]) => ({ code: code as FileIssueCode, params }) as FileIssue,
);

/** Returns the parameter values that appear verbatim in the message. */
const verbatimValues = (params: object) =>
  Object.entries(params).flatMap(([name, value]) =>
    ['unit', 'of', 'reason'].includes(name) || typeof value === 'object' ? [] : [String(value)],
  );

describe.each(LANGUAGES)('formatFileIssue in %s', (language) => {
  const translator = createTranslator({ language, locale: language });
  it.each(ISSUES)('includes the parameters of $code', (issue) => {
    const text = formatFileIssue(translator, issue);
    expect(text).not.toMatch(
      /undefined|\bNaN\b|\{\{|\}\}|imports\.\w|\[object|\braft\b|cluster|replica|\bnode\b/iu,
    );
    for (const value of verbatimValues(issue.params)) expect(text).toContain(value);
  });
});

it('translates every file issue into German', () => {
  const german = createTranslator({ language: 'de', locale: 'de' });
  for (const issue of ISSUES)
    expect(formatFileIssue(german, issue)).not.toBe(formatFileIssue(ENGLISH, issue));
});

it('fileMessage returns English text with a translatable code', () => {
  expect(fileMessage('columnsMissing', EXAMPLES.columnsMissing)).toEqual({
    message: 'missing columns: ID, or Filament, or Material and Colour',
    reason: { code: 'columnsMissing', params: EXAMPLES.columnsMissing },
  });
  expect(fileMessage('empty')).toEqual({
    message: 'The file is empty.',
    reason: { code: 'empty', params: {} },
  });
});

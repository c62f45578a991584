import { describe, expect, it } from 'vitest';
import type { Refusal, RefusalCode } from '../domain/results.ts';
import { LANGUAGES } from '../i18n/language.ts';
import { createTranslator, ENGLISH } from '../i18n/translator.ts';
import { productName, formatRefusal } from './refusal-messages.ts';

/** One example per code. Adding a code without one is a type error. */
const EXAMPLES: { [C in RefusalCode]: Extract<Refusal, { code: C }> } = {
  duplicateId: { code: 'duplicateId', params: { kind: 'printer', id: 'MK4-1' } },
  notYours: { code: 'notYours', params: { kind: 'job', id: 'J-0007' } },
  notFound: { code: 'notFound', params: { kind: 'spool', id: 'S-0007' } },
  retired: { code: 'retired', params: { kind: 'printer', id: 'MK4-1' } },
  duplicateProduct: { code: 'duplicateProduct', params: { id: 'F-0002' } },
  inUse: { code: 'inUse', params: { kind: 'spool', id: 'S-0007', by: 'jobs' } },
  insufficientFilament: {
    code: 'insufficientFilament',
    params: { spool: 'S-0007', availableMg: 12_500, requiredMg: 40_000 },
  },
  printerBusy: { code: 'printerBusy', params: { printer: 'MK4-1', job: 'J-0003' } },
  invalidTransition: { code: 'invalidTransition', params: { job: 'J-0003', from: 'Done', to: 'Running' } },
  notRetired: { code: 'notRetired', params: { kind: 'spool', id: 'S-1' } },
  choiceRequired: { code: 'choiceRequired', params: { job: 'J-1', detail: 'printer' } },
  notOfJob: { code: 'notOfJob', params: { job: 'J-1', kind: 'spool', id: 'S-1' } },
  doesNotFit: {
    code: 'doesNotFit',
    params: {
      job: 'J-1',
      printer: 'P-1',
      reasons: [{ code: 'plate' }, { code: 'nozzle', wantsUm: 600, hasUm: [400] }],
    },
  },
  unapproved: { code: 'unapproved', params: { job: 'J-1' } },
  notPending: { code: 'notPending', params: { job: 'J-1' } },
  closedToV1: { code: 'closedToV1', params: { job: 'J-1' } },
  recordOnly: { code: 'recordOnly', params: {} },
  held: { code: 'held', params: { job: 'J-1' } },
  jobEnded: { code: 'jobEnded', params: { job: 'J-1' } },
  running: { code: 'running', params: { job: 'J-1', field: 'weightMg' } },
  noFile: { code: 'noFile', params: {} },
  noSuchPlate: { code: 'noSuchPlate', params: { file: 'Lid.3mf', plates: [1, 3] } },
  fileIncomplete: {
    code: 'fileIncomplete',
    params: { file: 'Lid.gcode', missing: ['material', 'weightMg'] },
  },
  fileDeleted: { code: 'fileDeleted', params: { job: 'J-1' } },
  boughtPart: { code: 'boughtPart', params: { name: 'Magnet' } },
  printedPart: { code: 'printedPart', params: { name: 'Lid' } },
  otherPart: { code: 'otherPart', params: { name: 'Lid' } },
  otherMaterial: { code: 'otherMaterial', params: { name: 'Lid' } },
  partShared: { code: 'partShared', params: { name: 'Lid' } },
  tooManyColours: { code: 'tooManyColours', params: { name: 'Lid', filaments: 2 } },
  plateQuantity: { code: 'plateQuantity', params: { name: 'Lid', quantity: 4 } },
  partsConflict: { code: 'partsConflict', params: { copies: 5 } },
  tooManyPlates: { code: 'tooManyPlates', params: { copies: 20_000 } },
  tooManyRejects: { code: 'tooManyRejects', params: { job: 'J-1', goodParts: 9 } },
  archived: { code: 'archived', params: { job: 'J-1' } },
  notEnded: { code: 'notEnded', params: { print: 'P-0001' } },
  notOutside: { code: 'notOutside', params: { print: 'P-0001' } },
  noSuchFigure: { code: 'noSuchFigure', params: { print: 'P-0001' } },
  notNextLoad: { code: 'notNextLoad', params: { spool: 'S1', print: 'P-0001' } },
  printArchived: { code: 'printArchived', params: { print: 'P-0001' } },
  noCopyLeft: { code: 'noCopyLeft', params: { job: 'J-1' } },
  tooFewCopies: { code: 'tooFewCopies', params: { job: 'J-1', copies: 3 } },
  tooManySpoolChanges: { code: 'tooManySpoolChanges', params: { job: 'J-1', changes: 32 } },
  changesMaterial: { code: 'changesMaterial', params: { wants: 'PETG', has: 'PLA' } },
  noMaterial: { code: 'noMaterial', params: {} },
  materialFixed: { code: 'materialFixed', params: { material: 'PLA' } },
  noWeight: { code: 'noWeight', params: {} },
  materialsConflict: { code: 'materialsConflict', params: { field: 'weightMg' } },
  noSuchTool: { code: 'noSuchTool', params: { job: 'J-1', tool: 2 } },
  slotTaken: { code: 'slotTaken', params: { printer: 'P-1', slot: 2, spool: 'S-1' } },
  trayUndescribed: { code: 'trayUndescribed', params: { printer: 'P-1', slot: 2 } },
  badSnippet: { code: 'badSnippet', params: { problem: 'homesOverPart', text: 'G28' } },
  emptyArea: { code: 'emptyArea', params: { axis: 'X' } },
  stackTooSmall: { code: 'stackTooSmall', params: { printer: 'P-1', size: 4 } },
  noSuchSlot: { code: 'noSuchSlot', params: { printer: 'P-1', slots: 4 } },
  printing: { code: 'printing', params: { kind: 'spool', id: 'S-1' } },
  alreadyDone: { code: 'alreadyDone', params: {} },
  printFinished: { code: 'printFinished', params: {} },
  plateUsedAgain: { code: 'plateUsedAgain', params: { printer: 'P-1' } },
  onTrial: { code: 'onTrial', params: { printer: 'P-1' } },
  printNotNamed: { code: 'printNotNamed', params: { printer: 'P-1' } },
  plateClear: { code: 'plateClear', params: { printer: 'P-1' } },
  badAddress: { code: 'badAddress', params: { field: 'url' } },
  notSamePrinter: { code: 'notSamePrinter', params: { printer: 'P-1' } },
  plugInUse: { code: 'plugInUse', params: { printer: 'P-1' } },
  plugNeedsConnection: { code: 'plugNeedsConnection', params: { printer: 'P-1' } },
  plugSwitching: { code: 'plugSwitching', params: { printer: 'P-1' } },
  duplicatePrinter: { code: 'duplicatePrinter', params: { printer: 'P-1' } },
  staleReport: { code: 'staleReport', params: {} },
  controlOff: { code: 'controlOff', params: {} },
  superseded: { code: 'superseded', params: {} },
  printerReports: { code: 'printerReports', params: { printer: 'P-1' } },
  manualPrint: { code: 'manualPrint', params: { job: 'J-1' } },
  connectedToV1: { code: 'connectedToV1', params: { printer: 'P-1' } },
  inConnectedPrinter: { code: 'inConnectedPrinter', params: { spool: 'S-1', printer: 'P-1' } },
  wouldStart: { code: 'wouldStart', params: { job: 'J-1', printer: 'P-1' } },
  printerToken: { code: 'printerToken', params: {} },
  undoClearsPlate: { code: 'undoClearsPlate', params: { printer: 'P-1' } },
  reelUnknown: { code: 'reelUnknown', params: { spool: 'S-1' } },
  belowEmptyWeight: { code: 'belowEmptyWeight', params: { spool: 'S-1', emptyReelMg: 250_000 } },
  oneWeight: { code: 'oneWeight', params: { spool: 'S-1' } },
  oneId: { code: 'oneId', params: { count: 10 } },
  notInQueue: { code: 'notInQueue', params: { job: 'J-1' } },
  fileInUse: { code: 'fileInUse', params: { name: 'lid.gcode', job: 'J-1' } },
  fileNeeded: { code: 'fileNeeded', params: { name: 'lid.gcode', by: 'order', user: 'Ada' } },
  orderState: { code: 'orderState', params: { order: 'O-1', state: 'delivered' } },
  notQuote: { code: 'notQuote', params: { order: 'O-1' } },
  quoteExpired: { code: 'quoteExpired', params: { order: 'O-1' } },
  noSuchOption: { code: 'noSuchOption', params: { name: 'Size' } },
  optionParts: { code: 'optionParts', params: { name: 'Size' } },
  tooManyOptions: { code: 'tooManyOptions', params: { name: 'Size' } },
  textCount: { code: 'textCount', params: { entries: 3, quantity: 4 } },
  noSuchLine: { code: 'noSuchLine', params: { line: 3 } },
  duplicateExternalId: { code: 'duplicateExternalId', params: { order: 'O-1' } },
  duplicateSku: { code: 'duplicateSku', params: { sku: 'BOX', name: 'Box' } },
  duplicateVariant: { code: 'duplicateVariant', params: { name: 'Large' } },
  miscounted: { code: 'miscounted', params: { order: 'O-0001' } },
  ownedFilament: { code: 'ownedFilament', params: { job: 'J-1' } },
  notForOrder: { code: 'notForOrder', params: { print: 'P-0001' } },
  notSlicedYet: { code: 'notSlicedYet', params: { name: 'Lid' } },
  sameVersion: { code: 'sameVersion', params: { name: 'Lid' } },
  uncheckedSlice: { code: 'uncheckedSlice', params: { name: 'Lid' } },
  oldVersion: { code: 'oldVersion', params: { name: 'Lid' } },
  notShared: { code: 'notShared', params: { name: 'Lid' } },
  noTemplate: { code: 'noTemplate', params: { name: 'Lid' } },
  notPersonalised: { code: 'notPersonalised', params: { name: 'Lid' } },
  mixedPlate: { code: 'mixedPlate', params: { name: 'Lid' } },
  whichParts: { code: 'whichParts', params: { print: 'P-0001' } },
  severalPlates: { code: 'severalPlates', params: { name: 'Lid' } },
  orderedIn: { code: 'orderedIn', params: { name: 'Lid', material: 'PLA' } },
  noModel: { code: 'noModel', params: { name: 'Lid' } },
  twoModels: { code: 'twoModels', params: { name: 'Lid' } },
  notProfile: { code: 'notProfile', params: { name: 'Lid' } },
  twoNozzles: { code: 'twoNozzles', params: { name: 'Lid' } },
  fileIsProfile: { code: 'fileIsProfile', params: { name: 'Lid' } },
  partFileDeleted: { code: 'partFileDeleted', params: { name: 'Lid' } },
  attachmentGone: { code: 'attachmentGone', params: { name: 'drawing.pdf' } },
  discountTooHigh: { code: 'discountTooHigh', params: { askedCents: 900, mostCents: 800 } },
  belowRefunded: { code: 'belowRefunded', params: { priceCents: 3_000, refundedCents: 4_000 } },
  noSuchItem: { code: 'noSuchItem', params: { item: 3 } },
  noSuchShipment: { code: 'noSuchShipment', params: { order: 'O-1' } },
  nothingToShip: { code: 'nothingToShip', params: { order: 'O-1' } },
  tooManyToShip: { code: 'tooManyToShip', params: { name: 'Lid', asked: 3, most: 2 } },
  tooManyToReturn: { code: 'tooManyToReturn', params: { name: 'Lid', asked: 3, most: 2 } },
  tooManyToCancel: { code: 'tooManyToCancel', params: { name: 'Lid', asked: 3, most: 2 } },
  refundTooHigh: { code: 'refundTooHigh', params: { askedCents: 900, mostCents: 800 } },
  emptyRefund: { code: 'emptyRefund', params: {} },
  notForStock: { code: 'notForStock', params: { name: 'Lid' } },
  lineShipped: { code: 'lineShipped', params: { name: 'Lid' } },
  partsShipped: { code: 'partsShipped', params: { order: 'O-1' } },
  notLatestShipment: { code: 'notLatestShipment', params: { order: 'O-1' } },
  notHeld: { code: 'notHeld', params: { order: 'O-1', held: 2 } },
  covered: { code: 'covered', params: { job: 'J-1', printer: 'P1' } },
  ownedJob: { code: 'ownedJob', params: { job: 'J-1' } },
  ownedHandOver: { code: 'ownedHandOver', params: { job: 'J-1' } },
  notFinished: { code: 'notFinished', params: { job: 'J-1' } },
  lastCopies: { code: 'lastCopies', params: { name: 'lid.gcode' } },
  forbidden: { code: 'forbidden', params: { permission: 'jobs.manage' } },
  firstAdmin: { code: 'firstAdmin', params: {} },
  duplicateName: { code: 'duplicateName', params: { name: 'Ada' } },
  lastAdmin: { code: 'lastAdmin', params: { name: 'Ada' } },
  noCredential: { code: 'noCredential', params: { name: 'Ada' } },
  badFolder: { code: 'badFolder', params: { problem: 'missing' } },
  notWatched: { code: 'notWatched', params: {} },
  shopKeyMissing: { code: 'shopKeyMissing', params: {} },
  notUndoable: { code: 'notUndoable', params: { activity: '7' } },
  changedSince: { code: 'changedSince', params: { kind: 'spool', id: 'S-1' } },
  inBatch: {
    code: 'inBatch',
    params: { at: 3, refusal: { code: 'notFound', params: { kind: 'spool', id: 'S-0007' } } },
  },
};

/** Matches Raft jargon, unfilled placeholders and missing translations. */
const FORBIDDEN =
  /undefined|\bNaN\b|\{\{|\}\}|\braft\b|leader|quorum|commit|\bterm\b|\blog\b|replica|cluster|\bnode\b|\bMg\b|(?:refusals|misfits|kinds)\.\w/iu;

const TRANSLATORS = LANGUAGES.map((language) => createTranslator({ language, locale: language }));
const [, german] = TRANSLATORS;

describe.each(TRANSLATORS)('refusal messages in $language', (translator) => {
  it.each(Object.values(EXAMPLES))('formats refusal $code as a sentence that includes its ids', (refusal) => {
    const text = formatRefusal(translator, refusal);
    expect(text).toMatch(/^\p{Lu}.*\.$/u);
    for (const [name, value] of Object.entries(refusal.params))
      if (['id', 'spool', 'printer', 'job'].includes(name)) expect(text).toContain(String(value));
    expect(text).not.toMatch(FORBIDDEN);
  });
});

it('translates every refusal into German', () => {
  for (const refusal of Object.values(EXAMPLES))
    expect(formatRefusal(german!, refusal)).not.toBe(formatRefusal(ENGLISH, refusal));
  expect(formatRefusal(german!, EXAMPLES.doesNotFit)).toBe(
    'J-1 passt nicht auf P-1: Platte nicht geräumt (Die Platte räumen) · ' +
      'Düse 0,6 mm verlangt, hat 0,4 mm (Düse 0,6 mm einbauen und beim Drucker eintragen).',
  );
});

it('formats weights as exact grams', () => {
  expect(formatRefusal(ENGLISH, EXAMPLES.insufficientFilament)).toContain('12.5 g');
  expect(formatRefusal(ENGLISH, EXAMPLES.insufficientFilament)).toContain('40 g');
});

it('never reports a negative available weight', () => {
  const params = { spool: 'S-0007', availableMg: -5_000, requiredMg: 1_000 };
  expect(formatRefusal(ENGLISH, { code: 'insufficientFilament', params })).not.toContain('-5');
});

it('productName omits an unknown maker', () => {
  const black = { material: 'PLA', colour: 'Galaxy Black' } as const;
  expect(productName({ maker: 'Prusament', ...black })).toBe('Prusament PLA Galaxy Black');
  expect(productName({ maker: '', ...black })).toBe('PLA Galaxy Black');
});

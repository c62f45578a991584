import { describe, expect, it } from 'vitest';
import type { Refusal, RefusalCode } from '#shared/domain/results.ts';
import { refusedField } from './refused-field.ts';

const job = new Set(['file', 'printer', 'spool', 'weightMg', 'id', 'note']);
const spool = new Set([
  'filament',
  'maker',
  'material',
  'colour',
  'hex',
  'totalMg',
  'remainingMg',
  'id',
  'note',
]);
const filament = new Set(['maker', 'material', 'colour', 'hex', 'id']);
const noFields = new Set<string>();

type Case = readonly [fields: ReadonlySet<string>, refusal: Refusal, field: string | null];

/** The type requires an entry for every refusal code. */
const CASES: {
  [C in RefusalCode]: readonly (Case & readonly [unknown, Extract<Refusal, { code: C }>, unknown])[];
} = {
  duplicateId: [
    [job, { code: 'duplicateId', params: { kind: 'job', id: 'J-1' } }, 'id'],
    [spool, { code: 'duplicateId', params: { kind: 'spool', id: 'S-1' } }, 'id'],
  ],
  notFound: [
    [job, { code: 'notFound', params: { kind: 'spool', id: 'S-1' } }, 'spool'],
    [job, { code: 'notFound', params: { kind: 'printer', id: 'P-1' } }, 'printer'],
    [spool, { code: 'notFound', params: { kind: 'filament', id: 'F-1' } }, 'filament'],
    // The edited record itself is missing, so no field is at fault.
    [new Set(['file', 'note']), { code: 'notFound', params: { kind: 'job', id: 'J-1' } }, null],
  ],
  retired: [
    [job, { code: 'retired', params: { kind: 'printer', id: 'P-1' } }, 'printer'],
    [new Set(['remainingMg']), { code: 'retired', params: { kind: 'spool', id: 'S-1' } }, null],
  ],
  duplicateProduct: [
    [filament, { code: 'duplicateProduct', params: { id: 'F-1' } }, 'colour'],
    [new Set(['maker', 'colour', 'hex']), { code: 'duplicateProduct', params: { id: 'F-1' } }, 'colour'],
  ],
  inUse: [[noFields, { code: 'inUse', params: { kind: 'spool', id: 'S-1', by: 'jobs' } }, null]],
  insufficientFilament: [
    [
      job,
      { code: 'insufficientFilament', params: { spool: 'S-1', availableMg: 1, requiredMg: 2 } },
      'weightMg',
    ],
  ],
  printerBusy: [
    [job, { code: 'printerBusy', params: { printer: 'P-1', job: 'J-2' } }, 'printer'],
    [noFields, { code: 'printerBusy', params: { printer: 'P-1', job: 'J-2' } }, null],
  ],
  invalidTransition: [
    [noFields, { code: 'invalidTransition', params: { job: 'J-1', from: 'Done', to: 'Running' } }, null],
  ],
  notRetired: [[job, { code: 'notRetired', params: { kind: 'spool', id: 'S-1' } }, null]],
  choiceRequired: [[job, { code: 'choiceRequired', params: { job: 'J-1', detail: 'printer' } }, 'printer']],
  notOfJob: [[job, { code: 'notOfJob', params: { job: 'J-1', kind: 'spool', id: 'S-1' } }, null]],
  doesNotFit: [
    [
      job,
      {
        code: 'doesNotFit',
        params: {
          job: 'J-1',
          printer: 'P-1',
          reasons: [{ code: 'plate' }, { code: 'nozzle', wantsUm: 600, hasUm: [400] }],
        },
      },
      null,
    ],
  ],
  unapproved: [[job, { code: 'unapproved', params: { job: 'J-1' } }, null]],
  notPending: [[job, { code: 'notPending', params: { job: 'J-1' } }, null]],
  closedToV1: [[job, { code: 'closedToV1', params: { job: 'J-1' } }, null]],
  recordOnly: [[job, { code: 'recordOnly', params: {} }, null]],
  held: [[job, { code: 'held', params: { job: 'J-1' } }, null]],
  jobEnded: [[job, { code: 'jobEnded', params: { job: 'J-1' } }, null]],
  running: [[job, { code: 'running', params: { job: 'J-1', field: 'weightMg' } }, 'weightMg']],
  noFile: [[new Set(['file']), { code: 'noFile', params: {} }, 'file']],
  noSuchPlate: [
    [
      new Set(['plateIndex']),
      { code: 'noSuchPlate', params: { file: 'lid.3mf', plates: [1, 3] } },
      'plateIndex',
    ],
  ],
  fileIncomplete: [
    [job, { code: 'fileIncomplete', params: { file: 'lid.gcode', missing: ['material', 'weightMg'] } }, null],
  ],
  fileDeleted: [[job, { code: 'fileDeleted', params: { job: 'J-1' } }, null]],
  boughtPart: [[job, { code: 'boughtPart', params: { name: 'Magnet' } }, null]],
  printedPart: [[job, { code: 'printedPart', params: { name: 'Lid' } }, null]],
  otherPart: [[job, { code: 'otherPart', params: { name: 'Clip' } }, null]],
  tooManyColours: [[job, { code: 'tooManyColours', params: { name: 'Clip', filaments: 2 } }, null]],
  plateQuantity: [[job, { code: 'plateQuantity', params: { name: 'Clip', quantity: 4 } }, null]],
  notYours: [[job, { code: 'notYours', params: { kind: 'job', id: 'J-1' } }, null]],
  partShared: [[job, { code: 'partShared', params: { name: 'Clip' } }, null]],
  otherMaterial: [[job, { code: 'otherMaterial', params: { name: 'Clip' } }, null]],
  notForOrder: [[job, { code: 'notForOrder', params: { print: 'P-0001' } }, null]],
  ownedFilament: [[job, { code: 'ownedFilament', params: { job: 'J-1' } }, null]],
  partsConflict: [[job, { code: 'partsConflict', params: { copies: 5 } }, null]],
  tooManyPlates: [[new Set(['parts']), { code: 'tooManyPlates', params: { copies: 20_000 } }, 'parts']],
  tooManyRejects: [
    [new Set(['badParts']), { code: 'tooManyRejects', params: { job: 'J-1', goodParts: 9 } }, 'badParts'],
  ],
  archived: [[job, { code: 'archived', params: { job: 'J-1' } }, null]],
  notEnded: [[job, { code: 'notEnded', params: { print: 'P-0001' } }, null]],
  notOutside: [[job, { code: 'notOutside', params: { print: 'P-0001' } }, null]],
  noSuchFigure: [[job, { code: 'noSuchFigure', params: { print: 'P-0001' } }, null]],
  notNextLoad: [[job, { code: 'notNextLoad', params: { spool: 'S1', print: 'P-0001' } }, null]],
  printArchived: [[job, { code: 'printArchived', params: { print: 'P-0001' } }, null]],
  noCopyLeft: [[new Set(['job']), { code: 'noCopyLeft', params: { job: 'J-1' } }, 'job']],
  tooFewCopies: [[job, { code: 'tooFewCopies', params: { job: 'J-1', copies: 3 } }, null]],
  tooManySpoolChanges: [[job, { code: 'tooManySpoolChanges', params: { job: 'J-1', changes: 32 } }, null]],
  changesMaterial: [[job, { code: 'changesMaterial', params: { wants: 'PETG', has: 'PLA' } }, null]],
  noMaterial: [[job, { code: 'noMaterial', params: {} }, null]],
  materialFixed: [[new Set(), { code: 'materialFixed', params: { material: 'PLA' } }, null]],
  noWeight: [[new Set(), { code: 'noWeight', params: {} }, null]],
  materialsConflict: [[new Set(), { code: 'materialsConflict', params: { field: 'weightMg' } }, null]],
  noSuchTool: [[new Set(), { code: 'noSuchTool', params: { job: 'J-1', tool: 2 } }, null]],
  slotTaken: [[job, { code: 'slotTaken', params: { printer: 'P-1', slot: 2, spool: 'S-1' } }, null]],
  trayUndescribed: [[job, { code: 'trayUndescribed', params: { printer: 'P-1', slot: 2 } }, null]],
  badSnippet: [
    [
      new Set(['ejectSnippet']),
      { code: 'badSnippet', params: { problem: 'motorsOff', text: 'M84' } },
      'ejectSnippet',
    ],
  ],
  emptyArea: [[new Set(['clearsToYMm']), { code: 'emptyArea', params: { axis: 'Y' } }, 'clearsToYMm']],
  stackTooSmall: [
    [new Set(['plates']), { code: 'stackTooSmall', params: { printer: 'P', size: 2 } }, 'plates'],
  ],
  noSuchSlot: [[job, { code: 'noSuchSlot', params: { printer: 'P-1', slots: 4 } }, null]],
  printing: [[job, { code: 'printing', params: { kind: 'spool', id: 'S-1' } }, null]],
  alreadyDone: [[job, { code: 'alreadyDone', params: {} }, null]],
  printFinished: [[job, { code: 'printFinished', params: {} }, null]],
  plateUsedAgain: [[job, { code: 'plateUsedAgain', params: { printer: 'P-1' } }, null]],
  onTrial: [[job, { code: 'onTrial', params: { printer: 'P-1' } }, null]],
  printNotNamed: [[job, { code: 'printNotNamed', params: { printer: 'P-1' } }, null]],
  plateClear: [[job, { code: 'plateClear', params: { printer: 'P-1' } }, null]],
  badAddress: [[job, { code: 'badAddress', params: { field: 'url' } }, null]],
  notSamePrinter: [[job, { code: 'notSamePrinter', params: { printer: 'P-1' } }, null]],
  plugInUse: [[job, { code: 'plugInUse', params: { printer: 'P-1' } }, null]],
  plugNeedsConnection: [[job, { code: 'plugNeedsConnection', params: { printer: 'P-1' } }, null]],
  plugSwitching: [[job, { code: 'plugSwitching', params: { printer: 'P-1' } }, null]],
  duplicatePrinter: [[job, { code: 'duplicatePrinter', params: { printer: 'P-1' } }, null]],
  staleReport: [[job, { code: 'staleReport', params: {} }, null]],
  controlOff: [[job, { code: 'controlOff', params: {} }, null]],
  superseded: [[job, { code: 'superseded', params: {} }, null]],
  printerReports: [[job, { code: 'printerReports', params: { printer: 'P-1' } }, null]],
  manualPrint: [[job, { code: 'manualPrint', params: { job: 'J-1' } }, null]],
  connectedToV1: [[job, { code: 'connectedToV1', params: { printer: 'P-1' } }, null]],
  inConnectedPrinter: [[job, { code: 'inConnectedPrinter', params: { spool: 'S-1', printer: 'P-1' } }, null]],
  wouldStart: [[job, { code: 'wouldStart', params: { job: 'J-1', printer: 'P-1' } }, null]],
  printerToken: [[job, { code: 'printerToken', params: {} }, null]],
  undoClearsPlate: [[job, { code: 'undoClearsPlate', params: { printer: 'P-1' } }, null]],
  reelUnknown: [[job, { code: 'reelUnknown', params: { spool: 'S-1' } }, null]],
  belowEmptyWeight: [
    [job, { code: 'belowEmptyWeight', params: { spool: 'S-1', emptyReelMg: 250_000 } }, null],
  ],
  oneWeight: [[job, { code: 'oneWeight', params: { spool: 'S-1' } }, null]],
  oneId: [[job, { code: 'oneId', params: { count: 10 } }, 'id']],
  notInQueue: [[job, { code: 'notInQueue', params: { job: 'J-1' } }, null]],
  fileInUse: [[job, { code: 'fileInUse', params: { name: 'lid.gcode', job: 'J-1' } }, null]],
  fileNeeded: [[job, { code: 'fileNeeded', params: { name: 'lid.gcode', by: 'order', user: 'Ada' } }, null]],
  orderState: [[job, { code: 'orderState', params: { order: 'O-1', state: 'delivered' } }, null]],
  notQuote: [[job, { code: 'notQuote', params: { order: 'O-1' } }, null]],
  quoteExpired: [[job, { code: 'quoteExpired', params: { order: 'O-1' } }, null]],
  noSuchOption: [[job, { code: 'noSuchOption', params: { name: 'Size' } }, null]],
  optionParts: [[job, { code: 'optionParts', params: { name: 'Size' } }, null]],
  tooManyOptions: [[job, { code: 'tooManyOptions', params: { name: 'Size' } }, null]],
  textCount: [[job, { code: 'textCount', params: { entries: 3, quantity: 4 } }, null]],
  noSuchLine: [[job, { code: 'noSuchLine', params: { line: 3 } }, null]],
  duplicateExternalId: [
    [new Set(['externalId']), { code: 'duplicateExternalId', params: { order: 'O-1' } }, 'externalId'],
  ],
  duplicateSku: [[new Set(['sku']), { code: 'duplicateSku', params: { sku: 'BOX', name: 'Box' } }, 'sku']],
  duplicateVariant: [[job, { code: 'duplicateVariant', params: { name: 'Large' } }, null]],
  notSlicedYet: [[job, { code: 'notSlicedYet', params: { name: 'Lid' } }, null]],
  sameVersion: [[job, { code: 'sameVersion', params: { name: 'Lid' } }, null]],
  uncheckedSlice: [[job, { code: 'uncheckedSlice', params: { name: 'Lid' } }, null]],
  oldVersion: [[job, { code: 'oldVersion', params: { name: 'Lid' } }, null]],
  notShared: [[job, { code: 'notShared', params: { name: 'Lid' } }, null]],
  noTemplate: [[job, { code: 'noTemplate', params: { name: 'Lid' } }, null]],
  notPersonalised: [[job, { code: 'notPersonalised', params: { name: 'Lid' } }, null]],
  mixedPlate: [[job, { code: 'mixedPlate', params: { name: 'Lid' } }, null]],
  whichParts: [[job, { code: 'whichParts', params: { print: 'P-0001' } }, null]],
  severalPlates: [[job, { code: 'severalPlates', params: { name: 'Lid' } }, null]],
  orderedIn: [[job, { code: 'orderedIn', params: { name: 'Lid', material: 'PLA' } }, null]],
  noModel: [[job, { code: 'noModel', params: { name: 'Lid' } }, null]],
  twoModels: [[job, { code: 'twoModels', params: { name: 'Lid' } }, null]],
  attachmentGone: [[job, { code: 'attachmentGone', params: { name: 'drawing.pdf' } }, null]],
  discountTooHigh: [[job, { code: 'discountTooHigh', params: { askedCents: 900, mostCents: 800 } }, null]],
  belowRefunded: [[job, { code: 'belowRefunded', params: { priceCents: 800, refundedCents: 900 } }, null]],
  twoNozzles: [[job, { code: 'twoNozzles', params: { name: 'Lid' } }, null]],
  notProfile: [[job, { code: 'notProfile', params: { name: 'Lid' } }, null]],
  fileIsProfile: [[job, { code: 'fileIsProfile', params: { name: 'Lid' } }, null]],
  partFileDeleted: [[job, { code: 'partFileDeleted', params: { name: 'Lid' } }, null]],
  refundTooHigh: [
    [
      new Set(['refundCents']),
      { code: 'refundTooHigh', params: { askedCents: 900, mostCents: 800 } },
      'refundCents',
    ],
  ],
  tooManyToCancel: [
    [new Set(['units']), { code: 'tooManyToCancel', params: { name: 'Lid', asked: 3, most: 2 } }, 'units'],
  ],
  noSuchItem: [[noFields, { code: 'noSuchItem', params: { item: 3 } }, null]],
  noSuchShipment: [[noFields, { code: 'noSuchShipment', params: { order: 'O-1' } }, null]],
  nothingToShip: [[noFields, { code: 'nothingToShip', params: { order: 'O-1' } }, null]],
  tooManyToShip: [[noFields, { code: 'tooManyToShip', params: { name: 'Lid', asked: 3, most: 2 } }, null]],
  miscounted: [[noFields, { code: 'miscounted', params: { order: 'O-1' } }, null]],
  tooManyToReturn: [
    [noFields, { code: 'tooManyToReturn', params: { name: 'Lid', asked: 3, most: 2 } }, null],
  ],
  emptyRefund: [[noFields, { code: 'emptyRefund', params: {} }, null]],
  notForStock: [[noFields, { code: 'notForStock', params: { name: 'Lid' } }, null]],
  lineShipped: [[noFields, { code: 'lineShipped', params: { name: 'Lid' } }, null]],
  partsShipped: [[noFields, { code: 'partsShipped', params: { order: 'O-1' } }, null]],
  notLatestShipment: [[noFields, { code: 'notLatestShipment', params: { order: 'O-1' } }, null]],
  notHeld: [[new Set(['badParts']), { code: 'notHeld', params: { order: 'O-1', held: 2 } }, 'badParts']],
  covered: [[job, { code: 'covered', params: { job: 'J-1', printer: 'P1' } }, null]],
  ownedJob: [[new Set(['parts']), { code: 'ownedJob', params: { job: 'J-1' } }, 'parts']],
  ownedHandOver: [[job, { code: 'ownedHandOver', params: { job: 'J-1' } }, null]],
  notFinished: [[job, { code: 'notFinished', params: { job: 'J-1' } }, null]],
  lastCopies: [[job, { code: 'lastCopies', params: { name: 'lid.gcode' } }, null]],
  forbidden: [[job, { code: 'forbidden', params: { permission: 'jobs.manage' } }, null]],
  firstAdmin: [[job, { code: 'firstAdmin', params: {} }, null]],
  duplicateName: [[job, { code: 'duplicateName', params: { name: 'Ada' } }, null]],
  lastAdmin: [[job, { code: 'lastAdmin', params: { name: 'Ada' } }, null]],
  noCredential: [[job, { code: 'noCredential', params: { name: 'Ada' } }, null]],
  badFolder: [[job, { code: 'badFolder', params: { problem: 'missing' } }, null]],
  notWatched: [[job, { code: 'notWatched', params: {} }, null]],
  shopKeyMissing: [[job, { code: 'shopKeyMissing', params: {} }, null]],
  notUndoable: [[job, { code: 'notUndoable', params: { activity: '7' } }, null]],
  changedSince: [[job, { code: 'changedSince', params: { kind: 'spool', id: 'S-1' } }, null]],
  inBatch: [[job, { code: 'inBatch', params: { at: 0, refusal: { code: 'noFile', params: {} } } }, null]],
};

describe.each(Object.entries(CASES))('refusedField: %s', (_code, cases) => {
  it('returns the matching field, or null for a form-level error', () => {
    for (const [fields, refusal, field] of cases) expect(refusedField(refusal, fields)).toBe(field);
  });

  it('never returns a field that the form lacks', () => {
    for (const [, refusal] of cases) expect(refusedField(refusal, noFields)).toBeNull();
  });
});

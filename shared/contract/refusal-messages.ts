/** Formats refusals and product names using the catalogue in `shared/i18n/`. */
import type { Refusal, RefusalCode } from '../domain/results.ts';
import type { Filament } from '../domain/model.ts';
import type { Translator } from '../i18n/translator.ts';
import { formatBlockers } from './blocker-messages.ts';
import { USUAL_DIAMETER_UM } from '../domain/filaments/schema.ts';
import { MAX_COPIES } from '../domain/quantities.ts';

type Params<C extends RefusalCode> = Extract<Refusal, { code: C }>['params'];

/** Clamps to zero, because a weighing can make the free amount negative. */
const formatAvailable = ({ grams }: Translator, mg: number) => grams(Math.max(0, mg));

const REFUSAL_FORMATTERS: { [C in RefusalCode]: (translator: Translator, params: Params<C>) => string } = {
  duplicateId: ({ t }, { kind, id }) => t('refusals.duplicateId', { a: t(`kinds.a.${kind}`), id }),
  notYours: ({ t }, { kind, id }) => t('refusals.notYours', { no: t(`kinds.no.${kind}`), id }),
  notFound: ({ t }, { kind, id }) => t('refusals.notFound', { no: t(`kinds.no.${kind}`), id }),
  retired: ({ t }, { kind, id }) => t('refusals.retired', { the: t(`kinds.the.${kind}`), id }),
  notRetired: ({ t }, { kind, id }) => t('refusals.notRetired', { the: t(`kinds.the.${kind}`), id }),
  duplicateProduct: ({ t, filamentName }, { id }) => t('refusals.duplicateProduct', { id: filamentName(id) }),
  inUse: ({ t }, { kind, id, by }) => t(`refusals.inUse.${by}`, { the: t(`kinds.the.${kind}`), id }),
  insufficientFilament: (translator, { spool, availableMg, requiredMg }) =>
    translator.t('refusals.insufficientFilament', {
      spool,
      available: formatAvailable(translator, availableMg),
      required: translator.grams(requiredMg),
    }),
  printerBusy: ({ t }, { printer, job }) => t('refusals.printerBusy', { printer, job }),
  invalidTransition: ({ t }, { job, from, to }) =>
    from === to
      ? from === 'Queued'
        ? t('refusals.notPrinting', { job })
        : t('refusals.already', { job, from: t(`kinds.status.${from}`) })
      : t('refusals.invalidTransition', {
          job,
          from: t(`kinds.status.${from}`),
          to: t(`kinds.status.${to}`),
        }),
  choiceRequired: ({ t }, { job, detail }) =>
    t('refusals.choiceRequired', { job, which: t(`kinds.which.${detail}`) }),
  notOfJob: ({ t }, { job, kind, id }) =>
    kind === 'print'
      ? t('refusals.noPrintOfJob', { print: id, job })
      : t('refusals.notOfJob', { job, another: t(`kinds.another.${kind}`), id }),
  doesNotFit: (translator, { job, printer, reasons }) =>
    translator.t('refusals.doesNotFit', {
      job,
      printer,
      reasons: formatBlockers(translator, reasons),
    }),
  unapproved: ({ t }, { job }) => t('refusals.unapproved', { job }),
  notPending: ({ t }, { job }) => t('refusals.notPending', { job }),
  closedToV1: ({ t }, { job }) => t('refusals.closedToV1', { job }),
  recordOnly: ({ t }) => t('refusals.recordOnly'),
  held: ({ t }, { job }) => t('refusals.held', { job }),
  jobEnded: ({ t }, { job }) => t('refusals.jobEnded', { job }),
  running: ({ t }, { job }) => t('refusals.running', { job }),
  noFile: ({ t }) => t('refusals.noFile'),
  noSuchPlate: ({ t }, { file, plates }) => t('refusals.noSuchPlate', { file, plates: plates.join(', ') }),
  fileIncomplete: ({ t }, { file, missing: [first = 'material', second] }) =>
    t(`refusals.fileIncomplete.${second === undefined ? first : 'both'}`, { file }),
  fileDeleted: ({ t }, { job }) => t('refusals.fileDeleted', { job }),
  partsConflict: ({ t, number }, { copies }) => t('refusals.partsConflict', { copies: number(copies) }),
  tooManyPlates: ({ t, number }, { copies }) =>
    t('refusals.tooManyPlates', { copies: number(copies), max: number(MAX_COPIES) }),
  tooManyRejects: ({ t }, { job, goodParts }) =>
    goodParts === 0
      ? t('refusals.noGoodParts', { job })
      : t('refusals.tooManyRejects', { job, count: goodParts }),
  archived: ({ t }, { job }) => t('refusals.archived', { job }),
  notEnded: ({ t }, params) => t('refusals.notEnded', params),
  notOutside: ({ t }, params) => t('refusals.notOutside', params),
  notNextLoad: ({ t }, params) => t('refusals.notNextLoad', params),
  noSuchFigure: ({ t }, params) => t('refusals.noSuchFigure', params),
  printArchived: ({ t }, params) => t('refusals.printArchived', params),
  noCopyLeft: ({ t }, params) => t('refusals.noCopyLeft', params),
  tooFewCopies: ({ t, number }, { job, copies }) =>
    t('refusals.tooFewCopies', { job, copies: number(copies) }),
  tooManySpoolChanges: ({ t, number }, { job, changes }) =>
    t('refusals.tooManySpoolChanges', { job, changes: number(changes) }),
  changesMaterial: ({ t }, { wants, has }) => t('refusals.changesMaterial', { wants, has }),
  noMaterial: ({ t }) => t('refusals.noMaterial'),
  materialFixed: ({ t }, params) => t('refusals.materialFixed', params),
  noWeight: ({ t }) => t('refusals.noWeight'),
  materialsConflict: ({ t }, { field }) => t('refusals.materialsConflict', { field }),
  noSuchTool: ({ t }, { job, tool }) => t('refusals.noSuchTool', { job, tool }),
  slotTaken: ({ t }, { printer, slot, spool }) => t('refusals.slotTaken', { printer, slot, spool }),
  trayUndescribed: ({ t }, { printer }) => t('refusals.trayUndescribed', { printer }),
  noSuchSlot: ({ t }, { printer, slots }) => t('refusals.noSuchSlot', { printer, count: slots }),
  badSnippet: ({ t }, { problem, text }) =>
    t('ejection.refused', { reason: t(`ejection.obstacles.${problem}`), text }),
  emptyArea: ({ t }, { axis }) => t('ejection.emptyArea', { axis }),
  stackTooSmall: ({ t }, { printer, size }) =>
    size === 0 ? t('refusals.noStack', { printer }) : t('refusals.stackTooSmall', { printer, count: size }),
  printing: ({ t }, { kind, id }) => t('refusals.printing', { the: t(`kinds.the.${kind}`), id }),
  alreadyDone: ({ t }) => t('refusals.alreadyDone'),
  printFinished: ({ t }) => t('refusals.printFinished'),
  plateUsedAgain: ({ t }, params) => t('refusals.plateUsedAgain', params),
  printNotNamed: ({ t }, params) => t('refusals.printNotNamed', params),
  onTrial: ({ t }, params) => t('refusals.onTrial', params),
  plateClear: ({ t }, { printer }) => t('refusals.plateClear', { printer }),
  badAddress: ({ t }, { field }) => t(field === 'url' ? 'refusals.badAddress' : 'refusals.badCameraAddress'),
  notSamePrinter: ({ t }, params) => t('refusals.notSamePrinter', params),
  plugInUse: ({ t }, params) => t('refusals.plugInUse', params),
  plugNeedsConnection: ({ t }, params) => t('refusals.plugNeedsConnection', params),
  plugSwitching: ({ t }, params) => t('refusals.plugSwitching', params),
  duplicatePrinter: ({ t }, params) => t('refusals.duplicatePrinter', params),
  staleReport: ({ t }) => t('refusals.staleReport'),
  controlOff: ({ t }) => t('refusals.controlOff'),
  superseded: ({ t }) => t('refusals.superseded'),
  printerReports: ({ t }, params) => t('refusals.printerReports', params),
  manualPrint: ({ t }, params) => t('refusals.manualPrint', params),
  connectedToV1: ({ t }, params) => t('refusals.connectedToV1', params),
  inConnectedPrinter: ({ t }, params) => t('refusals.inConnectedPrinter', params),
  wouldStart: ({ t }, params) => t('refusals.wouldStart', params),
  printerToken: ({ t }) => t('refusals.printerToken'),
  undoClearsPlate: ({ t }, params) => t('refusals.undoClearsPlate', params),
  reelUnknown: ({ t }, { spool }) => t('refusals.reelUnknown', { spool }),
  belowEmptyWeight: ({ t, grams }, { spool, emptyReelMg }) =>
    t('refusals.belowEmptyWeight', { spool, reel: grams(emptyReelMg) }),
  oneWeight: ({ t }, { spool }) => t('refusals.oneWeight', { spool }),
  oneId: ({ t, number }, { count }) => t('refusals.oneId', { spools: number(count) }),
  notInQueue: ({ t }, { job }) => t('refusals.notInQueue', { job }),
  badFolder: ({ t }, { problem }) => t(`folder.problems.${problem}`),
  notWatched: ({ t }) => t('folder.refusal'),
  fileInUse: ({ t }, { name, job }) => t('refusals.fileInUse', { name, job }),
  fileNeeded: ({ t }, { name, by, user }) => t(`refusals.fileNeeded.${by}`, { name, user }),
  orderState: ({ t }, { order, state }) => t(`refusals.orderState.${state}`, { order }),
  notQuote: ({ t }, params) => t('refusals.notQuote', params),
  quoteExpired: ({ t }, params) => t('refusals.quoteExpired', params),
  noSuchOption: ({ t }, params) => t('refusals.noSuchOption', params),
  optionParts: ({ t }, params) => t('refusals.optionParts', params),
  tooManyOptions: ({ t }, params) => t('refusals.tooManyOptions', params),
  textCount: ({ t }, params) => t('refusals.textCount', params),
  noSuchLine: ({ t }, params) => t('refusals.noSuchLine', params),
  duplicateExternalId: ({ t }, { order }) => t('refusals.duplicateExternalId', { id: order }),
  duplicateSku: ({ t }, params) => t('refusals.duplicateSku', params),
  duplicateVariant: ({ t }, params) => t('refusals.duplicateVariant', params),
  boughtPart: ({ t }, params) => t('buying.refusals.boughtPart', params),
  printedPart: ({ t }, params) => t('buying.refusals.printedPart', params),
  otherPart: ({ t }, params) => t('refusals.otherPart', params),
  otherMaterial: ({ t }, params) => t('refusals.otherMaterial', params),
  partShared: ({ t }, params) => t('refusals.partShared', params),
  tooManyColours: ({ t }, params) => t('refusals.tooManyColours', params),
  plateQuantity: ({ t }, params) => t('refusals.plateQuantity', params),
  ownedFilament: ({ t }, params) => t('refusals.ownedFilament', params),
  notForOrder: ({ t }, params) => t('refusals.notForOrder', params),
  noSuchItem: ({ t }, params) => t('refusals.noSuchItem', params),
  noSuchShipment: ({ t }, params) => t('refusals.noSuchShipment', params),
  nothingToShip: ({ t }, params) => t('refusals.nothingToShip', params),
  tooManyToShip: ({ t }, params) => t('refusals.tooManyToShip', params),
  miscounted: ({ t }, params) => t('refusals.miscounted', params),
  tooManyToReturn: ({ t }, params) => t('refusals.tooManyToReturn', params),
  tooManyToCancel: ({ t }, params) => t('refusals.tooManyToCancel', params),
  notForStock: ({ t }, params) => t('refusals.notForStock', params),
  lineShipped: ({ t }, params) => t('refusals.lineShipped', params),
  partsShipped: ({ t }, params) => t('refusals.partsShipped', params),
  notLatestShipment: ({ t }, params) => t('refusals.notLatestShipment', params),
  emptyRefund: ({ t }) => t('refusals.emptyRefund'),
  attachmentGone: ({ t }, params) => t('refusals.attachmentGone', params),
  discountTooHigh: ({ t, money }, { askedCents, mostCents, name }) => {
    const amounts = { asked: money(askedCents), most: money(mostCents) };
    return name === undefined
      ? t('refusals.discountTooHigh', amounts)
      : t('refusals.lineDiscountTooHigh', { ...amounts, name });
  },
  belowRefunded: ({ t, money }, { priceCents, refundedCents }) =>
    t('refusals.belowRefunded', { price: money(priceCents), refunded: money(refundedCents) }),
  refundTooHigh: ({ t, money }, { askedCents, mostCents, name }) => {
    const amounts = { asked: money(askedCents), most: money(Math.max(0, mostCents)) };
    return name === undefined
      ? t('refusals.refundTooHigh', amounts)
      : t('refusals.lineRefundTooHigh', { ...amounts, name });
  },
  notSlicedYet: ({ t }, params) => t('slicing.refusals.notSlicedYet', params),
  sameVersion: ({ t }, params) => t('slicing.refusals.sameVersion', params),
  uncheckedSlice: ({ t }, params) => t('slicing.refusals.uncheckedSlice', params),
  oldVersion: ({ t }, params) => t('slicing.refusals.oldVersion', params),
  noModel: ({ t }, params) => t('slicing.refusals.noModel', params),
  notShared: ({ t }, params) => t('personalised.refusals.notShared', params),
  noTemplate: ({ t }, params) => t('personalised.refusals.noTemplate', params),
  notPersonalised: ({ t }, params) => t('personalised.refusals.notPersonalised', params),
  mixedPlate: ({ t }, params) => t('mixed.refusals.mixedPlate', params),
  whichParts: ({ t }, params) => t('mixed.refusals.whichParts', params),
  severalPlates: ({ t }, params) => t('personalised.refusals.severalPlates', params),
  orderedIn: ({ t }, params) => t('personalised.refusals.orderedIn', params),
  twoModels: ({ t }, params) => t('slicing.refusals.twoModels', params),
  notProfile: ({ t }, params) => t('slicing.refusals.notProfile', params),
  twoNozzles: ({ t }, params) => t('slicing.refusals.twoNozzles', params),
  fileIsProfile: ({ t }, params) => t('slicing.refusals.fileIsProfile', params),
  partFileDeleted: ({ t }, params) => t('refusals.partFileDeleted', params),
  notHeld: ({ t }, { held }) => t('refusals.notHeld', { count: held }),
  covered: ({ t }, params) => t('refusals.covered', params),
  ownedJob: ({ t }, params) => t('refusals.ownedJob', params),
  ownedHandOver: ({ t }, params) => t('refusals.ownedHandOver', params),
  notFinished: ({ t }, params) => t('refusals.notFinished', params),
  lastCopies: ({ t }, { name }) => t('refusals.lastCopies', { name }),
  forbidden: ({ t }, { permission }) =>
    t('refusals.forbidden', { permission, action: t(`account.permissions.${permission}`) }),
  firstAdmin: ({ t }) => t('refusals.firstAdmin'),
  duplicateName: ({ t }, { name }) => t('refusals.duplicateName', { name }),
  lastAdmin: ({ t }, { name }) => t('refusals.lastAdmin', { name }),
  noCredential: ({ t }, { name }) => t('refusals.noCredential', { name }),
  shopKeyMissing: ({ t }) => t('refusals.shopKeyMissing'),
  notUndoable: ({ t }) => t('refusals.notUndoable'),
  changedSince: ({ t }, { kind, id }) => t('refusals.changedSince', { the: t(`kinds.the.${kind}`), id }),
  inBatch: (translator, { at, refusal }) =>
    translator.t('refusals.inBatch', {
      number: translator.number(at + 1),
      reason: formatRefusal(translator, refusal),
    }),
};

/** Returns a sentence explaining why a command was refused. */
export function formatRefusal(translator: Translator, refusal: Refusal): string {
  // Each code is paired with its parameters, but TypeScript cannot correlate them across a union.
  const format = REFUSAL_FORMATTERS[refusal.code] as (
    translator: Translator,
    params: Refusal['params'],
  ) => string;
  const { params } = refusal;
  if (!('kind' in params) || refusal.code === 'duplicateId') return format(translator, params);
  const { kind, id } = params;
  const isNamed =
    kind === 'printer' || kind === 'job' || kind === 'print' || kind === 'spool' || kind === 'filament';
  return format(translator, isNamed ? { ...params, id: translator[`${kind}Name`](id) } : params);
}

/** For example `Prusament PLA Galaxy Black`. Includes the diameter unless it is the usual 1.75 mm. */
export function productName({
  maker,
  material,
  colour,
  diameterUm = USUAL_DIAMETER_UM,
}: Pick<Filament, 'maker' | 'material' | 'colour'> & Partial<Pick<Filament, 'diameterUm'>>): string {
  const diameter = diameterUm === USUAL_DIAMETER_UM ? '' : `(${diameterUm / 1_000} mm)`;
  return [maker, material, colour, diameter].filter((part) => part !== '').join(' ');
}

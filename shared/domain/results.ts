/**
 * The results of `apply`. Refusals are codes with parameters, formatted by
 * `shared/contract/refusal-messages.ts`.
 */
import type { SnippetFault } from './ejection/schema.ts';
import type { Blocker } from './preflight/schema.ts';
import type { JobStatus } from './model.ts';
import type { OrderState } from './orders/schema.ts';
import type { Id } from './text.ts';
import type { Permission, Principal } from './access/permissions.ts';

export type Kind =
  | 'filament'
  | 'spool'
  | 'printer'
  | 'task'
  | 'job'
  | 'print'
  | 'file'
  | 'order'
  | 'product'
  | 'part'
  | 'activity'
  | 'user'
  | 'token'
  | 'secret'
  | 'store'
  | 'channel';

type RefusalOf<Code extends string, Params extends Readonly<Record<string, unknown>>> = Readonly<{
  code: Code;
  params: Readonly<Params>;
}>;

type TooMany = { name: string; asked: number; most: number };

/** Every reason for refusing a command, with its message parameters. */
export type Refusal =
  | RefusalOf<'duplicateId', { kind: Kind; id: Id }>
  | RefusalOf<'notFound', { kind: Kind; id: Id }>
  /** A submitter has named a record that is someone else's, or that does not exist. */
  | RefusalOf<'notYours', { kind: Kind; id: Id }>
  | RefusalOf<'retired', { kind: Kind; id: Id }>
  | RefusalOf<'notRetired', { kind: Kind; id: Id }>
  | RefusalOf<'duplicateProduct', { id: Id }>
  | RefusalOf<'inUse', { kind: Kind; id: Id; by: 'jobs' | 'spools' }>
  | RefusalOf<'insufficientFilament', { spool: Id; availableMg: number; requiredMg: number }>
  | RefusalOf<'printerBusy', { printer: Id; job: Id }>
  | RefusalOf<'invalidTransition', { job: Id; from: JobStatus; to: JobStatus }>
  /** Neither the job nor the command says which printer, spool, print or tool is meant. */
  | RefusalOf<'choiceRequired', { job: Id; detail: 'printer' | 'spool' | 'print' | 'tool' }>
  /** The command names another printer, spool or print than the job's. */
  | RefusalOf<'notOfJob', { job: Id; kind: 'printer' | 'spool' | 'print'; id: Id }>
  | RefusalOf<'doesNotFit', { job: Id; printer: Id; reasons: readonly Blocker[] }>
  | RefusalOf<'unapproved', { job: Id }>
  | RefusalOf<'notPending', { job: Id }>
  | RefusalOf<'closedToV1', { job: Id }>
  /** A record-only job cannot have a library file. */
  | RefusalOf<'recordOnly', Readonly<Record<string, never>>>
  /** The job is on hold. */
  | RefusalOf<'held', { job: Id }>
  /** The job is done or cancelled, so only its descriptive fields can change. */
  | RefusalOf<'jobEnded', { job: Id }>
  /** The field is locked while the job is printing. */
  | RefusalOf<'running', { job: Id; field: string }>
  | RefusalOf<'noFile', Readonly<Record<string, never>>>
  | RefusalOf<'noSuchPlate', { file: string; plates: readonly number[] }>
  | RefusalOf<'fileIncomplete', { file: string; missing: readonly ('material' | 'weightMg')[] }>
  | RefusalOf<'fileDeleted', { job: Id }>
  | RefusalOf<'boughtPart', { name: string }>
  | RefusalOf<'printedPart', { name: string }>
  | RefusalOf<'otherPart', { name: string }>
  | RefusalOf<'otherMaterial', { name: string }>
  | RefusalOf<'partShared', { name: string }>
  | RefusalOf<'tooManyColours', { name: string; filaments: number }>
  | RefusalOf<'plateQuantity', { name: string; quantity: number }>
  | RefusalOf<'partsConflict', { copies: number }>
  | RefusalOf<'tooManyPlates', { copies: number }>
  | RefusalOf<'tooManyRejects', { job: Id; goodParts: number }>
  | RefusalOf<'archived', { job: Id }>
  | RefusalOf<'notEnded', { print: Id }>
  /** Only a print that was started outside PrintRaft can be given a job or an outcome. */
  | RefusalOf<'notOutside', { print: Id }>
  | RefusalOf<'noSuchFigure', { print: Id }>
  | RefusalOf<'notNextLoad', { spool: Id; print: Id }>
  | RefusalOf<'printArchived', { print: Id }>
  | RefusalOf<'noCopyLeft', { job: Id }>
  | RefusalOf<'tooFewCopies', { job: Id; copies: number }>
  /** The print already has this many spool changes. */
  | RefusalOf<'tooManySpoolChanges', { job: Id; changes: number }>
  /** The print would go on in another material. `wants` and `has` are material families. */
  | RefusalOf<'changesMaterial', { wants: string; has: string }>
  /** A job must specify a spool or a material. */
  | RefusalOf<'noMaterial', Readonly<Record<string, never>>>
  | RefusalOf<'materialFixed', { material: string }>
  | RefusalOf<'noWeight', Readonly<Record<string, never>>>
  /** A single-material field contradicts the list of materials. */
  | RefusalOf<'materialsConflict', { field: string }>
  | RefusalOf<'noSuchTool', { job: Id; tool: number }>
  | RefusalOf<'slotTaken', { printer: Id; slot: number; spool: Id }>
  | RefusalOf<'trayUndescribed', { printer: Id; slot: number }>
  | RefusalOf<'noSuchSlot', { printer: Id; slots: number }>
  | RefusalOf<'badSnippet', SnippetFault>
  | RefusalOf<'emptyArea', { axis: 'X' | 'Y' }>
  | RefusalOf<'stackTooSmall', { printer: Id; size: number }>
  | RefusalOf<'printing', { kind: 'printer' | 'spool'; id: Id }>
  /** The task that the command names is over, usually because another person was quicker. */
  | RefusalOf<'alreadyDone', Readonly<Record<string, never>>>
  | RefusalOf<'printFinished', Readonly<Record<string, never>>>
  | RefusalOf<'plateUsedAgain', { printer: Id }>
  | RefusalOf<'printNotNamed', { printer: Id }>
  | RefusalOf<'onTrial', { printer: Id }>
  | RefusalOf<'plateClear', { printer: Id }>
  | RefusalOf<'badAddress', { field: 'url' | 'cameraUrl' }>
  | RefusalOf<'duplicatePrinter', { printer: Id }>
  | RefusalOf<'plugInUse', { printer: Id }>
  | RefusalOf<'plugNeedsConnection', { printer: Id }>
  | RefusalOf<'plugSwitching', { printer: Id }>
  | RefusalOf<'notSamePrinter', { printer: Id }>
  | RefusalOf<'staleReport', Readonly<Record<string, never>>>
  | RefusalOf<'controlOff', Readonly<Record<string, never>>>
  | RefusalOf<'superseded', Readonly<Record<string, never>>>
  | RefusalOf<'printerReports', { printer: Id }>
  | RefusalOf<'manualPrint', { job: Id }>
  | RefusalOf<'connectedToV1', { printer: Id }>
  /** A client that only keeps records tried to move a connected printer's spool, or to print from it. */
  | RefusalOf<'inConnectedPrinter', { spool: Id; printer: Id }>
  /**
   * A client that only keeps records has changed the stock in a way that would let this job start
   * automatically.
   */
  | RefusalOf<'wouldStart', { job: Id; printer: Id }>
  | RefusalOf<'printerToken', Readonly<Record<string, never>>>
  | RefusalOf<'undoClearsPlate', { printer: Id }>
  | RefusalOf<'reelUnknown', { spool: Id }>
  | RefusalOf<'belowEmptyWeight', { spool: Id; emptyReelMg: number }>
  | RefusalOf<'oneWeight', { spool: Id }>
  | RefusalOf<'oneId', { count: number }>
  | RefusalOf<'notInQueue', { job: Id }>
  /** `job` is one of the open jobs that need the file. */
  | RefusalOf<'fileInUse', { name: string; job: Id }>
  /** `user` is the customer of an order, or the name of a product. */
  | RefusalOf<'fileNeeded', { name: string; by: 'order' | 'product'; user: string }>
  | RefusalOf<'notQuote', { order: Id }>
  | RefusalOf<'quoteExpired', { order: Id }>
  /** The command is not possible while the order is in this state. */
  | RefusalOf<'orderState', { order: Id; state: OrderState }>
  | RefusalOf<'noSuchOption', { name: string }>
  | RefusalOf<'optionParts', { name: string }>
  | RefusalOf<'tooManyOptions', { name: string }>
  | RefusalOf<'noSuchLine', { line: number }>
  | RefusalOf<'textCount', { entries: number; quantity: number }>
  | RefusalOf<'duplicateExternalId', { order: Id }>
  /** `name` is that of the product or part that exists. */
  | RefusalOf<'duplicateSku', { sku: string; name: string }>
  | RefusalOf<'duplicateVariant', { name: string }>
  | RefusalOf<'noSuchItem', { item: number }>
  | RefusalOf<'noSuchShipment', { order: Id }>
  | RefusalOf<'nothingToShip', { order: Id }>
  | RefusalOf<'tooManyToShip', TooMany>
  | RefusalOf<'miscounted', { order: Id }>
  | RefusalOf<'tooManyToReturn', TooMany>
  | RefusalOf<'tooManyToCancel', TooMany>
  | RefusalOf<'refundTooHigh', { askedCents: number; mostCents: number; name?: string }>
  | RefusalOf<'attachmentGone', { name: string }>
  | RefusalOf<'discountTooHigh', { askedCents: number; mostCents: number; name?: string }>
  | RefusalOf<'belowRefunded', { priceCents: number; refundedCents: number }>
  | RefusalOf<'emptyRefund', Readonly<Record<string, never>>>
  | RefusalOf<'notForStock', { name: string }>
  | RefusalOf<'lineShipped', { name: string }>
  | RefusalOf<'partsShipped', { order: Id }>
  | RefusalOf<'notLatestShipment', { order: Id }>
  | RefusalOf<'notSlicedYet', { name: string }>
  | RefusalOf<'uncheckedSlice', { name: string }>
  | RefusalOf<'sameVersion', { name: string }>
  | RefusalOf<'oldVersion', { name: string }>
  | RefusalOf<'noModel', { name: string }>
  | RefusalOf<'notShared', { name: string }>
  | RefusalOf<'noTemplate', { name: string }>
  | RefusalOf<'notPersonalised', { name: string }>
  | RefusalOf<'mixedPlate', { name: string }>
  | RefusalOf<'whichParts', { print: string }>
  | RefusalOf<'severalPlates', { name: string }>
  | RefusalOf<'orderedIn', { name: string; material: string }>
  | RefusalOf<'twoModels', { name: string }>
  | RefusalOf<'notProfile', { name: string }>
  | RefusalOf<'twoNozzles', { name: string }>
  | RefusalOf<'fileIsProfile', { name: string }>
  | RefusalOf<'partFileDeleted', { name: string }>
  /** The order has only `held` parts that could be rejected. */
  | RefusalOf<'notHeld', { order: Id; held: number }>
  | RefusalOf<'covered', { job: Id; printer: Id }>
  /** An order or a minimum stock decides how many parts the job prints. */
  | RefusalOf<'ownedJob', { job: Id }>
  | RefusalOf<'ownedHandOver', { job: Id }>
  | RefusalOf<'notFinished', { job: Id }>
  | RefusalOf<'ownedFilament', { job: Id }>
  | RefusalOf<'notForOrder', { print: Id }>
  | RefusalOf<'lastCopies', { name: string }>
  | RefusalOf<'badFolder', { problem: 'missing' | 'unreadable' | 'relative' | 'remote' }>
  | RefusalOf<'notWatched', Readonly<Record<string, never>>>
  | RefusalOf<'forbidden', { permission: Permission }>
  | RefusalOf<'duplicateName', { name: string }>
  | RefusalOf<'firstAdmin', Readonly<Record<string, never>>>
  | RefusalOf<'lastAdmin', { name: string }>
  | RefusalOf<'noCredential', { name: string }>
  | RefusalOf<'shopKeyMissing', Readonly<Record<string, never>>>
  | RefusalOf<'notUndoable', { activity: Id }>
  | RefusalOf<'changedSince', { kind: Kind; id: Id }>
  /** Command `at` (0-based) was refused, so the whole batch had no effect. */
  | Readonly<{ code: 'inBatch'; params: Readonly<{ at: number; refusal: Refusal }> }>;

export type RefusalCode = Refusal['code'];

/** An activity in an undo list that was left in place, and why. */
export type UndoConflict = Readonly<{ activity: Id; refusal: Refusal }>;

/** The positions of a command's activities in the archive, end exclusive. Their ids are `begin + 1` to `end`. */
export type ActivityRange = readonly [begin: number, end: number];

/**
 * The result of an accepted command. Thousands are stored for retries, so it holds only ids, never records.
 */
export type Accepted = Readonly<{
  id: Id;
  /** All ids, if the command concerned several records. For an undo list: the activities undone. */
  ids?: readonly Id[];
  /** Absent if the command logged no activity. */
  activityRange?: ActivityRange;
  /** For an undo list. */
  conflicts?: readonly UndoConflict[];
}>;

export type CommandResult = (Readonly<{ ok: true }> & Accepted) | Readonly<{ ok: false; refusal: Refusal }>;

/** The origin of a command: the workstation's name, the operator's if known, and the principal (see `Author`). */
export type Actor = Readonly<{ operator: string; workstation: string; principal?: Principal }>;

/**
 * Log metadata for a command: the leader's wall time (epoch ms), log index and actor.
 * `position` is its 0-based index in a batch.
 */
export type Meta = Readonly<{ at: number; index: number; actor: Actor; position?: number }>;

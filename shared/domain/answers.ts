/**
 * The results of `apply`. Refusals are codes with parameters, formatted by
 * `shared/contract/refusal-messages.ts`.
 */
import type { Misfit } from './fit.ts';
import type { JobStatus } from './model.ts';
import type { Id } from './text.ts';

export type Kind = 'filament' | 'spool' | 'printer' | 'job' | 'print' | 'activity';

type Of<Code extends string, Params extends Readonly<Record<string, unknown>>> = Readonly<{
  code: Code;
  params: Readonly<Params>;
}>;

/** Every reason for refusing a command, with its message parameters. */
export type Refusal =
  | Of<'duplicateId', { kind: Kind; id: Id }>
  | Of<'notFound', { kind: Kind; id: Id }>
  | Of<'retired', { kind: Kind; id: Id }>
  | Of<'notRetired', { kind: Kind; id: Id }>
  | Of<'duplicateProduct', { id: Id }>
  | Of<'inUse', { kind: Kind; id: Id; by: 'jobs' | 'spools' }>
  | Of<'insufficientFilament', { spool: Id; availableMg: number; requiredMg: number }>
  /** An empty `colour` means any colour. */
  | Of<'insufficientStock', { material: string; colour: string; availableMg: number; requiredMg: number }>
  | Of<'printerBusy', { printer: Id; job: Id }>
  | Of<'invalidTransition', { job: Id; from: JobStatus; to: JobStatus }>
  /** Neither the job nor the command specifies it. */
  | Of<'unchosen', { job: Id; what: 'printer' | 'spool' | 'print' }>
  /** The job specifies a different one. */
  | Of<'notOfJob', { job: Id; kind: 'printer' | 'spool' | 'print'; id: Id }>
  | Of<'doesNotFit', { job: Id; printer: Id; reasons: readonly Misfit[] }>
  /** The job is on hold. */
  | Of<'held', { job: Id }>
  /** The job is done or cancelled, so only its descriptive fields can change. */
  | Of<'over', { job: Id }>
  /** The field is locked while the job is printing. */
  | Of<'running', { job: Id; field: string }>
  | Of<'tooFewCopies', { job: Id; copies: number }>
  /** The print already has this many spool changes. */
  | Of<'tooManySpoolChanges', { job: Id; changes: number }>
  /** A job must specify a spool or a material. */
  | Of<'noMaterial', Readonly<Record<string, never>>>
  | Of<'slotTaken', { printer: Id; slot: number; spool: Id }>
  | Of<'noSuchSlot', { printer: Id; slots: number }>
  | Of<'printing', { kind: 'printer' | 'spool'; id: Id }>
  | Of<'plateClear', { printer: Id }>
  | Of<'reelUnknown', { spool: Id }>
  | Of<'underReel', { spool: Id; emptyReelMg: number }>
  | Of<'oneWeight', { spool: Id }>
  | Of<'oneId', { count: number }>
  | Of<'notInQueue', { job: Id }>
  | Of<'notUndoable', { activity: Id }>
  | Of<'changedSince', { kind: Kind; id: Id }>
  /** Command `at` (0-based) was refused, so the whole batch had no effect. */
  | Readonly<{ code: 'inBatch'; params: Readonly<{ at: number; refusal: Refusal }> }>
  /** Some workstations in the shop do not support this command yet. */
  | Of<'tooNew', Readonly<Record<string, never>>>
  /** The leader accepted a command that this version cannot parse. Should never happen. */
  | Of<'unreadable', Readonly<Record<string, never>>>;

export type RefusalCode = Refusal['code'];

/** An activity in an undo list that was left in place, and why. */
export type UndoConflict = Readonly<{ activity: Id; refusal: Refusal }>;

/** The result of an accepted command. */
export type Accepted = Readonly<{
  id: Id;
  /** All ids, if the command concerned several records. For an undo list: the activities undone. */
  ids?: readonly Id[];
  /** For a batch: the positions of its activities in the archive, end exclusive. */
  filed?: readonly [begin: number, end: number];
  /** For an undo list. */
  conflicts?: readonly UndoConflict[];
}>;

export type Answer = (Readonly<{ ok: true }> & Accepted) | Readonly<{ ok: false; refusal: Refusal }>;

/** The origin of a command: the workstation's name, and the operator's if one was selected. */
export type Actor = Readonly<{ operator: string; workstation: string }>;

/**
 * Log metadata for a command: the leader's wall time (epoch ms), log index, rules version and actor.
 * `position` is its 0-based index in a batch.
 */
export type Meta = Readonly<{ at: number; index: number; version: number; actor: Actor; position?: number }>;

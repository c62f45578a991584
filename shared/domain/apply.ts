/**
 * The state machine's transition function. It is pure, so all workstations that apply the same log reach the
 * same state.
 */
import type { Accepted, CommandResult, Meta, UndoConflict } from './results.ts';
import {
  type Batch,
  type Command,
  ALL_COMMANDS,
  type InternalCommand,
  type SingleCommand,
} from './commands.ts';
import { resumeSlicing } from './slicing/attempts.ts';
import { Draft } from './state/draft.ts';
import { archiveFinished } from './state/archive-append.ts';
import { archiveParts } from './state/archive-parts.ts';
import { logActivity } from './activity/log.ts';
import { ShopOverlay } from './state/overlay.ts';
import type { Change, ArchiveAppend, State, TableName } from './model.ts';
import { type CommandDefinition, forbidden, refuse } from './handler.ts';
import { drain, type Steps } from './steps.ts';
import type { Id } from './text.ts';
import { MAX_UNDO_RECORDS } from './undo/undo.ts';
import { checkPrinterToken, guardPrinters, isBookkeeping, releaseLoadedSpools } from './bookkeeping/guard.ts';
import { submitterOf } from './access/permissions.ts';
import { checkChanged, checkNamed, missingPermission } from './command-access.ts';
import { reviewTrials } from './dispatch/trial.ts';
import { reviewEjections } from './ejection/handlers.ts';
import { enqueue, eventsIn } from './notifications/outbox.ts';
import { viewRecord } from './jobs/figures.ts';
import { followParts } from './orders/follow-parts.ts';
import { followProducts } from './orders/follow-products.ts';
import { checkOwnedEdit, reviewOutput } from './inventory/output.ts';
import { adoptPlates, adoptUpload } from './parts/files.ts';
import { changedParts, libraryOf } from './parts/plates.ts';
import { reviewSlots } from './printers/slot-handlers.ts';
import { followPlates } from './prints/follow-plates.ts';
import { postPrints } from './prints/posting.ts';
import { trimJournals } from './journal/rows.ts';
import { checkUnshipped } from './orders/rejects.ts';
import { settle } from './orders/settle.ts';
import { judgeAlarms } from './prints/alarms.ts';
import { carryOutResolutions } from './prints/resolution.ts';
import { withdrawSpareUploads } from './prints/correction.ts';
import { reviewFailures } from './prints/trouble.ts';
import { rememberFirstPrices } from './prints/first-prices.ts';
import { followPrinterControl } from './dispatch/handlers.ts';
import { asShop } from './inventory/add-job.ts';
import { reviewMixedPlates } from './inventory/mixed-plates.ts';
import { recogniseUpload } from './slicing/returned.ts';

/** A command's result, with the complete new entities and the records to archive. A refusal has neither. */
export type Applied = Readonly<{
  answer: CommandResult;
  changes: readonly Change[];
  appends: readonly ArchiveAppend[];
}>;

type Context = Readonly<{ command: SingleCommand | InternalCommand; meta: Meta; isUndo: boolean }>;

type Reaction<R> = (draft: Draft, context: Context) => R;

/** A feature's reaction to a command. `hooks.test.ts` checks `watches` and `writes`. */
type Hook = Readonly<{
  /** The hook runs only if the command, or an earlier hook, has changed one of these tables. */
  watches: readonly TableName[] | 'any';
  writes: readonly TableName[];
  /**
   * A hook whose work grows with the size of the command is a generator, so that it can run in time slices.
   */
  run: Reaction<void> | Reaction<Steps>;
}>;

/**
 * How features react to an accepted command, so that the command's handler need not know them. The hooks run
 * once each, in this order.
 */
export const HOOKS: Readonly<Record<string, Hook>> = {
  followProducts: {
    watches: ['products'],
    writes: ['orders', 'parts', 'jobs', 'spools', 'printers', 'counters'],
    run: (draft, { meta }) => followProducts(draft, meta),
  },
  reviewSlots: {
    watches: ['prints', 'printers'],
    writes: ['prints', 'spools', 'printers'],
    run: reviewSlots,
  },
  postPrints: {
    watches: ['prints'],
    writes: ['prints', 'spools', 'journals', 'ledgers', 'counters'],
    run: postPrints,
  },
  reviewOutput: { watches: ['prints'], writes: ['prints', 'jobs', 'spools', 'printers'], run: reviewOutput },
  followPrinterControl: { watches: ['settings'], writes: ['printers'], run: followPrinterControl },
  carryOutResolutions: {
    watches: ['prints'],
    writes: ['prints', 'jobs', 'printers', 'spools'],
    run: carryOutResolutions,
  },
  judgeAlarms: {
    watches: ['prints'],
    writes: ['prints'],
    run: (draft, { command: { type } }) =>
      judgeAlarms(draft, type === 'job.finish' || type === 'print.correct'),
  },
  reviewFailures: {
    watches: ['prints'],
    writes: ['printers', 'jobs'],
    run: (draft, { isUndo }) => reviewFailures(draft, isUndo),
  },
  reviewEjections: { watches: ['files', 'prints'], writes: ['printers'], run: reviewEjections },
  reviewTrials: { watches: ['prints'], writes: ['printers'], run: reviewTrials },
  rememberFirstPrices: {
    watches: ['filaments', 'spools', 'printers', 'settings', 'parts'],
    writes: ['firstPrices'],
    run: (draft, { isUndo }) => rememberFirstPrices(draft, isUndo),
  },
  // What the hooks above write is part of the command's activity. What those below write is not logged.
  logActivity: {
    watches: 'any',
    writes: [],
    run: (draft, { command, meta }) =>
      logActivity(draft, command, meta, (table, record) => viewRecord(libraryOf(draft), table, record)),
  },
  withdrawSpareUploads: {
    watches: ['prints'],
    writes: ['prints', 'jobs', 'printers', 'spools'],
    run: withdrawSpareUploads,
  },
  releaseLoadedSpools: {
    watches: ['jobs', 'spools', 'printers'],
    writes: ['jobs', 'spools'],
    run: releaseLoadedSpools,
  },
  adoptUpload: {
    watches: 'any',
    writes: ['parts', 'files', 'counters', 'jobs', 'spools'],
    run: (draft, { command }) => {
      if (command.type !== 'file.add') return;
      recogniseUpload(draft, command, command.isFromFolder === true && draft.settings.approvalRequired);
      adoptUpload(draft, command);
    },
  },
  adoptPlates: { watches: ['files'], writes: ['parts', 'counters'], run: adoptPlates },
  followParts: {
    watches: ['parts', 'files'],
    writes: ['products', 'orders', 'jobs'],
    run: (draft) => followParts(draft, changedParts(draft)),
  },
  followPlates: {
    watches: ['parts', 'files', 'jobs'],
    writes: ['parts', 'jobs', 'prints', 'spools', 'printers'],
    run: (draft, { meta, isUndo }) => followPlates(draft, changedParts(draft), meta, isUndo),
  },
  resumeSlicing: { watches: ['orders', 'products'], writes: ['slicings'], run: resumeSlicing },
  settle: {
    watches: ['orders', 'products', 'parts', 'files', 'jobs', 'prints', 'printers'],
    writes: [
      'orders',
      'products',
      'parts',
      'files',
      'jobs',
      'prints',
      'printers',
      'spools',
      'stores',
      'counters',
    ],
    run: (draft, { meta, isUndo }) => settle(draft, changedParts(draft), meta, isUndo),
  },
  trimJournals: { watches: ['journals', 'ledgers'], writes: ['journals', 'ledgers'], run: trimJournals },
};

/** Applies a validated command. Does not mutate `state`. */
export function apply(state: State, command: Command | InternalCommand, meta: Meta): Applied {
  return drain(applySteps(state, command, meta));
}

/** Like `apply`, but it yields often in a command for which `takesSteps` holds. `state` must not change until it finishes. */
export function* applySteps(state: State, command: Command | InternalCommand, meta: Meta): Steps<Applied> {
  if (command.type === 'activity.undo' && Array.isArray(command.id)) return undoEach(state, command.id, meta);
  const draft = new Draft(state, meta.at);
  const isBatch = command.type === 'batch';
  const answer = yield* isBatch ? runBatch(draft, command, meta) : runCommand(draft, command, meta);
  // An undo only corrects the records, so it sends no notification. It also archives nothing, since the next
  // undo may need that job.
  if (answer.ok && command.type !== 'activity.undo')
    yield* followUp(state, draft, meta, isBatch ? command.commands.length : 1);
  if (answer.ok) yield* archiveParts(draft);
  return finalise(draft, answer);
}

export const takesSteps = ({ type }: Command | InternalCommand): boolean =>
  type === 'batch' || 'steps' in ALL_COMMANDS[type];

/** Queues the notifications for accepted commands, and archives old jobs and orders. */
function* followUp(state: State, draft: Draft, meta: Meta, commands: number): Steps {
  if (state.channels.size > 0) enqueue(draft, eventsIn(draft), meta);
  yield* archiveFinished(draft, commands);
}

/**
 * Undoes a list of activities. Each gets its own draft, so one that is refused changes nothing, and the rest
 * go ahead.
 */
function undoEach(state: State, activities: readonly Id[], meta: Meta): Applied {
  const overlay = new ShopOverlay(state);
  const changes = new Map<string, Change>();
  const appends: ArchiveAppend[] = [];
  const ids: Id[] = [];
  const conflicts: UndoConflict[] = [];
  let records = 0;
  for (const id of activities) {
    if (records >= MAX_UNDO_RECORDS) break;
    records += overlay.archive.activity.get(id)?.changes.length ?? 0;
    const step = apply(overlay, { type: 'activity.undo', id }, meta);
    if (step.answer.ok) ids.push(id);
    else conflicts.push({ activity: id, refusal: step.answer.refusal });
    overlay.commit(step.changes, step.appends);
    for (const change of step.changes) changes.set(`${change.table}/${change.id}`, change);
    appends.push(...step.appends);
  }
  // A row that one step added and a later one removed never existed in `state`.
  const net = [...changes.values()].filter(
    ({ table, id, entity }) => entity !== null || state[table].has(id),
  );
  const answer = { ok: true, id: activities[0] ?? '', ids, conflicts } as const;
  return { answer: withActivityRange(answer, appends), changes: net, appends };
}

/** Collects the draft's changes, or discards them if the command was refused. */
function finalise(draft: Draft, answer: CommandResult): Applied {
  if (!answer.ok) return { answer, changes: [], appends: [] };
  const appends = draft.archiveAppends();
  return { answer: withActivityRange(answer, appends), changes: draft.changes(), appends };
}

/** Adds the range of the activities among `appends` to a result, if there are any. */
export function withActivityRange<R extends Accepted>(result: R, appends: readonly ArchiveAppend[]): R {
  const ids = appends.flatMap(({ archive, entity }) => (archive === 'activity' ? Number(entity.id) : []));
  const [first] = ids;
  return first === undefined ? result : { ...result, activityRange: [first - 1, first - 1 + ids.length] };
}

function* runCommand(
  draft: Draft,
  command: SingleCommand | InternalCommand,
  meta: Meta,
): Steps<CommandResult> {
  draft.beginCommand(submitterOf(draft.access, meta.actor.principal));
  const answer = yield* dispatch(draft, command, meta);
  if (!answer.ok) return answer;
  yield* runHooks(draft, Object.values(HOOKS), { command, meta, isUndo: command.type === 'activity.undo' });
  // What is still wanted of a mixed plate is known only after the hooks. If the plate then changes, the hooks
  // run again so that its jobs follow.
  for (let round = 0; round < MAX_REVIEWS; round += 1) {
    const changes = reviewMixedPlates(draft);
    if (changes.length === 0) break;
    draft.beginCommand();
    draft.event = 'unlogged';
    for (const change of changes) change();
    yield* runHooks(draft, FOLLOWING_HOOKS, { command, meta: asShop(meta), isUndo: false });
  }
  return answer;
}

/**
 * The most rounds of reviewing mixed plates after one command. One round can cause the next: an upload is called off,
 * then its plate is withdrawn, and then another plate of the same parts is reviewed.
 */
const MAX_REVIEWS = 4;
const FOLLOWING_HOOKS = Object.entries(HOOKS).flatMap(([name, hook]) => (name === 'adoptUpload' ? [] : hook));

function* runHooks(draft: Draft, hooks: readonly Hook[], context: Context): Steps {
  for (const { watches, run } of hooks) {
    if (watches !== 'any' && !draft.hasTouched(watches)) continue;
    const steps = run(draft, context);
    if (steps) yield* steps;
  }
}

/** Stops at the first refusal, which fails the whole batch. */
function* runBatch(draft: Draft, { commands }: Batch, meta: Meta): Steps<CommandResult> {
  const ids: Id[] = [];
  for (const [position, command] of commands.entries()) {
    const answer = yield* runCommand(draft, command, { position, ...meta });
    if (!answer.ok) return refuse({ code: 'inBatch', params: { at: position, refusal: answer.refusal } });
    ids.push(answer.id);
    yield;
  }
  return { ok: true, id: ids[0] ?? '', ids };
}

function* dispatch(draft: Draft, command: SingleCommand | InternalCommand, meta: Meta): Steps<CommandResult> {
  const { type, ...body } = command;
  const { principal } = meta.actor;
  const missing = principal === undefined ? null : missingPermission(draft.access, principal, type);
  if (missing !== null) return forbidden(missing);
  // Each type is paired with the handler for its body, but TypeScript cannot correlate them across a union.
  const { handle, steps } = ALL_COMMANDS[type] as unknown as CommandDefinition;
  const answer =
    checkNamed(draft, type, body) ??
    checkPrinterToken(draft, command, meta) ??
    (steps ? yield* steps(draft, body, meta) : handle(draft, body, meta));
  if (!answer.ok) return answer;
  const refusal =
    (type === 'job.edit' ? checkOwnedEdit(draft, meta) : null) ??
    (type === 'job.reject' ? checkUnshipped(draft, answer.id) : null) ??
    checkChanged(draft);
  return refusal ?? (isBookkeeping(command, meta) ? guardPrinters(draft, command, meta) : null) ?? answer;
}

/**
 * Undoes an activity, provided that every record it changed is still as it left it. Changes are reverted
 * through the ordinary command handlers, so an undo passes the same checks as a manual change. Print events
 * are in `undo-print.ts`.
 */
import { z } from 'zod';
import { isPrinterAction, isUnchanged } from '../activity/activity.ts';
import type { Activity, ActivityChange, Job, Print, Printer } from '../model.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { ENTITIES } from '../entities.ts';
import { editFilament, restoreFilament, retireFilament } from '../filaments/handlers.ts';
import { editFile } from '../parts/files.ts';
import { setHandedOver } from '../jobs/hand-over.ts';
import { revertJobEdit, setApproval } from '../jobs/handlers.ts';
import { setMaterials } from '../prints/weighing.ts';
import { restoreTask, retireTask } from '../maintenance/handlers.ts';
import { orderTableOf, subjectOf } from '../activity/orders.ts';
import { viewIn, viewRecord } from '../jobs/figures.ts';
import { NEEDS_CLEARING } from '../machines/schema.ts';
import { libraryOf } from '../parts/plates.ts';
import { undoOrderActivity } from '../orders/undo.ts';
import { editPrinter, restorePrinter, retirePrinter } from '../printers/handlers.ts';
import { cancelJob } from '../prints/handlers.ts';
import { setArchivedRejects } from '../prints/rejects.ts';
import { isCorrection, undoCorrection } from './undo-correction.ts';
import { changesCompletion, isPrintAction, undoPrintActivity } from './undo-print.ts';
import { accept, command, type CommandDefinition, edit, refuse, retired } from '../handler.ts';
import { shiftOpening } from '../journal/rows.ts';
import { editSpool, placeSpool, restoreSpool, retireSpool } from '../spools/handlers.ts';
import { undoRows } from './undo-rows.ts';
import { Id } from '../text.ts';
import { isConnected } from '../machines/connected.ts';

/** Maximum number of activities in one undo list. */
export const MAX_UNDO = 200;
/** An undo list stops after activities with this many records in total, so that it cannot stall the event loop. */
export const MAX_UNDO_RECORDS = 1_000;

const Undo = z.object({
  id: z
    .union([
      Id,
      z.array(Id).min(1, 'must not be empty').max(MAX_UNDO, `must be at most ${MAX_UNDO} activities`),
    ])
    .meta({
      description:
        'An activity, or a list to undo in order (newest first). For a list, the response has the undone activities in ' +
        `"ids" and the refused ones in "conflicts". It stops after ${MAX_UNDO_RECORDS} records; send the rest again.`,
    }),
});

/** Whether the activity commanded a printer, or recorded what one did. */
const involvesMachine = ({ action, changes }: Activity) =>
  isPrinterAction(action) ||
  action === 'print.meter' ||
  (action === 'printer.changeSpool' && changes.some(({ table }) => table !== 'spools')) ||
  changes.some(({ table, after }) => table === 'prints' && Boolean(after?.attempt));

/**
 * Whether an activity for an order or a product only queued parts. It cannot be undone, but a person can
 * cancel the jobs.
 */
const onlyQueuedParts = (activity: Activity) =>
  orderTableOf(activity.action) !== undefined && subjectOf(activity, activity.action) === undefined;

/** Whether a store's refund called off a replacement. That rewrites a return, whereas an undo can only remove one. */
const callsOffReplacement = ({ action, changes }: Activity) =>
  action === 'order.sync' && changes.some(({ before }) => before?.returns !== undefined);

/**
 * Whether an activity can be undone. These cannot:
 * - membership and access events, which change no records
 * - adding, deleting or handing over a file, since its contents are not in the log
 * - anything that a printer has done
 * - a Spoolman client's edits, which our commands cannot reverse
 * - an activity converted from an older backup, which would be reversed only in part
 */
export const isUndoable = (activity: Activity) =>
  activity.changes.length > 0 &&
  !activity.converted &&
  !involvesMachine(activity) &&
  !onlyQueuedParts(activity) &&
  !callsOffReplacement(activity) &&
  !activity.action.startsWith('spoolman.') &&
  activity.action !== 'order.fill' &&
  activity.action !== 'file.mix' &&
  // Undoing a price correction would restore the setting, but not the past costs that it changed.
  activity.action !== 'settings.correctPrice' &&
  activity.action !== 'file.delete' &&
  activity.action !== 'settings.deleteOrderFiles' &&
  activity.changes.every(
    ({ table, before, after }) => table !== 'files' || (before !== null && after !== null),
  );

/** Whether reverting the change would mark the plate of a connected printer as clear. */
export const clearsConnectedPlate = ({ table, before }: ActivityChange, printer: Printer | undefined) =>
  table === 'printers' && before?.state === 'ready' && isConnected(printer);

type ActivityLookup = (activity: Id) => Activity | undefined;

/** Follows a chain of undos back to the original command. */
export function originalActivity(activity: Activity, getActivity: ActivityLookup): Activity {
  let first = activity;
  while (first.undoes !== null) {
    const undone = getActivity(first.undoes);
    if (undone === undefined) break;
    first = undone;
  }
  return first;
}

export const undoActivity = command(
  { permission: 'activity.undo', summary: 'Undo an entry of the activity log.', batchable: false },
  Undo,
  (draft, { id }, meta) => {
    if (Array.isArray(id)) throw new TypeError('`apply` splits an undo list into single commands');
    const getActivity: ActivityLookup = (activityId) => draft.getArchived('activity', activityId);
    const activity = getActivity(id);
    if (activity === undefined) return refuse({ code: 'notFound', params: { kind: 'activity', id } });
    const { action } = originalActivity(activity, getActivity);
    if (!isUndoable(activity)) return refuse({ code: 'notUndoable', params: { activity: id } });
    const cleared = activity.changes.find((change) =>
      clearsConnectedPlate(change, draft.get('printers', change.id)),
    );
    if (cleared !== undefined) return refuse({ code: 'undoClearsPlate', params: { printer: cleared.id } });
    if (orderTableOf(action) !== undefined) {
      const result = undoOrderActivity(draft, activity, action, meta);
      return result.ok ? accept(id) : result;
    }
    if (action === 'job.reject' && isArchivedRejection(activity))
      return revertAll(draft, activity, action, meta) ?? accept(id);
    if (changesRows(action)) return undoRowActivity(draft, activity, action, meta) ?? accept(id);
    if (isCorrection(action)) return undoCorrection(draft, activity, meta) ?? accept(id);
    if (isPrintAction(action)) return undoPrintActivity(draft, activity, meta) ?? accept(id);
    if (action === 'job.approve') return undoApproval(draft, activity) ?? accept(id);
    // A job also ends when it is declined, its copies are reduced or its creation is undone.
    if (changesCompletion(activity)) return undoCompletingEdit(draft, activity, meta) ?? accept(id);
    const refusal = revertAll(draft, activity, action, meta);
    // A spool change that retired an empty spool has also weighed it.
    if (refusal === null && action === 'printer.changeSpool') undoRows(draft, activity);
    return refusal ?? accept(id);
  },
);

/** Whether the command's undo reverses rows of a journal, which later changes do not prevent. */
export const changesRows = (action: string) => action === 'spool.weigh' || action === 'spool.backdate';

function undoRowActivity(draft: Draft, activity: Activity, action: string, meta: Meta): CommandResult | null {
  const { changes } = activity;
  const spool = changes.find(({ table }) => table === 'spools')?.id ?? '';
  if (!undoRows(draft, activity))
    return refuse({ code: 'changedSince', params: { kind: 'spool', id: spool } });
  const jobs = changes.filter(({ table }) => table === 'jobs');
  for (const change of changes.filter(({ table }) => table === 'prints')) {
    if (action === 'spool.backdate') {
      const refusal = undoCorrection(draft, { ...activity, changes: [change, ...jobs] }, meta);
      if (refusal !== null) return refusal;
    } else if (isUnchanged(change, draft.get('prints', change.id)))
      // A print's usage that followed from the weighing is reverted only if nothing has changed it since.
      revert(draft, activity.id, change, meta);
  }
  return null;
}

/**
 * Undoes or redoes an approval. Undoing a submitter's edit, in contrast, leaves the job pending, because later edits
 * would otherwise be approved unseen.
 */
function undoApproval(draft: Draft, { changes }: Activity): CommandResult | null {
  for (const change of changes) {
    const job = draft.get('jobs', change.id);
    if (job?.status !== 'Queued' || !isUnchanged(change, viewIn(draft, job)))
      return refuse({ code: 'changedSince', params: { kind: 'job', id: change.id } });
    const result = setApproval(draft, job, job.approval === 'pending' ? 'approved' : 'pending');
    if (!result.ok) return result;
  }
  return null;
}

/**
 * Whether an activity rejected parts of an archived job, which changes no print. Once such a rejection is
 * undone, its replacement job is cancelled and it cannot be redone.
 */
export const isArchivedRejection = (activity: Activity) =>
  !changesCompletion(activity) && activity.changes.every(({ table }) => table !== 'prints');

/**
 * Undoes an edit that completed or reopened a job. The job must still have the edit's number of copies, since
 * `undoPrintActivity` applies a difference and would apply it twice.
 */
function undoCompletingEdit(draft: Draft, activity: Activity, meta: Meta): CommandResult | null {
  const edited = activity.changes.find(({ table, after }) => table === 'jobs' && after?.copies !== undefined);
  const job = edited && draft.get('jobs', edited.id);
  if (job !== undefined && job.copies !== edited?.after?.copies)
    return refuse({ code: 'changedSince', params: { kind: 'job', id: job.id } });
  return undoPrintActivity(draft, activity, meta);
}

/**
 * Returns the refusal, or null if every change was reverted.
 * @param action the command at the start of the undo chain
 */
function revertAll(draft: Draft, activity: Activity, action: string, meta: Meta): CommandResult | null {
  const changes =
    action === 'spool.create' || action === 'printer.addSpool'
      ? withoutSharedFilament(draft, activity.changes)
      : activity.changes;
  for (const change of changes) {
    const { table, id } = change;
    const record = draft.get(table, id) ?? (table === 'jobs' ? draft.getArchived(table, id) : undefined);
    if (!isUnchanged(change, viewRecord(libraryOf(draft), table, record)))
      return refuse({ code: 'changedSince', params: { kind: ENTITIES[table].kind, id } });
  }
  for (const change of changes.toSorted((a, b) => phaseOf(a) - phaseOf(b))) {
    const result = revert(draft, activity.id, change, meta);
    if (!result.ok) return result;
  }
  return null;
}

/** Whether reverting the change takes its record out of use. Records are never deleted. */
const removesRecord = ({ before }: ActivityChange) => before === null || before.retired === true;

/** Keeps a filament that was created together with spools if other spools now use it. */
function withoutSharedFilament(draft: Draft, changes: readonly ActivityChange[]): readonly ActivityChange[] {
  const spools = changes.filter((change) => change.table === 'spools' && removesRecord(change));
  const isShared = changes.some(
    (change) =>
      change.table === 'filaments' &&
      removesRecord(change) &&
      (draft.get('filaments', change.id)?.spools ?? 0) > spools.length,
  );
  return isShared ? changes.filter(({ table }) => table !== 'filaments') : changes;
}

/**
 * The order in which changes are reverted, lowest first. Spools refer to filaments and printers, so those are
 * restored first and retired last. A print must release a spool before the spool is moved.
 */
function phaseOf(change: ActivityChange): number {
  if (change.table === 'prints') return -1;
  if (change.table !== 'filaments' && change.table !== 'printers') return 0;
  return removesRecord(change) ? 1 : -1;
}

const LIFECYCLE = {
  filaments: { retire: retireFilament, restore: restoreFilament },
  spools: { retire: retireSpool, restore: restoreSpool },
  tasks: { retire: retireTask, restore: restoreTask },
  printers: { retire: retirePrinter, restore: restorePrinter },
} as const;

const hasLifecycle = (table: string): table is keyof typeof LIFECYCLE => Object.hasOwn(LIFECYCLE, table);

function revert(draft: Draft, activity: Id, change: ActivityChange, meta: Meta): CommandResult {
  const { table, id, before } = change;
  if (table === 'jobs' && before === null) return cancelJob.handle(draft, { id, used: [] }, meta);
  // Retiring the printer would unload the spools that were loaded since.
  const hasSpools = table === 'printers' && draft.get(table, id)?.loaded.some((spool) => spool !== null);
  if (hasSpools && before === null) return refuse({ code: 'changedSince', params: { kind: 'printer', id } });
  if (hasLifecycle(table)) {
    const { retire, restore } = LIFECYCLE[table];
    if (removesRecord(change)) return retire.handle(draft, { id }, meta);
    if (before?.retired === false) {
      const restored = restore.handle(draft, { id }, meta);
      if (!restored.ok) return restored;
    }
  }
  return revertFields(draft, activity, change, before ?? {}, meta);
}

type Fields = Readonly<Record<string, unknown>>;

/**
 * Restores a spool's size. Its remaining weight is restored only if the edit changed that too, since the spool may be
 * full just by chance.
 */
function restoreTotal(draft: Draft, id: Id, totalMg: number, remainingMg: unknown): void {
  const nowMg = draft.get('spools', id)?.remainingMg ?? 0;
  edit(draft, 'spools', id, { totalMg });
  if (typeof remainingMg === 'number') shiftOpening(draft, id, remainingMg - nowMg);
}

function revertFields(
  draft: Draft,
  activity: Id,
  { table, id }: ActivityChange,
  before: Fields,
  meta: Meta,
): CommandResult {
  /** Runs a command's handler with the fields of `before` that its schema accepts. */
  const runHandler = <S extends z.ZodObject>({ schema, handle }: CommandDefinition<S>): CommandResult => {
    const body = schema.safeParse({ ...before, id }).data;
    return body === undefined
      ? refuse({ code: 'notUndoable', params: { activity } })
      : handle(draft, body, meta);
  };
  switch (table) {
    case 'orders':
    case 'products':
      return refuse({ code: 'notUndoable', params: { activity } });
    case 'filaments':
      return 'ordered' in before ? edit(draft, table, id, before) : runHandler(editFilament);
    case 'tasks':
    case 'parts':
      return edit(draft, table, id, before);
    case 'files':
      return runHandler(editFile);
    case 'printers': {
      const { state } = before as Partial<Printer>;
      // A later start has cleared the plate.
      if (state === NEEDS_CLEARING && draft.get('printers', id)?.print !== null)
        return refuse({ code: 'printing', params: { kind: 'printer', id } });
      if (state !== undefined) return edit(draft, 'printers', id, { state });
      return runHandler(editPrinter);
    }
    case 'spools':
      if (typeof before.tag === 'string') edit(draft, 'spools', id, { tag: before.tag });
      if ('slot' in before || 'location' in before || 'printer' in before) {
        const spool = draft.get('spools', id);
        const { printer = null, slot = null, location = '' } = { ...spool, ...before };
        const occupant = draft.get('printers', printer)?.loaded[(slot ?? 0) - 1];
        const { changes = [] } = draft.getArchived('activity', activity) ?? {};
        // If the slot's spool was moved by the same activity, the two had swapped places and may swap back.
        const replace = changes.some((other) => other.table === 'spools' && other.id === occupant);
        return placeSpool(draft, { id, printer, slot, location, replace }, false);
      }
      if (typeof before.totalMg === 'number') restoreTotal(draft, id, before.totalMg, before.remainingMg);
      return runHandler(editSpool);
    case 'jobs': {
      const { held, heldBy, failedStarts, rank, orderDueAt, priority, rejectedParts } =
        before as Partial<Job>;
      const job = draft.getLiveOrArchived('jobs', id);
      if (job !== undefined && 'handedOverAt' in before) {
        setHandedOver(draft, job, (before as Pick<Job, 'handedOverAt'>).handedOverAt);
        return accept(id);
      }
      const archived = draft.getArchived('jobs', id);
      if (archived !== undefined && rejectedParts !== undefined)
        setArchivedRejects(draft, archived, rejectedParts);
      // Editing the due date resets the sort date, which a move may have set independently.
      const sortDate = draft.get('jobs', id)?.orderDueAt;
      const result = revertJobEdit(draft, id, before, meta);
      const current = draft.get('jobs', id);
      if (!result.ok || current === undefined) return result;
      const affectsQueue = held !== undefined || rank !== undefined || orderDueAt !== undefined;
      if (current.completedAt !== null && affectsQueue)
        return refuse({ code: 'jobEnded', params: { job: id } });
      return edit(draft, 'jobs', id, {
        held,
        heldBy,
        failedStarts,
        rank,
        priority,
        orderDueAt: orderDueAt === undefined ? sortDate : orderDueAt,
      });
    }
    case 'prints': {
      // Reverts a figure that followed from a weighing.
      if ('usage' in before) return edit(draft, 'prints', id, before);
      // Reverts a mid-print weighing. Once the print has ended, its final usage supersedes that.
      const print = draft.get('prints', id);
      if (print?.outcome !== 'running')
        return refuse({ code: 'changedSince', params: { kind: 'print', id } });
      const { materials = print.materials } = before as Partial<Print>;
      const onRetiredSpool = materials.find(
        ({ spool, plannedMg }) => plannedMg > 0 && draft.get('spools', spool)?.retired,
      );
      if (onRetiredSpool !== undefined) return retired('spools', onRetiredSpool.spool);
      setMaterials(draft, print, materials);
      return accept(id);
    }
  }
}

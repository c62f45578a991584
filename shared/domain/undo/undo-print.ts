/**
 * Undoes print activities: a start, an end, a spool change or a cleared plate. Undo corrects a mistaken
 * entry; it does not change what the printer did. The job and its prints are removed from the derived totals,
 * restored, and added back (`accounting.ts`). Later changes to the job's other copies are kept.
 */
import { getField, type LoggedTable, valuesAfter } from '../activity/activity.ts';
import type { Activity, ActivityChange, Job, JobView, Print } from '../model.ts';
import { isSameValue } from '../canonical.ts';
import type { CommandResult, Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { ENTITIES } from '../entities.ts';
import { lastPrintOn, runningPrints } from '../prints/lookup.ts';
import { postPrints } from '../prints/posting.ts';
import { Copies } from '../quantities.ts';
import { detachJob, reattachJob } from './accounting.ts';
import { viewIn, viewRecord, withFigures } from '../jobs/figures.ts';
import { libraryOf } from '../parts/plates.ts';
import { updatePrintTime } from '../maintenance/print-time.ts';
import { edit, refuse } from '../handler.ts';
import { placeSpool } from '../spools/handlers.ts';
import type { Id } from '../text.ts';
import { withMaterialTotals } from '../prints/usage.ts';
import { restoreColours } from '../jobs/colours.ts';
import { checkFilesExist } from '../jobs/files.ts';
import { countParts, finishedOutcome } from '../jobs/parts.ts';
import { isOwned, staysOpen } from '../jobs/schema.ts';

type RecordReader = (table: LoggedTable, id: Id) => object | undefined;

const PRINT_ACTIONS: ReadonlySet<string> = new Set([
  'printer.clear',
  'job.start',
  'job.changeSpool',
  'job.finish',
  'job.fail',
  'job.reject',
  'job.cancel',
]);

export const isPrintAction = (action: string) => PRINT_ACTIONS.has(action);

/** Whether the activity completed or reopened a job. */
export const changesCompletion = ({ changes }: Activity) =>
  changes.some(({ table, before }) => table === 'jobs' && before !== null && 'completedAt' in before);

/** Reverts a print activity. Returns null on success, otherwise a refusal. */
export function undoPrintActivity(draft: Draft, activity: Activity, meta: Meta): CommandResult | null {
  const { id, changes } = activity;
  const read: RecordReader = (table, recordId) =>
    viewRecord(libraryOf(draft), table, draft.get(table, recordId));
  const jobId = jobOf(draft, changes);
  const job = jobId === null ? null : viewIn(draft, draft.get('jobs', jobId));
  // The job has been archived.
  if (job === undefined) return refuse({ code: 'notUndoable', params: { activity: id } });
  const changed = changes.find((change) => !isUnchangedSince(change, read));
  if (changed !== undefined)
    return refuse({ code: 'changedSince', params: { kind: ENTITIES[changed.table].kind, id: changed.id } });
  return job === null ? restorePlate(draft, activity) : restoreJob(draft, job, changes, meta);
}

/** Returns the affected job's id, or null if only a plate was cleared. */
function jobOf(draft: Draft, changes: readonly ActivityChange[]): Id | null {
  const job = changes.find(({ table }) => table === 'jobs');
  if (job !== undefined) return job.id;
  const print = changes.find(({ table }) => table === 'prints');
  return print === undefined ? null : (draft.get('prints', print.id)?.job ?? '');
}

/** Job progress fields, which other copies may have changed since. */
const COUNTS = ['copies', 'done', 'failed'] as const;
const PROGRESS_FIELDS: ReadonlySet<string> = new Set([...COUNTS, 'rejectedParts', 'status', 'completedAt']);
/** Spool location fields. The spool may have been moved since. */
const LOCATION = ['printer', 'slot', 'location'] as const;
const LOCATION_FIELDS: ReadonlySet<string> = new Set(LOCATION);

/** Fields of a new print that a weighing, a scan, a linked spool or a Spoolman client may have changed since. */
const FILAMENT_FIELDS: ReadonlySet<string> = new Set([
  'usedMg',
  'materials',
  'slotFilaments',
  'estimateSeconds',
]);

function ignoredFields({ table, before }: ActivityChange): ReadonlySet<string> | null {
  if (table === 'jobs') return PROGRESS_FIELDS;
  if (table === 'spools') return LOCATION_FIELDS;
  return table === 'prints' && before === null ? FILAMENT_FIELDS : null;
}

/**
 * Whether a record is still as the change left it, ignoring fields that change independently of the print.
 * Undo requires this.
 */
export function isUnchangedSince(change: ActivityChange, read: RecordReader): boolean {
  const current = read(change.table, change.id);
  const ignored = ignoredFields(change);
  return (
    current !== undefined &&
    !(change.table === 'prints' && isSuperseded(change, current as Print)) &&
    valuesAfter(change).every(
      ([name, value]) => ignored?.has(name) === true || isSameValue(getField(current, name), value),
    )
  );
}

/**
 * Whether a later event builds on the change: a spool was changed after the print's start, or the print ended
 * after a change of its spool or job.
 */
function isSuperseded({ before }: ActivityChange, { materials, outcome }: Print): boolean {
  if (before === null) return materials.some(({ earlier }) => earlier.length > 0);
  return ('materials' in before || 'job' in before) && !('outcome' in before) && outcome !== 'running';
}

/** Undoes or redoes `printer.clear`. */
function restorePlate(draft: Draft, { at, changes }: Activity): CommandResult | null {
  for (const { id, before } of changes) {
    const last = lastPrintOn(draft, id);
    if (last?.endedAt === null) return refuse({ code: 'printing', params: { kind: 'printer', id } });
    // A later print has used the plate.
    if (last !== undefined && last.endedAt > at)
      return refuse({ code: 'changedSince', params: { kind: 'printer', id } });
    edit(draft, 'printers', id, before ?? {});
  }
  return null;
}

function restoreJob(
  draft: Draft,
  job: JobView,
  changes: readonly ActivityChange[],
  meta: Meta,
): CommandResult | null {
  const change = changes.find(({ table }) => table === 'jobs');
  const restored = change === undefined ? job : jobBefore(job, change, meta.at);
  if (restored === null) return refuse({ code: 'jobEnded', params: { job: job.id } });
  // The copy count may have been edited since.
  if (!isOwned(job) && restored.copies !== job.copies && !Copies.safeParse(restored.copies).success)
    return refuse({ code: 'changedSince', params: { kind: 'job', id: job.id } });
  const before = { job, prints: runningPrints(draft, job) };
  detachJob(draft, before);
  for (const entry of changes) restoreRecord(draft, entry);
  postPrints(draft);
  restoreSpoolLocations(draft, changes);
  const prints = [...draft.printsOf(job.id)];
  const counted = countParts(restoreColours(draft, restored, job), prints, meta.at);
  if (losesRejects(job, change, prints))
    return refuse({ code: 'changedSince', params: { kind: 'job', id: job.id } });
  const missing = checkFilesExist(draft, counted);
  return missing === null
    ? reattachJob(draft, withFigures(libraryOf(draft), counted), before)
    : refuse(missing);
}

/**
 * Whether undoing the change would lose parts that were rejected later. That is so if the change finished
 * their print, or switched the job from counting copies to counting parts.
 * @param prints the job's prints with the change reverted
 */
function losesRejects(job: Job, change: ActivityChange | undefined, prints: readonly Print[]): boolean {
  const { rejectedParts = job.rejectedParts } = change?.after ?? {};
  return (
    (change?.before?.parts === null && rejectedParts !== job.rejectedParts) ||
    prints.some((print) => print.rejects.length > 0 && print.outcome !== finishedOutcome(print))
  );
}

/** Returns the job with the change reverted, or null if a later cancellation or completion prevents that. */
function jobBefore(job: JobView, change: ActivityChange, at: number): JobView | null {
  const before: Partial<JobView> = change.before ?? {};
  const after: Partial<JobView> = change.after ?? {};
  const isSameCancellation = after.status === 'Cancelled' && after.completedAt === job.completedAt;
  if (job.status === 'Cancelled' && !isSameCancellation) return null;
  if (before.status === 'Cancelled' && job.completedAt !== null) return null;
  const [copies, done, failed] = COUNTS.map((name) => job[name] + (before[name] ?? 0) - (after[name] ?? 0));
  const restored = { ...job, ...before, copies: copies ?? 0, done: done ?? 0, failed: failed ?? 0 };
  if (before.status === 'Cancelled') return restored;
  if (restored.done < restored.copies || staysOpen(job))
    return { ...restored, status: 'Queued', completedAt: null };
  return { ...restored, status: 'Done', completedAt: before.completedAt ?? job.completedAt ?? at };
}

/**
 * Restores a printer or a print. A print whose start is undone is cancelled with zero
 * duration.
 */
function restoreRecord(draft: Draft, { table, id, before }: ActivityChange): void {
  if (table === 'printers') edit(draft, 'printers', id, before ?? {});
  const print = table === 'prints' ? draft.get('prints', id) : undefined;
  if (print === undefined) return;
  const unused = print.materials.map((material) => ({ ...material, usedMg: 0, plannedMg: 0, next: [] }));
  const restored: Print = {
    ...print,
    ...(before ?? { outcome: 'cancelled', endedAt: print.startedAt, materials: unused }),
  };
  updatePrintTime(draft, print, restored);
  draft.put('prints', { ...restored, ...withMaterialTotals(restored.materials) });
}

/**
 * Returns spools that have not moved since to their previous location. Best effort: a failed move does not
 * block the undo.
 */
function restoreSpoolLocations(draft: Draft, changes: readonly ActivityChange[]): void {
  const moves = changes.flatMap(({ table, id, before, after }) => {
    const spool = table === 'spools' ? draft.get('spools', id) : undefined;
    if (spool === undefined || before === null || after === null) return [];
    const isUnmoved = LOCATION.every((name) => !(name in after) || isSameValue(spool[name], after[name]));
    if (!isUnmoved || !LOCATION.some((name) => name in before)) return [];
    const { printer, slot, location } = { ...spool, ...before };
    return [{ id, printer, slot, location }];
  });
  // Two passes, because one spool may occupy another's old slot.
  for (const move of [...moves, ...moves]) placeSpool(draft, move, false);
}

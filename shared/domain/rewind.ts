/**
 * Undoes print activities: a start, an end, a spool change or a cleared plate. Undo corrects a mistaken
 * entry; it does not change what the printer did. The job and its prints are removed from the derived totals,
 * restored, and added back (`../prints/accounting.ts`). Later changes to the job's other copies are kept.
 */
import { type ActivityChange, field, leftAs, same, type Told } from './activity.ts';
import type { Answer, Meta } from './answers.ts';
import { bookedSince } from './booked-since.ts';
import type { Draft } from './draft.ts';
import { ENTITIES } from './entities.ts';
import type { Activity, Job, Print } from './model.ts';
import { lastPrintOn, runningPrints } from './prints.ts';
import { Copies } from './quantities.ts';
import { discount, recount } from './tally.ts';
import { edit, refuse } from './rule.ts';
import { moveSpool } from './spools.ts';
import type { Id } from './text.ts';
import { weighedMg } from './weighed.ts';

type Read = (table: Told, id: Id) => object | undefined;

const OF_PRINTS: ReadonlySet<string> = new Set([
  'printer.clear',
  'job.start',
  'job.changeSpool',
  'job.finish',
  'job.fail',
  'job.cancel',
]);

export const isOfPrints = (action: string) => OF_PRINTS.has(action);

/** Whether the activity completed or reopened a job. */
export const isOfAnEnd = ({ changes }: Activity) =>
  changes.some(({ table, before }) => table === 'jobs' && before !== null && 'completedAt' in before);

/** Returns null on success, otherwise a refusal. */
export function rewind(draft: Draft, activity: Activity, meta: Meta): Answer | null {
  const { id, changes } = activity;
  const read: Read = (table, one) => draft.get(table, one);
  const about = jobOf(draft, changes);
  const job = about === null ? null : draft.get('jobs', about);
  // The job has been archived.
  if (job === undefined) return refuse({ code: 'notUndoable', params: { activity: id } });
  const changed = changes.find((change) => !isAsLeft(change, read));
  if (changed !== undefined)
    return refuse({ code: 'changedSince', params: { kind: ENTITIES[changed.table].kind, id: changed.id } });
  const booked = bookedSince(changes, (one) => draft.get('prints', one));
  if (booked !== undefined) return refuse({ code: 'changedSince', params: { kind: 'print', id: booked } });
  return job === null ? plateAgain(draft, activity) : jobAgain(draft, job, changes, meta);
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
const GOES_ON: ReadonlySet<string> = new Set([...COUNTS, 'status', 'completedAt']);
/** Spool location fields. The spool may have been moved since. */
const PLACE = ['printer', 'slot', 'location'] as const;
const IS_CARRIED: ReadonlySet<string> = new Set(PLACE);

/** Fields of a new print that a weighing may have changed since. */
const IS_WEIGHED: ReadonlySet<string> = new Set(['usedMg']);

function passingOf({ table, before }: ActivityChange): ReadonlySet<string> | null {
  if (table === 'jobs') return GOES_ON;
  if (table === 'spools') return IS_CARRIED;
  return table === 'prints' && before === null ? IS_WEIGHED : null;
}

/**
 * Whether a record is still as the change left it, ignoring fields that change independently of the print.
 * Undo requires this.
 */
export function isAsLeft(change: ActivityChange, read: Read): boolean {
  const now = read(change.table, change.id);
  const passing = passingOf(change);
  return (
    now !== undefined &&
    leftAs(change).every(([name, value]) => passing?.has(name) === true || same(field(now, name), value))
  );
}

/** Undoes or redoes `printer.clear`. */
function plateAgain(draft: Draft, { at, changes }: Activity): Answer | null {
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

function jobAgain(draft: Draft, job: Job, changes: readonly ActivityChange[], meta: Meta): Answer | null {
  const change = changes.find(({ table }) => table === 'jobs');
  const again = change === undefined ? job : jobBefore(job, change, meta.at);
  if (again === null) return refuse({ code: 'over', params: { job: job.id } });
  // The copy count may have been edited since.
  if (again.copies !== job.copies && !Copies.safeParse(again.copies).success)
    return refuse({ code: 'changedSince', params: { kind: 'job', id: job.id } });
  const before = { job, prints: runningPrints(draft, job) };
  discount(draft, before);
  for (const each of changes) putBack(draft, each, job);
  const overdrawn = changes.find((each) => isOverdrawn(draft, each));
  if (overdrawn !== undefined)
    return refuse({ code: 'changedSince', params: { kind: 'print', id: overdrawn.id } });
  putSpoolsBack(draft, changes, meta);
  return recount(draft, again, before);
}

/** Whether the change is to a print whose total usage is now less than its usage from earlier spools. */
function isOverdrawn(draft: Draft, { table, id }: ActivityChange): boolean {
  const print = table === 'prints' ? draft.get('prints', id) : undefined;
  return print !== undefined && weighedMg(print) < 0;
}

/** Returns the job with the change reverted, or null if a later cancellation or completion prevents that. */
function jobBefore(job: Job, change: ActivityChange, at: number): Job | null {
  const before: Partial<Job> = change.before ?? {};
  const after: Partial<Job> = change.after ?? {};
  const isThatEnd = after.status === 'Cancelled' && after.completedAt === job.completedAt;
  if (job.status === 'Cancelled' && !isThatEnd) return null;
  if (before.status === 'Cancelled' && job.completedAt !== null) return null;
  const [copies, done, failed] = COUNTS.map((name) => job[name] + (before[name] ?? 0) - (after[name] ?? 0));
  const again = { ...job, ...before, copies: copies ?? 0, done: done ?? 0, failed: failed ?? 0 };
  if (before.status === 'Cancelled') return again;
  if (again.done < again.copies) return { ...again, status: 'Queued', completedAt: null };
  return { ...again, status: 'Done', completedAt: before.completedAt ?? job.completedAt ?? at };
}

/**
 * Restores a printer, a print or a spool's weight. A print whose start is undone is cancelled with zero
 * duration.
 */
function putBack(draft: Draft, { table, id, before }: ActivityChange, job: Job): void {
  if (table === 'printers') edit(draft, 'printers', id, before ?? {});
  if (table === 'spools' && before !== null && 'remainingMg' in before)
    edit(draft, 'spools', id, { remainingMg: Number(before.remainingMg) });
  const print = table === 'prints' ? draft.get('prints', id) : undefined;
  if (print === undefined) return;
  const again: Print = {
    ...print,
    ...(before ?? { outcome: 'cancelled', endedAt: print.startedAt, usedMg: 0 }),
  };
  draft.put('prints', { ...again, plannedMg: plannedAgain(print, again, job) });
}

/** The amount to reserve for the restored print. */
function plannedAgain(print: Print, again: Print, { weightMg }: Job): number | null {
  if (print.plannedMg === null || again.outcome !== 'running') return print.plannedMg;
  if (print.outcome === 'running') {
    // Zero means that usage may have exceeded the plan, so fall back to the job's weight.
    const wholeMg = print.plannedMg === 0 ? weightMg : print.plannedMg + print.usedMg;
    return Math.max(0, wholeMg - again.usedMg);
  }
  return print.plannedMg === 0 && again.usedMg === 0 ? weightMg : print.plannedMg;
}

/**
 * Returns spools that have not moved since to their previous location. Best effort: a failed move does not
 * block the undo.
 */
function putSpoolsBack(draft: Draft, changes: readonly ActivityChange[], meta: Meta): void {
  const places = changes.flatMap(({ table, id, before, after }) => {
    const spool = table === 'spools' ? draft.get('spools', id) : undefined;
    if (spool === undefined || before === null || after === null) return [];
    const isThere = PLACE.every((name) => !(name in after) || same(spool[name], after[name]));
    if (!isThere || !PLACE.some((name) => name in before)) return [];
    const { printer, slot, location } = { ...spool, ...before };
    return [{ id, printer, slot, location }];
  });
  // Two passes, because one spool may occupy another's old slot.
  for (const place of [...places, ...places]) moveSpool.handle(draft, place, meta);
}

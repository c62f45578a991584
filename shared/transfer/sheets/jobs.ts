/**
 * The jobs sheet. Exports include all jobs, but imports only create queued jobs and edit existing ones; they
 * cannot finish or cancel a job. Unknown finished jobs are skipped, because their usage was already deducted.
 * A new, partly finished job is created with its remaining copies.
 */
import { fileMessage } from '../../contract/file-issues.ts';
import { jobFields } from '../../domain/jobs/schema.ts';
import type { Job, State } from '../../domain/model.ts';
import { isFinished } from '../../domain/state/indexes.ts';
import { inQueueOrder } from '../../domain/jobs/queue.ts';
import { archivedRecords } from '../archived-records.ts';
import { planEdit } from './plan-edit.ts';
import { type UnvalidatedCommand, columnsFor, type RowIssue, type RowPlan, type Sheet } from './sheet.ts';

function* rows(shop: State, includeArchived: boolean): Generator<Job> {
  const jobs = [...shop.jobs.values()].sort(inQueueOrder);
  yield* jobs.filter((job) => !isFinished(job));
  yield* jobs.filter(isFinished);
  if (includeArchived) yield* archivedRecords(shop.archive.jobs);
}

/**
 * A running job may be assigned to a spool that has since been retired, which a new job cannot use. Falls
 * back to the row's material, or else the spool's, as `failJob` does.
 * @returns the replacement and a warning, or null if the row needs none
 */
function replaceRetiredSpool(row: Partial<Job>, { spools, filaments }: State) {
  const spool = row.status === 'Running' && row.spool ? spools.get(row.spool) : undefined;
  const filament = spool?.retired === true ? filaments.get(spool.filament) : undefined;
  if (spool === undefined || filament === undefined) return null;
  const { material, colour = null } = row.material
    ? { material: row.material, colour: row.colour }
    : filament;
  const wanted = colour === null ? material : `${material} ${colour}`;
  const warning: RowIssue = { field: 'spool', ...fileMessage('spoolGone', { spool: spool.id, wanted }) };
  return { source: { spool: null, material, colour }, warning };
}

function planNew(given: Partial<Job>): RowPlan {
  const { copies = 1, done = 0, status = 'Queued', held } = given;
  const issues: RowIssue[] = [];
  if (isFinished({ status })) {
    const skipReason = { field: 'status', ...fileMessage('jobOver', { status }) };
    return { issues, skipReason, create: null, after: () => [] };
  }
  if (done < 0 || (done > 0 && done >= copies))
    issues.push({ field: 'done', ...fileMessage('noneLeft', { done, copies }) });
  const after = (id: string): UnvalidatedCommand[] => (held === true ? [{ type: 'job.hold', id, held }] : []);
  const remaining = done === 0 ? given.copies : copies - done;
  return { issues, create: { ...given, type: 'job.create', copies: remaining }, after };
}

/** The Copies printing, Failed prints, Created and Completed columns are export-only. */
export const jobSheet: Sheet = {
  table: 'jobs',
  columns: columnsFor(jobFields),
  requiredColumns: [['id'], ['file', 'weightMg']],
  rows,
  plan(given, shop): RowPlan {
    const row = given as Partial<Job>;
    const job = row.id === undefined ? undefined : (shop.jobs.get(row.id) ?? shop.archive.jobs.get(row.id));
    const replacement = replaceRetiredSpool(row, shop);
    if (job === undefined)
      return replacement === null
        ? planNew(row)
        : { ...planNew({ ...row, ...replacement.source }), warning: replacement.warning };
    // A repeated import: the job already has the replacement.
    const isReplaced =
      replacement !== null &&
      job.spool === null &&
      job.material === replacement.source.material &&
      job.colour === replacement.source.colour;
    const edit = planEdit('job.edit', isReplaced ? { ...row, ...replacement.source } : row, job);
    const issues: RowIssue[] = [...edit.issues];
    if (row.status !== undefined && isFinished({ status: row.status }) && !isFinished(job))
      issues.push({ field: 'status', ...fileMessage('notByFile') });
    const { held } = row;
    const hold = (id: string): UnvalidatedCommand[] =>
      held === undefined || held === job.held ? [] : [{ type: 'job.hold', id, held }];
    return { issues, create: null, after: (id) => [...edit.commands, ...hold(id)] };
  },
};

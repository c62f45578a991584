/**
 * The jobs sheet. Exports include all jobs, but imports only create queued jobs and edit existing ones; they
 * cannot finish or cancel a job. Unknown finished jobs are skipped, because their usage was already deducted.
 * A new, partly finished job is created with its remaining copies.
 */
import { said } from '../../contract/file-flaws.ts';
import { jobFields } from '../../domain/jobs/schema.ts';
import type { Job, State } from '../../domain/model.ts';
import { isOver } from '../../domain/indexes.ts';
import { isSameSource } from '../../domain/promises.ts';
import { inQueueOrder } from '../../domain/queue.ts';
import { filed } from '../filed.ts';
import { edited } from './edited.ts';
import { type Ask, columnsFor, type Flaw, type RowPlan, type Sheet } from './sheet.ts';

function* rows(shop: State, past: boolean): Generator<Job> {
  const jobs = [...shop.jobs.values()].sort(inQueueOrder);
  yield* jobs.filter((job) => !isOver(job));
  yield* jobs.filter(isOver);
  if (past) yield* filed(shop.archive.jobs);
}

/**
 * A running job may be assigned to a spool that has since been retired, which a new job cannot use. Falls
 * back to the row's material, or else the spool's, as `failJob` does.
 * @returns the replacement and a warning, or null if the row needs none
 */
function insteadOfSpool(row: Partial<Job>, { spools, filaments }: State) {
  const spool = row.status === 'Running' && row.spool ? spools.get(row.spool) : undefined;
  const kind = spool?.retired === true ? filaments.get(spool.filament) : undefined;
  if (spool === undefined || kind === undefined) return null;
  const { material, colour = null } = row.material ? { material: row.material, colour: row.colour } : kind;
  const wanted = colour === null ? material : `${material} ${colour}`;
  const warning: Flaw = { field: 'spool', ...said('spoolGone', { spool: spool.id, wanted }) };
  return { source: { spool: null, material, colour }, warning };
}

function planNew(given: Partial<Job>): RowPlan {
  const { copies = 1, done = 0, status = 'Queued', held } = given;
  const flaws: Flaw[] = [];
  if (isOver({ status })) {
    const leave = { field: 'status', ...said('jobOver', { status }) };
    return { flaws, leave, create: null, after: () => [] };
  }
  if (done < 0 || (done > 0 && done >= copies))
    flaws.push({ field: 'done', ...said('noneLeft', { done, copies }) });
  const after = (id: string): Ask[] => (held === true ? [{ type: 'job.hold', id, held }] : []);
  const left = done === 0 ? given.copies : copies - done;
  return { flaws, create: { ...given, type: 'job.create', copies: left }, after };
}

/** The Copies printing, Failed prints, Created and Completed columns are export-only. */
export const jobSheet: Sheet = {
  table: 'jobs',
  columns: columnsFor(jobFields),
  needs: [['id'], ['file', 'weightMg']],
  rows,
  plan(given, shop): RowPlan {
    const row = given as Partial<Job>;
    const job = row.id === undefined ? undefined : (shop.jobs.get(row.id) ?? shop.archive.jobs.get(row.id));
    const instead = insteadOfSpool(row, shop);
    if (job === undefined)
      return instead === null
        ? planNew(row)
        : { ...planNew({ ...row, ...instead.source }), warning: instead.warning };
    // A repeated import: the job already has the replacement.
    const isAsked = instead !== null && isSameSource(job, { ...job, ...instead.source });
    const edit = edited('job.edit', isAsked ? { ...row, ...instead.source } : row, job);
    const flaws: Flaw[] = [...edit.flaws];
    if (row.status !== undefined && isOver({ status: row.status }) && !isOver(job))
      flaws.push({ field: 'status', ...said('notByFile') });
    const { held } = row;
    const hold = (id: string): Ask[] =>
      held === undefined || held === job.held ? [] : [{ type: 'job.hold', id, held }];
    return { flaws, create: null, after: (id) => [...edit.asks, ...hold(id)] };
  },
};

/**
 * The jobs sheet. Exports include all jobs, but imports only create queued jobs and edit existing ones; they
 * cannot finish or cancel a job. Unknown finished jobs are skipped, because their usage was already deducted.
 * A new, partly finished job is created with its remaining copies or parts.
 */
import { fileMessage } from '../../contract/file-issues.ts';
import { isSameValue } from '../../domain/canonical.ts';
import { withMaterials } from '../../domain/jobs/materials.ts';
import type { JobView, State } from '../../domain/model.ts';
import { isFinished } from '../../domain/state/indexes.ts';
import { inQueueOrder } from '../../domain/jobs/queue.ts';
import { viewJob } from '../../domain/jobs/figures.ts';
import { jobViewFields } from '../../domain/jobs/schema.ts';
import { archivedRecords } from '../../domain/state/archived-records.ts';
import { withKnownFiles } from './job-files.ts';
import { materialsCodec } from './job-materials.ts';
import { planEdit } from './plan-edit.ts';
import { type UnvalidatedCommand, columnsFor, type RowIssue, type RowPlan, type Sheet } from './sheet.ts';

function* records(shop: State, includeArchived: boolean): Generator<JobView> {
  const jobs = [...shop.jobs.values()].sort(inQueueOrder).map((job) => viewJob(shop, job));
  yield* jobs.filter((job) => !isFinished(job));
  yield* jobs.filter(isFinished);
  if (includeArchived) for (const job of archivedRecords(shop.archive.jobs)) yield viewJob(shop, job);
}

/**
 * A running or pending job may be assigned to a spool that has since been retired, which a new job cannot use. Falls
 * back to the row's material, or else the spool's, as `failJob` does.
 * @returns the replacement and a warning, or null if the row needs none
 */
function replaceRetiredSpools(row: Partial<JobView>, { spools, filaments }: State) {
  if (row.status !== 'Running' && row.approval !== 'pending') return null;
  const warnings: RowIssue[] = [];
  const replace = (entry: Partial<Pick<JobView, 'spool' | 'material' | 'colour'>>) => {
    const spool = entry.spool ? spools.get(entry.spool) : undefined;
    const filament = spool?.retired === true ? filaments.get(spool.filament) : undefined;
    if (spool === undefined || filament === undefined) return {};
    const { material, colour = null } = entry.material ? { ...entry, material: entry.material } : filament;
    const wanted = colour === null ? material : `${material} ${colour}`;
    warnings.push({ field: 'spool', ...fileMessage('spoolRetired', { spool: spool.id, wanted }) });
    return { spool: null, material, colour };
  };
  const source: Partial<JobView> = row.materials
    ? withMaterials(
        row.materials.map((entry) => {
          const replaced = { ...entry, ...replace(entry) };
          // A colour taken from the spool is required.
          return replaced.material === entry.material ? replaced : { ...replaced, colourRequired: true };
        }),
      )
    : replace(row);
  return warnings[0] === undefined ? null : { source, warning: warnings[0] };
}

/** Drops an empty list of materials, or else the empty cells that would contradict the list. */
function withoutEmptyMaterials({ materials = [], ...row }: Partial<JobView>): Partial<JobView> {
  if (materials.length === 0) return row;
  const { material, colour, spool } = row;
  return {
    ...row,
    materials,
    material: material ?? undefined,
    colour: colour ?? undefined,
    spool: spool ?? undefined,
  };
}

function planNew(given: Partial<JobView>): RowPlan {
  const { copies = 1, done = 0, parts = null, goodParts = 0, status = 'Queued', held } = given;
  const issues: RowIssue[] = [];
  // A job whose last plate waits to be cleared has nothing left to print.
  const ending = isFinished({ status })
    ? status
    : parts !== null && goodParts > 0 && goodParts >= parts && 'Done';
  if (ending) {
    const skipReason = { field: 'status', ...fileMessage('jobEnded', { status: ending }) };
    return { issues, skipReason, create: null, after: () => [] };
  }
  if (parts === null && (done < 0 || (done > 0 && done >= copies)))
    issues.push({ field: 'done', ...fileMessage('noCopiesLeft', { done, copies }) });
  const after = (id: string): UnvalidatedCommand[] => (held === true ? [{ type: 'job.hold', id, held }] : []);
  const remaining =
    parts === null
      ? { copies: done === 0 ? given.copies : copies - done }
      : { copies: undefined, parts: parts - Math.max(0, goodParts) };
  // An exported job already had its spools, even if the jobs ahead of it were short.
  const anyway = given.status === undefined ? undefined : true;
  return { issues, create: { ...given, anyway, type: 'job.create', ...remaining }, after };
}

function planRow(row: Partial<JobView>, job: JobView | undefined, shop: State): RowPlan {
  const replacement = replaceRetiredSpools(row, shop);
  if (job === undefined)
    return replacement === null
      ? planNew(row)
      : { ...planNew({ ...row, ...replacement.source }), warning: replacement.warning };
  // A repeated import: the job already has the replacement.
  const isReplaced =
    replacement !== null &&
    Object.entries(replacement.source).every(([name, value]) =>
      isSameValue(job[name as keyof JobView], value),
    );
  const wanted = isReplaced ? { ...row, ...replacement.source } : row;
  // The plates follow from the parts, and may have changed since the export.
  const edit = planEdit('job.edit', wanted.parts ? { ...wanted, copies: undefined } : wanted, job);
  // Sent even if unchanged, so that the command checks the list against the other columns.
  const { materials, weightMg, material, colour, spool } = wanted;
  const edits = edit.commands.map((command) =>
    materials ? { ...command, materials, weightMg, material, colour, spool } : command,
  );
  const issues: RowIssue[] = [...edit.issues];
  if (row.status !== undefined && isFinished({ status: row.status }) && !isFinished(job))
    issues.push({ field: 'status', ...fileMessage('cannotEndJob') });
  const { held } = row;
  const hold = (id: string): UnvalidatedCommand[] =>
    held === undefined || held === job.held ? [] : [{ type: 'job.hold', id, held }];
  return { issues, create: null, after: (id) => [...edits, ...hold(id)] };
}

/** The columns that come first, in their order. */
const LEADING_FIELDS = Object.fromEntries(
  (
    [
      'id',
      'name',
      'file',
      'weightMg',
      'copies',
      'priority',
      'dueAt',
      'printer',
      'spool',
      'material',
      'colour',
      'materials',
      'nozzleUm',
      'plate',
      'widthMm',
      'depthMm',
      'heightMm',
      'tags',
      'estimateSeconds',
      'customer',
      'note',
      'parts',
      'partsPerPlate',
      'fileId',
      'plateIndex',
      'printerModel',
    ] as const
  ).map((name) => [name, jobViewFields[name]]),
);

/** The Copies printing, Failed prints, Rejected parts, Created and Completed columns are export-only. */
export const jobSheet: Sheet = {
  table: 'jobs',
  columns: columnsFor({ ...LEADING_FIELDS, ...jobViewFields }, { materials: materialsCodec }),
  requiredColumns: [['id'], ['file', 'weightMg'], ['file', 'materials']],
  distinctiveColumns: ['file'],
  records,
  plan(given, shop): RowPlan {
    const { id } = given as Partial<JobView>;
    const job = id === undefined ? undefined : viewJob(shop, shop.jobs.get(id) ?? shop.archive.jobs.get(id));
    const { row, warning } = withKnownFiles(given, job, shop);
    return { warning, ...planRow(withoutEmptyMaterials(row), job, shop) };
  },
};

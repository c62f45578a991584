/** Filters and sorts the list of jobs. */
import type { Forecast } from '#shared/dispatch/forecast.ts';
import { awaitsApproval, isOnHold } from '#shared/domain/jobs/schema.ts';
import { customerKey } from '#shared/domain/jobs/search.ts';
import type { Job, Shop } from '#shared/domain/model.ts';
import { jobView } from '../../store/replica/names.ts';
import { type SortOrder, sortRows } from '../../lib/sorting.ts';
import { totalsOf } from './totals.ts';

/** The kinds of trouble, worst first. */
export const JOB_SUBSETS = ['late', 'blocked', 'held', 'unapproved'] as const;
export type JobSubset = (typeof JOB_SUBSETS)[number];

/** An empty text accepts any. */
export type JobCriteria = Readonly<{
  subset: JobSubset | null;
  material: string;
  printer: string;
  customer: string;
}>;
export const NO_CRITERIA: JobCriteria = { subset: null, material: '', printer: '', customer: '' };

/** `place` is the order of the queue, and `status` puts trouble first. */
export const SORT_COLUMNS = [
  'place',
  'status',
  'name',
  'customer',
  'parts',
  'filament',
  'time',
  'finish',
  'due',
] as const;
export type JobColumn = (typeof SORT_COLUMNS)[number];
export type JobOrder = SortOrder<JobColumn>;

/** `forecast` is null until it has been computed. */
export type ListContext = Pick<Shop, 'spools' | 'filaments' | 'prints'> &
  Readonly<{
    forecast: Pick<Forecast, 'jobs' | 'timelines' | 'plates'> | null;
  }>;

/** A job's worst trouble, if it has any. */
export const troubleOf = (job: Job, context: ListContext) =>
  JOB_SUBSETS.find((subset) => isInSubset(job, subset, context));

export function isInSubset(job: Job, subset: JobSubset, { forecast }: ListContext): boolean {
  const outlook = job.completedAt === null ? forecast?.jobs.get(job.id) : undefined;
  switch (subset) {
    case 'late':
      return outlook?.late === true;
    case 'blocked':
      return outlook?.obstacle?.code === 'blocked';
    case 'held':
      return isOnHold(job);
    case 'unapproved':
      return awaitsApproval(job);
  }
}

/** The materials that a job names, or else those on its spools. */
export const materialsOf = (job: Job, { spools, filaments }: Pick<Shop, 'spools' | 'filaments'>) =>
  job.materials.flatMap(
    ({ material, spool }) => material ?? filaments.get(spools.get(spool)?.filament)?.material ?? [],
  );

/** A job belongs to a printer if it names it, has printed on it, or is planned for it. */
export function matchingJobs(
  jobs: readonly Job[],
  criteria: JobCriteria,
  context: ListContext,
): readonly Job[] {
  const { subset, material, printer, customer } = criteria;
  const onPrinter = new Set(context.forecast?.timelines.get(printer)?.map(({ job }) => job));
  for (const print of context.prints.values()) if (print.printer === printer) onPrinter.add(print.job);
  return jobs.filter(
    (job) =>
      (subset === null || isInSubset(job, subset, context)) &&
      (material === '' || materialsOf(job, context).includes(material)) &&
      (printer === '' || job.printer === printer || onPrinter.has(job.id)) &&
      (customer === '' || customerKey(job.customer) === customerKey(customer)),
  );
}

/** The good parts that a job is to give. */
export const partsOf = (job: Job): number => job.parts ?? job.copies * jobView(job).partsPerPlate;

/** The time of all its plates, or null if that is not known. */
export const printTimeOf = (job: Job, { prints, forecast }: ListContext): number | null =>
  totalsOf(jobView(job), prints, forecast?.plates)?.ms ?? null;

function sortValue(job: Job, column: JobColumn, context: ListContext): number | string | null {
  const outlook = job.completedAt === null ? context.forecast?.jobs.get(job.id) : undefined;
  switch (column) {
    case 'status': {
      const trouble = troubleOf(job, context);
      return trouble === undefined ? null : JOB_SUBSETS.indexOf(trouble);
    }
    case 'place':
      return 0;
    case 'name':
      return jobView(job).name;
    case 'customer':
      return job.customer || null;
    case 'parts':
      return partsOf(job);
    case 'filament':
      return `${materialsOf(job, context).join()} ${jobView(job).colour ?? ''}`;
    case 'time':
      return printTimeOf(job, context);
    case 'finish':
      return job.completedAt ?? outlook?.finishAt ?? null;
    case 'due':
      return job.dueAt;
  }
}

/** Ties keep their order, and unknown values come last in either direction. */
export function sortJobs(
  jobs: readonly Job[],
  { column, descending }: JobOrder,
  context: ListContext,
): readonly Job[] {
  if (column === 'place') return jobs;
  return sortRows(jobs, (job) => sortValue(job, column, context), descending);
}

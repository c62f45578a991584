/** Selectors for the jobs screen. */
import { type Job, JOB_STATUSES, type JobStatus, type Print, type Shop } from '#shared/domain/model.ts';
import {
  type SearchContext,
  type TimeRange,
  isCompletedWithin,
  matchesTerms,
  ANY_TIME,
  normaliseQuery,
  splitTerms,
} from '#shared/domain/jobs/search.ts';
import { isCovered, suppliedParts, waitingCopies } from '#shared/domain/jobs/schema.ts';
import { inQueueOrder } from '#shared/domain/jobs/queue.ts';
import { jobView } from '../../store/replica/names.ts';
import { addTo } from '#shared/lib/maps.ts';
import { byId, weakMemo } from '../../lib/collections.ts';
import { runningPrints } from './queue-selectors.ts';

export const JOB_FILTERS = ['All', ...JOB_STATUSES] as const;
export type JobFilter = (typeof JOB_FILTERS)[number];

const newestFirst = weakMemo((jobs: Shop['jobs']): readonly Job[] =>
  [...jobs.values()].sort((a, b) => b.createdAt - a.createdAt || byId(b, a)),
);

/** For each printer, the number of jobs that name it and have waiting copies. */
export const waitingJobCounts = weakMemo((jobs: Shop['jobs']): ReadonlyMap<string, number> => {
  const counts = new Map<string, number>();
  for (const job of jobs.values()) {
    const { printer, completedAt } = job;
    if (printer !== null && completedAt === null && waitingCopies(job) > 0) addTo(counts, printer, 1);
  }
  return counts;
});

/** The tab that lists a job. One whose parts are all on another job's plate is running, although its status is `Queued`. */
const tabOf = (job: Job): JobStatus => (job.status === 'Queued' && isCovered(job) ? 'Running' : job.status);

/** The number of jobs in the replica that match each filter. */
export const jobCounts = weakMemo((jobs: Shop['jobs']): Readonly<Record<JobFilter, number>> => {
  const counts: Record<JobFilter, number> = { All: jobs.size, Queued: 0, Running: 0, Done: 0, Cancelled: 0 };
  for (const job of jobs.values()) counts[tabOf(job)] += 1;
  return counts;
});

const NO_RELATED_RECORDS: SearchContext = {
  prints: new Map(),
  spools: new Map(),
  filaments: new Map(),
  printerName: (id) => id,
};

/**
 * Returns the jobs that match the filter and search text, newest first.
 * @param during the range of completion times
 * @param related records whose text is also searched
 */
export function findJobs(
  jobs: Shop['jobs'],
  filter: JobFilter,
  search: string,
  dateRange: TimeRange = ANY_TIME,
  related: SearchContext = NO_RELATED_RECORDS,
): readonly Job[] {
  return filterJobs(newestFirst(jobs), filter, search, dateRange, related);
}

/** Filters jobs in order, keeping only the first matching version of each. */
export function filterJobs(
  jobs: readonly Job[],
  filter: JobFilter,
  search: string,
  dateRange: TimeRange = ANY_TIME,
  related: SearchContext = NO_RELATED_RECORDS,
): readonly Job[] {
  const terms = splitTerms(normaliseQuery(search));
  const seen = new Set<string>();
  return jobs.filter((job) => {
    const passes =
      (filter === 'All' || tabOf(job) === filter) &&
      isCompletedWithin(job, dateRange) &&
      matchesTerms(jobView(job), terms, related);
    if (!passes || seen.has(job.id)) return false;
    seen.add(job.id);
    return true;
  });
}

/** Returns an open job's running prints, or a closed job's last print if the replica still has it. */
function relevantPrints(shop: Pick<Shop, 'printers' | 'prints'>, job: Job): readonly Print[] {
  if (isOpen(job.status)) return runningPrints(shop, job);
  const last = shop.prints.get(job.print);
  return last === undefined ? [] : [last];
}

/** Returns the materials of each running print, or of the last one. They may differ from the job's. */
export const materialsPrinting = (shop: Pick<Shop, 'printers' | 'prints'>, job: Job) =>
  relevantPrints(shop, job).map(({ materials }) => materials);

/** Returns the printers of its running prints, or of the last one. */
export const printersOf = (shop: Pick<Shop, 'printers' | 'prints'>, job: Job) =>
  relevantPrints(shop, job).map(({ printer }) => printer);

/** Whether the job can still be cancelled. */
export function isOpen(status: JobStatus): boolean {
  return status === 'Queued' || status === 'Running';
}

/** Jobs that have nothing left to print are not in the queue, although their status is `Queued`. */
const SECTIONS = ['ToClear', ...JOB_STATUSES] as const;

export type JobSection = Readonly<{ status: (typeof SECTIONS)[number]; jobs: readonly Job[] }>;

/** In queue order. */
export const queuedJobs = weakMemo((jobs: Shop['jobs']): readonly Job[] =>
  [...jobs.values()].filter((job) => tabOf(job) === 'Queued').sort(inQueueOrder),
);

function sectionOf(job: Job, prints: Shop['prints']): JobSection['status'] {
  if (tabOf(job) === job.status) return job.status;
  return job.coveredBy.some((id) => prints.get(id)?.outcome === 'running') ? 'Running' : 'ToClear';
}

/** A job's good parts, with those on another job's plate that waits to be cleared. */
export const printedParts = (job: Job, prints: Shop['prints']): number =>
  suppliedParts(job) + (sectionOf(job, prints) === 'ToClear' ? job.coveredParts : 0);

/** Groups jobs by how far they are, omitting empty groups. Queued jobs are in queue order. */
export function jobSections(
  newestFirst: readonly Job[],
  prints: Shop['prints'] = new Map(),
): readonly JobSection[] {
  const groups = Map.groupBy(newestFirst, (job) => sectionOf(job, prints));
  return SECTIONS.flatMap((status) => {
    const jobs = groups.get(status);
    return jobs ? [{ status, jobs: status === 'Queued' ? jobs.sort(inQueueOrder) : jobs }] : [];
  });
}

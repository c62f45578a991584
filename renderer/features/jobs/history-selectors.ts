/** Decides when the job archive needs to be searched. */
import { RECENT_JOBS } from '#shared/domain/state/archive-append.ts';
import { type TimeRange, normaliseQuery } from '#shared/domain/jobs/search.ts';
import type { JobFilter } from './selectors.ts';

/**
 * Whether the archive may hold jobs that match the filter.
 * @param closedCount closed jobs in the replica; nothing is archived below `RECENT_JOBS`
 */
export function mayHaveArchivedJobs(closedCount: number, filter: JobFilter): boolean {
  return closedCount >= RECENT_JOBS && filter !== 'Queued' && filter !== 'Running';
}

/** Whether search text or a date bound is set. */
export function isSearch(search: string, { from, to }: TimeRange): boolean {
  return normaliseQuery(search) !== '' || from !== null || to !== null;
}

import { useMemo } from 'react';
import { ANY_TIME } from '../../../../shared/domain/jobs/search.ts';
import type { Job } from '../../../../shared/domain/model.ts';
import { useNow } from '../../../components/time.tsx';
import { jobsOffBoard } from '../board-selectors.ts';
import { startOfDay } from '../../../lib/dates.ts';
import { jobSections } from '../selectors.ts';
import { JobTable } from '../job-table.tsx';
import { ArchivedJobs } from '../archive/archived-jobs.tsx';

type BoardHistoryProps = Readonly<{
  /** Jobs that match the search, newest first. */
  jobs: readonly Job[];
  search: string;
  /** Number of ended jobs in the store. */
  endedCount: number;
}>;

/** Search results that have no board column: cancelled, done before today, or archived. */
export function BoardHistory({ jobs, search, endedCount }: BoardHistoryProps) {
  const midnight = startOfDay(useNow());
  const sections = useMemo(() => jobSections(jobsOffBoard(jobs, midnight)), [jobs, midnight]);
  return (
    <div className="board-history">
      {sections.length > 0 && <JobTable sections={sections} filtered />}
      <ArchivedJobs endedCount={endedCount} filter="All" search={search} dateRange={ANY_TIME} />
    </div>
  );
}

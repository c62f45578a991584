import { useMemo } from 'react';
import { WHENEVER } from '../../../shared/domain/job-search.ts';
import type { Job } from '../../../shared/domain/model.ts';
import { useNow } from '../../parts/time.tsx';
import { overBefore } from '../../view/board.ts';
import { startOfDay } from '../../view/days.ts';
import { jobSections } from '../../view/jobs.ts';
import { JobTable } from './job-table.tsx';
import { OlderJobs } from './older-jobs.tsx';

type BoardHistoryProps = Readonly<{
  /** Jobs that match the search, newest first. */
  jobs: readonly Job[];
  search: string;
  /** Number of ended jobs in the store. */
  over: number;
}>;

/** Search results that have no board column: cancelled, done before today, or archived. */
export function BoardHistory({ jobs, search, over }: BoardHistoryProps) {
  const midnight = startOfDay(useNow());
  const sections = useMemo(() => jobSections(overBefore(jobs, midnight)), [jobs, midnight]);
  return (
    <div className="board-history">
      {sections.length > 0 && <JobTable sections={sections} parted />}
      <OlderJobs over={over} filter="All" search={search} during={WHENEVER} />
    </div>
  );
}

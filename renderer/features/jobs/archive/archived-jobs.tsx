import { ArrowDown } from 'lucide-react';
import { useState } from 'react';
import { MAX_SEARCH } from '#shared/contract/protocol.ts';
import { type TimeRange, normaliseQuery } from '#shared/domain/jobs/search.ts';
import { LoadMore } from '../../../components/load-more.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useArchive } from '../../../store/archive/use-archive.ts';
import { isSearch, mayHaveArchivedJobs } from '../history-selectors.ts';
import { filterJobs, type JobFilter } from '../selectors.ts';
import { ArchiveSearchResults } from './archive-search-results.tsx';
import { ArchiveSection } from './archive-section.tsx';

type ArchivedJobsProps = Readonly<{
  /** Number of ended jobs in the store. */
  endedCount: number;
  filter: JobFilter;
  search: string;
  dateRange: TimeRange;
}>;

/** Archived jobs. Searched automatically; otherwise loaded on demand. */
export function ArchivedJobs({ endedCount, filter, search, dateRange }: ArchivedJobsProps) {
  const { t } = useTranslator();
  const [expanded, setExpanded] = useState(false);
  if (!mayHaveArchivedJobs(endedCount, filter)) return null;
  if (isSearch(search, dateRange))
    return (
      <ArchiveSearchResults
        query={{ text: normaliseQuery(search).slice(0, MAX_SEARCH), status: asStatus(filter), ...dateRange }}
      />
    );
  if (expanded) return <ArchivePages filter={filter} />;
  return (
    <div className="load-more">
      <button type="button" className="button" onClick={() => setExpanded(true)}>
        <ArrowDown size={15} />
        {t('jobs.showOlder')}
      </button>
    </div>
  );
}

/** Archived jobs are always done or cancelled. */
const asStatus = (filter: JobFilter) => (filter === 'Done' || filter === 'Cancelled' ? filter : null);

function ArchivePages({ filter }: Readonly<{ filter: JobFilter }>) {
  const { t } = useTranslator();
  const { loaded, loading, failed, loadOlder } = useArchive('jobs');
  const jobs = filterJobs(loaded?.records ?? [], filter, '');
  const emptyText = loaded === null ? t('jobs.loading') : t('jobs.nothingOlder');
  return (
    <ArchiveSection jobs={jobs} summary={jobs.length === 0 && !failed ? emptyText : ''}>
      <LoadMore
        hasMore={loaded !== null && loaded.next !== null}
        loading={loading}
        failed={failed}
        onLoad={loadOlder}
      />
    </ArchiveSection>
  );
}

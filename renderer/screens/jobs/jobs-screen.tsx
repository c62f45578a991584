import { ListChecks, Plus, SearchX } from 'lucide-react';
import { useDeferredValue, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { type During, WHENEVER } from '../../../shared/domain/job-search.ts';
import type { Shop } from '../../../shared/domain/model.ts';
import type { Words } from '../../../shared/words/words.ts';
import { Empty } from '../../parts/empty.tsx';
import { FilesMenu, ImportButton } from '../../parts/files-menu.tsx';
import { SavingNew } from '../../parts/saving.tsx';
import { ScreenHead } from '../../parts/screen-head.tsx';
import { SearchBox } from '../../parts/search-box.tsx';
import { openDialog } from '../../store/desk.ts';
import { setFilter, useFilters } from '../../store/filters.ts';
import { useJobsView } from '../../store/jobs-view.ts';
import { useWords } from '../../store/language.ts';
import { useReplica } from '../../store/replica.ts';
import { duringDays } from '../../view/days.ts';
import { isSearch, knownCounts, reachesOlder } from '../../view/history.ts';
import { findJobs, jobCounts, jobSections } from '../../view/jobs.ts';
import type { JobFilter } from '../../view/jobs.ts';
import { BoardHistory } from './board-history.tsx';
import { JobBar } from './job-bar.tsx';
import { JobBoard } from './job-board.tsx';
import { JobTable } from './job-table.tsx';
import { OlderJobs } from './older-jobs.tsx';

/** All jobs, as a table grouped by status or as a board. */
export function JobsScreen() {
  const { t } = useWords();
  const jobs = useReplica(({ tables }) => tables.jobs);
  if (jobs.size > 0) return <Jobs jobs={jobs} />;
  return (
    <>
      <ScreenHead title={t('jobs.title')} summary={t('jobs.none')} />
      <SavingNew subject="job" />
      <FirstJob action={<NewJob />} />
    </>
  );
}

function Jobs({ jobs }: Readonly<{ jobs: Shop['jobs'] }>) {
  const { t, number } = useWords();
  const filter = useFilters((filters) => filters.jobs);
  const { status, search } = useDeferredValue(filter);
  const { view, from, to } = useJobsView();
  const counts = jobCounts(jobs);
  return (
    <>
      <ScreenHead
        title={t('jobs.title')}
        summary={t('jobs.summary', { running: number(counts.Running), waiting: number(counts.Queued) })}
      >
        <SearchBox
          label={t('jobs.search')}
          value={filter.search}
          onChange={(typed) => setFilter('jobs', { search: typed })}
        />
        <NewJob />
        <FilesMenu exports={{ jobs: t('jobs.export') }} />
      </ScreenHead>
      <JobBar counts={knownCounts(counts)} chosen={filter.status} />
      <SavingNew subject="job" />
      {view === 'board' ? (
        <Board jobs={jobs} search={search} />
      ) : (
        <JobList jobs={jobs} filter={status} search={search} from={from} to={to} />
      )}
    </>
  );
}

function Board({ jobs, search }: Readonly<{ jobs: Shop['jobs']; search: string }>) {
  const around = useAround();
  const found = useMemo(() => findJobs(jobs, 'All', search, WHENEVER, around), [jobs, search, around]);
  const counts = jobCounts(jobs);
  return (
    <>
      <JobBoard jobs={found} search={search} />
      {search.trim() !== '' && (
        <BoardHistory jobs={found} search={search} over={counts.Done + counts.Cancelled} />
      )}
    </>
  );
}

type JobListProps = Readonly<{
  jobs: Shop['jobs'];
  filter: JobFilter;
  search: string;
  /** Date range, as entered in the filter. */
  from: string;
  to: string;
}>;

/** Jobs grouped by status, followed by archived jobs. */
function JobList({ jobs, filter, search, from, to }: JobListProps) {
  const { t } = useWords();
  // The date filter applies only while it is visible.
  const isOpenOnly = filter === 'Queued' || filter === 'Running';
  const during = useMemo(() => (isOpenOnly ? WHENEVER : duringDays(from, to)), [isOpenOnly, from, to]);
  const around = useAround();
  const sections = useMemo(
    () => jobSections(findJobs(jobs, filter, search, during, around)),
    [jobs, filter, search, during, around],
  );
  const counts = jobCounts(jobs);
  const over = counts.Done + counts.Cancelled;
  const isElsewhere = reachesOlder(over, filter) && isSearch(search, during);
  return (
    <>
      {sections.length > 0 && <JobTable sections={sections} parted={search.trim() !== ''} />}
      {sections.length === 0 && isElsewhere && (
        <p className="muted not-recent">{t('jobs.empty.notRecent')}</p>
      )}
      {sections.length === 0 && !isElsewhere && (
        <Empty icon={<SearchX aria-hidden size={32} />} title={t('jobs.empty.found')}>
          {nothingFound(t, filter, search, during)}
        </Empty>
      )}
      <OlderJobs over={over} filter={filter} search={search} during={during} />
    </>
  );
}

function nothingFound(t: Words['t'], filter: JobFilter, search: string, during: During): string {
  if (search.trim() !== '')
    return filter === 'All'
      ? t('jobs.empty.mentions', { search })
      : t('jobs.empty.mentionsInState', { search });
  return isSearch(search, during) ? t('jobs.empty.thatTime') : t('jobs.empty.inState');
}

/** Related tables, so a search also matches a job's printers and filament. */
const useAround = () =>
  useReplica(useShallow(({ tables: { prints, spools, filaments } }) => ({ prints, spools, filaments })));

function NewJob() {
  const { t } = useWords();
  return (
    <button type="button" className="button primary" onClick={() => openDialog({ form: 'job.create' })}>
      <Plus aria-hidden size={16} />
      {t('jobs.newJob')}
    </button>
  );
}

/** Empty state that prompts for a missing printer or spool. */
function FirstJob({ action }: Readonly<{ action: React.ReactNode }>) {
  const { t } = useWords();
  const printers = useReplica(({ tables }) => tables.printers.size);
  const spools = useReplica(({ tables }) => tables.spools.size);
  const ready = printers > 0 && spools > 0;
  return (
    <Empty
      icon={<ListChecks aria-hidden size={32} />}
      title={t('jobs.empty.first')}
      action={
        ready ? (
          <div className="empty-actions">
            {action}
            <ImportButton />
          </div>
        ) : (
          <div className="empty-actions">
            {printers === 0 && (
              <button type="button" className="button" onClick={() => openDialog({ form: 'printer.create' })}>
                <Plus aria-hidden size={16} />
                {t('jobs.empty.addPrinter')}
              </button>
            )}
            {spools === 0 && (
              <button type="button" className="button" onClick={() => openDialog({ form: 'spool.create' })}>
                <Plus aria-hidden size={16} />
                {t('jobs.empty.addSpool')}
              </button>
            )}
            <ImportButton />
          </div>
        )
      }
    >
      {ready ? t('jobs.empty.ready') : t('jobs.empty.notReady')}
    </Empty>
  );
}

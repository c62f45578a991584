import { ListChecks, Plus, SearchX } from 'lucide-react';
import { useDeferredValue, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { ANY_TIME } from '#shared/domain/jobs/search.ts';
import type { Shop } from '#shared/domain/model.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { PendingRecords } from '../../components/saving-indicator.tsx';
import { ScreenHeader } from '../../components/screen-header.tsx';
import { toTimeRange } from '../../lib/dates.ts';
import { useRoute } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useShopSetting, useTable } from '../../store/replica/replica-store.ts';
import { useForecast } from '../dispatch/plan-store.ts';
import { useFilters } from '../filters-store.ts';
import { ImportButton, ImportExportMenu } from '../imports/import-export-menu.tsx';
import { ArchivedJobs } from './archive/archived-jobs.tsx';
import { isSearch, mayHaveArchivedJobs } from './history-selectors.ts';
import { JobTable } from './job-table.tsx';
import { JobToolbar, TIMELINE, ViewSwitch } from './job-toolbar.tsx';
import { type ListContext, matchingJobs } from './list-selectors.ts';
import { JobPage } from './page/job-page.tsx';
import { findJobs, jobCounts, jobSections } from './selectors.ts';
import { Timeline } from './timeline/timeline.tsx';
import { useJobsView } from './view-store.ts';

/** All jobs as a list or a timeline, or a single job's page. */
export function JobsScreen() {
  const { t } = useTranslator();
  const jobs = useTable('jobs');
  const isPaused = useShopSetting('dispatchPaused');
  const { item } = useRoute();
  const isTimeline = item === TIMELINE;
  // The header appears at once, and the rows are rendered between other work. A job's page returns to them at once.
  const hasOpened = useDeferredValue(true, false);
  if (item !== null && !isTimeline) return <JobPage key={item} id={item} />;
  if (jobs.size === 0 && !isTimeline)
    return (
      <>
        <ScreenHeader title={t('jobs.title')} />
        <PendingRecords subject="job" />
        <NoJobs />
      </>
    );
  return (
    <div className="jobs-screen">
      <ScreenHeader compact title={t('jobs.title')} summary={isPaused ? t('dispatch.waits.paused') : ''}>
        <ViewSwitch isTimeline={isTimeline} />
        <NewJob />
        <ImportExportMenu exports={{ jobs: t('jobs.export') }} />
      </ScreenHeader>
      {isTimeline ? <Timeline /> : hasOpened && <Jobs jobs={jobs} />}
    </div>
  );
}

function Jobs({ jobs }: Readonly<{ jobs: Shop['jobs'] }>) {
  const forecast = useForecast();
  const related = useReplica(
    useShallow(({ tables: { prints, spools, filaments } }) => ({ prints, spools, filaments })),
  );
  const context = useMemo(() => ({ ...related, forecast }), [related, forecast]);
  return (
    <>
      <JobToolbar jobs={jobs} context={context} />
      <PendingRecords subject="job" />
      <JobList jobs={jobs} context={context} />
    </>
  );
}

/** The jobs that pass the filters, grouped by status and followed by archived jobs. */
function JobList({ jobs, context }: Readonly<{ jobs: Shop['jobs']; context: ListContext }>) {
  const { t, printerName } = useTranslator();
  const { status, search } = useDeferredValue(useFilters((filters) => filters.jobs));
  const view = useJobsView();
  const { subset, material, printer, customer, from, to, order } = view;
  // The date filter applies only while it is visible.
  const isOpenOnly = status === 'Queued' || status === 'Running';
  const dateRange = useMemo(() => (isOpenOnly ? ANY_TIME : toTimeRange(from, to)), [isOpenOnly, from, to]);
  const sections = useMemo(() => {
    const found = findJobs(jobs, status, search, dateRange, { ...context, printerName });
    return jobSections(matchingJobs(found, view, context), context.prints);
  }, [jobs, status, search, dateRange, view, context, printerName]);
  const counts = jobCounts(jobs);
  // The archive cannot be filtered by subset, so it is left out. It takes the other filters as search terms.
  const endedCount = subset !== null ? 0 : counts.Done + counts.Cancelled;
  const terms = [search, material, printer && printerName(printer), customer].join(' ').trim();
  const searchesArchive = mayHaveArchivedJobs(endedCount, status) && isSearch(terms, dateRange);
  const emptyText = () => {
    if (search.trim() !== '') return t('jobs.empty.mentions', { search });
    if (isSearch(terms, dateRange)) return t('jobs.empty.filtered');
    return subset !== null && status === 'All' ? t(`jobs.subsets.${subset}.empty`) : t('jobs.empty.inState');
  };
  return (
    <>
      {sections.length > 0 && <JobTable sections={sections} order={order} context={context} />}
      {sections.length === 0 && searchesArchive && (
        <p className="muted not-recent">{t('jobs.empty.notRecent')}</p>
      )}
      {sections.length === 0 && !searchesArchive && (
        <EmptyState icon={<SearchX size={32} />} title={t('jobs.empty.found')}>
          {emptyText()}
        </EmptyState>
      )}
      <ArchivedJobs endedCount={endedCount} filter={status} search={terms} dateRange={dateRange} />
    </>
  );
}

function NewJob() {
  const { t } = useTranslator();
  return (
    <DialogButton needs="job.create" className="button primary" dialog={{ form: 'job.create' }}>
      <Plus size={16} />
      {t('jobs.newJob')}
    </DialogButton>
  );
}

function NoJobs() {
  const { t } = useTranslator();
  return (
    <EmptyState
      icon={<ListChecks size={32} />}
      title={t('jobs.empty.first')}
      action={
        <div className="empty-actions">
          <NewJob />
          <ImportButton />
        </div>
      }
    >
      {t('jobs.empty.ready')}
    </EmptyState>
  );
}

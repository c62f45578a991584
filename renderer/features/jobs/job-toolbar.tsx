import { LayoutDashboard, Rows3, X } from 'lucide-react';
import { settingsOf } from '../../../shared/domain/settings/schema.ts';
import { useAllows, useHasPeople, useIdentity } from '../../store/access/auth-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { setFilter } from '../filters-store.ts';
import { setDateRange, setJobSubset, setJobView, JOB_SUBSETS, JOB_VIEWS, useJobsView } from './view-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { JOB_FILTERS } from './selectors.ts';
import type { JobFilter } from './selectors.ts';

type JobToolbarProps = Readonly<{
  /** Null if the count is unknown. */
  counts: Readonly<Record<JobFilter, number | null>>;
  chosen: JobFilter;
}>;

/** View switch and filters. The board has a column per status, so it needs no filters. */
export function JobToolbar({ counts, chosen }: JobToolbarProps) {
  const view = useJobsView((state) => state.view);
  return (
    <div className="jobs-bar">
      <ViewSwitch />
      {view === 'table' && <StateFilter counts={counts} chosen={chosen} />}
      {view === 'table' && <SubsetFilter />}
      {view === 'table' && chosen !== 'Queued' && chosen !== 'Running' && <DateRangeFilter />}
    </div>
  );
}

const ICONS = { table: Rows3, board: LayoutDashboard } as const;

function ViewSwitch() {
  const { t } = useTranslator();
  const view = useJobsView((state) => state.view);
  return (
    <div role="group" aria-label={t('jobs.view.name')} className="segments">
      {JOB_VIEWS.map((option) => {
        const Icon = ICONS[option];
        return (
          <button
            key={option}
            type="button"
            aria-pressed={option === view}
            onClick={() => setJobView(option)}
          >
            <Icon aria-hidden size={14} />
            {t(`jobs.view.${option}`)}
          </button>
        );
      })}
    </div>
  );
}

/** Status filter with job counts. */
function StateFilter({ counts, chosen }: JobToolbarProps) {
  const { t, number } = useTranslator();
  return (
    <div role="group" aria-label={t('jobs.show')} className="segments">
      {JOB_FILTERS.map((filter) => (
        <button
          key={filter}
          type="button"
          aria-pressed={filter === chosen}
          onClick={() => setFilter('jobs', { status: filter })}
        >
          {t(`jobs.filters.${filter}`)}
          {counts[filter] !== null && (
            <span aria-hidden className="segment-count">
              {number(counts[filter])}
            </span>
          )}
        </button>
      ))}
    </div>
  );
}

/** Toggles for one's own jobs and for those that await approval. */
function SubsetFilter() {
  const { t } = useTranslator();
  const subset = useJobsView((state) => state.subset);
  const allows = useAllows();
  const isOwner = useIdentity()?.id === null;
  const hasPeople = useHasPeople();
  const approvalRequired = useReplica(({ tables }) => settingsOf(tables).approvalRequired);
  const applies = {
    mine: hasPeople && !isOwner && allows('job.create'),
    unapproved: approvalRequired && allows('job.approve'),
  };
  // An active filter stays visible, so that it can be turned off.
  const options = JOB_SUBSETS.filter((option) => applies[option] || option === subset);
  if (options.length === 0) return null;
  return (
    <div role="group" aria-label={t('account.jobSubsets.label')} className="segments">
      {options.map((option) => (
        <button
          key={option}
          type="button"
          aria-pressed={option === subset}
          onClick={() => setJobSubset(option === subset ? null : option)}
        >
          {t(`account.jobSubsets.${option}.name`)}
        </button>
      ))}
    </div>
  );
}

/** Filters by the date a job was finished or cancelled. */
function DateRangeFilter() {
  const { t, locale } = useTranslator();
  const { from, to } = useJobsView();
  return (
    <div role="group" aria-label={t('jobs.history.finished')} className="job-days">
      <span aria-hidden className="muted">
        {t('jobs.history.finished')}
      </span>
      {(['from', 'to'] as const).map((end) => (
        <label key={end} className="job-day">
          <span className="muted">{t(`jobs.history.${end}`)}</span>
          <input
            // Set explicitly: the input is created before it can inherit the page's language.
            lang={locale}
            type="date"
            value={end === 'from' ? from : to}
            onChange={({ target }) => setDateRange({ [end]: target.value })}
          />
        </label>
      ))}
      {(from !== '' || to !== '') && (
        <button
          type="button"
          className="button icon quiet"
          aria-label={t('jobs.history.anyTime')}
          title={t('jobs.history.anyTime')}
          onClick={() => setDateRange({ from: '', to: '' })}
        >
          <X aria-hidden size={14} />
        </button>
      )}
    </div>
  );
}

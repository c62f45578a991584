import { ChartGantt, ListFilter, Rows3, X } from 'lucide-react';
import { useState } from 'react';
import type { Shop } from '#shared/domain/model.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { SearchBox } from '../../components/search-box.tsx';
import { routeHref } from '../../shell/route.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { printersInOrder } from '../../store/replica/printer-selectors.ts';
import { useReplica, useShopSetting } from '../../store/replica/replica-store.ts';
import { setFilter, useFilters } from '../filters-store.ts';
import { customersOf } from '../orders/customers.ts';
import { isInSubset, JOB_SUBSETS, type ListContext, materialsOf, SORT_COLUMNS } from './list-selectors.ts';
import { JOB_FILTERS, jobCounts } from './selectors.ts';
import { clearJobFilters, filterJobsBy, sortJobsBy, useJobsView } from './view-store.ts';

/** The address of the timeline under Jobs. */
export const TIMELINE = 'timeline';

export function ViewSwitch({ isTimeline }: Readonly<{ isTimeline: boolean }>) {
  const { t } = useTranslator();
  return (
    <nav aria-label={t('jobs.view.name')} className="segments job-views">
      <a href={routeHref('jobs')} aria-current={!isTimeline}>
        <Rows3 size={14} />
        <span>{t('jobs.view.list')}</span>
      </a>
      <a href={routeHref('jobs', TIMELINE)} aria-current={isTimeline}>
        <ChartGantt size={14} />
        <span>{t('jobs.timeline.title')}</span>
      </a>
    </nav>
  );
}

type ToolbarProps = Readonly<{ jobs: Shop['jobs']; context: ListContext }>;

/** The search and the filters. Those that are used less are folded away. */
export function JobToolbar(props: ToolbarProps) {
  const { t, number } = useTranslator();
  const { status, search } = useFilters((filters) => filters.jobs);
  const active = useJobsView(
    ({ material, printer, customer, from, to }) =>
      [material, printer, customer, from || to].filter(Boolean).length,
  );
  const [isOpen, setIsOpen] = useState(active > 0);
  const counts = jobCounts(props.jobs);
  return (
    <div className="jobs-bar">
      <div className="filter-row">
        <div className="job-chips">
          <div role="group" aria-label={t('jobs.show')} className="segments">
            {JOB_FILTERS.map((filter) => (
              <button
                key={filter}
                type="button"
                aria-pressed={filter === status}
                onClick={() => setFilter('jobs', { status: filter })}
              >
                {t(`jobs.filters.${filter}`)}
                {(filter === 'Queued' || filter === 'Running') && <Count value={counts[filter]} />}
              </button>
            ))}
          </div>
          <SubsetFilter {...props} />
        </div>
        <SearchBox
          label={t('jobs.search')}
          value={search}
          onChange={(typed) => setFilter('jobs', { search: typed })}
        />
      </div>
      <button type="button" className="button" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
        <ListFilter size={15} />
        <span className="wide-label">{t('jobs.filter.title')}</span>
        {active > 0 && ` (${number(active)})`}
      </button>
      {isOpen && <MoreFilters {...props} isActive={active > 0} />}
    </div>
  );
}

function Count({ value }: Readonly<{ value: number }>) {
  return (
    <span aria-hidden className="segment-count">
      {useTranslator().number(value)}
    </span>
  );
}

/** Counts the jobs in trouble, and shows only those of one kind. */
function SubsetFilter({ jobs, context }: ToolbarProps) {
  const { t } = useTranslator();
  const subset = useJobsView((state) => state.subset);
  const allows = useAllows();
  const approvalRequired = useShopSetting('approvalRequired');
  const options = JOB_SUBSETS.flatMap((option) => {
    const count = [...jobs.values()].filter((job) => isInSubset(job, option, context)).length;
    const applies = option === 'unapproved' ? approvalRequired && allows('job.approve') : count > 0;
    // An active filter stays visible, so that it can be turned off.
    return applies || option === subset ? [{ option, count }] : [];
  });
  if (options.length === 0) return null;
  return (
    <div role="group" aria-label={t('jobs.subsets.label')} className="segments">
      {options.map(({ option, count }) => (
        <button
          key={option}
          type="button"
          data-subset={count > 0 ? option : undefined}
          aria-pressed={option === subset}
          onClick={() => filterJobsBy({ subset: option === subset ? null : option })}
        >
          {t(`jobs.subsets.${option}.name`)}
          <Count value={count} />
        </button>
      ))}
    </div>
  );
}

function MoreFilters({ jobs, context, isActive }: ToolbarProps & Readonly<{ isActive: boolean }>) {
  const { t, locale, printerName } = useTranslator();
  const view = useJobsView();
  const hasEnded = useFilters(({ jobs: { status } }) => status !== 'Queued' && status !== 'Running');
  const printers = useReplica(({ tables }) => printersInOrder(tables.printers));
  const options = {
    material: distinct([...jobs.values()].flatMap((job) => materialsOf(job, context))).sort(),
    printer: printers.flatMap(({ id, retired }) => (retired ? [] : id)),
    customer: customersOf(jobs),
  };
  return (
    <div role="group" aria-label={t('jobs.filter.title')} className="job-filters">
      {(['material', 'printer', 'customer'] as const).map((name) => (
        <label key={name}>
          {t(`forms.fields.${name}`)}
          <select value={view[name]} onChange={({ target }) => filterJobsBy({ [name]: target.value })}>
            <option value="">{t('jobs.filters.All')}</option>
            {distinct([...options[name], view[name]].filter(Boolean)).map((value) => (
              <option key={value} value={value}>
                {name === 'printer' ? printerName(value) : value}
              </option>
            ))}
          </select>
        </label>
      ))}
      <label>
        {t('jobs.filter.order')}
        <select
          value={view.order.column}
          onChange={({ target }) => sortJobsBy(SORT_COLUMNS[target.selectedIndex] ?? 'place')}
        >
          {SORT_COLUMNS.map((column) => (
            <option key={column} value={column}>
              {t(
                column === 'status' || column === 'place'
                  ? `jobs.filter.${column}`
                  : `jobs.columns.${column}`,
              )}
            </option>
          ))}
        </select>
      </label>
      {hasEnded &&
        (['from', 'to'] as const).map((end) => (
          <label key={end}>
            {t(`jobs.filter.${end}`)}
            <input
              // Set explicitly: the input is created before it can inherit the page's language.
              lang={locale}
              type="date"
              value={view[end]}
              onChange={({ target }) => filterJobsBy({ [end]: target.value })}
            />
          </label>
        ))}
      {isActive && (
        <button type="button" className="button quiet" onClick={clearJobFilters}>
          <X size={14} />
          {t('jobs.filter.clear')}
        </button>
      )}
    </div>
  );
}

import { ListChecks } from 'lucide-react';
import { memo, type ReactNode, useCallback, useMemo, useState } from 'react';
import type { Job, JobStatus } from '#shared/domain/model.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { Allowed } from '../../components/allowed.tsx';
import { handleArrowKeys, SelectRow, SortHeader } from '../../components/table-controls.tsx';
import { idOf, VirtualList } from '../../components/virtual-list.tsx';
import { EMPTY_SELECTION, type Selection, selectRange, toggleRow, withAll } from '../../lib/selection.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { JobActions } from './job-actions.tsx';
import { JOB_ROW_HEIGHT, JobRow, QueuedRow } from './job-row.tsx';
import { type JobOrder, type ListContext, sortJobs } from './list-selectors.ts';
import { useQueueOrder } from './optimistic-queue.ts';
import { BulkActions } from './queue/bulk-actions.tsx';
import { SortableQueue } from './queue/sortable-queue.tsx';
import { type JobSection, queuedJobs } from './selectors.ts';
import { sortJobsBy } from './view-store.ts';

const MAX_ROWS_ON_SCREEN = 40;

type ListProps = Readonly<{ order: JobOrder; context: ListContext }>;
type SectionProps = ListProps & JobSection;

/** Jobs grouped by status. Roles are explicit because the rows are laid out as grids. */
export const JobTable = memo(function JobTable({
  sections,
  ...list
}: ListProps & Readonly<{ sections: readonly JobSection[] }>) {
  return (
    <div className="job-sections">
      {sections.map((section, n) => {
        if (section.status === 'Queued') return <Queue key={section.status} {...section} {...list} />;
        const rowsAbove = sumBy(sections.slice(0, n), ({ jobs }) => jobs.length);
        return (
          <Section key={section.status} {...section} {...list} isFarDown={rowsAbove > MAX_ROWS_ON_SCREEN} />
        );
      })}
    </div>
  );
});

/** A section far down the page is rendered only once it comes into view, so that the screen opens quickly. */
function Section({
  status,
  jobs,
  order,
  context,
  isFarDown,
}: SectionProps & Readonly<{ isFarDown: boolean }>) {
  const shown = useMemo(() => sortJobs(jobs, order, context), [jobs, order, context]);
  const [wasSeen, setWasSeen] = useState(!isFarDown);
  const watch = useCallback((placeholder: HTMLDivElement) => {
    const observer = new IntersectionObserver(
      (entries) => setWasSeen(entries.some(({ isIntersecting }) => isIntersecting)),
      { rootMargin: '100% 0px' },
    );
    observer.observe(placeholder);
    return () => observer.disconnect();
  }, []);
  if (isFarDown && !wasSeen)
    return <div ref={watch} style={{ blockSize: (jobs.length + 2) * JOB_ROW_HEIGHT }} />;
  return (
    <Frame status={status} length={jobs.length} order={order}>
      <VirtualList as="tbody" items={shown} getKey={idOf} rowHeight={JOB_ROW_HEIGHT}>
        {(job, position) => <JobRow job={job} actions={JobActions} {...position} />}
      </VirtualList>
    </Frame>
  );
}

/** The queued jobs. Each shows its place in the whole queue, however they are sorted or filtered. */
function Queue({ status, jobs, order, context }: SectionProps) {
  const { t } = useTranslator();
  const queue = useQueueOrder(useReplica(({ tables }) => queuedJobs(tables.jobs)));
  const places = useMemo(() => new Map(queue.map(({ id }, n) => [id, n + 1])), [queue]);
  const shown = useMemo(() => {
    const ids = new Set(jobs.map(idOf));
    return sortJobs(
      queue.filter(({ id }) => ids.has(id)),
      order,
      context,
    );
  }, [queue, jobs, order, context]);
  const locked = shown.length < queue.length || (order.column !== 'status' && order.column !== 'place');
  // Null while the rows have drag handles instead of checkboxes.
  const [selection, setSelection] = useState<Selection | null>(null);
  const selected = jobs.filter((job) => selection?.ids.has(job.id));
  const checkbox = ({ id }: Job) =>
    selection && (
      <SelectRow
        label={t('jobs.bulk.select', { job: id })}
        checked={selection.ids.has(id)}
        onToggle={(range) =>
          setSelection(range ? selectRange(selection, id, shown.map(idOf)) : toggleRow(selection, id))
        }
      />
    );
  const tools = (
    <Allowed needs="jobs.manage">
      {selection && (
        <button
          type="button"
          className="button quiet small"
          onClick={() => setSelection(withAll(selection, shown.map(idOf)))}
        >
          {t('jobs.bulk.all')}
        </button>
      )}
      <button
        type="button"
        className="button quiet small"
        onClick={() => setSelection(selection ? null : EMPTY_SELECTION)}
      >
        <ListChecks aria-hidden size={14} />
        {t(selection ? 'jobs.bulk.stop' : 'jobs.bulk.start')}
      </button>
    </Allowed>
  );
  return (
    <SortableQueue queue={queue} shown={shown}>
      <Frame
        status={status}
        length={shown.length}
        order={order}
        tools={tools}
        footer={selected.length > 0 && <BulkActions jobs={selected} />}
      >
        <VirtualList as="tbody" items={shown} getKey={idOf} rowHeight={JOB_ROW_HEIGHT}>
          {(job, position) => (
            <QueuedRow
              job={job}
              place={places.get(job.id) ?? 0}
              locked={locked}
              checkbox={checkbox(job)}
              {...position}
            />
          )}
        </VirtualList>
      </Frame>
    </SortableQueue>
  );
}

type FrameProps = Readonly<{
  status: JobStatus;
  length: number;
  order: JobOrder;
  tools?: ReactNode;
  footer?: ReactNode;
  children: ReactNode;
}>;

function Frame({ status, length, order, tools, footer, children }: FrameProps) {
  const { t, number } = useTranslator();
  const name = t(`jobs.sections.${status}.name`);
  return (
    <section aria-label={name}>
      <div className="jobs-heading">
        <h2>
          {t(`jobs.sections.${status}.title`)} <span className="muted">{number(length)}</span>
        </h2>
        {tools}
      </div>
      <table
        role="table"
        className="jobs"
        aria-label={name}
        aria-rowcount={length + 1}
        onKeyDown={handleArrowKeys}
      >
        <JobTableHeader status={status} order={order} />
        {children}
      </table>
      {footer}
    </section>
  );
}

const COLUMNS = ['place', 'name', 'parts', 'filament', 'time', 'finish', 'due', 'status'] as const;

/** With an `order`, the headers sort the jobs screen. */
export function JobTableHeader({ status, order }: Readonly<{ status: JobStatus; order?: JobOrder }>) {
  const { t } = useTranslator();
  const hasEnded = status === 'Done' || status === 'Cancelled';
  return (
    <thead role="rowgroup">
      <tr role="row">
        {COLUMNS.map((column) => {
          const title = t(`jobs.columns.${column === 'finish' && hasEnded ? 'ended' : column}`);
          const isBlank = column === 'place' && status !== 'Queued';
          return order && !isBlank ? (
            <SortHeader key={column} column={column} order={order} onSort={sortJobsBy}>
              {title}
            </SortHeader>
          ) : (
            <th key={column} role="columnheader" className={`list-${column}`}>
              <span className={isBlank ? 'sr-only' : undefined}>{title}</span>
            </th>
          );
        })}
        <th role="columnheader" className="sr-only">
          {t('jobs.columns.message')}
        </th>
      </tr>
    </thead>
  );
}

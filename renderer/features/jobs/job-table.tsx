import { ListChecks } from 'lucide-react';
import { type ComponentType, memo, type ReactNode, useCallback, useMemo, useState } from 'react';
import type { Job } from '#shared/domain/model.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { Allowed } from '../../components/allowed.tsx';
import { type Column, DataTable } from '../../components/data-table.tsx';
import { SelectRow } from '../../components/table-controls.tsx';
import { useNow } from '../../components/time.tsx';
import { idOf } from '../../components/virtual-list.tsx';
import { EMPTY_SELECTION, type Selection, selectRange, toggleRow, withAll } from '../../lib/selection.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { jobView } from '../../store/replica/names.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useShopTimeZone } from '../../store/replica/time-zone.ts';
import { JobActions } from './job-actions.tsx';
import { jobColumns, type JobProps } from './job-row.tsx';
import { type JobColumn, type JobOrder, type ListContext, sortJobs } from './list-selectors.ts';
import { useQueueOrder } from './optimistic-queue.ts';
import { groupQueue, type QueueGroup } from './queue-groups.ts';
import { BulkActions } from './queue/bulk-actions.tsx';
import { SortableQueue } from './queue/sortable-queue.tsx';
import { DragHandle, SortableRow } from './queue/sortable-row.tsx';
import { isOpen, type JobSection, queuedJobs } from './selectors.ts';
import { sortJobsBy } from './view-store.ts';

const MAX_ROWS_ON_SCREEN = 40;
/** The height of a job's row, in pixels. */
const ROW_HEIGHT = 42;

/** Only the Jobs screen sets it, where every list lines up with the queue. */
const PLACE_WIDTH = 'var(--place, 0rem)';

const STACKED_GRID = `
  'place name name name name name status'
  'place parts filament time finish due status' / ${PLACE_WIDTH} auto 1fr auto auto auto 17.5rem`;

type ListProps = Readonly<{ order: JobOrder; context: ListContext }>;
type SectionProps = ListProps & JobSection;

/** Jobs grouped by status. */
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
  if (isFarDown && !wasSeen) return <div ref={watch} style={{ blockSize: (jobs.length + 2) * ROW_HEIGHT }} />;
  return <Frame status={status} jobs={shown} order={order} />;
}

/** The queued jobs. Each shows its place in the whole queue, however they are sorted or filtered. */
function Queue({ status, jobs, order, context }: SectionProps) {
  const translator = useTranslator();
  const { t, number } = translator;
  const now = useNow();
  const timeZone = useShopTimeZone();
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
  const headings = useMemo(() => {
    const groups = groupQueue(translator, shown, order.column, context, { now, timeZone });
    return new Map(groups.map((group) => [group.first, <Heading key={group.first} {...group} />]));
  }, [translator, shown, order, context, now, timeZone]);
  const locked = shown.length < queue.length || order.column !== 'place';
  // Null while the rows have drag handles instead of checkboxes.
  const [selection, setSelection] = useState<Selection | null>(null);
  const selected = jobs.filter((job) => selection?.ids.has(job.id));
  const placeCell = ({ id }: Job) => (
    <>
      {selection ? (
        <SelectRow
          label={t('jobs.bulk.select', { job: id })}
          checked={selection.ids.has(id)}
          onToggle={(range) =>
            setSelection(range ? selectRange(selection, id, shown.map(idOf)) : toggleRow(selection, id))
          }
        />
      ) : (
        <DragHandle />
      )}
      <span className="muted">{number(places.get(id) ?? 0)}</span>
    </>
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
    <SortableQueue queue={queue} shown={shown} locked={locked}>
      <Frame
        status={status}
        jobs={shown}
        order={order}
        placeCell={placeCell}
        headings={headings}
        tools={tools}
      >
        {selected.length > 0 && <BulkActions jobs={selected} />}
      </Frame>
    </SortableQueue>
  );
}

function Heading({ title, totals, late }: QueueGroup) {
  return (
    <>
      <strong>{title}</strong> <span className="muted">{totals}</span>{' '}
      {late !== '' && (
        <span className="job-tone" data-tone="trouble">
          {late}
        </span>
      )}
    </>
  );
}

type FrameProps = Pick<JobListProps, 'jobs' | 'order' | 'placeCell' | 'headings'> &
  Readonly<{ status: JobSection['status']; tools?: ReactNode; children?: ReactNode }>;

function Frame({ status, tools, children, ...list }: FrameProps) {
  const { t, number } = useTranslator();
  const name = t(`jobs.sections.${status}.name`);
  return (
    <section aria-label={name}>
      <div className="jobs-heading">
        <h2>
          {t(`jobs.sections.${status}.title`)} <span className="muted">{number(list.jobs.length)}</span>
        </h2>
        {tools}
      </div>
      <JobList label={name} hasEnded={status !== 'ToClear' && !isOpen(status)} {...list} />
      {children}
    </section>
  );
}

type JobListProps = Readonly<{
  label: string;
  /** Current or archived jobs. */
  jobs: readonly Job[];
  /** Whether all the jobs are closed. */
  hasEnded?: boolean;
  actions?: ComponentType<JobProps>;
  /** With an order, the headers sort the jobs screen. */
  order?: JobOrder;
  /** Only for the queue, whose rows can be dragged. */
  placeCell?: (job: Job) => ReactNode;
  headings?: ReadonlyMap<string, ReactNode> | undefined;
}>;

export function JobList({
  label,
  jobs,
  hasEnded = false,
  actions = JobActions,
  order,
  placeCell,
  headings,
}: JobListProps) {
  const translator = useTranslator();
  const { t } = translator;
  // Memoised apart from the place, so that selecting or moving a job re-renders only that cell.
  const others = useMemo(() => jobColumns(translator, hasEnded, actions), [translator, hasEnded, actions]);
  const columns = useMemo((): Column<Job, JobColumn>[] => {
    const place = { id: 'place', label: t('jobs.columns.place'), width: PLACE_WIDTH };
    if (placeCell) return [{ ...place, sortKey: 'place', cell: placeCell }, ...others];
    return [{ ...place, labelStyle: 'hidden', cell: () => null }, ...others];
  }, [t, placeCell, others]);
  return (
    <DataTable
      label={label}
      className="jobs dense"
      subject="job"
      rows={jobs}
      columns={columns}
      getKey={idOf}
      rowLabel={(job) => t('jobs.row', { job: jobView(job).name })}
      rowHeight={ROW_HEIGHT}
      rowComponent={placeCell && SortableRow}
      stackAt={68}
      stackedGrid={STACKED_GRID}
      headings={headings}
      order={order}
      onSort={sortJobsBy}
    />
  );
}

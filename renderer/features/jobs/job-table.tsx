import { memo } from 'react';
import { idOf, VirtualList } from '../../components/virtual-list.tsx';
import type { JobStatus } from '../../../shared/domain/model.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useQueueOrder } from './optimistic-queue.ts';
import type { JobSection } from './selectors.ts';
import { JobRow, QueuedRow } from './job-row.tsx';
import { SortableQueue } from './queue/sortable-queue.tsx';

type JobTableProps = Readonly<{
  sections: readonly JobSection[];
  /** Whether a search hides some jobs. */
  filtered: boolean;
}>;

/**
 * Jobs grouped by status. Column headers are for screen readers only. Roles are explicit because narrow
 * layouts restyle the rows as cards.
 */
export const JobTable = memo(function JobTable({ sections, filtered }: JobTableProps) {
  return (
    <div className="sections">
      {sections.map((section) =>
        section.status === 'Queued' ? (
          <Queue key={section.status} section={section} filtered={filtered} />
        ) : (
          <Section key={section.status} section={section} />
        ),
      )}
    </div>
  );
});

const ROW_HEIGHT = 56;

type SectionProps = Readonly<{ section: JobSection }>;

function Section({ section: { status, jobs } }: SectionProps) {
  return (
    <Frame status={status} length={jobs.length}>
      <VirtualList as="tbody" items={jobs} getKey={idOf} rowHeight={ROW_HEIGHT}>
        {({ id }, position) => <JobRow id={id} {...position} />}
      </VirtualList>
    </Frame>
  );
}

/** The sortable section of queued jobs. */
function Queue({ section: { status, jobs }, filtered }: SectionProps & Readonly<{ filtered: boolean }>) {
  const queue = useQueueOrder(jobs);
  return (
    <SortableQueue queue={queue}>
      <Frame status={status} length={queue.length}>
        <VirtualList as="tbody" items={queue} getKey={idOf} rowHeight={ROW_HEIGHT}>
          {({ id }, position) => <QueuedRow id={id} filtered={filtered} {...position} />}
        </VirtualList>
      </Frame>
    </SortableQueue>
  );
}

type FrameProps = Readonly<{
  status: JobStatus;
  length: number;
  children: React.ReactNode;
}>;

function Frame({ status, length, children }: FrameProps) {
  const { t, number } = useTranslator();
  const name = t(`jobs.sections.${status}.name`);
  return (
    <section className="section" aria-label={name}>
      <h2 className="section-title">
        {t(`jobs.sections.${status}.title`)} <span className="muted">{number(length)}</span>
      </h2>
      <table
        role="table"
        className="jobs"
        aria-label={name}
        aria-rowcount={length + 1}
        data-sorted={status === 'Queued'}
      >
        <JobTableHeader status={status} />
        {children}
      </table>
    </section>
  );
}

export function JobTableHeader({ status }: Readonly<{ status: JobStatus }>) {
  const { t } = useTranslator();
  const place = status === 'Queued' ? (['place'] as const) : [];
  const columns = [
    ...place,
    'job',
    'file',
    status,
    'printer',
    'spool',
    'weight',
    'actions',
    'message',
  ] as const;
  return (
    <thead role="rowgroup" className="sr-only">
      <tr role="row">
        {columns.map((column) => (
          <th key={column} role="columnheader">
            {t(`jobs.columns.${column}`)}
          </th>
        ))}
      </tr>
    </thead>
  );
}

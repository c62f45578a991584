import { memo } from 'react';
import { idOf, VirtualList } from '../../../components/virtual-list.tsx';
import { useNow } from '../../../components/time.tsx';
import type { Job } from '../../../../shared/domain/model.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useQueueOrder } from '../optimistic-queue.ts';
import { type BoardColumn, boardColumns } from '../board-selectors.ts';
import { JobCard, QueuedCard } from './job-card.tsx';
import { SortableQueue } from '../queue/sortable-queue.tsx';

type JobBoardProps = Readonly<{
  /** Jobs that match the search, newest first. */
  jobs: readonly Job[];
  search: string;
}>;

/** Columns for queued, printing and done today. */
export const JobBoard = memo(function JobBoard({ jobs, search }: JobBoardProps) {
  const columns = boardColumns(jobs, useNow());
  return (
    <div className="board">
      <QueueColumn jobs={columns.waiting} search={search} />
      <StaticColumn column="printing" jobs={columns.printing} search={search} />
      <StaticColumn column="doneToday" jobs={columns.doneToday} search={search} />
    </div>
  );
});

const ROW_HEIGHT = 140;

function QueueColumn({ jobs, search }: JobBoardProps) {
  const queue = useQueueOrder(jobs);
  return (
    <SortableQueue queue={queue}>
      <Column column="waiting" length={queue.length} search={search}>
        <VirtualList as="ul" className="board-cards" items={queue} getKey={idOf} rowHeight={ROW_HEIGHT}>
          {({ id }, position) => <QueuedCard id={id} filtered={search.trim() !== ''} {...position} />}
        </VirtualList>
      </Column>
    </SortableQueue>
  );
}

function StaticColumn({
  column,
  jobs,
  search,
}: JobBoardProps & Readonly<{ column: 'printing' | 'doneToday' }>) {
  return (
    <Column column={column} length={jobs.length} search={search}>
      <VirtualList as="ul" className="board-cards" items={jobs} getKey={idOf} rowHeight={ROW_HEIGHT}>
        {({ id }, position) => <JobCard id={id} {...position} />}
      </VirtualList>
    </Column>
  );
}

const EMPTY_KEYS = { waiting: 'noneWaiting', printing: 'nonePrinting', doneToday: 'noneDone' } as const;

type ColumnProps = Readonly<{
  column: BoardColumn;
  length: number;
  search: string;
  children: React.ReactNode;
}>;

function Column({ column, length, search, children }: ColumnProps) {
  const { t, number } = useTranslator();
  const name = t(`jobs.board.${column}`);
  return (
    <section className="board-column" aria-label={name}>
      <h2 className="section-title">
        {name} <span className="muted">{number(length)}</span>
      </h2>
      {length === 0 ? (
        <p className="board-nothing muted">
          {search.trim() === ''
            ? t(`jobs.board.${EMPTY_KEYS[column]}`)
            : t('jobs.board.noneFound', { search })}
        </p>
      ) : (
        children
      )}
    </section>
  );
}

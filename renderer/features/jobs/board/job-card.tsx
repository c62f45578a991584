import { memo, type Ref } from 'react';
import type { Job } from '../../../../shared/domain/model.ts';
import { FileName } from '../../../components/file-name.tsx';
import { InlineNotice } from '../../../components/inline-notice.tsx';
import { SavingIndicator } from '../../../components/saving-indicator.tsx';
import type { RowPosition } from '../../../components/virtual-list.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { formatJobWeight } from '../../../lib/format-job.ts';
import { JobActions } from '../job-actions.tsx';
import { DueDate, JobBadges } from '../job-badges.tsx';
import { JobPrinters, JobSpool, JobTime } from '../job-row.tsx';
import { type SortableJob, useSortableJob } from '../queue/use-sortable-job.tsx';
import { JobThumbnail } from '../../files/thumbnail.tsx';
import { JobFailures, JobPrints } from '../job-prints.tsx';
import { JobWait } from '../../dispatch/reasons.tsx';

/** A job on the board. Subscribes only to its own record. */
export const JobCard = memo(function JobCard({ id, ...position }: Readonly<{ id: string }> & RowPosition) {
  const job = useReplica(({ tables }) => tables.jobs.get(id));
  return job ? <Card job={job} {...position} /> : null;
});

type QueuedCardProps = Readonly<{ id: string; filtered: boolean }>;

/** A draggable card for the queue. */
export const QueuedCard = memo(function QueuedCard({
  id,
  filtered,
  ...position
}: QueuedCardProps & RowPosition) {
  const job = useReplica(({ tables }) => tables.jobs.get(id));
  const sortable = useSortableJob(id, filtered);
  return job ? <Card job={job} sortable={sortable} {...position} /> : null;
});

function Card({ job, sortable, ...position }: Readonly<{ job: Job; sortable?: SortableJob }> & RowPosition) {
  const { t } = useTranslator();
  return (
    // The hook's ref is typed for any element.
    <li
      {...position}
      ref={sortable?.ref as Ref<HTMLLIElement> | undefined}
      style={sortable?.style}
      data-dragged={sortable?.isDragged}
    >
      <article
        className="job-card"
        aria-label={t('jobs.row', { job: job.id })}
        data-state={job.held ? 'held' : job.status.toLowerCase()}
      >
        {sortable?.handle}
        <CardBody job={job} />
      </article>
    </li>
  );
}

/** Memoised so that dragging does not re-render it. */
const CardBody = memo(function CardBody({ job }: Readonly<{ job: Job }>) {
  const translator = useTranslator();
  return (
    <div className="job-card-facts">
      <p className="job-card-head">
        <span className="id">{job.id}</span>
        <SavingIndicator subject="job" id={job.id} />
        <span className="muted job-card-when">
          <JobTime job={job} />
        </span>
      </p>
      <p className="file" title={job.file}>
        <JobThumbnail job={job} />
        <FileName file={job.file} />
      </p>
      {job.note !== '' && <p className="muted job-card-note">{job.note}</p>}
      <JobBadges job={job} />
      <JobPrints job={job} />
      <DueDate job={job} />
      <p className="job-card-place">
        <span className="job-card-printer">
          <JobPrinters job={job} />
        </span>
        <JobSpool job={job} />
      </p>
      <div className="job-card-foot">
        <span className="job-weight">{formatJobWeight(translator, job)}</span>
        <JobActions job={job} />
      </div>
      <JobWait job={job.id} />
      <JobFailures job={job} />
      <InlineNotice scope={`job:${job.id}`} />
    </div>
  );
});

import { memo, type Ref } from 'react';
import type { Job } from '../../../shared/domain/model.ts';
import { FileName } from '../../parts/file-name.tsx';
import { NoticeLine } from '../../parts/notice-line.tsx';
import { Saving } from '../../parts/saving.tsx';
import type { RowPosition } from '../../parts/virtual-list.tsx';
import { useWords } from '../../store/language.ts';
import { useReplica } from '../../store/replica.ts';
import { weightWords } from '../../view/job-words.ts';
import { JobActions } from './job-actions.tsx';
import { Due, JobMarks } from './job-marks.tsx';
import { JobPrinters, JobSpool, When } from './job-row.tsx';
import { type Sorted, useSorted } from './use-sorted.tsx';

/** A job on the board. Subscribes only to its own record. */
export const JobCard = memo(function JobCard({ id, ...position }: Readonly<{ id: string }> & RowPosition) {
  const job = useReplica(({ tables }) => tables.jobs.get(id));
  return job ? <Card job={job} {...position} /> : null;
});

type QueuedCardProps = Readonly<{ id: string; parted: boolean }>;

/** A draggable card for the queue. */
export const QueuedCard = memo(function QueuedCard({
  id,
  parted,
  ...position
}: QueuedCardProps & RowPosition) {
  const job = useReplica(({ tables }) => tables.jobs.get(id));
  const sorted = useSorted(id, parted);
  return job ? <Card job={job} sorted={sorted} {...position} /> : null;
});

function Card({ job, sorted, ...position }: Readonly<{ job: Job; sorted?: Sorted }> & RowPosition) {
  const { t } = useWords();
  return (
    // The hook's ref is typed for any element.
    <li
      {...position}
      ref={sorted?.ref as Ref<HTMLLIElement> | undefined}
      style={sorted?.style}
      data-dragged={sorted?.isDragged}
    >
      <article
        className="job-card"
        aria-label={t('jobs.row', { job: job.id })}
        data-state={job.held ? 'held' : job.status.toLowerCase()}
      >
        {sorted?.handle}
        <CardFacts job={job} />
      </article>
    </li>
  );
}

/** Memoised so that dragging does not re-render it. */
const CardFacts = memo(function CardFacts({ job }: Readonly<{ job: Job }>) {
  const words = useWords();
  return (
    <div className="job-card-facts">
      <p className="job-card-head">
        <span className="id">{job.id}</span>
        <Saving subject="job" id={job.id} />
        <span className="muted job-card-when">
          <When job={job} />
        </span>
      </p>
      <p className="file" title={job.file}>
        <FileName file={job.file} />
      </p>
      {job.note !== '' && <p className="muted job-card-note">{job.note}</p>}
      <JobMarks job={job} />
      <Due job={job} />
      <p className="job-card-place">
        <span className="job-card-printer">
          <JobPrinters job={job} />
        </span>
        <JobSpool job={job} />
      </p>
      <div className="job-card-foot">
        <span className="job-weight">{weightWords(words, job)}</span>
        <JobActions job={job} />
      </div>
      <NoticeLine scope={`job:${job.id}`} />
    </div>
  );
});

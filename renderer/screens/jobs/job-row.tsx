import { type ComponentType, memo, type Ref } from 'react';
import { Trans } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { asksWords } from '../../../shared/contract/words.ts';
import type { Job } from '../../../shared/domain/model.ts';
import { FileName } from '../../parts/file-name.tsx';
import { NoticeLine } from '../../parts/notice-line.tsx';
import { Saving } from '../../parts/saving.tsx';
import { SpoolLine } from '../../parts/spool-line.tsx';
import { StateWord } from '../../parts/state-word.tsx';
import { Moment, Since } from '../../parts/time.tsx';
import type { RowPosition } from '../../parts/virtual-list.tsx';
import { useWords } from '../../store/language.ts';
import { useReplica } from '../../store/replica.ts';
import { weightWords } from '../../view/job-words.ts';
import { isOpen, printerWords, spoolsPrinting } from '../../view/jobs.ts';
import { JobActions } from './job-actions.tsx';
import { Due, JobMarks } from './job-marks.tsx';
import { type Sorted, useSorted } from './use-sorted.tsx';

/** A job in the table. Subscribes only to its own record. */
export const JobRow = memo(function JobRow({ id, ...position }: Readonly<{ id: string }> & RowPosition) {
  const job = useReplica(({ tables }) => tables.jobs.get(id));
  return job ? <JobLine job={job} actions={JobActions} {...position} /> : null;
});

type QueuedRowProps = Readonly<{ id: string; parted: boolean }>;

/** A draggable row for the queue. */
export const QueuedRow = memo(function QueuedRow({ id, parted, ...position }: QueuedRowProps & RowPosition) {
  const job = useReplica(({ tables }) => tables.jobs.get(id));
  const sorted = useSorted(id, parted);
  return job ? <JobLine job={job} actions={JobActions} sorted={sorted} {...position} /> : null;
});

type Actions = ComponentType<Readonly<{ job: Job }>>;
type JobLineProps = Readonly<{ job: Job; actions: Actions; sorted?: Sorted }>;

/** Row markup shared by current and archived jobs. */
export function JobLine({ job, actions, sorted, ...position }: JobLineProps & RowPosition) {
  const { t } = useWords();
  return (
    <tr
      {...position}
      // The hook's ref is typed for any element.
      ref={sorted?.ref as Ref<HTMLTableRowElement> | undefined}
      style={sorted?.style}
      role="row"
      aria-label={t('jobs.row', { job: job.id })}
      data-state={job.held ? 'held' : job.status.toLowerCase()}
      data-dragged={sorted?.isDragged}
    >
      {sorted && (
        <td role="cell" className="job-place">
          {sorted.handle}
        </td>
      )}
      <Cells job={job} actions={actions} />
    </tr>
  );
}

/** Memoised so that dragging does not re-render it. */
const Cells = memo(function Cells({ job, actions: Actions }: Readonly<{ job: Job; actions: Actions }>) {
  const words = useWords();
  const { id, file, note } = job;
  return (
    <>
      <th role="rowheader" scope="row" className="job-id">
        <span className="id" title={id}>
          {id}
        </span>
      </th>
      <td role="cell" className="job-file">
        <div className="job-name">
          <span className="file" title={file}>
            <FileName file={file} />
          </span>
          {note !== '' && (
            <span className="muted job-note" title={note}>
              {note}
            </span>
          )}
          <Saving subject="job" id={id} />
        </div>
        <JobMarks job={job} />
      </td>
      <td role="cell" className="job-state">
        <span className="job-when">
          <StateWord state={job.status} /> <When job={job} />
        </span>
        <Due job={job} />
      </td>
      <td role="cell" className="job-printer">
        <JobPrinters job={job} />
      </td>
      <td role="cell" className="job-spool">
        <JobSpool job={job} />
      </td>
      <td role="cell" className="job-weight end">
        {weightWords(words, job)}
      </td>
      <td role="cell" className="row-actions">
        <Actions job={job} />
      </td>
      <td role="cell" className="row-notice">
        <NoticeLine scope={`job:${id}`} />
      </td>
    </>
  );
});

/** The spools used, else the assigned spool, else the required material. */
export function JobSpool({ job }: Readonly<{ job: Job }>) {
  const printed = useReplica(useShallow(({ tables }) => spoolsPrinting(tables, job)));
  const spools = printed.length === 0 && job.spool !== null ? [job.spool] : printed;
  if (spools.length === 0) return <span className="truncate">{asksWords(job)}</span>;
  return (
    <span className="job-spools">
      {spools.map((id) => (
        <SpoolLine key={id} id={id} />
      ))}
    </span>
  );
}

/** The assigned printer, or the printers used. */
export function JobPrinters({ job }: Readonly<{ job: Job }>) {
  const { t } = useWords();
  const printers = useReplica(({ tables }) => printerWords(tables, job));
  return printers === '' ? (
    <span className="muted">{isOpen(job.status) || job.print === null ? t('jobs.anyPrinter') : '–'}</span>
  ) : (
    <span title={printers}>{printers}</span>
  );
}

/** Elapsed time for a running job; otherwise its completion or creation time. */
export function When({ job }: Readonly<{ job: Job }>) {
  const { t } = useWords();
  const startedAt = useReplica(({ tables }) => tables.prints.get(job.print ?? '')?.startedAt);
  if (job.status === 'Running' && startedAt !== undefined)
    return (
      <span className="muted">
        <Trans t={t} i18nKey="printers.elapsed" components={{ since: <Since at={startedAt} /> }} />
      </span>
    );
  return <Moment at={job.completedAt ?? job.createdAt} />;
}

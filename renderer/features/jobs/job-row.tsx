import { Box } from 'lucide-react';
import { type ComponentType, memo, type ReactNode, type Ref } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { waitingCopies } from '#shared/domain/jobs/schema.ts';
import type { Job } from '#shared/domain/model.ts';
import { MiddleCut } from '../../components/middle-cut.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { SavingIndicator } from '../../components/saving-indicator.tsx';
import { StatusBadge } from '../../components/status-badge.tsx';
import { Deadline } from '../../components/time.tsx';
import type { RowPosition } from '../../components/virtual-list.tsx';
import { formatJobWeight, formatPriority } from '../../lib/format-job.ts';
import { routeHref } from '../../shell/route.ts';
import { liveStateOf } from '../../store/live/live-state.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { Thumbnail } from '../files/thumbnail.tsx';
import { formatOwner } from '../orders/job-owner.tsx';
import { reportedProgressOf } from '../printers/progress-selectors.ts';
import { useSubmitter } from './approval.tsx';
import { JobActions } from './job-actions.tsx';
import { JobFinish, JobLateness } from './job-times.tsx';
import { partsOf, printTimeOf } from './list-selectors.ts';
import { MaterialChips } from './material-chips.tsx';
import { type SortableJob, useSortableJob } from './queue/use-sortable-job.tsx';
import { isOpen, materialsPrinting, printersOf } from './selectors.ts';
import { useWaiting } from './use-waiting.ts';

/** The height of a job's row, in pixels. */
export const JOB_ROW_HEIGHT = 42;

type JobProps = Readonly<{ job: Job }>;

type QueuedRowProps = JobProps & Readonly<{ place: number; locked: boolean; checkbox?: ReactNode }>;

/** A draggable row for the queue. A `checkbox` takes the place of its drag handle. */
export const QueuedRow = memo(function QueuedRow({ locked, ...row }: QueuedRowProps & RowPosition) {
  return <Row actions={JobActions} sortable={useSortableJob(row.job.id, locked)} {...row} />;
});

type RowProps = JobProps &
  Readonly<{
    actions: ComponentType<JobProps>;
    sortable?: SortableJob;
    place?: number;
    checkbox?: ReactNode;
  }>;

function Row({ job, actions, sortable, place, checkbox, ...position }: RowProps & RowPosition) {
  const { t, number } = useTranslator();
  return (
    <tr
      {...position}
      // The hook's ref is typed for any element.
      ref={sortable?.ref as Ref<HTMLTableRowElement> | undefined}
      style={sortable?.style}
      role="row"
      aria-label={t('jobs.row', { job: job.file })}
      data-dragged={sortable?.isDragged}
    >
      <td role="cell" className="job-place">
        {checkbox ? <label className="list-check">{checkbox}</label> : sortable?.handle}
        {place !== undefined && <span className="muted numeric">{number(place)}</span>}
      </td>
      <Cells job={job} actions={actions} />
    </tr>
  );
}

/** A current or archived job. */
export const JobRow = memo(Row);

/** Memoised so that dragging does not re-render it. */
const Cells = memo(function Cells({ job, actions: Actions }: Pick<RowProps, 'job' | 'actions'>) {
  const translator = useTranslator();
  const { t, number, printTime } = translator;
  const { id, failed, rejectedParts, dueAt } = job;
  const time = printTimeOf(job);
  return (
    <>
      <th role="rowheader" scope="row" className="job-name">
        <JobPicture job={job} />
        <div>
          <a href={routeHref('jobs', id)}>
            <MiddleCut text={job.file} />
          </a>
          <Byline job={job} />
        </div>
      </th>
      <td role="cell" className="job-parts">
        <p>
          {t('jobs.copies', {
            done: number(job.goodParts),
            copies: number(partsOf(job)),
          })}
        </p>
        <p className="job-detail">
          {/* A rejected plate also counts as a failed print. */}
          {rejectedParts > 0
            ? t('parts.rejected', { parts: number(rejectedParts) })
            : failed > 0 && t('jobs.failed', { failed: number(failed) })}
        </p>
      </td>
      <td role="cell" className="job-filament">
        <JobMaterials job={job} />
        <p className="job-detail">{formatJobWeight(translator, job)}</p>
      </td>
      <td role="cell" className="job-time">
        {time !== null && printTime(time)}
      </td>
      <td
        role="cell"
        className="job-finish"
        data-label={t(`jobs.columns.${isOpen(job.status) ? 'finish' : 'ended'}`)}
      >
        <JobFinish job={job} />
      </td>
      <td role="cell" className="job-due" data-label={t('jobs.columns.due')}>
        <p>{dueAt !== null && <Deadline at={dueAt} short />}</p>
        <JobLateness job={job} />
      </td>
      <td role="cell" className="job-status">
        <div>{job.status === 'Queued' ? <WaitingStatus job={job} /> : <PrintStatus job={job} />}</div>
        <Actions job={job} />
      </td>
      <td role="cell" className="row-notice">
        <InlineNotice scope={`job:${id}`} />
      </td>
    </>
  );
});

/** The slicer's picture, or an icon for a job without a library file. */
export function JobPicture({
  job: { fileId, plateIndex },
}: Readonly<{ job: Pick<Job, 'fileId' | 'plateIndex'> }>) {
  const file = useReplica(({ tables }) => tables.files.get(fileId ?? ''));
  if (file) return <Thumbnail file={file} plateIndex={plateIndex} />;
  return (
    <span className="thumbnail" aria-hidden>
      <Box strokeWidth={1.25} />
    </span>
  );
}

function Byline({ job }: JobProps) {
  const translator = useTranslator();
  const name = useSubmitter(job);
  const submitter = job.approval !== null && name && translator.t('account.approval.submittedBy', { name });
  const texts = [formatOwner(translator, job), submitter, job.note].filter(Boolean);
  return (
    <p className="job-detail job-byline" title={texts.join(' · ')}>
      <SavingIndicator subject="job" id={job.id} />
      {job.priority !== 0 && isOpen(job.status) && (
        <span data-raised={job.priority > 0}>{formatPriority(translator, job.priority)}</span>
      )}
      {texts.map((text, n) => (
        <span key={n}>{text}</span>
      ))}
    </p>
  );
}

/** The filaments of the job's latest print, or else those that the job asks for. */
export function JobMaterials({ job }: JobProps) {
  const [printed] = useReplica(useShallow(({ tables }) => materialsPrinting(tables, job)));
  return (
    <MaterialChips materials={printed?.every(({ spool }) => spool !== '') ? printed : job.materials} named />
  );
}

function WaitingStatus({ job }: JobProps) {
  const { text, detail, tone } = useWaiting(job);
  return (
    <>
      <p className="job-tone" data-tone={tone} data-wraps={detail === ''} title={text}>
        {text}
      </p>
      <p className="job-detail" title={detail}>
        {detail}
      </p>
    </>
  );
}

/** The state of a running or closed job, and its printers. */
function PrintStatus({ job }: JobProps) {
  const { t, printerName, number } = useTranslator();
  const printers = useReplica(useShallow(({ tables }) => printersOf(tables, job)));
  const isRunning = job.status === 'Running';
  const only = isRunning && printers.length === 1 ? (printers[0] ?? '') : '';
  const live = useLivePrinter(only, (one) => ({
    state: liveStateOf(one),
    percent: reportedProgressOf(one)?.percent ?? null,
  }));
  const where = job.declineReason || printers.map(printerName).join(', ');
  return (
    <>
      <p>
        <StatusBadge state={live?.state ?? job.status}>
          {job.approval === 'declined' ? t('account.approval.declined') : undefined}
        </StatusBadge>{' '}
        {live && live.percent !== null && t('live.percent', { percent: number(live.percent) })}
      </p>
      <p className="job-detail" title={where}>
        {where}
        {isRunning && waitingCopies(job) > 0 && <Obstruction job={job} />}
      </p>
    </>
  );
}

/** What keeps a running job's other copies from printing, if it needs a person. */
function Obstruction({ job }: JobProps) {
  const { text, tone } = useWaiting(job);
  if (tone !== 'trouble' && !job.held) return null;
  return (
    <span className="job-tone" data-tone={tone} title={text}>
      {' · '}
      {text}
    </span>
  );
}

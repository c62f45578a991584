import { type ComponentType, memo, type ReactNode, type Ref } from 'react';
import { Trans } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import type { Job } from '../../../shared/domain/model.ts';
import { FileName } from '../../components/file-name.tsx';
import { InlineNotice } from '../../components/inline-notice.tsx';
import { SavingIndicator } from '../../components/saving-indicator.tsx';
import { MaterialChips } from './material-chips.tsx';
import { StatusBadge } from '../../components/status-badge.tsx';
import { Timestamp, Elapsed } from '../../components/time.tsx';
import type { RowPosition } from '../../components/virtual-list.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { formatJobWeight } from '../../lib/format-job.ts';
import { isOpen, formatJobPrinters, materialsPrinting } from './selectors.ts';
import { JobActions } from './job-actions.tsx';
import { AnyColourButton, ColourNote } from './job-colour.tsx';
import { DueDate, JobBadges } from './job-badges.tsx';
import { type SortableJob, useSortableJob } from './queue/use-sortable-job.tsx';
import { JobThumbnail } from '../files/thumbnail.tsx';
import { JobFailures, JobPrints } from './job-prints.tsx';
import { JobWait } from '../dispatch/reasons.tsx';
import { routeHref } from '../../shell/route.ts';

/** A job in the table. Subscribes only to its own record. */
export const JobRow = memo(function JobRow({ id, ...position }: Readonly<{ id: string }> & RowPosition) {
  const job = useReplica(({ tables }) => tables.jobs.get(id));
  return job ? <JobRowView job={job} actions={JobActions} {...position} /> : null;
});

type QueuedRowProps = Readonly<{ id: string; filtered: boolean; checkbox?: ReactNode }>;

/** A draggable row for the queue. A `checkbox` takes the place of its drag handle. */
export const QueuedRow = memo(function QueuedRow({
  id,
  filtered,
  checkbox,
  ...position
}: QueuedRowProps & RowPosition) {
  const job = useReplica(({ tables }) => tables.jobs.get(id));
  const sortable = useSortableJob(id, filtered);
  return job ? (
    <JobRowView job={job} actions={JobActions} sortable={sortable} checkbox={checkbox} {...position} />
  ) : null;
});

type Actions = ComponentType<Readonly<{ job: Job }>>;
type JobRowViewProps = Readonly<{ job: Job; actions: Actions; sortable?: SortableJob; checkbox?: ReactNode }>;

/** Row markup shared by current and archived jobs. */
export function JobRowView({ job, actions, sortable, checkbox, ...position }: JobRowViewProps & RowPosition) {
  const { t } = useTranslator();
  return (
    <tr
      {...position}
      // The hook's ref is typed for any element.
      ref={sortable?.ref as Ref<HTMLTableRowElement> | undefined}
      style={sortable?.style}
      role="row"
      aria-label={t('jobs.row', { job: job.id })}
      data-state={job.held ? 'held' : job.status.toLowerCase()}
      data-dragged={sortable?.isDragged}
    >
      {sortable && (
        <td role="cell" className="job-place">
          {checkbox ? <label className="list-check">{checkbox}</label> : sortable.handle}
        </td>
      )}
      <Cells job={job} actions={actions} />
    </tr>
  );
}

/** Memoised so that dragging does not re-render it. */
const Cells = memo(function Cells({ job, actions: Actions }: Readonly<{ job: Job; actions: Actions }>) {
  const translator = useTranslator();
  const { id, file, note } = job;
  const hasPage = useReplica(({ tables }) => tables.jobs.has(id));
  return (
    <>
      <th role="rowheader" scope="row" className="job-id">
        <span className="id" title={id}>
          {hasPage ? <a href={routeHref('jobs', id)}>{id}</a> : id}
        </span>
      </th>
      <td role="cell" className="job-file">
        <JobThumbnail job={job} />
        <div className="job-name">
          <span className="file" title={file}>
            <FileName file={file} />
          </span>
          {note !== '' && (
            <span className="muted job-note" title={note}>
              {note}
            </span>
          )}
          <SavingIndicator subject="job" id={id} />
        </div>
        <JobBadges job={job} />
      </td>
      <td role="cell" className="job-state">
        <JobPrints job={job}>
          <span className="job-when">
            <StatusBadge state={job.status} /> <JobTime job={job} />
          </span>
        </JobPrints>
        <DueDate job={job} />
      </td>
      <td role="cell" className="job-printer">
        <JobPrinters job={job} />
      </td>
      <td role="cell" className="job-spool">
        <JobSpool job={job} />
        <AnyColourButton job={job} />
      </td>
      <td role="cell" className="job-weight end">
        {formatJobWeight(translator, job)}
      </td>
      <td role="cell" className="row-actions">
        <Actions job={job} />
      </td>
      <td role="cell" className="row-notice">
        <JobWait job={job.id} />
        <JobFailures job={job} />
        <InlineNotice scope={`job:${id}`} />
      </td>
    </>
  );
});

/** The spools used, else the materials that the job asks for. */
export function JobSpool({ job }: Readonly<{ job: Job }>) {
  const printed = useReplica(useShallow(({ tables }) => materialsPrinting(tables, job)));
  return (
    <span className="job-spools">
      {(printed.length > 0 ? printed : [job.materials]).map((materials, position) => (
        <MaterialChips key={position} materials={materials} />
      ))}
      <ColourNote job={job} />
    </span>
  );
}

/** The assigned printer, or the printers used. */
export function JobPrinters({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const printers = useReplica(({ tables }) => formatJobPrinters(tables, job));
  return printers === '' ? (
    <span className="muted">{isOpen(job.status) || job.print === null ? t('jobs.anyPrinter') : '–'}</span>
  ) : (
    <span title={printers}>{printers}</span>
  );
}

/** Elapsed time for a running job; otherwise its completion or creation time. */
export function JobTime({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const startedAt = useReplica(({ tables }) => tables.prints.get(job.print ?? '')?.startedAt);
  if (job.status === 'Running' && startedAt !== undefined)
    return (
      <span className="muted">
        <Trans t={t} i18nKey="printers.elapsed" components={{ since: <Elapsed at={startedAt} /> }} />
      </span>
    );
  return <Timestamp at={job.completedAt ?? job.createdAt} />;
}

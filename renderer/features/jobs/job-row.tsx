/** The cells of a job's row. */
import type { ComponentType } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { waitingCopies } from '#shared/domain/jobs/schema.ts';
import type { Job } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { Column } from '../../components/data-table.tsx';
import { FileName } from '../../components/file-name.tsx';
import { SavingIndicator } from '../../components/saving-indicator.tsx';
import { StatusBadge } from '../../components/status-badge.tsx';
import { Deadline } from '../../components/time.tsx';
import { WholeNames } from '../../components/whole-names.tsx';
import { formatPriority, formatSpares } from '../../lib/format-job.ts';
import { ifShort } from '../../lib/if-short.ts';
import { routeHref } from '../../shell/route.ts';
import { liveStateOf } from '../../store/live/live-state.ts';
import { jobView } from '../../store/replica/names.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useTotals } from '../dispatch/plan-store.ts';
import { JobThumbnail } from '../files/thumbnail.tsx';
import { formatBuyersText } from '../orders/format-order.ts';
import { useOwner } from '../orders/job-owner.tsx';
import { useLineOfJob } from '../orders/line-values.tsx';
import { reportedProgressOf } from '../printers/progress-selectors.ts';
import { useSubmitter } from './approval.tsx';
import { closedLabel } from './closed-label.ts';
import { JobFinish, JobLateness } from './job-times.tsx';
import { type JobColumn, partsOf } from './list-selectors.ts';
import { MaterialChips } from './material-chips.tsx';
import { isOpen, materialsPrinting, printersOf, printedParts } from './selectors.ts';
import { useWaiting } from './use-waiting.ts';

/** The job's page has longer ones. */
const MAX_NOTE = 24;
const MAX_DETAIL = 48;

export type JobProps = Readonly<{ job: Job }>;

/**
 * The columns that follow a job's place in the queue.
 * @param hasEnded whether the table lists closed jobs, which have an end instead of an expected finish
 */
export function jobColumns(
  { t }: Translator,
  hasEnded: boolean,
  Actions: ComponentType<JobProps>,
): Column<Job, JobColumn>[] {
  const header = (id: Exclude<JobColumn, 'customer'>) => ({
    id,
    sortKey: id,
    label: t(`jobs.columns.${id}`),
  });
  const finishLabel = (ended: boolean) => t(ended ? 'jobs.columns.ended' : 'jobs.columns.finish');
  return [
    {
      ...header('name'),
      width: '4.6fr',
      isRowHeader: true,
      cell: (job) => (
        <>
          <JobThumbnail job={job} />
          <div>
            <a href={routeHref('jobs', job.id)}>
              <FileName file={jobView(job).name} />
            </a>
            <Byline job={job} />
          </div>
        </>
      ),
    },
    { ...header('parts'), width: '4.8rem', cell: (job) => <Parts job={job} /> },
    { ...header('filament'), width: '2.3fr', cell: (job) => <JobMaterials job={job} /> },
    {
      ...header('time'),
      width: '6.2rem',
      cell: (job) => (
        <>
          <PrintTime job={job} />
          <p className="job-detail">
            <JobWeight job={job} />
          </p>
        </>
      ),
    },
    {
      ...header('finish'),
      label: finishLabel(hasEnded),
      width: '6rem',
      // An order or a file lists open and closed jobs together, so each cell has its own label.
      cell: (job) => (
        <p data-label={finishLabel(!isOpen(job.status))}>
          <JobFinish job={job} />
        </p>
      ),
    },
    {
      ...header('due'),
      width: '6.8rem',
      labelStyle: 'repeated',
      cell: (job) => (
        <>
          {job.dueAt !== null && (
            <p>
              <Deadline at={job.dueAt} short />
            </p>
          )}
          <JobLateness job={job} />
        </>
      ),
    },
    {
      ...header('status'),
      width: 'minmax(18.5rem, 4fr)',
      cell: (job) => (
        <>
          <div>{job.status === 'Queued' ? <WaitingStatus job={job} /> : <PrintStatus job={job} />}</div>
          <Actions job={job} />
        </>
      ),
    },
  ];
}

function Parts({ job }: JobProps) {
  const translator = useTranslator();
  const { t, number } = translator;
  const { rejectedParts, failed } = job;
  const good = useReplica(({ tables }) => printedParts(job, tables.prints));
  const wanted = partsOf(job);
  return (
    <>
      <p>
        {formatSpares(translator, good, wanted) ??
          t('jobs.copies', { done: number(good), copies: number(wanted) })}
      </p>
      <p className="job-detail">
        {/* A rejected plate also counts as a failed print. */}
        {rejectedParts > 0
          ? t('parts.rejected', { parts: number(rejectedParts) })
          : failed > 0 && t('jobs.failed', { failed: number(failed) })}
      </p>
    </>
  );
}

export function JobWeight({ job }: JobProps) {
  const { roundedWeight } = useTranslator();
  const totals = useTotals(job);
  return totals && totals.plates > 0 && roundedWeight(totals.weightMg);
}

function PrintTime({ job }: JobProps) {
  const { printTime } = useTranslator();
  const ms = useTotals(job)?.ms ?? null;
  return ms !== null && ms > 0 && printTime(ms);
}

function Byline({ job }: JobProps) {
  const translator = useTranslator();
  const name = useSubmitter(job);
  const submitter = job.approval !== null && name && translator.t('account.approval.submittedBy', { name });
  const line = useLineOfJob(job.id);
  const typed = line && ifShort(formatBuyersText(line), MAX_NOTE);
  const quoted = typed && translator.t('optionScreens.quoted', { value: typed });
  const owner = useOwner(job);
  const texts = [quoted, owner, submitter, ifShort(job.note, MAX_NOTE)].filter(Boolean);
  return (
    <p className="job-detail job-byline">
      <SavingIndicator subject="job" id={job.id} />
      {job.priority !== 0 && isOpen(job.status) && (
        <span data-raised={job.priority > 0}>{formatPriority(translator, job.priority)}</span>
      )}
      {texts.map((text, n) => (
        <span key={n}>
          <WholeNames text={text || ''} />
        </span>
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
      <p className="job-tone" data-tone={tone}>
        <WholeNames text={text} />
      </p>
      <p className="job-detail">{ifShort(detail, MAX_DETAIL)}</p>
    </>
  );
}

/** The state of a running or closed job, and its printers. */
function PrintStatus({ job }: JobProps) {
  const translator = useTranslator();
  const { t, printerName, number } = translator;
  const printers = useReplica(useShallow(({ tables }) => printersOf(tables, job)));
  const isRunning = job.status === 'Running';
  const only = isRunning && printers.length === 1 ? (printers[0] ?? '') : '';
  const live = useLivePrinter(only, (printer) => ({
    state: liveStateOf(printer),
    percent: reportedProgressOf(printer)?.percent ?? null,
  }));
  const where = job.declineReason || printers.map(printerName).join(', ');
  return (
    <>
      <p>
        <StatusBadge state={live?.state ?? job.status}>{closedLabel(translator, job)}</StatusBadge>{' '}
        {live && live.percent !== null && t('live.percent', { percent: number(live.percent) })}
      </p>
      <p className="job-detail">
        <WholeNames text={where} />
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
    <span className="job-tone" data-tone={tone}>
      {' · '}
      {text}
    </span>
  );
}

import { ArrowLeft, SearchX } from 'lucide-react';
import { formatFix } from '#shared/contract/blocker-messages.ts';
import { formatWait } from '#shared/dispatch/messages.ts';
import { isCovered, waitingCopies } from '#shared/domain/jobs/schema.ts';
import { jobPlatesOf } from '#shared/domain/jobs/plates.ts';
import { findPart } from '#shared/domain/parts/plates.ts';
import type { Job } from '#shared/domain/model.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { EmptyState } from '../../../components/empty-state.tsx';
import { Fact } from '../../../components/fact.tsx';
import { FileName } from '../../../components/file-name.tsx';
import { InlineNotice } from '../../../components/inline-notice.tsx';
import { StatusBadge } from '../../../components/status-badge.tsx';
import { Deadline, Timestamp, useNow } from '../../../components/time.tsx';
import { formatJobProgress, formatPriority, formatRunOut } from '../../../lib/format-job.ts';
import { routeHref } from '../../../shell/route.ts';
import { useLiveOrArchived } from '../../../store/archive/use-archive.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useRecord, useReplica, useTable } from '../../../store/replica/replica-store.ts';
import { useOutlook, useAgenda, useTotals } from '../../dispatch/plan-store.ts';
import { jobView } from '../../../store/replica/names.ts';
import { bedSurfaceOf } from '#shared/domain/machines/bed-surfaces.ts';
import { partHref, useLibrary } from '../../files/parts.ts';
import { JobThumbnail } from '../../files/thumbnail.tsx';
import { PastPrint } from '../../history/past-print.tsx';
import { PrintList } from '../../history/print-list.tsx';
import { endedPrints } from '../../history/selectors.ts';
import { OwnerFact } from '../../orders/job-owner.tsx';
import { useSubmitter } from '../approval.tsx';
import { FinishedJobActions } from '../archive/archive-section.tsx';
import { closedLabel } from '../closed-label.ts';
import { JobActions } from '../job-actions.tsx';
import { ColourNote } from '../job-colour.tsx';
import { JobFixes } from '../job-fixes.tsx';
import { JobMaterials, JobWeight } from '../job-row.tsx';
import { coveringPrint } from '../job-status.ts';
import { JobFinish, JobLateness } from '../job-times.tsx';
import { partsOf } from '../list-selectors.ts';
import { bestStart } from '../queue-selectors.ts';
import { useQueue } from '../queue-store.ts';
import { isOpen, printedParts, queuedJobs } from '../selectors.ts';
import { useWaiting } from '../use-waiting.ts';
import { JobCost } from './job-cost.tsx';
import { JobFailures, RunningPrints } from './job-prints.tsx';

type JobProps = Readonly<{ job: Job }>;

/** Everything about one job, which may be archived. */
export function JobPage({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  const current = useRecord('jobs', id);
  const job = useLiveOrArchived('jobs', id);
  return (
    <div className="job-page">
      <a className="back" href={routeHref('jobs')}>
        <ArrowLeft size={15} />
        {t('jobs.page.back')}
      </a>
      {(job === null || job === 'failed') && (
        <EmptyState level={1} icon={<SearchX size={32} />} title={t('jobs.row', { job: id })}>
          {t(job === null ? 'jobs.page.missing' : 'components.unreachable')}
        </EmptyState>
      )}
      {job && job !== 'failed' && (
        <>
          <header className="screen-head">
            <div className="screen-title">
              <h1 tabIndex={-1} className="file">
                <FileName file={jobView(job).name} />
              </h1>
            </div>
            {current ? <JobActions job={job} isOnPage /> : <FinishedJobActions job={job} />}
          </header>
          <InlineNotice scope={`job:${id}`} />
          <Overview job={job} />
          <div className="job-columns">
            <Details job={job} />
            <JobCost job={job} />
          </div>
          <Prints job={job} isArchived={current === undefined} />
        </>
      )}
    </div>
  );
}

function Overview({ job }: JobProps) {
  const translator = useTranslator();
  const { t, printTime } = translator;
  const done = useReplica(({ tables }) => printedParts(job, tables.prints));
  const wanted = partsOf(job);
  const progress = formatJobProgress(translator, { ...job, parts: wanted, goodParts: done });
  const time = useTotals(job)?.ms ?? null;
  const open = isOpen(job.status);
  return (
    <section className="card job-overview" aria-label={t('jobs.columns.status')}>
      <JobThumbnail job={job} />
      <div>
        <p className="job-progress">
          <StatusBadge state={job.status}>{closedLabel(translator, job)}</StatusBadge>
          {job.declineReason || progress}
        </p>
        <div
          role="progressbar"
          className="progress-bar"
          aria-label={t('jobs.columns.parts')}
          aria-valuenow={Math.min(done, wanted)}
          aria-valuemax={wanted}
        >
          <span style={{ inlineSize: `${Math.min(100, (100 * done) / wanted)}%` }} />
        </div>
        <dl className="job-figures">
          <Fact name={t(open ? 'jobs.page.expected' : 'jobs.columns.ended')}>
            <JobFinish job={job} />
          </Fact>
          <Fact name={t('jobs.columns.due')}>
            {job.dueAt === null ? null : (
              <>
                <Deadline at={job.dueAt} /> <JobLateness job={job} />
              </>
            )}
          </Fact>
          <Fact name={t('jobs.columns.time')}>
            {time === null ? t('jobs.finishAt.unknown') : time > 0 ? printTime(time) : null}
          </Fact>
          <OwnerFact job={job} />
        </dl>
        {open && waitingCopies(job) > 0 && <Waits job={job} />}
        {open && job.running === 0 && isCovered(job) && <Covered job={job} />}
        <JobFailures job={job} />
      </div>
    </section>
  );
}

/** The plate that makes the rest of the job's parts. */
function Covered({ job }: JobProps) {
  const { t } = useTranslator();
  const { text, tone } = useWaiting(job);
  const other = useReplica(({ tables }) => tables.jobs.get(coveringPrint(tables, job)?.job));
  return (
    <div className="job-waits" data-tone={tone}>
      <p className="job-tone" data-tone={tone}>
        {text}
      </p>
      {other && other.id !== job.id && (
        <p>
          <a href={routeHref('jobs', other.id)}>
            {other.order === null
              ? t('jobs.page.stockPlate')
              : t('jobs.page.orderPlate', { name: other.customer })}
          </a>
        </p>
      )}
    </div>
  );
}

/** Why the job's next copy has not started, and what would change that. */
function Waits({ job }: JobProps) {
  const translator = useTranslator();
  const { t, upcoming } = translator;
  const now = useNow();
  const { text, detail, tone } = useWaiting(job);
  const { obstacle, next } = useOutlook(job.id) ?? {};
  const blockers = obstacle?.code === 'blocked' && !job.held ? obstacle.blockers : [];
  const dispatch = useAgenda((plan) => {
    const wait = plan.jobs.get(job.id);
    return wait ? formatWait(translator, wait, plan.now) : '';
  });
  const runOut = useQueue((shop) =>
    formatRunOut(translator, bestStart(translator, shop, job.id)?.spools ?? []),
  );
  const notes =
    blockers.length > 0
      ? distinct(blockers.map((blocker) => `${formatFix(translator, blocker)}.`))
      : [
          tone === 'quiet' &&
            next &&
            t(next.changesSpool ? 'jobs.page.startsAfterChange' : 'jobs.page.starts', {
              time: upcoming(next.startAt, now),
            }),
          dispatch,
          runOut,
        ];
  return (
    <div className="job-waits" data-tone={tone}>
      <p className="job-tone" data-tone={tone}>
        {joinFacts(text, detail)}
      </p>
      <p>{notes.filter(Boolean).join(' ')}</p>
      <JobFixes job={job} />
    </div>
  );
}

function Details({ job }: JobProps) {
  const translator = useTranslator();
  const { t, printTime, millimetres, number, printerName, roundedWeight } = translator;
  const library = useLibrary();
  const part = findPart(library, job.part);
  const models = jobPlatesOf(library, job).flatMap(({ printerModel }) => printerModel ?? []);
  const place = useReplica(({ tables }) => queuedJobs(tables.jobs).indexOf(job) + 1);
  const { name, file, weightMg: plateMg, estimateSeconds, nozzleUm, printer } = jobView(job);
  const { plates = 0, weightMg, ms } = useTotals(job) ?? {};
  const areAlike = weightMg === plates * plateMg && (ms ?? 0) === plates * (estimateSeconds ?? 0) * 1_000;
  const perPlate = [roundedWeight(plateMg), estimateSeconds && printTime(estimateSeconds * 1_000)];
  return (
    <section className="card page-part" aria-labelledby="job-details">
      <h2 id="job-details">{t('jobs.page.details')}</h2>
      <dl className="job-list">
        <Fact name={t('jobFiles.part')}>{part && <a href={partHref(part.id)}>{part.name}</a>}</Fact>
        <Fact name={t('jobs.columns.filament')}>
          <JobMaterials job={job} /> <JobWeight job={job} /> <ColourNote job={job} />
        </Fact>
        <Fact name={t('parts.plates')}>
          {plates > 1 ? number(plates) + (areAlike ? ` × ${perPlate.filter(Boolean).join(', ')}` : '') : ''}
        </Fact>
        <Fact name={t('forms.fields.file')}>{file !== name && <FileName file={file} />}</Fact>
        <Fact name={t('forms.fields.printer')}>
          {printer && <a href={routeHref('printers', printer)}>{printerName(printer)}</a>}
        </Fact>
        <Fact name={t('forms.fields.printerModel')}>
          {distinct(models.map(translator.modelName)).join(', ')}
        </Fact>
        <Fact name={t('jobs.page.nozzle')}>{nozzleUm && millimetres(nozzleUm)}</Fact>
        <Fact name={t('forms.fields.plate')}>{bedSurfaceOf(job)}</Fact>
        <Fact name={t('forms.fields.tags')}>{job.tags.join(', ')}</Fact>
        <Fact name={t('forms.fields.priority')}>{formatPriority(translator, job.priority)}</Fact>
        <Fact name={t('jobs.page.place')}>{place > 0 ? number(place) : ''}</Fact>
        <Fact name={t('forms.fields.note')}>{job.note}</Fact>
        <Fact name={t('jobs.page.submitter')}>{useSubmitter(job)}</Fact>
        <Fact name={t('jobs.page.added')}>
          <Timestamp at={job.createdAt} />
        </Fact>
        <Fact name={t('jobs.page.id')}>{job.id}</Fact>
      </dl>
    </section>
  );
}

function Prints({ job, isArchived }: JobProps & Readonly<{ isArchived: boolean }>) {
  const { t, printerName } = useTranslator();
  const prints = endedPrints((print) => print.job === job.id, useTable('prints').values());
  if (job.print === null && prints.length === 0 && job.running === 0) return null;
  return (
    <section className="card page-part" aria-labelledby="job-prints">
      <h2 id="job-prints">{t('jobs.page.prints')}</h2>
      <RunningPrints job={job} />
      {isArchived && <PrintList filter={(print) => print.job === job.id} empty="" />}
      {prints.length > 0 && (
        <ul className="page-prints">
          {prints.map((print) => (
            <PastPrint key={print.id} print={print} name={printerName(print.printer)}>
              {null}
            </PastPrint>
          ))}
        </ul>
      )}
    </section>
  );
}

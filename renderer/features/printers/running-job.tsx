import { Check } from 'lucide-react';
import type { Job, Print } from '#shared/domain/model.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { FileName } from '../../components/file-name.tsx';
import { SavingIndicator } from '../../components/saving-indicator.tsx';
import { formatJobProgress } from '../../lib/format-job.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { pendingFor, usePendingCommands } from '../../store/commands/pending-store.ts';
import { liveStateOf } from '../../store/live/live-state.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { endsByHand } from '../../store/replica/printer-selectors.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { openDialog } from '../../store/ui-store.ts';
import { JobSummary } from '../jobs/job-summary.tsx';
import { SpoolLabel } from '../filament/spool-label.tsx';
import { PrintPhoto } from '../prints/print-photo.tsx';
import { formatRunName } from './live/format-live.ts';
import { LiveProgress } from './live/live-progress.tsx';
import { PrintProgress } from './print-progress.tsx';
import { reportedProgressOf } from './progress-selectors.ts';
import { StartReason } from '../dispatch/reasons.tsx';

/** The current print with its progress, and the buttons that record its end. */
export function RunningJob({ print: id }: Readonly<{ print: string }>) {
  const { t } = useTranslator();
  const print = useRecord('prints', id);
  const job = useRecord('jobs', print?.job);
  const byHand = useReplica(({ tables }) => print && endsByHand(tables, print));
  const isReported = useLivePrinter(print?.printer, (live) => reportedProgressOf(live) !== null);
  if (!print || !job) return <p className="muted">{t('printers.now.unknown')}</p>;
  return (
    <div role="group" className="card-part" aria-label={t('printers.now.printing', { job: job.id })}>
      <JobSummary job={job} printer={print.printer} print={print} spools={print.materials} />
      <JobByline job={job} />
      <StartReason printer={print.printer} />
      {isReported && <ReportedRun printer={print.printer} />}
      {!isReported && print.attempt === null && <PrintProgress print={print} job={job} />}
      {print.attempt?.state === 'unknown' && <strong>{t('live.outcome.question')}</strong>}
      {print.attempt?.reason?.fileRemains && (
        <p className="printer-job-byline">
          {t('live.outcome.fileToDelete', { file: print.attempt.fileName })}
        </p>
      )}
      {byHand && <EndButtons print={print} />}
    </div>
  );
}

/** A job's customer, how far along it is and its note. */
export function JobByline({ job }: Readonly<{ job: Job }>) {
  const facts = joinFacts(job.customer, formatJobProgress(useTranslator(), job), job.note);
  return (
    <p className="printer-job-byline">
      {facts} <SavingIndicator subject="job" id={job.id} />
    </p>
  );
}

/** A print that PrintRaft did not start. Renders nothing if there is none. */
export function ExternalPrint({ printer }: Readonly<{ printer: string }>) {
  const translator = useTranslator();
  const { t } = translator;
  const name = useLivePrinter(printer, (live, tables) => formatRunName(translator, live, tables));
  const print = useReplica(({ tables }) =>
    tables.prints.get(tables.printers.get(printer)?.connection?.external?.print),
  );
  if (typeof name !== 'string') return null;
  const spools = distinct(print?.reading?.usage.flatMap(({ spool }) => spool ?? []) ?? []);
  return (
    <div role="group" className="card-part" aria-label={t('live.external')}>
      <p className="card-label">{t('live.external')}</p>
      <div className="job-facts">
        {print && <PrintPhoto print={print} />}
        <p className="file" title={name}>
          <FileName file={name} />
        </p>
        {spools.map((spool) => (
          <p key={spool} className="job-spool">
            <SpoolLabel id={spool} />
          </p>
        ))}
        {print?.outside && (
          <Allowed needs="print.assign">
            <button
              type="button"
              className="button small print-assign"
              onClick={() => openDialog({ form: 'print.show', id: print.id })}
            >
              {print.job === null ? t('usage.assign') : t('usage.ofJob', { job: print.job })}
            </button>
          </Allowed>
        )}
      </div>
      <ReportedRun printer={printer} />
    </div>
  );
}

function ReportedRun({ printer }: Readonly<{ printer: string }>) {
  const { t } = useTranslator();
  const state = useLivePrinter(printer, liveStateOf);
  return (
    <>
      <LiveProgress printer={printer} detailed />
      {state === 'ended' && <p className="muted">{t('live.unrecorded')}</p>}
    </>
  );
}

/** Records how a print ended. With `brief`, it offers only success and failure. */
export function EndButtons({ print, brief = false }: Readonly<{ print: Print; brief?: boolean }>) {
  const { id, printer, attempt } = print;
  const job = print.job ?? '';
  const { t } = useTranslator();
  const pending = usePendingCommands((pendingCommands) => pendingFor(pendingCommands, 'job', job)?.type);
  const runCommand = useRunCommand();
  const end = (type: 'job.finish' | 'job.requeue') =>
    runCommand({ type, id: job, print: id }, `printer:${printer}`);
  return (
    <Allowed needs="job.finish">
      <div className="card-actions">
        <BusyButton
          busy={pending === 'job.finish'}
          icon={<Check size={15} />}
          onClick={() => end('job.finish')}
        >
          {t(attempt === null ? 'printers.actions.finish' : 'live.outcome.done')}
        </BusyButton>
        <BusyButton busy={pending === 'job.fail'} onClick={() => openDialog({ form: 'print.fail', id })}>
          {t('printers.actions.failed')}
        </BusyButton>
        {attempt === null && !brief && (
          <BusyButton
            busy={pending === 'job.cancel'}
            onClick={() => openDialog({ form: 'job.cancel', id: job })}
          >
            {t('printers.actions.cancelJob')}
          </BusyButton>
        )}
        {attempt?.began === false && !brief && (
          <BusyButton busy={pending === 'job.requeue'} onClick={() => end('job.requeue')}>
            {t('live.outcome.notStarted')}
          </BusyButton>
        )}
      </div>
    </Allowed>
  );
}

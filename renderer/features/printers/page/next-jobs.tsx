import { CircleAlert, Palette, Pause, Pin, Play, Plus, Zap } from 'lucide-react';
import { useMemo } from 'react';
import { isAutomatic, needsTrialPrint } from '#shared/domain/machines/confirmation.ts';
import type { Job, Printer } from '#shared/domain/model.ts';
import { Allowed } from '../../../components/allowed.tsx';
import { BusyButton } from '../../../components/busy-button.tsx';
import { DialogButton } from '../../../components/dialog-button.tsx';
import { FileName } from '../../../components/file-name.tsx';
import { routeHref } from '../../../shell/route.ts';
import { useRunCommand } from '../../../store/commands/command-context.ts';
import { pendingFor, usePendingCommands } from '../../../store/commands/pending-store.ts';
import { liveStateOf } from '../../../store/live/live-state.ts';
import { plateOf } from '#shared/domain/jobs/schema.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { jobView } from '../../../store/replica/names.ts';
import { useLivePrinter } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useRecord } from '../../../store/replica/replica-store.ts';
import { usePlannedPrinters } from '../../dispatch/plan-store.ts';
import { JobSummary } from '../../jobs/job-summary.tsx';
import { jobsFor, nextOn, startLabel, type StartOption } from '../../jobs/queue-selectors.ts';
import { useQueueShop } from '../../jobs/queue-store.ts';
import { startOrReview } from '../../jobs/start-job.tsx';
import { Fixes } from '../../today/fix-buttons.tsx';
import { JobByline } from '../running-job.tsx';
import { useDelay, useNextJob } from '../use-condition.ts';

const MAX_LISTED = 5;

/** The printer's next job, or else the first that waits for it and why, and the other jobs that it could print. */
export function NextJobs({ printer: record }: Readonly<{ printer: Printer }>) {
  const { id: printer, autoDispatch } = record;
  const translator = useTranslator();
  const { t } = translator;
  const planned = useNextJob(printer)?.planned;
  // The throttled queue lags behind the printer's state, and would call it offline when it is not.
  const { tables: shop } = useQueueShop();
  const start = useMemo(
    () => nextOn(translator, shop, printer, planned),
    [translator, shop, printer, planned],
  );
  const job = useRecord('jobs', start?.job);
  const others = jobsFor(shop, printer).filter((id) => id !== start?.job);
  const delay = useDelay(printer);
  const isNext = start === null || start.job === planned?.job;
  return (
    <section className="page-part" aria-labelledby="printer-next">
      <header>
        <h2 id="printer-next">{t(isNext ? 'printers.next.label' : 'printers.next.waiting')}</h2>
        <DialogButton needs="job.create" dialog={{ form: 'job.create', printer }}>
          <Plus size={15} />
          {t('printers.actions.newJob')}
        </DialogButton>
      </header>
      {(autoDispatch || needsTrialPrint(record)) && (
        <p className="dispatch-reason">
          <Zap size={13} />
          {needsTrialPrint(record) ? t('dispatch.waits.onTrial') : delay || t('printers.next.automatic')}
        </p>
      )}
      {start && job ? (
        <First printer={printer} start={start} job={job} isNext={isNext} />
      ) : (
        <p className="muted">{t('printers.next.nothing')}</p>
      )}
      {others.length > 0 && (
        <ul className="printer-queue" aria-label={t('printers.next.others')}>
          {others.slice(0, MAX_LISTED).map((id) => (
            <Waiting key={id} id={id} printer={printer} />
          ))}
        </ul>
      )}
      {others.length > MAX_LISTED && (
        <p className="muted">{t('printers.page.queueMore', { count: others.length - MAX_LISTED })}</p>
      )}
    </section>
  );
}

type FirstProps = Readonly<{ printer: string; start: StartOption; job: Job; isNext: boolean }>;

function First({ printer, start, job, isNext }: FirstProps) {
  const translator = useTranslator();
  const { t } = translator;
  const runCommand = useRunCommand();
  const state = useLivePrinter(printer, liveStateOf);
  const isConnected = useLivePrinter(printer, (live) => live.printer.connection !== null);
  const elsewhere = usePlannedPrinters(job.id)?.[0]?.printer;
  const starting = usePendingCommands((all) => pendingFor(all, 'job', job.id)?.type === 'job.start');
  // Confirming its plate starts this job.
  const startsItself = useLivePrinter(
    printer,
    (live) => isAutomatic(live.printer) && isNext && state === NEEDS_CLEARING,
  );
  const isReady = state === 'free' || state === NEEDS_CLEARING;
  return (
    <div className="card-part">
      <JobSummary job={job} printer={printer} spools={start.spools} />
      <JobByline job={job} />
      {isReady && start.blocked !== '' && (
        <p className="mark card-reason" data-mark="low">
          <CircleAlert size={13} />
          {start.blocked}
        </p>
      )}
      {start.substitution !== '' && (
        <p className="mark card-reason" data-mark="low">
          <Palette size={13} />
          {start.substitution}
        </p>
      )}
      {!isNext && elsewhere !== undefined && (
        <p className="muted">{t('printers.next.elsewhere', { printer: elsewhere })}</p>
      )}
      {isConnected && plateOf(job).fileId === null && <p className="muted">{t('live.manual')}</p>}
      {isReady && !startsItself && (
        <Allowed needs="job.start">
          <div className="card-actions">
            <BusyButton
              busy={starting}
              icon={<Play size={15} />}
              onClick={() => startOrReview(runCommand, start, `printer:${printer}`)}
            >
              {startLabel(translator, start)}
            </BusyButton>
            <Fixes blockers={start.blockers} job={job.id} printer={printer} except={['start']} most={1} />
          </div>
        </Allowed>
      )}
    </div>
  );
}

function Waiting({ id, printer }: Readonly<{ id: string; printer: string }>) {
  const { t } = useTranslator();
  const job = useRecord('jobs', id);
  if (!job) return null;
  return (
    <li>
      <a href={routeHref('jobs', id)}>
        <FileName file={jobView(job).name} />
      </a>
      {job.held && <Pause role="img" aria-label={t('printers.page.onHold')} size={13} />}
      {job.printer === printer && <Pin role="img" aria-label={t('printers.page.named')} size={13} />}
      <span className="muted wrap">{job.customer}</span>
    </li>
  );
}

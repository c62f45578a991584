import { CircleAlert, Palette, Play, Plus } from 'lucide-react';
import type { Job } from '../../../shared/domain/model.ts';
import { BusyButton } from '../../components/busy-button.tsx';
import { JobSummary, JobLabel } from '../jobs/job-summary.tsx';
import { SavingIndicator } from '../../components/saving-indicator.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { openDialog } from '../../store/ui-store.ts';
import { pendingFor, usePendingCommands } from '../../store/commands/pending-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useQueue } from '../jobs/queue-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import type { PrinterStatus } from '../../store/replica/printer-selectors.ts';
import {
  countFor,
  formatSpools,
  formatSpoolsToLink,
  formatSpoolsToLoad,
  nextOn,
  startLabel,
} from '../jobs/queue-selectors.ts';
import { startOrReview } from '../jobs/start-job.tsx';
import type { StartOption } from '../jobs/queue-selectors.ts';
import { useAgenda, usePlannedPrinters } from '../dispatch/plan-store.ts';
import { ClearPlate } from './clear-plate.tsx';
import { Allowed } from '../../components/allowed.tsx';
import { canClearPlate, type LiveState } from '../../store/live/live-state.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';

type NextJobProps = Readonly<{ printer: PrinterStatus; state: LiveState }>;

/** A printer's next job: in full if the printer can start it, otherwise on one line. */
export function NextJob({ printer: { id: printer, state: storedState, connection }, state }: NextJobProps) {
  const translator = useTranslator();
  const { t } = translator;
  const planned = useAgenda(({ next }) => next.get(printer) ?? null);
  const start = useQueue((tables) => nextOn(translator, tables, printer, planned));
  const job = useReplica(({ tables }) => tables.jobs.get(start?.job ?? ''));
  const others = useQueue((tables) => countFor(tables, printer) - 1);
  const canClear = useLivePrinter(printer, canClearPlate);
  const isNext = start === null || start.job === planned?.job;
  const label = t(isNext ? 'printers.next.label' : 'printers.next.waiting');
  const ready = state === 'free' || state === 'plate';
  if (!ready) {
    return (
      <>
        {canClear && (
          <div className="card-part">
            <div className="card-actions">
              <ClearPlate printer={printer} />
            </div>
          </div>
        )}
        <p className="card-next">
          <span className="card-label">{label}</span>
          {storedState === 'maintenance' ? (
            <span className="muted">
              {t(state !== 'maintenance' ? 'printers.next.maintenance' : 'printers.next.inMaintenance')}
            </span>
          ) : (
            <span className={job ? 'truncate' : 'muted'} title={job?.file}>
              {job ? job.file : t('printers.next.nothing')}
            </span>
          )}
          {job && storedState !== 'maintenance' && <More count={others} />}
        </p>
      </>
    );
  }
  if (!start || !job) return <NoNextJob printer={printer} state={state} />;
  const [toLoad, toLink] = [formatSpoolsToLoad(start), formatSpoolsToLink(start)];
  return (
    <div
      role="group"
      className="card-part"
      aria-label={t(isNext ? 'printers.next.ofJob' : 'printers.next.waitingJob', { job: job.id })}
    >
      <p className="card-label">
        <span>{label}</span>
        <JobLabel job={job} />
        <SavingIndicator subject="job" id={job.id} />
        <More count={others} />
      </p>
      <JobSummary job={job} printer={printer} spools={start.spools} />
      {start.blocked !== '' && (
        <p className="mark card-reason" data-mark="short">
          <CircleAlert aria-hidden size={13} />
          {start.blocked}
        </p>
      )}
      {start.substitution !== '' && (
        <p className="mark card-reason" data-mark="short">
          <Palette aria-hidden size={13} />
          {start.substitution}
        </p>
      )}
      {!isNext && <PlannedElsewhere job={job.id} />}
      {toLoad !== '' && <p className="muted">{t('printers.next.loadFirst', { spool: toLoad })}</p>}
      {toLink !== '' && <p className="muted">{t('printers.next.linkFirst', { spool: toLink })}</p>}
      {connection !== null && job.fileId === null && <p className="muted">{t('live.manual')}</p>}
      <Actions printer={printer} start={start} job={job} isNext={isNext} />
    </div>
  );
}

function PlannedElsewhere({ job }: Readonly<{ job: string }>) {
  const { t } = useTranslator();
  const [printer] = usePlannedPrinters(job) ?? [];
  return printer === undefined ? null : <p className="muted">{t('printers.next.elsewhere', { printer })}</p>;
}

type ActionsProps = Readonly<{ printer: string; start: StartOption; job: Job; isNext: boolean }>;

function Actions({ printer, start, job, isNext }: ActionsProps) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const spool = formatSpools(start.spools);
  const starting = usePendingCommands(
    (pendingCommands) => pendingFor(pendingCommands, 'job', job.id)?.type === 'job.start',
  );
  return (
    <div className="card-actions">
      <Allowed needs="job.start">
        <BusyButton
          busy={starting}
          kind={isNext && start.blocked === '' ? 'primary' : 'plain'}
          icon={<Play aria-hidden size={15} />}
          title={spool === '' ? undefined : t('printers.actions.startFrom', { job: job.id, spool })}
          onClick={() => startOrReview(runCommand, start, `printer:${printer}`)}
        >
          {startLabel(useTranslator(), start)}
        </BusyButton>
      </Allowed>
      {start.clearPlate && <ClearPlate printer={printer} />}
      {!start.clearPlate && <NewJob printer={printer} />}
    </div>
  );
}

function NewJob({ printer }: Readonly<{ printer: string }>) {
  const { t } = useTranslator();
  return (
    <Allowed needs="job.create">
      <button type="button" className="button" onClick={() => openDialog({ form: 'job.create', printer })}>
        <Plus aria-hidden size={15} />
        {t('printers.actions.newJob')}
      </button>
    </Allowed>
  );
}

function More({ count }: Readonly<{ count: number }>) {
  const { t, number } = useTranslator();
  if (count <= 0) return null;
  return <span className="card-more">{t('printers.next.more', { number: number(count) })}</span>;
}

function NoNextJob({ printer, state }: Readonly<{ printer: string; state: LiveState }>) {
  const { t } = useTranslator();
  return (
    <div role="group" className="card-part" aria-label={t('printers.next.label')}>
      <p className="muted">{t('printers.next.nothingHere')}</p>
      <div className="card-actions">
        {state === 'plate' && <ClearPlate printer={printer} />}
        <NewJob printer={printer} />
      </div>
    </div>
  );
}

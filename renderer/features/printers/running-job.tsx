import { Check } from 'lucide-react';
import { BusyButton } from '../../components/busy-button.tsx';
import { JobSummary, JobLabel } from '../jobs/job-summary.tsx';
import { SavingIndicator } from '../../components/saving-indicator.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { openDialog } from '../../store/ui-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { pendingFor, usePendingCommands } from '../../store/commands/pending-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { PrintProgress } from './print-progress.tsx';
import { Allowed } from '../../components/allowed.tsx';

/** The current print with its progress and its finish, fail and cancel buttons. */
export function RunningJob({ print: id }: Readonly<{ print: string }>) {
  const { t } = useTranslator();
  const print = useReplica(({ tables }) => tables.prints.get(id));
  const job = useReplica(({ tables }) => tables.jobs.get(print?.job ?? ''));
  const pending = usePendingCommands(
    (pendingCommands) => job && pendingFor(pendingCommands, 'job', job.id)?.type,
  );
  const runCommand = useRunCommand();
  if (!print || !job) return <p className="muted">{t('printers.now.unknown')}</p>;
  return (
    <div role="group" className="card-part" aria-label={t('printers.now.printing', { job: job.id })}>
      <p className="card-label">
        <JobLabel job={job} />
        <SavingIndicator subject="job" id={job.id} />
      </p>
      <JobSummary job={job} printer={print.printer} print={print} spools={print.materials} />
      <PrintProgress print={print} job={job} />
      <Allowed needs="job.finish">
        <div className="card-actions">
          <BusyButton
            busy={pending === 'job.finish'}
            icon={<Check aria-hidden size={15} />}
            onClick={() =>
              runCommand({ type: 'job.finish', id: job.id, print: id }, `printer:${print.printer}`)
            }
          >
            {t('printers.actions.finish')}
          </BusyButton>
          <BusyButton
            busy={pending === 'job.fail'}
            onClick={() => openDialog({ form: 'job.fail', id: job.id, print: id })}
          >
            {t('printers.actions.failed')}
          </BusyButton>
          <BusyButton
            busy={pending === 'job.cancel'}
            kind="plain"
            onClick={() => openDialog({ form: 'job.cancel', id: job.id })}
          >
            {t('printers.actions.cancelJob')}
          </BusyButton>
        </div>
      </Allowed>
    </div>
  );
}

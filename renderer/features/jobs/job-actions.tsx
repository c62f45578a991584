import { X } from 'lucide-react';
import type { Job } from '../../../shared/domain/model.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { openDialog } from '../../store/ui-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { pendingFor, usePendingCommands } from '../../store/commands/pending-store.ts';
import { usePlannedPrinters } from '../dispatch/plan-store.ts';
import { useQueue } from './queue-store.ts';
import { isOpen } from './selectors.ts';
import { bestStart } from './queue-selectors.ts';
import { FinishJob } from './finish-job.tsx';
import { useJobMenu } from './job-menu.tsx';
import { StartJob } from './start-job.tsx';
import { Allowed } from '../../components/allowed.tsx';
import { ApprovalButtons } from './approval.tsx';
import { awaitsApproval } from '../../../shared/domain/jobs/schema.ts';
import { useAllows } from '../../store/access/auth-store.ts';

/** The actions available in a job's current state. Errors appear in its row. */
export function JobActions({ job }: Readonly<{ job: Job }>) {
  const { id, held, status, running } = job;
  const translator = useTranslator();
  const { t } = translator;
  const planned = usePlannedPrinters(id);
  const start = useQueue((tables) => bestStart(translator, tables, id, planned));
  const pending = usePendingCommands((pendingCommands) => pendingFor(pendingCommands, 'job', id)?.type);
  const runCommand = useRunCommand();
  const menu = useJobMenu(job, planned);
  const canReview = useAllows()('job.approve') && awaitsApproval(job);
  return (
    <div className="actions">
      {canReview && <ApprovalButtons job={job} busy={pending === 'job.approve'} />}
      {held && (
        <Allowed needs="job.hold">
          <BusyButton
            busy={pending === 'job.hold'}
            onClick={() => runCommand({ type: 'job.hold', id, held: false }, `job:${id}`)}
          >
            {t('jobs.resume')}
          </BusyButton>
        </Allowed>
      )}
      {start && !canReview && (
        <Allowed needs="job.start">
          <StartJob start={start} busy={pending === 'job.start'} isAdditionalCopy={running > 0} />
        </Allowed>
      )}
      {status === 'Running' && (
        <Allowed needs="job.finish">
          <FinishJob job={job} busy={pending === 'job.finish'} />
        </Allowed>
      )}
      {isOpen(status) && !canReview && (
        <Allowed needs={running > 0 ? 'prints.control' : 'job.cancel'} job={job}>
          <button
            type="button"
            className="button icon quiet"
            aria-label={t('jobs.cancel')}
            title={t('jobs.cancel')}
            onClick={() => openDialog({ form: 'job.cancel', id })}
          >
            <X aria-hidden size={15} />
          </button>
        </Allowed>
      )}
      <Allowed needs="job.repeat" job={job}>
        <ActionMenu label={t('jobs.more', { job: id })} actions={menu} />
      </Allowed>
    </div>
  );
}

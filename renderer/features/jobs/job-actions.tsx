import { awaitsApproval } from '#shared/domain/jobs/schema.ts';
import type { Job } from '#shared/domain/model.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { useAllows } from '../../store/access/auth-store.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { pendingFor, usePendingCommands } from '../../store/commands/pending-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { jobView } from '../../store/replica/names.ts';
import { usePlannedPrinters } from '../dispatch/plan-store.ts';
import { ApprovalButtons } from './approval.tsx';
import { FinishJob } from './finish-job.tsx';
import { HandOver } from './hand-over.tsx';
import { JobFixes } from './job-fixes.tsx';
import { useJobMenu } from './job-menu.tsx';
import { freeStart } from './queue-selectors.ts';
import { useQueue } from './queue-store.ts';
import { StartJob } from './start-job.tsx';

/** A job's next step, if it can be taken now, and its menu. Errors appear at the scope `job:<id>`. */
export function JobActions({ job, isOnPage = false }: Readonly<{ job: Job; isOnPage?: boolean }>) {
  const { id, held, status } = job;
  const translator = useTranslator();
  const { t } = translator;
  const planned = usePlannedPrinters(id);
  const start = useQueue((tables) =>
    status === 'Queued' ? freeStart(translator, tables, id, planned) : null,
  );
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
      {start && !held && (
        <Allowed needs="job.start">
          <StartJob start={start} busy={pending === 'job.start'} isNext={planned !== null} />
        </Allowed>
      )}
      {status === 'Queued' && !start && !isOnPage && <JobFixes job={job} isBrief />}
      {status === 'Running' && !held && (
        <Allowed needs="job.finish">
          <FinishJob job={job} busy={pending === 'job.finish'} />
        </Allowed>
      )}
      {status === 'Done' && <HandOver job={job} />}
      <Allowed needs="job.repeat">
        <ActionMenu label={t('jobs.more', { job: jobView(job).name })} actions={menu} />
      </Allowed>
    </div>
  );
}

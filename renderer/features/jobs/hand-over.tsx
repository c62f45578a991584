import { isHandedOver, isOwned } from '#shared/domain/jobs/schema.ts';
import type { Job } from '#shared/domain/model.ts';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { pendingFor, usePendingCommands } from '../../store/commands/pending-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';

/** Renders nothing unless a submitter has yet to collect this finished job. An order's parts are shipped from its page. */
export function HandOver({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const { id, submittedBy } = job;
  const runCommand = useRunCommand();
  const isSubmitted = useReplica(
    ({ tables: { users, tokens } }) =>
      (users.get(submittedBy)?.role ?? tokens.get(submittedBy)?.scope) === 'submitter',
  );
  const busy = usePendingCommands((pending) => pendingFor(pending, 'job', id)?.type === 'job.handOver');
  if (!isSubmitted || isOwned(job) || isHandedOver(job)) return null;
  return (
    <Allowed needs="job.handOver">
      <BusyButton busy={busy} onClick={() => runCommand({ type: 'job.handOver', id }, `job:${id}`)}>
        {t('stock.handOver')}
      </BusyButton>
    </Allowed>
  );
}

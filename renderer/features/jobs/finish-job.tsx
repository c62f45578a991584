import { Check } from 'lucide-react';
import type { Job } from '../../../shared/domain/model.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { runningPrints } from './queue-selectors.ts';

/** Finishes a print. Offers a menu if several copies are printing. */
export function FinishJob({ job, busy }: Readonly<{ job: Job; busy: boolean }>) {
  const { id } = job;
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const finish = (print?: string) =>
    runCommand({ type: 'job.finish', id, ...(print !== undefined && { print }) }, `job:${id}`);
  const icon = <Check aria-hidden size={14} />;
  if (job.running > 1) {
    return (
      <ActionMenu
        label={t('jobs.finishCopy', { job: id })}
        trigger={
          <>
            {icon}
            {t('jobs.finishOne')}
          </>
        }
        actions={() =>
          runningPrints(useReplica.getState().tables, job).map((print) => ({
            label: t('jobs.finishOn', { printer: print.printer }),
            icon,
            run: () => finish(print.id),
          }))
        }
      />
    );
  }
  return (
    <BusyButton busy={busy} icon={icon} onClick={() => finish()}>
      {t('jobs.finish')}
    </BusyButton>
  );
}

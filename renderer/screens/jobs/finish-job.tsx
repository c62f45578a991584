import { Check } from 'lucide-react';
import type { Job } from '../../../shared/domain/model.ts';
import { ActionMenu } from '../../parts/action-menu.tsx';
import { BusyButton } from '../../parts/busy-button.tsx';
import { useRunCommand } from '../../store/commander-context.ts';
import { useTranslator } from '../../store/language.ts';
import { useReplica } from '../../store/replica.ts';
import { runningPrints } from '../../view/queue.ts';

/** Finishes a print. Offers a menu if several copies are printing. */
export function FinishJob({ job, busy }: Readonly<{ job: Job; busy: boolean }>) {
  const { id } = job;
  const { t } = useTranslator();
  const act = useRunCommand();
  const finish = (print?: string) =>
    act({ type: 'job.finish', id, ...(print !== undefined && { print }) }, `job:${id}`);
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

import { Check } from 'lucide-react';
import type { Job } from '#shared/domain/model.ts';
import { ActionMenu } from '../../components/action-menu.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { runningPrints } from './queue-selectors.ts';
import { endsByHand } from '../../store/replica/printer-selectors.ts';
import { useDeepSelector } from '../../store/replica/use-deep-selector.ts';
import { PrintControls } from '../printers/live/print-controls.tsx';

/** Finishes a print. Offers a menu if several copies are printing, and the controls if the printer reports the end. */
export function FinishJob({ job, busy }: Readonly<{ job: Job; busy: boolean }>) {
  const { id } = job;
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const finish = (print?: string) =>
    runCommand({ type: 'job.finish', id, ...(print !== undefined && { print }) }, `job:${id}`);
  const icon = <Check size={14} />;
  const prints = useDeepSelector(({ tables }) =>
    runningPrints(tables, job).map((print) => ({
      id: print.id,
      printer: print.printer,
      byHand: endsByHand(tables, print),
    })),
  );
  const manual = prints.filter(({ byHand }) => byHand);
  const [first] = prints;
  if (first && manual.length === 0)
    return prints.length === 1 && <PrintControls printer={first.printer} scope={`job:${id}`} iconsOnly />;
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
          manual.map((print) => ({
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

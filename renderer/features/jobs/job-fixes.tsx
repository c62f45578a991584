import type { Job } from '#shared/domain/model.ts';
import { useOutlook } from '../dispatch/plan-store.ts';
import { Fixes } from '../today/fix-buttons.tsx';
import { AnyColourButton } from './job-colour.tsx';
import { nearestPrinter } from './queue-selectors.ts';
import { useQueue } from './queue-store.ts';
import { planStart } from './start-plan.ts';
import { DialogButton } from '../../components/dialog-button.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';

/** The buttons for a job that the forecast cannot place. A row has room only for the best. */
export function JobFixes({ job, isBrief = false }: Readonly<{ job: Job; isBrief?: boolean }>) {
  const { t } = useTranslator();
  const obstacle = useOutlook(job.id)?.obstacle;
  const blocked = obstacle?.code === 'blocked' && !job.held ? obstacle : null;
  const printer = useQueue((shop) => blocked && (blocked.printer ?? nearestPrinter(shop, job))) ?? '';
  const canStart = useQueue(
    (shop) =>
      !isBrief && planStart(shop, job, { printer })?.supplies.some(({ blockers }) => blockers.length === 0),
  );
  if (blocked === null) return null;
  const { blockers } = blocked;
  if (isBrief) return <Fixes blockers={blockers} job={job.id} printer={printer} most={1} />;
  return (
    <div className="button-row">
      <Fixes blockers={blockers} job={job.id} printer={printer} except={['start']} />
      {blockers.some(({ code }) => code === 'shortfall' || code === 'colour') && (
        <AnyColourButton job={job} />
      )}
      {canStart && (
        <DialogButton needs="job.start" dialog={{ form: 'job.start', id: job.id, printer }}>
          {t('tasks.actions.startAnyway')}
        </DialogButton>
      )}
    </div>
  );
}

import { formatDecision } from '../../../shared/dispatch/messages.ts';
import { routeHref } from '../../shell/route.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { JobSummary } from '../jobs/job-summary.tsx';
import { ClearPlate } from '../printers/clear-plate.tsx';
import { usePlan, useSpoolFirst } from './plan-store.ts';
import { LastPrint, PrinterWait, NextStart } from './reasons.tsx';
import { clearCommand } from './selectors.ts';

/** Takes the place of the next job on an automatic printer's card, where the planner chooses instead of the queue. */
export function AutomaticNext({ printer, isConnected }: Readonly<{ printer: string; isConnected: boolean }>) {
  const translator = useTranslator();
  const { t } = translator;
  const canConfirm = useLivePrinter(printer, (live, tables) => clearCommand(live, tables) !== null);
  const wait = usePlan(({ printers }) => printers.get(printer)?.code);
  const preview = usePlan(({ previews }) => previews.get(printer));
  const job = useReplica(({ tables }) => tables.jobs.get(preview?.job ?? ''));
  const spoolFirst = useSpoolFirst(printer);
  if (!isConnected) return <p className="card-next muted">{t('dispatch.waits.notConnected')}</p>;
  return (
    <div role="group" className="card-part dispatch-next" aria-label={t('schedule.dispatch')}>
      <p className="card-label">{t('schedule.dispatch')}</p>
      <PrinterWait printer={printer} />
      {canConfirm && (
        <>
          {spoolFirst && <p className="printer-alert">{t(`schedule.todo.${spoolFirst}`)}</p>}
          <LastPrint printer={printer} />
          <NextStart printer={printer} />
          <div className="card-actions">
            <ClearPlate printer={printer} primary />
          </div>
        </>
      )}
      {(wait === 'quietHours' || wait === 'stagger') && preview && job && (
        <>
          <JobSummary job={job} printer={printer} />
          <p className="muted">{formatDecision(translator, preview.decision)}</p>
        </>
      )}
      {(wait === 'needsSpool' || (canConfirm && spoolFirst)) && (
        <div className="card-actions">
          <a className="button" href={routeHref('schedule')}>
            {t('schedule.todo.open')}
          </a>
        </div>
      )}
    </div>
  );
}

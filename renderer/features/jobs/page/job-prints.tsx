import { TriangleAlert } from 'lucide-react';
import type { Job, Print } from '#shared/domain/model.ts';
import { StatusBadge } from '../../../components/status-badge.tsx';
import { routeHref } from '../../../shell/route.ts';
import { liveStateOf } from '../../../store/live/live-state.ts';
import { useLivePrinter } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useDeepSelector } from '../../../store/replica/use-deep-selector.ts';
import { formatFailure } from '../../printers/live/format-live.ts';
import { LiveProgress } from '../../printers/live/live-progress.tsx';
import { SkippedParts } from '../../prints/print-check.tsx';
import { runningPrints } from '../queue-selectors.ts';

/** The state and progress of each copy that is printing. */
export function RunningPrints({ job }: Readonly<{ job: Job }>) {
  const prints = useDeepSelector(({ tables }) =>
    runningPrints(tables, job).map(({ printer, substitute }) => ({ printer, substitute })),
  );
  if (prints.length === 0) return null;
  return (
    <ul className="job-running">
      {prints.map((print) => (
        <RunningPrint key={print.printer} {...print} />
      ))}
    </ul>
  );
}

function RunningPrint({ printer, substitute }: Pick<Print, 'printer' | 'substitute'>) {
  const { t, printerName } = useTranslator();
  const state = useLivePrinter(printer, liveStateOf) ?? 'printing';
  return (
    <li>
      <StatusBadge state={state} />
      <a href={routeHref('printers', printer)}>{printerName(printer)}</a>
      <LiveProgress printer={printer} />
      {substitute && <span className="past-check">{t('jobs.substitute.mark')}</span>}
    </li>
  );
}

/** Why an open job failed or did not start on a connected printer, or still lacks parts. */
export function JobFailures({ job }: Readonly<{ job: Job }>) {
  const translator = useTranslator();
  const printers = useDeepSelector(({ tables }) =>
    job.completedAt === null
      ? [...tables.printers.values()].filter(({ connection }) => connection?.failure?.job === job.id)
      : [],
  );
  const failures = printers.map((printer) => (
    <p key={printer.id} className="printer-alert">
      <TriangleAlert size={14} />
      <span>
        <a href={routeHref('printers', printer.id)}>{printer.name}</a>:{' '}
        {formatFailure(translator, { printer })}
      </span>
    </p>
  ));
  return (
    <>
      <SkippedParts job={job} />
      {failures}
    </>
  );
}

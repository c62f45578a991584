import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Job } from '../../../shared/domain/model.ts';
import { StatusBadge } from '../../components/status-badge.tsx';
import { routeHref } from '../../shell/route.ts';
import { liveStateOf } from '../../store/live/live-state.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useDeepSelector } from '../../store/replica/use-deep-selector.ts';
import { formatFailure } from '../printers/live/format-live.ts';
import { LiveProgress } from '../printers/live/live-progress.tsx';
import { SkippedParts } from '../prints/print-check.tsx';
import { runningPrints } from './queue-selectors.ts';
import { StartReason } from '../dispatch/reasons.tsx';

/** A job's state and progress on each connected printer. `children` stand for any other copies. */
export function JobPrints({ job, children }: Readonly<{ job: Job; children?: ReactNode }>) {
  const printers = useDeepSelector(({ tables }) =>
    runningPrints(tables, job).flatMap(({ attempt, outside, printer }) =>
      attempt || outside ? [printer] : [],
    ),
  );
  return (
    <>
      {(printers.length === 0 || printers.length < job.running) && children}
      {printers.map((printer) => (
        <JobPrint key={printer} printer={printer} named={job.running > 1} />
      ))}
    </>
  );
}

function JobPrint({ printer, named }: Readonly<{ printer: string; named: boolean }>) {
  const { printerName } = useTranslator();
  const state = useLivePrinter(printer, liveStateOf) ?? 'printing';
  return (
    <div className="job-prints">
      <p className="live-figures">
        <StatusBadge state={state} />
        {named && <span className="muted">{printerName(printer)}</span>}
      </p>
      <LiveProgress printer={printer} />
      <StartReason printer={printer} />
    </div>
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
      <TriangleAlert aria-hidden size={14} />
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

import { TriangleAlert } from 'lucide-react';
import type { Job } from '../../../shared/domain/model.ts';
import { StatusBadge } from '../../components/status-badge.tsx';
import { routeHref } from '../../shell/route.ts';
import { liveStateOf } from '../../store/live/live-state.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useDeepSelector } from '../../store/replica/use-deep-selector.ts';
import { formatFailure } from '../printers/live/format-live.ts';
import { LiveProgress } from '../printers/live/live-progress.tsx';

/** A job's progress on each connected printer, and why it failed or did not start on one. */
export function JobPrints({ job }: Readonly<{ job: Job }>) {
  const printers = useDeepSelector(({ tables }) =>
    job.completedAt !== null
      ? []
      : [...tables.printers.values()]
          .filter(
            ({ connection, print }) =>
              connection && (tables.prints.get(print ?? '') ?? connection.failure)?.job === job.id,
          )
          .map(({ id }) => id),
  );
  return printers.map((printer) => <JobPrint key={printer} printer={printer} named={printers.length > 1} />);
}

function JobPrint({ printer, named }: Readonly<{ printer: string; named: boolean }>) {
  const translator = useTranslator();
  const state = useLivePrinter(printer, liveStateOf) ?? 'printing';
  const failure = useLivePrinter(printer, (live) => (live.print ? null : formatFailure(translator, live)));
  const link = <a href={routeHref('printers', printer)}>{translator.printerName(printer)}</a>;
  if (failure)
    return (
      <p className="printer-alert">
        <TriangleAlert aria-hidden size={14} />
        <span>
          {link}: {failure}
        </span>
      </p>
    );
  return (
    <div className="job-prints">
      {(named || state !== 'printing') && (
        <p className="live-figures">
          {link}
          <StatusBadge state={state} />
        </p>
      )}
      <LiveProgress printer={printer} />
    </div>
  );
}

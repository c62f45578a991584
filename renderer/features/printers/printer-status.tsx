import { TriangleAlert } from 'lucide-react';
import { Trans } from 'react-i18next';
import { StatusBadge } from '../../components/status-badge.tsx';
import { Elapsed } from '../../components/time.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import {
  type PrinterStatus as PrinterStatusValue,
  freeSince,
  hasFailedPrint,
  getPrinterState,
} from '../../store/replica/printer-selectors.ts';
import { type LiveState, runStatusOf } from '../../store/live/live-state.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';

/** A printer's state and how long it has been in it. */
export function PrinterStatus({
  printer,
  state,
}: Readonly<{ printer: PrinterStatusValue; state: LiveState }>) {
  const { t } = useTranslator();
  const failed = useReplica(({ tables }) => hasFailedPrint(tables.prints, printer));
  return (
    <div className="printer-state">
      <p className="printer-activity">
        <StatusBadge state={state} />
        {(state === getPrinterState(printer) || state === 'paused') && <StateDuration printer={printer} />}
      </p>
      {failed && !printer.connection?.failure && (
        <p className="printer-failed">
          <TriangleAlert aria-hidden size={14} />
          {t('printers.lastFailed')}
        </p>
      )}
    </div>
  );
}

function StateDuration({ printer }: Readonly<{ printer: PrinterStatusValue }>) {
  const { t, duration } = useTranslator();
  const at = useReplica(({ tables }) =>
    printer.print === null
      ? (printer.connection?.external?.startedAt ?? freeSince(tables.prints, printer))
      : (tables.prints.get(printer.print)?.startedAt ?? null),
  );
  // The records know only when a print was sent or first seen.
  const reported = useLivePrinter(printer.id, (live) => {
    const seconds = runStatusOf(live)?.elapsedSeconds ?? 0;
    return seconds < 60 ? null : duration(seconds * 1_000);
  });
  if (at === null || printer.retired) return null;
  return (
    <span className="printer-since">
      <Trans
        t={t}
        i18nKey={getPrinterState(printer) === 'printing' ? 'printers.elapsed' : 'printers.duration'}
        components={{ since: reported ? <Reported text={reported} /> : <Elapsed at={at} /> }}
      />
    </span>
  );
}

/** A component, because `Trans` replaces an element's children. */
const Reported = ({ text }: Readonly<{ text: string }>) => text;

import { TriangleAlert } from 'lucide-react';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { pendingFor, usePendingCommands } from '../../store/commands/pending-store.ts';
import { useLivePrinter } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useStartsPrint } from '../dispatch/use-starts-print.ts';
import { formatHold } from './live/format-live.ts';

/** The fault that holds a printer, and the button that releases it. Renders nothing if there is none. */
export function FaultHold({ printer, readOnly = false }: Readonly<{ printer: string; readOnly?: boolean }>) {
  const translator = useTranslator();
  const text = useLivePrinter(printer, (live) => formatHold(translator, live));
  if (!text) return null;
  return (
    <div role="alert" className="printer-alert fault-hold">
      <TriangleAlert aria-hidden size={14} />
      <p>{text}</p>
      {!readOnly && (
        <Allowed needs="printer.release">
          <Release printer={printer} />
        </Allowed>
      )}
    </div>
  );
}

function Release({ printer }: Readonly<{ printer: string }>) {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const starts = useStartsPrint(printer, 'release');
  const busy = usePendingCommands((all) => pendingFor(all, 'printer', printer)?.type === 'printer.release');
  return (
    <BusyButton
      busy={busy}
      onClick={() => runCommand({ type: 'printer.release', id: printer }, `printer:${printer}`)}
    >
      {t(starts ? 'live.releaseStart' : 'live.release')}
    </BusyButton>
  );
}

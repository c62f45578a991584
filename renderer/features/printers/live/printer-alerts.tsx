import { TriangleAlert, X } from 'lucide-react';
import { Allowed } from '../../../components/allowed.tsx';
import { useRunCommand } from '../../../store/commands/command-context.ts';
import { useLivePrinter } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { AddressAlert, LookalikeAlert } from '../connect/identity-alerts.tsx';
import { formatAlerts, formatFailure, formatTask } from './format-live.ts';

/** What occupies a connected printer or is wrong with it now, and why its last print failed or did not start. */
export function PrinterAlerts({ printer }: Readonly<{ printer: string }>) {
  const translator = useTranslator();
  const runCommand = useRunCommand();
  const alerts = useLivePrinter(printer, (live) => formatAlerts(translator, live));
  const task = useLivePrinter(printer, (live) => formatTask(translator, live));
  const failure = useLivePrinter(printer, (live) => formatFailure(translator, live));
  return (
    <div aria-live="polite" className="printer-alerts">
      {task && <p className="muted printer-task">{task}</p>}
      {alerts?.map((text) => (
        <p key={text} className="printer-alert">
          <TriangleAlert aria-hidden size={14} />
          {text}
        </p>
      ))}
      <AddressAlert printer={printer} />
      <LookalikeAlert printer={printer} />
      {failure && (
        <p className="printer-alert">
          <TriangleAlert aria-hidden size={14} />
          {failure}
          <Allowed needs="printer.dismiss">
            <button
              type="button"
              className="button icon quiet small"
              aria-label={translator.t('components.dismiss')}
              onClick={() => runCommand({ type: 'printer.dismiss', id: printer }, `printer:${printer}`)}
            >
              <X aria-hidden size={13} />
            </button>
          </Allowed>
        </p>
      )}
    </div>
  );
}

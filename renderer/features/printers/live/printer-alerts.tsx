import { TriangleAlert, X } from 'lucide-react';
import { Allowed } from '../../../components/allowed.tsx';
import { useRunCommand } from '../../../store/commands/command-context.ts';
import { useLivePrinter } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { formatAlerts, formatFailure } from './format-live.ts';

/** What is wrong with a connected printer now, and why its last print failed or did not start. */
export function PrinterAlerts({ printer }: Readonly<{ printer: string }>) {
  const translator = useTranslator();
  const runCommand = useRunCommand();
  const alerts = useLivePrinter(printer, (live) => formatAlerts(translator, live));
  const failure = useLivePrinter(printer, (live) => formatFailure(translator, live));
  return (
    <div aria-live="polite" className="printer-alerts">
      {alerts?.map((text) => (
        <p key={text} className="printer-alert">
          <TriangleAlert aria-hidden size={14} />
          {text}
        </p>
      ))}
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

import { TriangleAlert } from 'lucide-react';
import type { AttentionItem } from '#shared/attention/item.ts';
import { useLivePrinter } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { AddressAlert, LookalikeAlert } from '../connect/identity-alerts.tsx';
import { formatAlerts, formatTask } from './format-live.ts';

type PrinterAlertsProps = Readonly<{ printer: string; items: readonly AttentionItem[] }>;

/** What occupies a connected printer or is wrong with it now, beyond what its `items` say. */
export function PrinterAlerts({ printer, items }: PrinterAlertsProps) {
  const translator = useTranslator();
  const alerts = useLivePrinter(printer, (live) => formatAlerts(translator, live, items));
  const task = useLivePrinter(printer, (live) => formatTask(translator, live));
  return (
    <div aria-live="polite" className="printer-alerts">
      {task && <p className="muted printer-task">{task}</p>}
      {alerts?.map((text) => (
        <p key={text} className="printer-alert">
          <TriangleAlert size={14} />
          {text}
        </p>
      ))}
      <AddressAlert printer={printer} />
      <LookalikeAlert printer={printer} />
    </div>
  );
}

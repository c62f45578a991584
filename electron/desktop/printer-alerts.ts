/** Tracks the printers that need attention, for the tray and notifications. */
import { type Attention, attentionsOf } from '../../shared/contract/attention.ts';
import type { Translator } from '../../shared/i18n/translator.ts';
import type { Printers } from '../api/printers-interface.ts';
import type { Workstation } from '../api/workstation-interface.ts';
import { sanitiseLine } from './native-text.ts';

export type PrinterAlert = Readonly<{ name: string; reason: Attention }>;
export type AlertSource = Pick<Workstation, 'shop'> & Readonly<{ printers: Pick<Printers, 'statuses'> }>;

/** Statuses change many times a second, so sampling them is cheaper than following them. */
const SAMPLE_MS = 2_000;
/** Wi-Fi often drops for a moment, and the print carries on. */
const OFFLINE_GRACE_MS = 30_000;
const MAX_NAME_LENGTH = 24;

export const formatAlert = ({ t }: Translator, { name, reason }: PrinterAlert): string =>
  t(`desktop.attention.${reason}`, { name: sanitiseLine(name, MAX_NAME_LENGTH) });

/** Calls `onChange` with all alerts and the new ones among them. Returns a function that stops watching. */
export function watchPrinterAlerts(
  source: AlertSource,
  onChange: (all: readonly PrinterAlert[], added: readonly PrinterAlert[]) => void,
): () => void {
  let alerts = new Map<string, PrinterAlert>();
  const offlineMs = new Map<string, number>();
  /** A failure is not new when it shows again after something more urgent. */
  let failed = new Set<string>();
  const timer = setInterval(() => {
    const { printers, prints } = source.shop;
    const statuses = source.printers.statuses();
    const previous = alerts;
    const hadFailed = failed;
    alerts = new Map();
    failed = new Set();
    for (const [id, printer] of printers) {
      const reasons = attentionsOf(printer, prints.get(printer.print ?? ''), statuses.get(id));
      const [reason] = reasons;
      if (reasons.includes('failed')) failed.add(id);
      const waitedMs = reason === 'offline' ? (offlineMs.get(id) ?? 0) + SAMPLE_MS : 0;
      offlineMs.set(id, waitedMs);
      const shown = reason === 'offline' && waitedMs < OFFLINE_GRACE_MS ? previous.get(id)?.reason : reason;
      if (shown) alerts.set(id, { name: printer.name, reason: shown });
    }
    const changed = [...alerts].filter(([id, { reason }]) => previous.get(id)?.reason !== reason);
    const added = changed.flatMap(([id, alert]) =>
      alert.reason === 'failed' && hadFailed.has(id) ? [] : [alert],
    );
    if (changed.length > 0 || alerts.size !== previous.size) onChange([...alerts.values()], added);
  }, SAMPLE_MS);
  return () => clearInterval(timer);
}

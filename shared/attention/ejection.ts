/**
 * The items about ejection: an ejection that takes too long, a cancellation that the printer ignores, or an
 * ejection whose reach nobody has described.
 */
import type { PrinterStatus } from '../contract/printer-status.ts';
import { ejectingSince, ejectionLimitMs } from '../domain/ejection/duration.ts';
import { needsReachAnswer, stopsShort } from '../domain/ejection/reach.ts';
import { obstacleOf } from '../domain/ejection/rules.ts';
import type { Printer, Shop } from '../domain/model.ts';
import { MINUTE_MS } from '../lib/time.ts';
import { itemBase, type ItemOf, type PrintSummary, type Subject } from './item.ts';

/** How long a printer may take to cancel. A minute is enough for a cancel macro to park the head. */
const CANCEL_LIMIT_MS = MINUTE_MS;

type Facts = Readonly<{
  shop: Shop;
  printer: Printer;
  subject: Subject;
  status: PrinterStatus | undefined;
  running: PrintSummary | null;
  now: number;
}>;

export function overrunItem({
  shop,
  printer,
  subject,
  status,
  running,
  now,
}: Facts): ItemOf<'overrun'> | null {
  const print = shop.prints.get(printer.print);
  if (!running || !print?.attempt || !status || !['printing', 'paused', 'busy'].includes(status.state))
    return null;
  const { cancelRequested, cancelRequestedAt = print.startedAt, ejection } = print.attempt;
  const limitMs = ejectionLimitMs(printer, ejection?.source ?? null);
  const isStuck = status.state !== 'paused' && now - (ejectingSince(print) ?? now) > limitMs;
  const isIgnored = cancelRequested && now - cancelRequestedAt >= CANCEL_LIMIT_MS;
  if (!isStuck && !isIgnored) return null;
  // Only a Klipper printer has `commands`. Klipper cannot cancel until the command that it is stuck in has
  // ended.
  const mayCancel = !cancelRequested && printer.connection?.commands === undefined;
  const fallbackAction = status.controls.includes('emergency-stop') ? 'emergencyStop' : 'openPrinter';
  return {
    ...itemBase('overrun', 'trouble', subject),
    action: mayCancel ? 'cancel' : fallbackAction,
    of: isStuck ? 'ejection' : 'cancellation',
    print: running,
  };
}

/**
 * Asks how much of the bed a printer's ejection clears. A printer with no ejection G-code of its own
 * (`ejectSnippet`) is asked about only after a sliced plate has relied on the ejection in its slicer profile.
 */
export function reachItem({ shop, printer, subject }: Facts): ItemOf<'reach' | 'shortPush'> | null {
  if (printer.connection === null || !printer.selfClearing) return null;
  if (stopsShort(printer)) return { ...itemBase('shortPush', 'task', subject), action: 'editEjection' };
  const last = shop.prints.get(printer.connection.lastPrint);
  const isAwaited = printer.clears === null && last !== undefined && obstacleOf(last) === 'reachUnknown';
  const isAssumed = printer.clears === 'assumed' && printer.ejectSnippet === '';
  if (!needsReachAnswer(printer) && !isAwaited && !isAssumed) return null;
  return { ...itemBase('reach', 'task', subject), action: 'describeEjection' };
}

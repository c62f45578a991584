/** The items about a printer's smart plug. */
import type { PrinterStatus } from '../contract/printer-status.ts';
import type { Printer } from '../domain/model.ts';
import { isDueToShutdown, plugOf, shutdownOf } from '../domain/machines/power.ts';
import { itemBase, type AttentionItem, type Subject } from './item.ts';

/**
 * Returns the status to judge a printer by. A printer that was switched off is expected to be offline or to
 * report errors, so its state becomes `off`, unless it has a fault that the shutdown does not explain.
 */
export function allowForShutdown(
  printer: Printer,
  status: PrinterStatus | undefined,
): PrinterStatus | undefined {
  if (status === undefined || shutdownOf(printer) === null) return status;
  if (status.state !== 'offline' && status.state !== 'error') return status;
  const faults = status.stale ? [] : status.faults.filter((fault) => !isDueToShutdown(printer, fault));
  return faults.length > 0 ? status : { ...status, state: 'off', problem: null, faults };
}

export function plugItem(
  printer: Printer,
  subject: Subject,
  status: PrinterStatus | undefined,
): AttentionItem | null {
  const plug = plugOf(printer);
  if (plug === null) return null;
  const problem = status?.plug?.problem ?? null;
  if (plug.shutdown?.phase === 'notUp')
    return { ...itemBase('plug', 'trouble', subject), action: 'openPrinter', reason: 'notUp', problem };
  const reason = problem ? 'problem' : plug.hadNoEffect ? 'noEffect' : null;
  // If PrintRaft switched the printer off, jobs wait until the plug works again. Otherwise the problem holds
  // up no work.
  const severity = plug.shutdown?.by === 'auto' ? 'task' : 'notice';
  return reason && { ...itemBase('plug', severity, subject), action: 'editPlug', reason, problem };
}

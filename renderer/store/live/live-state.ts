/** Combines a printer's records with its live status. The status wins, because it also changes in a read-only shop. */
import { type ButtonControl, CONTROLS } from '#shared/contract/controls.ts';
import { BUTTON_CONTROLS } from '#shared/contract/printer-control.ts';
import type { PrinterStatus } from '#shared/contract/printer-status.ts';
import { ejectingSince } from '#shared/domain/ejection/duration.ts';
import type { Print, Printer, Shop } from '#shared/domain/model.ts';
import { statusBlockers } from '#shared/domain/preflight/availability.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { needsConsent } from '#shared/domain/preflight/blockers.ts';
import { shutdownOf } from '#shared/domain/machines/power.ts';
import { type DisplayedState, getPrinterState } from '#shared/domain/printers/state.ts';
import type { Statuses } from './live-store.ts';
import { isAutomatic, plateState } from '#shared/domain/machines/confirmation.ts';

export type LiveShop = Readonly<{ tables: Shop; statuses: Statuses }>;

/** A printer with its running print and, if it is connected, its status. */
export type LivePrinter = Readonly<{
  printer: Printer;
  print: Print | undefined;
  status: PrinterStatus | undefined;
}>;

export function livePrinter({ tables, statuses }: LiveShop, printer: Printer): LivePrinter {
  return {
    printer,
    print: tables.prints.get(printer.print),
    status: printer.connection === null ? undefined : statuses.get(printer.id),
  };
}

/** `ended`: the printer has stopped, but that is not recorded yet. `unknown`: a person must say how a print ended. */
export type LiveState =
  | DisplayedState
  | 'connecting'
  | 'offline'
  | 'off'
  | 'switchingOn'
  | 'error'
  | 'busy'
  | 'uploading'
  | 'starting'
  | 'ejecting'
  | 'paused'
  | 'stopping'
  | 'ended'
  | 'unknown';

const isRunning = (status: PrinterStatus | undefined) =>
  status?.state === 'printing' || status?.state === 'paused';

/** The state to show if the plug explains why the printer is unreachable, and otherwise null. */
function powerStateOf(printer: Printer, status: PrinterStatus | undefined): LiveState | null {
  const phase = shutdownOf(printer)?.phase;
  if (isRunning(status) || printer.print !== null) return null;
  if (phase === 'switchingOn') return phase;
  const isOff = status?.plug?.on === false && (phase !== undefined || status.state !== 'idle');
  return isOff || phase === 'off' ? 'off' : null;
}

export function liveStateOf({ printer, print, status }: LivePrinter): LiveState {
  const recorded = getPrinterState(printer);
  const attempt = print?.attempt;
  if (attempt?.state === 'unknown') return 'unknown';
  if (printer.connection === null || (recorded === 'maintenance' && !isRunning(status))) return recorded;
  const power = powerStateOf(printer, status);
  if (power !== null || status === undefined) return power ?? 'connecting';
  const { state } = status;
  if (state === 'offline') return status.problem === null ? 'connecting' : 'offline';
  if (state === 'error' || state === 'off') return state;
  if (state === 'idle' && (attempt?.began || printer.connection.external)) return 'ended';
  if (attempt?.cancelRequested) return 'stopping';
  if (!isRunning(status) && (attempt?.state === 'uploading' || attempt?.state === 'starting'))
    return attempt.state;
  if (state === 'printing' && ejectingSince(print) !== null) return 'ejecting';
  if (state !== 'idle') return state;
  return printer.fault === null ? recorded : 'error';
}

/** Returns the status if its progress belongs to the print being shown, and not to an earlier or a different one. */
export function runStatusOf({ printer, print, status }: LivePrinter): PrinterStatus | undefined {
  if (print?.attempt && print.attempt.state !== 'unknown')
    return status?.file === print.attempt.fileName ? status : undefined;
  return printer.connection?.external || isRunning(status) ? status : undefined;
}

/** A run that can be commanded. `file` keeps a late command from reaching the next print. */
export type ControlTarget = Readonly<{
  printer: string;
  file: string | null;
  actions: readonly ButtonControl[];
}>;

export function controlTargetOf({ printer, print, status }: LivePrinter): ControlTarget {
  const offered = BUTTON_CONTROLS.filter(
    (action) => status?.controls.includes(action) && CONTROLS[action].states.includes(status.state),
  );
  const target = (file: string | null, ...more: ButtonControl[]) => ({
    printer: printer.id,
    file,
    actions: [...offered, ...more],
  });
  if (status !== undefined && isRunning(status)) return target(status.file);
  if (print?.attempt?.state === 'unknown') return target(null);
  // A print that has not begun is cancelled in the records, which needs no connection.
  if (status?.state !== 'busy' && print?.attempt?.began !== false) return target(null);
  if (print?.attempt) return target(print.attempt.fileName, 'cancel');
  return printer.connection?.external ? target(printer.connection.external.file, 'cancel') : target(null);
}

/**
 * An automatic printer's clear plate can also be confirmed, if its confirmation is missing, used or void, or does not
 * cover a heater or a prompt.
 */
export function canClearPlate({ printer, status }: LivePrinter): boolean {
  const state = getPrinterState(printer);
  if (state === NEEDS_CLEARING) return !isRunning(status);
  const isIdle = status?.state === 'idle' || shutdownOf(printer) !== null;
  if (state !== 'free' || !isAutomatic(printer)) return false;
  if (statusBlockers(printer, status).some(needsConsent)) return true;
  return isIdle && plateState(printer) !== 'free';
}

/** What it means for a printer to be switched off. The planner, `apply`, the owner and the screens all ask here. */
import type { Printer } from '../model.ts';
import type { PrinterFault } from './schema.ts';
import type { Plug, Shutdown } from '../power/schema.ts';

/** The part of a printer's live status that is about its plug. `on` is null if the plug does not answer. */
export type PlugStatus = Readonly<{ plug?: Readonly<{ on: boolean | null }> | null | undefined }>;

export const plugOf = ({ connection }: Pick<Printer, 'connection'>): Plug | null => connection?.plug ?? null;

export const shutdownOf = (printer: Pick<Printer, 'connection'>): Shutdown | null =>
  plugOf(printer)?.shutdown ?? null;

/** The printer's record as it would be if the printer were switched on and ready. */
export function asIfOn(printer: Printer): Printer {
  const { connection } = printer;
  return connection?.plug?.shutdown
    ? { ...printer, connection: { ...connection, plug: { ...connection.plug, shutdown: null } } }
    : printer;
}

/**
 * Whether a printer is not ready, but will be if a job needs it: PrintRaft switched it off for being idle, or
 * it is being switched on. This ignores faults, maintenance and the plate. To check those, call
 * `printerBlock` with `asIfOn`.
 */
export function isOnStandby(printer: Printer, status: PlugStatus | undefined): boolean {
  const shutdown = shutdownOf(printer);
  if (shutdown === null || shutdown.phase === 'notUp' || status?.plug?.on === null) return false;
  return shutdown.by === 'auto' || shutdown.phase === 'switchingOn';
}

/** Whether the plug shows that a printer cannot have printed, although the printer itself does not answer. */
export function isSeenOff(printer: Printer, status: PlugStatus | undefined): boolean {
  const phase = shutdownOf(printer)?.phase;
  const on = status?.plug?.on ?? null;
  return phase === 'switchingOn' ? on !== null : phase !== undefined && on === false;
}

/**
 * Whether a printer must not be switched off: the records show a print or a preheat, or it is in doubt which machine
 * the status is about.
 */
export const mustStayOn = ({ print, connection }: Printer): boolean =>
  print !== null || Boolean(connection?.external ?? connection?.preheat ?? connection?.identityInDoubt);

/**
 * Whether a fault may only mean that the printer's host has lost contact with a board that is switched off.
 * Such a fault holds the printer only if it is still reported once the printer is on again.
 */
export const isDueToShutdown = (printer: Printer, { kind }: PrinterFault): boolean =>
  shutdownOf(printer) !== null && kind !== 'temperature' && kind !== 'emergencyStop';

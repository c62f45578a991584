import type { PrinterStatus } from '../contract/printer-status.ts';
import { isOnStandby, type PlugStatus } from '../domain/machines/power.ts';
import { emptyToolsOf, type MachineStatus, reportedMachine } from '../domain/machines/status.ts';
import type { Printer } from '../domain/model.ts';
import { statusBlockers } from '../domain/preflight/availability.ts';

export type KeyedStatus = MachineStatus & PlugStatus & Pick<PrinterStatus, 'stalled'>;

/** Changes when a printer's status does in a way that matters to preflight, and not with progress or temperatures. */
export const statusKey = (printer: Printer, status: KeyedStatus): string =>
  JSON.stringify([
    statusBlockers(printer, status),
    reportedMachine(status),
    emptyToolsOf(status),
    status.stalled,
    isOnStandby(printer, status),
  ]);

/**
 * Posts a printer's faults to the outbox, and detects which known faults have ended.
 * See docs/development/printing.md#holds.
 */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { isDueToShutdown } from '#shared/domain/machines/power.ts';
import type { ConnectedPrinter } from '#shared/domain/machines/connected.ts';
import { endedFaults, faultKey, type FaultSighting, isNews } from '#shared/domain/printers/faults.ts';
import { latchingFaults } from '#shared/domain/machines/status.ts';
import type { Driver } from '../drivers/driver.ts';
import type { Outbox } from '../outbox/outbox.ts';

export class FaultTracker {
  readonly #outbox: Outbox;
  /** The keys of the faults in the last report. Null until the printer has answered. */
  #reported: readonly string[] | null = null;
  /** Whether ended faults have already been forgotten during the printer's current fault hold. */
  #forgotWhileHeld = false;

  constructor(outbox: Outbox) {
    this.#outbox = outbox;
  }

  connected(printer: ConnectedPrinter, { lastShutdown }: Driver): void {
    const source = printer.connection.shown === null ? 'baseline' : 'history';
    if (lastShutdown) this.#note(printer, { fault: lastShutdown.fault, run: lastShutdown.runId, source });
  }

  /** Posts the report's new faults. Call it with every report. */
  observe(printer: ConnectedPrinter, report: PrinterReport): void {
    if (printer.fault === null) this.#forgotWhileHeld = false;
    const faults = latchingFaults(report).filter((fault) => !isDueToShutdown(printer, fault));
    const run = report.outcome === 'failed' ? report.runId : null;
    for (const fault of faults) {
      const isOnset = !fault.past && this.#reported?.includes(faultKey(fault)) === false;
      this.#note(printer, { fault, run, source: isOnset ? 'onset' : 'report' });
    }
    if (report.state !== 'offline') this.#reported = faults.map(faultKey);
  }

  /**
   * Returns the keys of the known faults that have ended. Once they are forgotten, any workstation treats such a fault
   * as new if it returns. This happens at most once per hold, in case a fault is intermittent.
   */
  ended({ connection }: ConnectedPrinter, report: PrinterReport): readonly string[] {
    return this.#forgotWhileHeld ? [] : endedFaults(connection, report);
  }

  /** Call once the keys from `ended` are forgotten. */
  forgot(): void {
    this.#forgotWhileHeld = true;
  }

  #note(printer: ConnectedPrinter, seen: Omit<FaultSighting, 'printer'>): void {
    const sighting = { printer: printer.id, ...seen };
    // The printer may be released before this workstation hears of it, so the outbox decides about an onset.
    if (seen.source === 'onset' || isNews(printer, sighting)) this.#outbox.addFault(sighting);
  }
}

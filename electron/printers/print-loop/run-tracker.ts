/** Follows a printer's latest run for its print loop, and records the runs that do not belong to an attempt. */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import type { ConnectedPrinter } from '#shared/domain/machines/connected.ts';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import { commit, NotCommitted } from '../outbox/outbox.ts';
import type { LoopPorts } from './loop-ports.ts';
import { isLastRun, isRunning, type Run, runKey, trackRun } from './runs.ts';
import type { UsageRecorder } from '../usage/recorder.ts';

export class RunTracker {
  latest: Run | null = null;
  readonly #ports: LoopPorts;
  readonly #usage: UsageRecorder;
  /** The number of the last run that the log is known to account for. */
  #recorded = 0;
  /** The last run that this workstation saw running as the owner, and the connection's generation at the time. */
  #watched: Readonly<{ number: number | undefined; generation: number }> | null = null;

  constructor(ports: LoopPorts, usage: UsageRecorder) {
    this.#ports = ports;
    this.#usage = usage;
  }

  get isRecorded(): boolean {
    return this.latest?.number === this.#recorded;
  }

  wasWatched({ generation }: Connection): boolean {
    return this.#watched?.generation === generation && this.#watched.number === this.latest?.number;
  }

  report(report: PrinterReport): void {
    this.latest = trackRun(this.latest, report, this.#ports.manifest);
  }

  /** Compares the latest run with the log. */
  observe(connection: Connection, report: PrinterReport, attemptRun: Run | null): void {
    const { latest } = this;
    if (latest !== null && (latest === attemptRun || isLastRun(latest, connection)))
      this.#recorded = latest.number;
    if (connection.owner === this.#ports.self && isRunning(report))
      this.#watched = { number: latest?.number, generation: connection.generation };
  }

  /** @throws NotCommitted */
  async record(printer: ConnectedPrinter, run: Run | null, active: boolean): Promise<void> {
    const { outbox } = this.#ports;
    if (outbox.hasRun(printer.id)) {
      // The ending of an earlier run goes first, and may leave nothing to record.
      await outbox.flush(this.#ports);
      if (outbox.hasRun(printer.id)) throw new NotCommitted();
      return;
    }
    const number = this.latest?.number ?? 0;
    const subject = {
      printer: printer.id,
      generation: printer.connection.generation,
      run: runKey(run),
      active,
    };
    const sighting = run === null ? { file: null } : this.#usage.sighting(printer, active);
    await commit(this.#ports, { type: 'printer.run', ...subject, ...sighting });
    this.#recorded = Math.max(this.#recorded, number);
  }
}

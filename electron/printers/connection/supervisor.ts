/** Keeps one printer connected. */
import { setMaxListeners } from 'node:events';
import { z } from 'zod';
import {
  MAX_STATUS_TEXT,
  PrinterProblem,
  PrinterReport,
  storageProblem,
} from '#shared/contract/printer-status.ts';
import { mayBeBlocked, operatingSystem } from '../../platform/operating-system.ts';
import { type ConnectOptions, type Driver, DriverError } from '../drivers/driver.ts';
import { FIGURES, ReadingBuffer, withFigures } from '../drivers/readings.ts';

const MIN_BACKOFF_MS = 250;
const MAX_BACKOFF_MS = 10_000;
/** A connection that breaks sooner does not reset the backoff. */
const STABLE_MS = 10_000;

/** Opens a connection to a particular printer. */
export type Dial = (
  options: Pick<ConnectOptions, 'signal' | 'onReport' | 'onAlive' | 'onLost' | 'onTraffic'>,
) => Promise<Driver>;

/** An open connection. `signal` aborts when it closes. */
export type Session = Readonly<{ driver: Driver; signal: AbortSignal; close: (cause: DriverError) => void }>;

export type SupervisorEvents = Readonly<{
  /** Receives valid reports only, the first just before `connected`. Readings may wait until `flush`. */
  report: (report: PrinterReport, isEvent: boolean) => void;
  connected: (session: Session) => void;
  /** The printer was heard from. */
  alive: () => void;
  /** The connection broke, or an attempt to connect failed. */
  disconnected: (cause: unknown) => void;
}>;

/** Converts an error to a problem. An unexpected error's text is left out, because it might contain the key. */
export function toProblem(cause: unknown): PrinterProblem {
  if (!(cause instanceof DriverError)) return { code: 'badResponse', detail: '' };
  const { code, detail } = cause;
  const blocked = code === 'unreachable' && mayBeBlocked(detail) && { blockedBy: operatingSystem() };
  return PrinterProblem.parse({ code, detail: detail.slice(0, MAX_STATUS_TEXT), ...blocked });
}

/** The answer to a request that failed with a DriverError. Rethrows any other error. */
export function toFailure(cause: unknown): Readonly<{ ok: false; problem: PrinterProblem }> {
  if (!(cause instanceof DriverError)) throw cause;
  return { ok: false, problem: toProblem(cause) };
}

/** Validates a driver's report, and adds the problem that its storage implies. Returns undefined if it is invalid. */
export function checkReport(value: PrinterReport): PrinterReport | undefined {
  const report = PrinterReport.safeParse(value).data;
  return report && { ...report, problem: report.problem ?? storageProblem(report) };
}

const Figures = z.compile(PrinterReport.pick(FIGURES));

/** Like `checkReport`, for a reading that follows the checked report `last`. */
function checkReading(value: PrinterReport, last: PrinterReport): PrinterReport | undefined {
  const figures = Figures.safeParse(value).data;
  return figures && withFigures(last, figures);
}

export class Supervisor {
  readonly firstAttempt: Promise<void>;
  readonly #dial: Dial;
  readonly #events: SupervisorEvents;
  /** Controls the current connection or attempt to connect. It is aborted during the backoff, and after `stop`. */
  #attempt = new AbortController();
  #readings: ReadingBuffer | undefined;
  #timer: NodeJS.Timeout | undefined;
  /** The delay after the next failure, before jitter. */
  #backoffMs = MIN_BACKOFF_MS;

  constructor(dial: Dial, events: SupervisorEvents) {
    this.#dial = dial;
    this.#events = events;
    this.firstAttempt = this.#connect();
  }

  /** Reconnects now instead of waiting for the backoff. Do not call it after `stop`. */
  retry(): void {
    if (!this.#attempt.signal.aborted) return;
    clearTimeout(this.#timer);
    void this.#connect();
  }

  /** Passes on the reading that is held, if any. Call it every `READING_MS`. */
  flush(): void {
    this.#readings?.flush();
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#attempt.abort();
  }

  async #connect(): Promise<void> {
    const attempt = (this.#attempt = new AbortController());
    const { signal } = attempt;
    setMaxListeners(0, signal);
    let connectedAt: number | undefined;
    let last: PrinterReport | undefined;

    const onLost = (cause: unknown) => {
      readings.flush();
      if (signal.aborted) return;
      attempt.abort();
      if (connectedAt !== undefined && performance.now() - connectedAt >= STABLE_MS)
        this.#backoffMs = MIN_BACKOFF_MS;
      // The jitter spreads out printers that lost power together.
      this.#timer = setTimeout(() => void this.#connect(), this.#backoffMs * (0.75 + Math.random() / 4));
      this.#backoffMs = Math.min(this.#backoffMs * 2, MAX_BACKOFF_MS);
      this.#events.disconnected(cause);
    };
    const onAlive = () => {
      if (!signal.aborted) this.#events.alive();
    };
    const readings = new ReadingBuffer((value, isEvent) => {
      if (signal.aborted) return;
      // A reading may have been heard some time ago.
      if (isEvent) onAlive();
      // Peers would drop the whole batch that contains an invalid report.
      last = isEvent || last === undefined ? checkReport(value) : checkReading(value, last);
      if (last === undefined) onLost(new DriverError('badResponse'));
      // Until the driver has checked the identity, this may be another printer.
      else if (connectedAt !== undefined) this.#events.report(last, isEvent);
    });
    this.#readings = readings;
    const onReport = (value: PrinterReport) => readings.add(value);

    try {
      const driver = await this.#dial({ signal, onReport, onAlive, onLost });
      readings.flush();
      if (signal.aborted) return;
      // A held reading must not arrive after a newer answer, and whoever asks for the status needs it now.
      const status = driver.status.bind(driver);
      driver.status = () => status().finally(() => readings.flush());
      connectedAt = performance.now();
      if (last !== undefined) this.#events.report(last, true);
      this.#events.connected({ driver, signal, close: onLost });
    } catch (cause) {
      onLost(cause);
    }
  }
}

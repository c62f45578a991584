/** The lifetime of a connection to a printer that is read over HTTP. */
import { isDeepStrictEqual } from 'node:util';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { networkError } from './address.ts';
import type { ConnectOptions, Driver, DriverError } from './driver.ts';
import { Reception } from './reception.ts';

const DEFAULT_POLL_MS = 2000;
/** Polls begin only at this many moments of each interval, so that 200 printers wake the process 4 times, not 200. */
const PHASES = 4;

type PollerOptions = Pick<
  ConnectOptions,
  'signal' | 'pollMs' | 'onAlive' | 'onReport' | 'onLost' | 'reception'
>;

/**
 * Reads a printer at intervals and on demand, one read at a time. A failed read ends the connection, unless it only
 * went unanswered during an upload.
 */
export class Poller {
  readonly #options: PollerOptions;
  readonly #read: () => Promise<PrinterReport>;
  readonly #maySkip: () => boolean;
  #timer: NodeJS.Timeout | undefined;
  #running: Promise<unknown> = Promise.resolve();
  #queued: Promise<PrinterReport> | null = null;
  #askedAt = 0;
  #published: PrinterReport | null = null;

  /** @param maySkip asked when the interval has passed, but not when a read is requested */
  constructor(options: PollerOptions, read: () => Promise<PrinterReport>, maySkip = () => false) {
    this.#options = options;
    this.#read = read;
    this.#maySkip = maySkip;
    options.signal.addEventListener('abort', () => clearTimeout(this.#timer), { once: true });
  }

  /** Returns the result of a read that begins after this call. The first call starts the polling. */
  status(): Promise<PrinterReport> {
    if (this.#queued === null) {
      this.#queued = this.#running.then(() => this.#poll());
      this.#running = this.#queued.catch((error: unknown) => this.#failed(networkError(error)));
    }
    return this.#queued;
  }

  /** Reads the printer without waiting for the interval. A failure goes to `onLost`. */
  refresh(): void {
    void this.status();
  }

  /** Passes a report on if it differs from the last. */
  publish(report: PrinterReport): void {
    if (this.#options.signal.aborted || isDeepStrictEqual(report, this.#published)) return;
    this.#published = report;
    this.#options.onReport(report);
  }

  async #poll(): Promise<PrinterReport> {
    this.#queued = null;
    this.#askedAt = performance.now();
    clearTimeout(this.#timer);
    const report = await this.#read();
    this.#options.onAlive();
    this.publish(report);
    this.#schedule();
    return report;
  }

  #failed(error: DriverError): void {
    if (error.code === 'timeout' && this.#options.reception?.excuses(this.#askedAt)) this.#schedule();
    else this.#options.onLost(error);
  }

  #schedule(): void {
    const { signal, pollMs = DEFAULT_POLL_MS } = this.#options;
    if (signal.aborted) return;
    const delayMs = Math.ceil(pollMs - (performance.now() % (pollMs / PHASES)));
    this.#timer = setTimeout(() => (this.#maySkip() ? this.#schedule() : this.refresh()), delayMs);
  }
}

/**
 * Runs `open` with a signal that also aborts when opening fails or the connection is lost, and with an `onLost`
 * that reaches the caller at most once.
 */
export async function withLifetime(
  options: ConnectOptions,
  open: (options: ConnectOptions) => Promise<Driver>,
): Promise<Driver> {
  const lifetime = new AbortController();
  const close = () => {
    options.signal.removeEventListener('abort', close);
    lifetime.abort();
  };
  options.signal.addEventListener('abort', close);
  if (options.signal.aborted) close();
  let established = false;
  try {
    const driver = await open({
      ...options,
      signal: lifetime.signal,
      reception: new Reception(),
      onLost(error) {
        if (lifetime.signal.aborted) return;
        close();
        if (established) options.onLost(error);
      },
    });
    established = true;
    return driver;
  } catch (error) {
    close();
    throw error;
  }
}

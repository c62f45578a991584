/** The driver's side of one replayed connection. */
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { vi } from 'vitest';
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { type Connect, type Driver, DriverError } from '../../drivers/driver.ts';
import type { RecordedLine } from '../../drivers/testing/recordings.ts';

/** Both ends are in this process, so an exchange takes a few turns of the event loop however busy the machine is. */
const QUIET_TURNS = 25;
/** A driver's own timers run in real time, so it gets this long for what it did in the recording. */
const TIMER_WAIT_MS = 3_000;
const TIMER_STEP_MS = 5;

/** A report, or why a connection failed. */
export type Observation = PrinterReport | DriverError;

export class Player {
  readonly #connect: Connect;
  readonly #identity: string | null;
  readonly #observe: (seen: Observation) => void;
  readonly #lifetime = new AbortController();
  /** The states after the last one that was waited for. */
  readonly #states: string[] = [];
  #state: string | undefined;
  #quietTurns = 0;
  #now: number | undefined;
  #close: (() => void) | undefined;

  constructor(connect: Connect, identity: string | null, observe: (seen: Observation) => void) {
    this.#connect = connect;
    this.#identity = identity;
    this.#observe = observe;
  }

  get hasEnded(): boolean {
    return this.#lifetime.signal.aborted;
  }

  readonly lose = (error: unknown): void => {
    if (!(error instanceof DriverError)) throw error;
    if (!this.hasEnded) this.#observe(error);
    this.#lifetime.abort();
  };

  /** Closes the connection and its server once `play` has ended. */
  async run(play: () => Promise<void>): Promise<void> {
    try {
      await play().catch(this.lose);
    } finally {
      this.#lifetime.abort();
      this.#close?.();
    }
  }

  connect({ url, close }: Readonly<{ url: string; close: () => void }>, pollMs: number): Promise<Driver> {
    this.#close = close;
    return this.#connect({
      url,
      pollMs,
      secret: 'secret',
      identity: this.#identity,
      fingerprint: null,
      loopbackOnly: true,
      // A request may have to wait for much of the recording.
      timeoutMs: 600_000,
      signal: this.#lifetime.signal,
      onReport: (report) => {
        if (report.state !== this.#state) this.#states.push(report.state);
        this.#state = report.state;
        this.#observe(report);
      },
      onAlive: () => undefined,
      onLost: this.lose,
      onTraffic: () => (this.#quietTurns = 0),
    });
  }

  /** Moves the driver's clock to a line's time. If the line notes a state, waits for the driver to report it. */
  async reach({ t, reported }: RecordedLine): Promise<void> {
    if (t !== undefined) vi.advanceTimersByTime(Math.max(0, t - (this.#now ?? t)));
    this.#now = t ?? this.#now;
    if (reported !== undefined) await this.waitForState(reported);
  }

  async waitForState(state: string): Promise<void> {
    await this.waitFor(() => this.#state === state || this.#states.includes(state));
    this.#states.splice(0, this.#states.indexOf(state) + 1);
    await this.settle();
  }

  async settle(): Promise<void> {
    for (this.#quietTurns = 0; this.#quietTurns < QUIET_TURNS; this.#quietTurns++) await nextTurn();
  }

  /** Gives up after a while, since the driver may have changed since the recording. */
  async waitFor(isDone: () => boolean): Promise<void> {
    for (let waited = 0; !isDone() && !this.hasEnded && waited < TIMER_WAIT_MS; waited += TIMER_STEP_MS)
      await sleep(TIMER_STEP_MS);
  }
}

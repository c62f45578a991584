/**
 * Records one printer's connection. It only listens, and never reconnects or opens a second connection, so that it
 * cannot disturb a print. A replay needs the opening exchange, so that much is always kept in memory.
 */
import { runInSlices } from '../../api/clients/time-slices.ts';
import type { Driver } from '../drivers/driver.ts';
import type { Traffic } from '../drivers/traffic.ts';
import { type Dial, toProblem } from '../connection/supervisor.ts';
import { capture, type Captured, type Marker, toLine } from './format.ts';
import type { PrivateValues } from './redactor.ts';

/** A driver may open its push socket after it has connected. */
const OPENING_MS = 3_000;
const MAX_OPENING_SIZE = 1_500_000;
const MAX_RETURN_ENTRIES = 24;
/** The largest recording, in characters. A Bambu Lab X1 sends about a million a minute. */
const MAX_SIZE = 12_000_000;
/** The approximate size of a line without its payload. */
const LINE_SIZE = 200;

type Entry = Captured & Readonly<{ at: number }>;
const sizeOf = ({ payload }: Entry) => LINE_SIZE + (payload?.[1].length ?? 0);

export type RecordingOptions = Pick<PrivateValues, 'secret' | 'url' | 'identity'> &
  Readonly<{
    seconds: number;
    driver: string;
    /** The model to note if the printer reports none. */
    model: string;
  }>;

export type RunningRecording = Readonly<{
  stop: () => void;
  /** The redacted JSON lines. */
  text: Promise<string>;
}>;

export class Recorder {
  /** The opening exchange of the latest attempt to connect. */
  #opening: Entry[] = [];
  /** The last traffic while the printer was off or offline. A driver repeats part of its opening when it returns. */
  #return: Entry[] = [];
  #driver: Driver | null = null;
  #isOpen = false;
  #running: Readonly<{ add: (entry: Entry) => void; end: (note: string) => void }> | null = null;

  /** Returns a `Dial` whose connections can be recorded. */
  tap(dial: Dial): Dial {
    return async (options) => {
      this.#opening = [];
      this.#return = [];
      let openingEndsAt = Infinity;
      let openingSize = 0;
      let isOpening = true;
      let state = '';
      let isClosed = false;

      const add = <T>(read: (source: T) => Captured, source: T) => {
        isOpening &&= performance.now() < openingEndsAt && openingSize < MAX_OPENING_SIZE;
        const isAway = state === 'offline' || state === 'off';
        if (isClosed || !(isOpening || isAway || this.#running)) return;
        const entry = { ...read(source), at: performance.now() };
        if (isOpening) {
          this.#opening.push(entry);
          openingSize += sizeOf(entry);
        } else if (isAway && this.#return.push(entry) > MAX_RETURN_ENTRIES) this.#return.shift();
        this.#running?.add(entry);
      };
      const mark = (marker: Marker) => add((safe) => ({ safe }), marker);
      const close = (cause?: unknown) => {
        if (isClosed) return;
        openingEndsAt = Infinity;
        openingSize = 0;
        isOpening = true;
        this.#isOpen = false;
        mark({ connection: 'closed', problem: cause === undefined ? null : toProblem(cause).code });
        isClosed = true;
      };

      mark({ connection: 'opening' });
      options.signal.addEventListener('abort', () => close(), { once: true });
      try {
        const driver = await dial({
          ...options,
          onTraffic: (traffic: Traffic) => add(capture, traffic),
          onReport(report) {
            if (report.state !== state) mark({ reported: report.state });
            state = report.state;
            options.onReport(report);
          },
          onLost(error) {
            close(error);
            options.onLost(error);
          },
        });
        mark({ connection: 'open' });
        openingEndsAt = performance.now() + OPENING_MS;
        if (!options.signal.aborted) {
          this.#driver = driver;
          this.#isOpen = true;
        }
        return driver;
      } catch (cause) {
        close(cause);
        throw cause;
      }
    };
  }

  /** Ends any earlier recording. The new one ends after its time, at its size limit, or when it is stopped. */
  start(options: RecordingOptions): RunningRecording {
    this.stop();
    const note = (text: string): Entry => ({ safe: { note: text }, at: performance.now() });
    const entries = [...this.#opening, ...this.#return].sort((a, b) => a.at - b.at);
    entries.push(note('The recording began here. Earlier lines are what was kept of the connection.'));
    const recap = this.#isOpen ? this.#driver?.recap?.() : undefined;
    if (recap)
      entries.push(note('The next line sums up the changes so far.'), {
        ...capture(recap),
        at: performance.now(),
      });
    let size = 0;
    let stop: () => void = () => undefined;
    const ended = new Promise<void>((resolve) => {
      const end = (reason: string) => {
        if (this.#running !== running) return;
        this.#running = null;
        clearTimeout(timer);
        entries.push(note(reason));
        resolve();
      };
      const add = (entry: Entry) => {
        if ((size += sizeOf(entry)) > MAX_SIZE) end('The recording reached its size limit.');
        else entries.push(entry);
      };
      const timer = setTimeout(end, options.seconds * 1000, 'The time was up.').unref();
      const running = (this.#running = { add, end });
      stop = () => end('The recording was stopped.');
    });
    // A printer that sends only changes has to tell its whole state once.
    if (this.#isOpen) this.#driver?.status().catch(() => undefined);
    return { stop, text: ended.then(() => write(entries, options, this.#driver?.info)) };
  }

  /** Call when the connection is given up. */
  stop(): void {
    this.#running?.end('This workstation gave up the connection.');
  }
}

async function write(entries: readonly Entry[], options: RecordingOptions, info: Driver['info'] | undefined) {
  // The redactor is loaded on demand, so that its word list does not slow down the start of the app.
  const { Redactor } = await import('./redactor.ts');
  const identity = info?.identity ?? options.identity;
  const redactor = new Redactor({ ...options, identity, name: info?.name ?? null });
  const began = entries[0]?.at ?? 0;
  function* steps() {
    for (const entry of entries) yield* toLine(entry, redactor);
    redactor.restart();
    const printer = redactor.value({
      model: info?.model ?? options.model,
      firmware: info?.version ?? null,
      identity,
    });
    let text = `${JSON.stringify({ t: 0, driver: options.driver, ...(printer as object), printraft: __VERSION__ })}\n`;
    for (const entry of entries) {
      text += `${JSON.stringify({ t: Math.round(entry.at - began), ...(yield* toLine(entry, redactor)) })}\n`;
      yield;
    }
    return text;
  }
  return runInSlices(steps());
}

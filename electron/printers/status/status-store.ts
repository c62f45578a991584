/** The printer statuses and temperature history that this workstation serves to its clients. */
import { isDeepStrictEqual } from 'node:util';
import {
  TEMPERATURE_HISTORY_MS,
  TEMPERATURE_INTERVAL_MS,
  type TemperatureSample,
} from '#shared/contract/printer-control.ts';
import { NO_CONNECTION_STATUS, OFFLINE_REPORT, type PrinterStatus } from '#shared/contract/printer-status.ts';
import { isSameValue } from '#shared/domain/canonical.ts';
import type { Shop } from '#shared/domain/model.ts';
import type { StatusListener } from '../../api/workstation-interface.ts';
import { FIGURES, isReading, withFigures } from '../drivers/readings.ts';
import { StallTimer } from './stall-timer.ts';
import { isLive, type Reading } from './telemetry.ts';

const MAX_SAMPLES = TEMPERATURE_HISTORY_MS / TEMPERATURE_INTERVAL_MS;
const NEVER_SEEN = { ...OFFLINE_REPORT, ...NO_CONNECTION_STATUS, updatedAt: null, stalled: false };

/** The fields whose changes can wait for the next batch. Listeners hear of any other at once. */
const GRADUAL = { ...FIGURES, updatedAt: true, uploadProgress: true };

/** The first report does not tell how long its state has lasted. */
function stateSince(before: PrinterStatus | undefined, state: PrinterStatus['state']) {
  const at = before?.updatedAt && before.state !== state ? Date.now() : before?.stateSince;
  return at === undefined ? {} : { stateSince: at };
}

const isNextReading = (before: Reading, after: Reading) =>
  isReading(before.report, after.report) && isSameValue({ ...before, report: after.report }, after);

export class StatusStore {
  readonly #statuses = new Map<string, PrinterStatus>();
  /** The reading behind each live status. */
  readonly #sources = new Map<string, Reading>();
  /** Each printer's temperature samples, oldest first. */
  readonly #history = new Map<string, TemperatureSample[]>();
  readonly #listeners = new Set<StatusListener>();
  /** The ids of the printers whose status has changed since the last `flush`. */
  readonly #changed = new Set<string>();
  readonly #stalls = new StallTimer();

  get statuses(): ReadonlyMap<string, PrinterStatus> {
    return this.#statuses;
  }

  watch(listener: StatusListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Without a connection, or while the printer is silent, the last values remain and are marked as stale.
   * @param reading undefined while no workstation knows whether the printer is reachable, as during a failover
   * @returns whether the change is an event
   */
  update(printer: string, owner: string | null, reading: Reading | undefined): boolean {
    const before = this.#statuses.get(printer);
    if (reading !== undefined && isLive(reading)) {
      const source = this.#sources.get(printer);
      this.#sources.set(printer, reading);
      if (before?.owner === owner && source !== undefined && isNextReading(source, reading)) {
        this.#statuses.set(printer, { ...withFigures(before, reading.report), updatedAt: Date.now() });
        if (!this.#history.has(printer)) this.#sample(printer);
        this.#notify(printer, false);
        return false;
      }
      const { revision, connected, silent, report, ...rest } = reading;
      this.#statuses.set(printer, {
        printer,
        owner,
        ...report,
        ...rest,
        ...stateSince(before, report.state),
        updatedAt: Date.now(),
        stale: false,
        stalled: this.#stalls.isStalled(printer),
      });
      if (!this.#history.has(printer)) this.#sample(printer);
    } else {
      this.#sources.delete(printer);
      const last = before ?? NEVER_SEEN;
      const status: PrinterStatus = {
        ...last,
        ...(reading?.connected === false && {
          state: 'offline',
          problem: reading.report.problem,
          ...stateSince(before, 'offline'),
        }),
        camera: reading?.camera === true || last.camera,
        newAddress: reading?.newAddress ?? null,
        plug: reading?.plug ?? null,
        webUrl: reading?.webUrl ?? last.webUrl,
        printer,
        owner,
        uploadProgress: null,
        stale: last.updatedAt !== null,
      };
      if (isDeepStrictEqual(status, last)) return false;
      this.#statuses.set(printer, status);
    }
    const after = this.#statuses.get(printer);
    const isEvent = !before || !after || !isReading(before, after, GRADUAL);
    this.#notify(printer, isEvent);
    return isEvent;
  }

  remove(id: string): void {
    this.#history.delete(id);
    this.#sources.delete(id);
    if (this.#statuses.delete(id)) this.#notify(id, true);
  }

  temperatures(id: string): readonly TemperatureSample[] {
    const oldest = Date.now() - TEMPERATURE_HISTORY_MS;
    return this.#history.get(id)?.filter(({ at }) => at >= oldest) ?? [];
  }

  /** Call every `TEMPERATURE_INTERVAL_MS`. */
  sampleTemperatures(): void {
    for (const id of this.#statuses.keys()) this.#sample(id);
  }

  /** Updates `stalled`. Call it every few seconds, with monotonic milliseconds. */
  sampleStalls(shop: Shop, now: number): void {
    this.#stalls.sample(shop, this.#statuses, now);
    for (const [id, status] of this.#statuses) {
      const stalled = this.#stalls.isStalled(id);
      if (stalled === status.stalled) continue;
      this.#statuses.set(id, { ...status, stalled });
      this.#notify(id, false);
    }
  }

  #sample(id: string): void {
    const status = this.#statuses.get(id);
    if (status === undefined || status.stale || status.temperatures.length === 0) return;
    const samples = this.#history.get(id) ?? [];
    if (samples.push({ at: Date.now(), temperatures: status.temperatures }) > MAX_SAMPLES) samples.shift();
    this.#history.set(id, samples);
  }

  #notify(id: string, urgent: boolean): void {
    this.#changed.add(id);
    if (urgent) queueMicrotask(() => this.flush());
  }

  /** Tells the listeners what has changed. Call it at every tick. */
  flush(): void {
    if (this.#changed.size === 0) return;
    const ids = [...this.#changed];
    this.#changed.clear();
    for (const listener of [...this.#listeners]) listener(ids);
  }
}

import type { AttentionInput } from '#shared/attention/items.ts';
import { findStops, mayHaveStops, type Stop, STOP_MEMORY_MS } from '#shared/attention/trouble.ts';
import type { Agenda } from '#shared/dispatch/agenda.ts';
import { Streaks } from '#shared/lib/streaks.ts';
import type { Forecasts } from './forecasts-interface.ts';

/** Whoever has just queued a job, or stands at the printer, has this long to deal with it. */
const GRACE_MS = 15_000;
const MIN_REST_MS = 5_000;
/** Planning rests this many times as long as it took, but never so long that a stop goes unnoticed for a minute. */
const REST_FACTOR = 100;
const MAX_REST_MS = 20_000;

/** Finds the stops of self-clearing printers, for the channels and the desktop. It asks for the agenda only while there may be any. */
export class StopWatcher {
  readonly #streaks = new Streaks(STOP_MEMORY_MS);
  #agenda: Agenda | null = null;
  #planAt = -Infinity;
  readonly #ask: Forecasts['agenda'];

  constructor(ask: Forecasts['agenda']) {
    this.#ask = ask;
  }

  /**
   * Returns the stops that have lasted. Call it every second or two.
   * @param now monotonic milliseconds
   */
  sample(input: AttentionInput, now: number): Stop[] {
    if (!mayHaveStops(input)) this.#agenda = null;
    else if (now >= this.#planAt) void this.#plan(now);
    const stops = this.#agenda ? findStops({ ...input, plan: { agenda: this.#agenda } }) : [];
    this.#streaks.sample(stops, now);
    return stops.filter(({ id }) => this.#streaks.lengthOf(id) >= GRACE_MS);
  }

  async #plan(now: number): Promise<void> {
    const startedAt = performance.now();
    this.#planAt = Infinity;
    this.#agenda = (await this.#ask())?.agenda ?? null;
    const restMs = (performance.now() - startedAt) * REST_FACTOR;
    this.#planAt = now + Math.min(Math.max(MIN_REST_MS, restMs), MAX_REST_MS);
  }
}

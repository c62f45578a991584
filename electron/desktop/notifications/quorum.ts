/** Notifies when quorum is lost or regained, backing off if it flaps. */
import type { Health, Mode } from '#shared/contract/health.ts';
import type { AppNotification, Schedule } from './types.ts';

/** Minimum time a change must persist before it is reported. */
const BASE_DELAY_MS = 3_000;
/** Cap on that delay, which is multiplied by `BACKOFF_FACTOR` for each recent notification. */
const MAX_DELAY_MS = 60_000;
const BACKOFF_FACTOR = 4;
/** Older notifications do not count towards the backoff. */
const BACKOFF_WINDOW_MS = 600_000;

/** Whether changes can be saved in each mode, or null if that is not known. */
const WRITABLE: Readonly<Record<Mode, boolean | null>> = {
  healthy: true,
  degraded: true,
  standalone: true,
  readOnly: false,
  starting: null,
  noShop: null,
};

export class Quorum implements Schedule {
  /** Whether the shop was writable when last reported. Null until the first observation, which is recorded silently. */
  #reported: boolean | null = null;
  /** A change that has not been reported yet. */
  #pending: Readonly<{ health: Health; since: number }> | null = null;
  /** The times of recent notifications. */
  #reportTimes: readonly number[] = [];

  observe(health: Health, now: number): void {
    const writable = WRITABLE[health.mode];
    if (writable === null) return;
    this.#reported ??= writable;
    // Use the latest health to name the missing workstations, but keep the original start time.
    this.#pending = writable === this.#reported ? null : { health, since: this.#pending?.since ?? now };
  }

  get dueAt(): number {
    if (this.#pending === null) return Infinity;
    const { since } = this.#pending;
    return (
      since + Math.min(BASE_DELAY_MS * BACKOFF_FACTOR ** this.#reportsBefore(since).length, MAX_DELAY_MS)
    );
  }

  take(now: number): readonly AppNotification[] {
    if (this.#pending === null) return [];
    const { health } = this.#pending;
    this.#pending = null;
    this.#reported = !this.#reported;
    this.#reportTimes = [...this.#reportsBefore(now), now];
    return [{ kind: this.#reported ? 'back' : 'lost', health }];
  }

  #reportsBefore(time: number): number[] {
    return this.#reportTimes.filter((at) => time - at < BACKOFF_WINDOW_MS);
  }
}

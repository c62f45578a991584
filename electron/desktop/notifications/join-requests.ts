/** Reports join requests immediately, because they expire within minutes. */
import type { Health } from '#shared/contract/health.ts';
import type { AppNotification, Schedule } from './types.ts';

/** Minimum interval between notifications, across all joiners. */
const MIN_INTERVAL_MS = 60_000;

export class JoinRequests implements Schedule {
  dueAt = Infinity;
  /** The name of the joiner to report. */
  #name = '';
  /** The ids of the requests that were pending at the last observation. */
  #known = new Set<string>();
  #notifiedAt = -Infinity;

  observe({ membership }: Pick<Health, 'membership'>, now: number): void {
    const requests = membership?.requests ?? [];
    const added = requests.find(({ id }) => !this.#known.has(id));
    this.#known = new Set(requests.map(({ id }) => id));
    if (added === undefined || now - this.#notifiedAt < MIN_INTERVAL_MS) return;
    this.#name = added.name;
    this.#notifiedAt = now;
    this.dueAt = now;
  }

  take(): readonly AppNotification[] {
    this.dueAt = Infinity;
    return [{ kind: 'joinRequest', name: this.#name }];
  }
}

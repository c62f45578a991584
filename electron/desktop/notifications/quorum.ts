/** Notifies when quorum is lost or regained, backing off if it flaps. */
import type { Health, Mode } from '#shared/contract/health.ts';
import type { QuorumNotification } from './types.ts';

/** Minimum time a change must persist before it is reported. */
const BASE_DELAY_MS = 3_000;
/** Cap on that delay, which is multiplied by `BACKOFF_FACTOR` for each recent notification. */
const MAX_DELAY_MS = 60_000;
const BACKOFF_FACTOR = 4;
/** Older notifications do not count towards the backoff. */
const BACKOFF_WINDOW_MS = 600_000;

/** Null means unknown. */
const WRITABLE: Readonly<Record<Mode, boolean | null>> = {
  healthy: true,
  degraded: true,
  standalone: true,
  readOnly: false,
  starting: null,
  noShop: null,
};

export type QuorumState = Readonly<{
  /** Writability as last reported. Null until the first observation, which is recorded silently. */
  reported: boolean | null;
  /** A change that has not been reported yet. */
  pending: Readonly<{ health: Health; since: number }> | null;
  /** Times of recent notifications. */
  reportTimes: readonly number[];
}>;

export const INITIAL_QUORUM_STATE: QuorumState = { reported: null, pending: null, reportTimes: [] };

/** @param now monotonic time in ms */
export function observeHealth(quorum: QuorumState, health: Health, now: number): QuorumState {
  const writable = WRITABLE[health.mode];
  if (writable === null) return quorum;
  const { reported, pending } = quorum;
  if (reported === null) return { ...quorum, reported: writable };
  if (writable === reported) return { ...quorum, pending: null };
  // Use the latest health to name the missing workstations, but keep the original start time.
  return { ...quorum, pending: { health, since: pending?.since ?? now } };
}

/** Returns when the pending change is due, or null if there is none. */
export function dueAt({ pending, reportTimes }: QuorumState): number | null {
  if (pending === null) return null;
  const recent = reportTimes.filter((at) => pending.since - at < BACKOFF_WINDOW_MS).length;
  return pending.since + Math.min(BASE_DELAY_MS * BACKOFF_FACTOR ** recent, MAX_DELAY_MS);
}

/** Returns the notification due at `now`, if any, and the next state. */
export function takeDue(
  quorum: QuorumState,
  now: number,
): Readonly<{ quorum: QuorumState; notifications: readonly QuorumNotification[] }> {
  const due = dueAt(quorum);
  if (due === null || due > now || quorum.pending === null) return { quorum, notifications: [] };
  const { pending, reported, reportTimes } = quorum;
  return {
    quorum: {
      reported: reported !== true,
      pending: null,
      reportTimes: [...reportTimes.filter((at) => now - at < BACKOFF_WINDOW_MS), now],
    },
    notifications: [{ kind: reported === true ? 'lost' : 'back', health: pending.health }],
  };
}

/** Tracks a peer's uptime and disconnects. Pure; times are monotonic ms. */
import { HOUR_MS } from '#shared/lib/time.ts';
import type { PolicyRules } from './types.ts';

/** One peer's connection, as one node sees it. */
export type Stability = Readonly<{
  online: boolean;
  /** When the current state began. */
  since: number;
  /** Times of recent disconnects, oldest first. */
  losses: readonly number[];
}>;

/** How long a disconnect counts, so that shutting down overnight is not flapping. */
const FLAP_WINDOW_MS = HOUR_MS;
/** The most disconnects to remember. More would make no difference, since the backoff is capped. */
const MAX_LOSSES = 16;

export function initialStability(online: boolean, now: number): Stability {
  return { online, since: now, losses: [] };
}

/** Records a connect or disconnect. Repeating the current state has no effect. */
export function updateStability(previous: Stability, online: boolean, now: number): Stability {
  if (online === previous.online) return previous;
  const recent = previous.losses.filter((at) => now - at < FLAP_WINDOW_MS);
  const losses = online ? recent : [...recent, now].slice(-MAX_LOSSES);
  return { online, since: now, losses };
}

/** Counts the recent disconnects. */
export function countFlaps({ losses }: Stability, now: number): number {
  return losses.filter((at) => now - at < FLAP_WINDOW_MS).length;
}

/** Returns how long a peer with this many recent disconnects must be online to count as stable. */
export function requiredUptime(
  losses: number,
  { stable, maxStable }: Pick<PolicyRules, 'stable' | 'maxStable'>,
): number {
  return Math.min(stable * 2 ** losses, maxStable);
}

/** Returns when the peer caught up with the log, or null if it is lagging. Call on every progress update. */
export function caughtUpSince(
  before: number | null,
  lag: number,
  now: number,
  maxLag: number,
): number | null {
  return lag > maxLag ? null : (before ?? now);
}

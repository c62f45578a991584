/** Notifies when quorum is lost or regained, backing off if it flaps. */
import type { Health, Mode } from '../../../shared/contract/health.ts';
import type { MajorityNotice } from './notice.ts';

/** Minimum time a change must persist before it is reported. */
const LASTS_MS = 3_000;
/** Cap on that delay, which is multiplied by `BACKOFF_FACTOR` for each recent notification. */
const LONGEST_MS = 60_000;
const FACTOR = 4;
/** Older notifications do not count towards the backoff. */
const LATELY_MS = 600_000;

/** Null means unknown. */
const WRITABLE: Readonly<Record<Mode, boolean | null>> = {
  well: true,
  degraded: true,
  alone: true,
  readingOnly: false,
  starting: null,
  noShop: null,
};

export type Majority = Readonly<{
  /** Writability as last reported. Null until the first observation, which is recorded silently. */
  told: boolean | null;
  /** A change that has not been reported yet. */
  other: Readonly<{ health: Health; since: number }> | null;
  /** Times of recent notifications. */
  lately: readonly number[];
}>;

export const UNKNOWN: Majority = { told: null, other: null, lately: [] };

/** @param now monotonic time in ms */
export function heard(majority: Majority, health: Health, now: number): Majority {
  const writable = WRITABLE[health.mode];
  if (writable === null) return majority;
  const { told, other } = majority;
  if (told === null) return { ...majority, told: writable };
  if (writable === told) return { ...majority, other: null };
  // Use the latest health to name the missing workstations, but keep the original start time.
  return { ...majority, other: { health, since: other?.since ?? now } };
}

/** Returns when the pending change is due, or null if there is none. */
export function dueAt({ other, lately }: Majority): number | null {
  if (other === null) return null;
  const recent = lately.filter((at) => other.since - at < LATELY_MS).length;
  return other.since + Math.min(LASTS_MS * FACTOR ** recent, LONGEST_MS);
}

/** Returns the notification due at `now`, if any, and the next state. */
export function tell(
  majority: Majority,
  now: number,
): Readonly<{ majority: Majority; notices: readonly MajorityNotice[] }> {
  const due = dueAt(majority);
  if (due === null || due > now || majority.other === null) return { majority, notices: [] };
  const { other, told, lately } = majority;
  return {
    majority: {
      told: told !== true,
      other: null,
      lately: [...lately.filter((at) => now - at < LATELY_MS), now],
    },
    notices: [{ kind: told === true ? 'lost' : 'back', health: other.health }],
  };
}

/**
 * Tracks which members were online over the last 14 days, as one bit per member and hour. The leader submits
 * the samples, so hours without a leader do not count. Pure.
 */
import { z } from 'zod';

/** Bits kept per member: 14 days of hours. */
export const PRESENCE_HOURS = 336;
const DIGITS = PRESENCE_HOURS / 4;
const WINDOW_MASK = (1n << BigInt(PRESENCE_HOURS)) - 1n;

const Bits = z.string().regex(new RegExp(`^[0-9a-f]{${DIGITS}}$`));

/** Canonical form: sorted by ID, without duplicates or all-zero rows. */
export const PresenceLog = z
  .strictObject({
    /** Hour of the newest sample, or −1 if there is none. */
    hour: z.int().min(-1),
    /** ID and hexadecimal bitmap, with the newest hour in the lowest bit. */
    members: z.array(z.tuple([z.string().min(1).max(64), Bits]).readonly()).readonly(),
  })
  .readonly()
  .refine(
    ({ members }) => members.every(([id], i) => i === 0 || (members[i - 1]?.[0] ?? '') < id),
    'members must be sorted and unique',
  );
export type PresenceLog = z.output<typeof PresenceLog>;

export const EMPTY_PRESENCE: PresenceLog = { hour: -1, members: [] };

/** The members online in one hour of log age. IDs missing from `members` are dropped from the log. */
export type PresenceSample = Readonly<{
  hour: number;
  online: Iterable<string>;
  members: Iterable<string>;
}>;

/**
 * Adds a sample. A second sample of the newest hour (from another leader) is merged as a union; older ones
 * are ignored.
 */
export function addSample(log: PresenceLog, { hour, online, members }: PresenceSample): PresenceLog {
  if (hour < log.hour) return log;
  const onlineIds = new Set(online);
  const before = new Map(log.members.map(([id, bits]) => [id, BigInt(`0x${bits}`)]));
  const shift = hour > log.hour ? 1n : 0n;
  const rows: [string, string][] = [];
  for (const id of new Set(members)) {
    const bits = (((before.get(id) ?? 0n) << shift) & WINDOW_MASK) | (onlineIds.has(id) ? 1n : 0n);
    if (bits !== 0n) rows.push([id, bits.toString(16).padStart(DIGITS, '0')]);
  }
  return { hour, members: rows.sort(([a], [b]) => (a < b ? -1 : 1)) };
}

/** The log changes once an hour, but the leader reads it for every member up to twice a second. */
const presenceCache = new WeakMap<PresenceLog, ReadonlyMap<string, number>>();

/**
 * Returns the fraction of the last 14 days' samples in which the member was online, 0 to 1. Time before the
 * shop existed counts as offline.
 */
export function presenceOf(log: PresenceLog, id: string): number {
  const shares =
    presenceCache.get(log) ?? new Map(log.members.map(([member, bits]) => [member, shareOf(bits)]));
  presenceCache.set(log, shares);
  return shares.get(id) ?? 0;
}

function shareOf(bits: string): number {
  let ones = 0;
  for (const digit of bits) ones += POPCOUNT[parseInt(digit, 16)] ?? 0;
  return ones / PRESENCE_HOURS;
}

const POPCOUNT = Array.from({ length: 16 }, (_, n) => [1, 2, 4, 8].filter((bit) => (n & bit) !== 0).length);

/** Decides whether a shop may be recovered, and from whose log. Pure. */
import { z } from 'zod';
import type { RecoveryPlan } from '#shared/contract/membership.ts';
import { MemberRow } from '../../cluster/membership/roster/types.ts';
import { isQuorum } from '../../cluster/raft/configuration.ts';

/** How long a workstation may believe that it is up to date before a silent connection times out. */
const DETECTION_MS = 10_000;

const Ids = z.array(z.string()).readonly();

export const LogPosition = z.object({ term: z.int(), index: z.int() });
export type LogPosition = z.output<typeof LogPosition>;

/** Positive if `a` is more complete (Raft §5.4.1). */
export const compareLogs = (a: LogPosition, b: LogPosition): number => a.term - b.term || a.index - b.index;

/** What a survivor says about itself. */
export const Report = z.object({
  member: MemberRow,
  /** SPKI, base64. */
  publicKey: z.base64(),
  last: LogPosition,
  configuration: z.object({ voters: Ids, outgoing: Ids, learners: Ids }),
  connected: Ids,
  /** The ids of this member and its peers that cannot help to elect a leader, for example because of a damaged log. */
  impaired: Ids,
  /** `starting`: the member has only just started or woken up. `updating`: one with another version answers it. */
  state: z.enum(['working', 'updating', 'starting', 'recovering', 'waiting']),
  /** The time since the member was last up to date. Null if it never was. */
  unsyncedMs: z.number().nullable(),
});
export type Report = z.output<typeof Report>;

export type Decision =
  | Readonly<{ ok: true; source: Report; own: Report; others: readonly Report[] }>
  | Readonly<{
      ok: false;
      code: 'majorityReachable' | 'otherVersion' | 'stillLooking' | 'recovering' | 'noRecords';
    }>;

/** @param peers null for a connected peer that did not answer */
export function decide(own: Report, peers: readonly (Report | null)[]): Decision {
  const others = peers.filter((peer) => peer !== null);
  const reports = [own, ...others];
  const source = reports.reduce((best, next) => (compareLogs(next.last, best.last) > 0 ? next : best));
  const reachable = new Set(reports.flatMap(({ member, connected }) => [member.id, ...connected]));
  for (const id of reports.flatMap(({ impaired }) => impaired)) reachable.delete(id);
  const states = new Set(reports.map(({ state }) => state));
  if (peers.includes(null)) return { ok: false, code: 'stillLooking' };
  if (states.has('working') || isQuorum(source.configuration, (id) => reachable.has(id)))
    return { ok: false, code: 'majorityReachable' };
  // Members with another version may have a majority of their own, or a more complete log.
  if (states.has('updating')) return { ok: false, code: 'otherVersion' };
  if (states.has('recovering')) return { ok: false, code: 'recovering' };
  if (states.has('starting')) return { ok: false, code: 'stillLooking' };
  if (source.last.index === 0) return { ok: false, code: 'noRecords' };
  return { ok: true, source, own, others };
}

/** A workstation follows another's recovery only if it has no majority, and no entry after the recovered log's `last`. */
export function canFollow(own: Report, last: LogPosition): boolean {
  const decision = decide(own, []);
  return (decision.ok || decision.code !== 'majorityReachable') && compareLogs(own.last, last) <= 0;
}

/** @param now epoch ms */
export function describePlan(
  { source, own, others }: Extract<Decision, { ok: true }>,
  members: readonly MemberRow[],
  files: Iterable<Readonly<{ holders: readonly string[] }>>,
  now: number,
): RecoveryPlan {
  const survivors = [own, ...others];
  const survives = (id: string) => survivors.some(({ member }) => member.id === id);
  const unsynced = survivors.flatMap(({ unsyncedMs }) => unsyncedMs ?? []);
  return {
    survivors: survivors.map(({ member }) => member.name),
    lost: members.filter(({ id }) => !survives(id)).map(({ name }) => name),
    source: source.member.name,
    missingSince: unsynced.length === 0 ? null : now - Math.min(...unsynced) - DETECTION_MS,
    missingFiles: [...files].filter(({ holders }) => !holders.some(survives)).length,
  };
}

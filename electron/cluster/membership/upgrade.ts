/**
 * A shop upgrades its rules version once every voter, and every member seen in the last 14 days, supports it.
 * A member that was away longer stops at the first entry it cannot read and asks to be updated. The voter
 * policy will have demoted it by then.
 */
import { HOUR_MS } from '#shared/lib/time.ts';
import type { Configuration, NodeId } from '../raft/types.ts';
import { PRESENCE_HOURS, presenceOf } from './roster/presence.ts';
import type { Roster } from './roster/types.ts';

/** The length of the presence window. */
const RECENT_MS = PRESENCE_HOURS * HOUR_MS;

export type UpgradePlan = Readonly<{
  /** Highest version that all required members support. */
  to: number;
  /** Names of the members blocking the upgrade, because they are outdated or have not reported a version. */
  missing: readonly string[];
}>;

/**
 * Returns the highest rules version that the shop can upgrade to now.
 * @param known the newest version that each peer has reported to this node
 */
export function planUpgrade({
  self,
  own,
  configuration: { voters, outgoing },
  roster,
  known,
  age,
}: Readonly<{
  self: NodeId;
  own: number;
  configuration: Configuration;
  roster: Roster;
  known: ReadonlyMap<NodeId, number>;
  /** Log age in ms. */
  age: number;
}>): UpgradePlan {
  // A recently admitted member may not be in any sample yet.
  const recent = roster.members.filter(
    ({ id, leaving, admittedAt }) =>
      leaving === null && (presenceOf(roster.presence, id) > 0 || age - admittedAt < RECENT_MS),
  );
  const needed = new Set([...voters, ...outgoing, ...recent.map(({ id }) => id)]);
  needed.delete(self);
  const missing = [...needed].filter((id) => (known.get(id) ?? 0) < own);
  const to = Math.min(own, ...[...needed].map((id) => known.get(id) ?? 0));
  const nameOf = (id: NodeId) => roster.members.find((member) => member.id === id)?.name ?? id;
  return { to, missing: missing.map(nameOf).sort() };
}

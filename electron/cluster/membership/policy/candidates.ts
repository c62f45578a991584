/** Decides which members are eligible to vote, and ranks them. */
import type { NodeId } from '../../raft/types.ts';
import { requiredUptime } from './stability.ts';
import type { PolicyInput, MemberState, PolicyRules } from './types.ts';

/** Whether the member can currently be relied on for a quorum. */
export function isHealthy(member: MemberState, { self }: PolicyInput): boolean {
  const isOnline = member.online || member.id === self;
  return isOnline && !member.quitting && !member.leaving && !member.damaged;
}

/** Whether the member is within `lag` entries of the leader. */
export function isCaughtUp(
  { id, match }: MemberState,
  { self, lastIndex }: PolicyInput,
  { lag }: PolicyRules,
): boolean {
  return id === self || lastIndex - match <= lag;
}

/**
 * Whether the member can take a vote without first proving that it is stable. It must have acknowledged
 * entries to this leader, because the change cannot commit without it.
 */
export function isReady(member: MemberState, input: PolicyInput, rules: PolicyRules): boolean {
  const { voters, learners } = input.configuration;
  if (![...voters, ...learners].includes(member.id)) return false;
  return isHealthy(member, input) && member.match > 0 && isCaughtUp(member, input, rules);
}

/** Whether a learner can be promoted: healthy, stable and caught up for long enough. */
export function isPromotable(member: MemberState, input: PolicyInput, rules: PolicyRules): boolean {
  const { now, configuration } = input;
  const { id, since, flaps, caughtUpSince } = member;
  if (!configuration.learners.includes(id) || !isHealthy(member, input)) return false;
  if (now - since < requiredUptime(flaps, rules)) return false;
  if (!isCaughtUp(member, input, rules)) return false;
  return caughtUpSince !== null && now - caughtUpSince >= rules.caughtUp;
}

/**
 * Sorts best first by: covering a new failure domain, pinned as always on, presence, mains power, log
 * position, ID. Each pick covers its domain for the following ones.
 * @param staying the voters that remain
 */
export function rankMembers(members: readonly MemberState[], staying: readonly MemberState[]): MemberState[] {
  const covered = new Set(staying.map(({ failureDomain }) => failureDomain));
  const remaining = [...members];
  const order: MemberState[] = [];
  while (remaining.length > 0) {
    const best = remaining.reduce((a, b) => (compare(b, a, covered) < 0 ? b : a));
    remaining.splice(remaining.indexOf(best), 1);
    covered.add(best.failureDomain);
    order.push(best);
  }
  return order;
}

function compare(a: MemberState, b: MemberState, covered: ReadonlySet<string | null>): number {
  const covers = ({ failureDomain }: MemberState) => failureDomain !== null && !covered.has(failureDomain);
  return (
    Number(covers(b)) - Number(covers(a)) ||
    Number(b.pinned) - Number(a.pinned) ||
    b.presence - a.presence ||
    Number(b.onMainsPower === true) - Number(a.onMainsPower === true) ||
    b.match - a.match ||
    compareIds(a.id, b.id)
  );
}

function compareIds(a: NodeId, b: NodeId): number {
  return a < b ? -1 : Number(a > b);
}

/** Decides which members are eligible to vote, and ranks them. */
import type { NodeId } from '../../raft/types.ts';
import { stableFor } from './stability.ts';
import type { Knowledge, MemberFacts, PolicyRules } from './types.ts';

/** Whether the member can currently be relied on for a quorum. */
export function isWorking(member: MemberFacts, { self }: Knowledge): boolean {
  const here = member.online || member.id === self;
  return here && !member.quitting && !member.leaving && member.readsVersion && !member.damaged;
}

/** Whether the member is within `lag` entries of the leader. */
export function isClose(
  { id, match }: MemberFacts,
  { self, lastIndex }: Knowledge,
  { lag }: PolicyRules,
): boolean {
  return id === self || lastIndex - match <= lag;
}

/** Whether a learner can be promoted: healthy, stable and caught up for long enough. */
export function isCandidate(member: MemberFacts, knowledge: Knowledge, rules: PolicyRules): boolean {
  const { now, configuration } = knowledge;
  const { id, since, flaps, caughtUpSince } = member;
  if (!configuration.learners.includes(id) || !isWorking(member, knowledge)) return false;
  if (now - since < stableFor(flaps, rules)) return false;
  if (!isClose(member, knowledge, rules)) return false;
  return caughtUpSince !== null && now - caughtUpSince >= rules.caughtUp;
}

/**
 * Sorts best first by: covering a new failure domain, pinned as always on, presence, mains power, log
 * position, ID. Each pick covers its domain for the following ones.
 * @param staying the voters that remain
 */
export function ranked(among: readonly MemberFacts[], staying: readonly MemberFacts[]): MemberFacts[] {
  const covered = new Set(staying.map(({ failureDomain }) => failureDomain));
  const left = [...among];
  const order: MemberFacts[] = [];
  while (left.length > 0) {
    const best = left.reduce((a, b) => (compare(b, a, covered) < 0 ? b : a));
    left.splice(left.indexOf(best), 1);
    covered.add(best.failureDomain);
    order.push(best);
  }
  return order;
}

function compare(a: MemberFacts, b: MemberFacts, covered: ReadonlySet<string | null>): number {
  const covers = ({ failureDomain }: MemberFacts) => failureDomain !== null && !covered.has(failureDomain);
  return (
    Number(covers(b)) - Number(covers(a)) ||
    Number(b.pinned) - Number(a.pinned) ||
    b.presence - a.presence ||
    Number(b.mains === true) - Number(a.mains === true) ||
    b.match - a.match ||
    compareIds(a.id, b.id)
  );
}

function compareIds(a: NodeId, b: NodeId): number {
  return a < b ? -1 : Number(a > b);
}

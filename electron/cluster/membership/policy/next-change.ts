/**
 * Pure function from the leader's view to the next change of voters and learners, with its reasons. It
 * reconciles the Raft configuration with the roster, one change at a time.
 */
import type { NodeId } from '../../raft/types.ts';
import { isCaughtUp, isHealthy, isReady, rankMembers } from './candidates.ts';
import type { Reason } from '#shared/contract/membership-reasons.ts';
import {
  defaultRules,
  type Decision,
  type PolicyInput,
  type MemberState,
  type PolicyRules,
} from './types.ts';
import { canWrite, isPastGracePeriod, majorityOf, names, planVoters, type VoterPlan } from './voters.ts';

const NO_CHANGE: Decision = { change: null, reasons: [], transferTarget: null };

/** Returns the change to propose now, or the reasons for waiting. Call only on the leader. */
export function nextChange(input: PolicyInput, rules: PolicyRules = defaultRules): Decision {
  const { configuration, configurationCommitted, appliedOwnTerm, configurationIndex } = input;
  // Only one change may be in flight.
  if (configuration.outgoing.length > 0 || !configurationCommitted) return NO_CHANGE;
  // A leader must commit an entry of its own term before changing the configuration (Raft §6, as corrected in
  // 2015). The entry must also be applied, because a stale roster would drop new members and restore removed
  // ones.
  if (!appliedOwnTerm) return { change: null, reasons: [], transferTarget: pickTransferTarget(input, rules) };
  const plan = planVoters(input, rules);
  const voters = plan.voters.map(({ id }) => id);
  const learners = input.members
    .filter(({ id, leaving }) => !leaving && !voters.includes(id))
    .map(({ id }) => id);
  if (sameIds(voters, configuration.voters) && sameIds(learners, configuration.learners))
    return {
      change: null,
      reasons: waitReasons(plan, input),
      transferTarget: pickTransferTarget(input, rules) ?? pickBetterLeader(input, rules),
    };
  return {
    change: { basedOn: configurationIndex, voters, learners },
    reasons: changeReasons(plan, learners, input),
    transferTarget: null,
  };
}

/**
 * Picks a target for leadership transfer (dissertation §3.10). One is needed if the leader is quitting but
 * stays a voter, or if a member's damaged log has been repaired, because that member may vote only under a
 * leader elected after the repair.
 */
function pickTransferTarget(input: PolicyInput, rules: PolicyRules): NodeId | null {
  const { members, self, configuration } = input;
  const isQuitting = members.some(({ id, quitting }) => id === self && quitting);
  if (!isQuitting && !hasRepairedMember(input, rules)) return null;
  const eligible = members.filter(
    (member) => member.id !== self && configuration.voters.includes(member.id) && isHealthy(member, input),
  );
  const caughtUp = eligible.filter((member) => isCaughtUp(member, input, rules));
  // Only a quitting leader falls back to a target that has to catch up first.
  return rankMembers(caughtUp.length > 0 || !isQuitting ? caughtUp : eligible, [])[0]?.id ?? null;
}

/**
 * A member that cannot reach the leader cannot write, so a voter that reaches more members should lead. A leader with a
 * wrong clock dispatches nothing, which weighs more.
 */
function pickBetterLeader(input: PolicyInput, rules: PolicyRules): NodeId | null {
  const voters = input.members.filter(
    ({ id }) => id !== input.self && input.configuration.voters.includes(id),
  );
  const mustYield = input.members.some(({ id, hasWrongClock }) => id === input.self && hasWrongClock);
  const eligible = voters.filter(
    (voter) => !voter.hasWrongClock && (mustYield || voter.reach === 'more') && isReady(voter, input, rules),
  );
  return rankMembers(eligible, [])[0]?.id ?? null;
}

function hasRepairedMember(input: PolicyInput, rules: PolicyRules): boolean {
  if (!isPastGracePeriod(input, rules)) return false;
  return input.members.some((member) => member.damaged && member.online && isCaughtUp(member, input, rules));
}

function voterReasons({ voters, departures, reason }: VoterPlan, { configuration }: PolicyInput): Reason[] {
  if (reason !== undefined) return [reason];
  const before = new Set(configuration.voters);
  const incoming = voters.filter(({ id }) => !before.has(id));
  const outgoing = departures.filter(({ member }) => !voters.includes(member));
  const swaps = outgoing.slice(0, incoming.length).map(({ member, absence }, i): Reason => ({
    kind: 'swapped',
    out: member.name,
    in: incoming[i]?.name ?? '',
    absence,
  }));
  const reasons: Reason[] = voters.length < before.size ? [] : swaps;
  if (voters.length > before.size)
    reasons.push({ kind: 'promoted', who: names(incoming), all: names(voters) });
  if (voters.length < before.size) {
    const removed = outgoing.filter(({ absence }) => absence.kind === 'leaving').map(({ member }) => member);
    reasons.push({ kind: 'reduced', out: names(removed), all: names(voters) });
  }
  return reasons;
}

function changeReasons(plan: VoterPlan, learners: readonly NodeId[], input: PolicyInput): readonly Reason[] {
  const { configuration, members } = input;
  const { voters } = plan;
  const reasons = voterReasons(plan, input);
  const known = new Set([...configuration.voters, ...configuration.learners]);
  const admitted = members.filter(({ id }) => learners.includes(id) && !known.has(id));
  if (admitted.length > 0) reasons.push({ kind: 'admitted', who: names(admitted) });
  const dismissed = configuration.learners.filter((id) => !learners.includes(id) && !includesId(voters, id));
  if (dismissed.length > 0) {
    const nameOf = (id: NodeId) => members.find((member) => member.id === id)?.name ?? id;
    reasons.push({ kind: 'removed', who: dismissed.map(nameOf) });
  }
  return reasons;
}

function waitReasons({ voters, departures, removalNeeds }: VoterPlan, input: PolicyInput): readonly Reason[] {
  const reasons: Reason[] = [];
  const needed = majorityOf(voters.length);
  const removed = departures.filter(({ absence }) => absence.kind === 'leaving').map(({ member }) => member);
  if (removalNeeds !== null)
    reasons.push({
      kind: 'removalPending',
      who: names(removed),
      needed: majorityOf(removalNeeds.length),
      // If no voter would remain, any remaining member will do.
      of: names(removalNeeds.length > 0 ? removalNeeds : input.members.filter(({ leaving }) => !leaving)),
    });
  for (const { member, absence } of departures) {
    if (absence.kind === 'leaving') continue;
    const { name } = member;
    if (absence.kind === 'quitting' && !canWrite(voters, input))
      reasons.push({ kind: 'readOnly', who: name, needed, of: names(voters) });
    else reasons.push({ kind: 'noReplacement', who: name, absence });
  }
  const [only] = voters;
  const others = input.members.filter(({ id, leaving }) => !leaving && id !== only?.id);
  if (voters.length === 1 && only !== undefined && departures.length === 0 && others.length > 0)
    reasons.push({ kind: 'soleVoter', who: only.name });
  return reasons;
}

function includesId(members: readonly MemberState[], id: NodeId): boolean {
  return members.some((member) => member.id === id);
}

function sameIds(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  return a.length === b.length && a.every((id) => b.includes(id));
}

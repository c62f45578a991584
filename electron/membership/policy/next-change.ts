/**
 * Pure function from the leader's view to the next change of voters and learners, with its reasons. It
 * reconciles the Raft configuration with the roster, one change at a time.
 */
import type { NodeId } from '../../raft/types.ts';
import { isClose, isWorking, ranked } from './candidates.ts';
import type { Reason } from '../../../shared/contract/membership-reasons.ts';
import { defaultRules, type Decision, type Knowledge, type MemberFacts, type PolicyRules } from './types.ts';
import { canWrite, isSettled, majorityOf, planVoters, type VoterPlan } from './voters.ts';

const NOTHING: Decision = { change: null, reasons: [], handOverTo: null };

/** Returns the change to propose now, or the reasons for waiting. Call only on the leader. */
export function nextChange(knowledge: Knowledge, rules: PolicyRules = defaultRules): Decision {
  const { configuration, configurationCommitted, appliedOwnTerm, configurationIndex } = knowledge;
  // Only one change may be in flight.
  if (configuration.outgoing.length > 0 || !configurationCommitted) return NOTHING;
  // A leader must commit an entry of its own term before changing the configuration (Raft §6, as corrected in
  // 2015). The entry must also be applied, because a stale roster would drop new members and restore removed
  // ones.
  if (!appliedOwnTerm) return { change: null, reasons: [], handOverTo: successor(knowledge, rules) };
  const plan = planVoters(knowledge, rules);
  const voters = plan.voters.map(({ id }) => id);
  const learners = knowledge.members
    .filter(({ id, leaving }) => !leaving && !voters.includes(id))
    .map(({ id }) => id);
  if (sameIds(voters, configuration.voters) && sameIds(learners, configuration.learners))
    return { change: null, reasons: waiting(plan, knowledge), handOverTo: successor(knowledge, rules) };
  return {
    change: { basedOn: configurationIndex, voters, learners },
    reasons: changing(plan, learners, knowledge),
    handOverTo: null,
  };
}

/**
 * Picks a target for leadership transfer (dissertation §3.10). One is needed if the leader is quitting but
 * stays a voter, or if a member's damaged log has been repaired, because that member may vote only under a
 * leader elected after the repair.
 */
function successor(knowledge: Knowledge, rules: PolicyRules): NodeId | null {
  const { members, self, configuration } = knowledge;
  const goes = members.some(({ id, quitting }) => id === self && quitting);
  if (!goes && !isVoteMissing(knowledge, rules)) return null;
  const able = members.filter(
    (member) =>
      member.id !== self && configuration.voters.includes(member.id) && isWorking(member, knowledge),
  );
  const close = able.filter((member) => isClose(member, knowledge, rules));
  // Only a quitting leader falls back to a target that has to catch up first.
  return ranked(close.length > 0 || !goes ? close : able, [])[0]?.id ?? null;
}

function isVoteMissing(knowledge: Knowledge, rules: PolicyRules): boolean {
  if (!isSettled(knowledge, rules)) return false;
  return knowledge.members.some(
    (member) => member.damaged && member.online && isClose(member, knowledge, rules),
  );
}

function changing(plan: VoterPlan, learners: readonly NodeId[], knowledge: Knowledge): readonly Reason[] {
  const { configuration, members } = knowledge;
  const { voters, departures } = plan;
  const before = new Set(configuration.voters);
  const incoming = voters.filter(({ id }) => !before.has(id));
  const outgoing = departures.filter(({ member }) => !voters.includes(member));
  const swaps = outgoing.slice(0, incoming.length).map(({ member, why }, i): Reason => ({
    kind: 'swapped',
    out: member.name,
    in: incoming[i]?.name ?? '',
    why,
  }));
  const reasons: Reason[] = voters.length < before.size ? [] : swaps;
  if (voters.length > before.size)
    reasons.push({ kind: 'promoted', who: names(incoming), all: names(voters) });
  if (voters.length < before.size) {
    const removed = outgoing.filter(({ why }) => why.kind === 'leaving').map(({ member }) => member);
    reasons.push({ kind: 'lowered', out: names(removed), all: names(voters) });
  }
  const known = new Set([...before, ...configuration.learners]);
  const admitted = members.filter(({ id }) => learners.includes(id) && !known.has(id));
  if (admitted.length > 0) reasons.push({ kind: 'admitted', who: names(admitted) });
  const dismissed = configuration.learners.filter((id) => !learners.includes(id) && !isIn(voters, id));
  if (dismissed.length > 0) {
    const nameOf = (id: NodeId) => members.find((member) => member.id === id)?.name ?? id;
    reasons.push({ kind: 'dismissed', who: dismissed.map(nameOf) });
  }
  return reasons;
}

function waiting({ voters, departures, removalNeeds }: VoterPlan, knowledge: Knowledge): readonly Reason[] {
  const reasons: Reason[] = [];
  const needed = majorityOf(voters.length);
  const removed = departures.filter(({ why }) => why.kind === 'leaving').map(({ member }) => member);
  if (removalNeeds !== null)
    reasons.push({
      kind: 'removalWaits',
      who: names(removed),
      needed: majorityOf(removalNeeds.length),
      // If no voter would remain, any remaining member will do.
      of: names(removalNeeds.length > 0 ? removalNeeds : knowledge.members.filter(({ leaving }) => !leaving)),
    });
  for (const { member, why } of departures) {
    if (why.kind === 'leaving') continue;
    const { name } = member;
    if (why.kind === 'quitting' && !canWrite(voters, knowledge))
      reasons.push({ kind: 'readingOnly', who: name, needed, of: names(voters) });
    else reasons.push({ kind: 'noSubstitute', who: name, why });
  }
  const [only] = voters;
  const others = knowledge.members.filter(({ id, leaving }) => !leaving && id !== only?.id);
  if (voters.length === 1 && only !== undefined && departures.length === 0 && others.length > 0)
    reasons.push({ kind: 'alone', who: only.name });
  return reasons;
}

function names(members: readonly MemberFacts[]): readonly string[] {
  return members.map(({ name }) => name);
}

function isIn(members: readonly MemberFacts[], id: NodeId): boolean {
  return members.some((member) => member.id === id);
}

function sameIds(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  return a.length === b.length && a.every((id) => b.includes(id));
}

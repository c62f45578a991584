/**
 * Plans the next voter set. Departing voters (removed, quitting or offline) are replaced by the best
 * learners. If none is departing, the set grows when enough learners are eligible.
 * An always-on member takes a vote at once, and the only vote when the others shut down.
 */
import type { NodeId } from '../../raft/types.ts';
import { isPromotable, isHealthy, isReady, rankMembers } from './candidates.ts';
import type { Absence, Reason } from '#shared/contract/membership-reasons.ts';
import type { PolicyInput, MemberState, PolicyRules } from './types.ts';

type Departure = Readonly<{ member: MemberState; absence: Absence }>;

export type VoterPlan = Readonly<{
  voters: readonly MemberState[];
  /** The voters that are departing, the most urgent first. */
  departures: readonly Departure[];
  /** If set, removals are blocked until a majority of these prospective voters is available. */
  removalNeeds: readonly MemberState[] | null;
  /** Explains a change that is not a plain replacement, promotion or removal. */
  reason?: Reason;
}>;

export function planVoters(input: PolicyInput, rules: PolicyRules): VoterPlan {
  const plan = planReplacements(input, rules);
  const ready = rankMembers(
    input.members.filter((member) => isReady(member, input, rules)),
    [],
  );
  return (
    shrinkToAlwaysOn(plan, ready, input) ??
    keepQuorum(plan, ready, input) ??
    promotePreferred(plan, ready, input) ??
    plan
  );
}

/**
 * Shrinks the set to three voters, or to one that is always on, if an orderly departure leaves it incomplete.
 * Two voters would lose their majority with either one. A voter that merely falls silent never causes this,
 * because the always-on member may be the one that is failing.
 */
function shrinkToAlwaysOn(
  plan: VoterPlan,
  ready: readonly MemberState[],
  input: PolicyInput,
): VoterPlan | null {
  if (!plan.departures.some(({ absence }) => absence.kind === 'quitting')) return null;
  if (plan.voters.every((voter) => isHealthy(voter, input))) return null;
  const alwaysOn = ready.find(({ pinned }) => pinned);
  if (alwaysOn === undefined) return null;
  const others = ready.filter((member) => member !== alwaysOn && plan.voters.includes(member));
  const voters = [alwaysOn, ...(others.length >= 2 ? others.slice(0, 2) : [])];
  const reason: Reason = { kind: 'alwaysOn', who: alwaysOn.name, all: names(voters) };
  return { ...plan, voters, removalNeeds: null, reason };
}

/** Replaces a quitting voter with a learner that is not stable yet, if the alternative is a read-only shop. */
function keepQuorum(plan: VoterPlan, ready: readonly MemberState[], input: PolicyInput): VoterPlan | null {
  const outgoing = plan.voters.find(({ quitting }) => quitting);
  const incoming = ready.find((member) => !plan.voters.includes(member));
  if (outgoing === undefined || incoming === undefined || canWrite(plan.voters, input)) return null;
  return { ...plan, voters: [...plan.voters.filter((voter) => voter !== outgoing), incoming] };
}

/**
 * If nothing else is changing, gives the lowest-ranked voter's vote to a learner that reaches more members than
 * the leader, so that it can lead, or else to one that is always on.
 */
function promotePreferred(
  plan: VoterPlan,
  ready: readonly MemberState[],
  input: PolicyInput,
): VoterPlan | null {
  const current = input.configuration.voters;
  const isVoter = ({ id }: MemberState) => current.includes(id);
  if (plan.voters.length !== current.length || !plan.voters.every(isVoter)) return null;
  const betterConnected = ready.filter(({ reach }) => reach === 'more');
  // A leadership transfer is enough.
  if (betterConnected.some(isVoter)) return null;
  const incoming =
    betterConnected[0] ??
    ready.find((member) => member.pinned && member.reach === 'same' && !isVoter(member));
  if (incoming === undefined) return null;
  // Keeping the leader avoids an election.
  const worth = (voter: MemberState) => Number(ready.includes(voter)) + Number(voter.id === input.self);
  const outgoing = rankMembers(plan.voters, [])
    .filter(({ pinned }) => !pinned || incoming.reach === 'more')
    .sort((a, b) => worth(b) - worth(a))
    .at(-1);
  if (outgoing === undefined) return null;
  const voters = [...plan.voters.filter((voter) => voter !== outgoing), incoming];
  const kind = incoming.reach === 'more' ? 'betterConnected' : 'alwaysOn';
  return { ...plan, voters, reason: { kind, who: incoming.name, all: names(voters) } };
}

export function names(members: readonly MemberState[]): readonly string[] {
  return members.map(({ name }) => name);
}

function planReplacements(input: PolicyInput, rules: PolicyRules): VoterPlan {
  const voters = input.configuration.voters.map((id) => memberState(input, id));
  const departures = findDepartures(voters, input, rules);
  const staying = voters.filter((voter) => !departures.some(({ member }) => member === voter));
  const candidates = rankMembers(
    input.members.filter((member) => isPromotable(member, input, rules)),
    staying,
  );
  if (departures.length === 0) {
    const extra = isPastGracePeriod(input, rules)
      ? pickPromotions(voters.length, candidates, input, rules)
      : [];
    return { voters: [...voters, ...extra], departures, removalNeeds: null };
  }
  const replaced = departures.slice(0, candidates.length).map(({ member }) => member);
  const retained = voters.filter((voter) => !replaced.includes(voter));
  const next = [...retained, ...candidates.slice(0, replaced.length)];
  const removed = next.filter(({ leaving }) => leaving);
  if (removed.length === 0) return { voters: next, departures, removalNeeds: null };
  return { departures, ...shrinkVoters(next, input, rules) };
}

export function majorityOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** Whether a quorum remains once the quitting voters have gone. */
export function canWrite(voters: readonly MemberState[], { self }: PolicyInput): boolean {
  const remaining = voters.filter(({ id, online, quitting }) => (online || id === self) && !quitting);
  return remaining.length >= majorityOf(voters.length);
}

/** A voter that is missing from the roster is treated as removed. */
function memberState({ members, now }: PolicyInput, id: NodeId): MemberState {
  return members.find((member) => member.id === id) ?? { ...REMOVED_MEMBER, id, name: id, since: now };
}

const REMOVED_MEMBER: Omit<MemberState, 'id' | 'name' | 'since'> = {
  pinned: false,
  leaving: true,
  quitting: false,
  online: false,
  reach: 'same',
  flaps: 0,
  match: 0,
  caughtUpSince: null,
  damaged: false,
  failureDomain: null,
  onMainsPower: null,
  presence: 0,
};

/** Whether the leader has led long enough for its failure detector to be reliable. */
export function isPastGracePeriod({ now, leadingSince }: PolicyInput, { grace }: PolicyRules): boolean {
  return now - leadingSince >= grace;
}

const URGENCY: readonly Absence['kind'][] = ['leaving', 'quitting', 'silent'];

function findDepartures(
  voters: readonly MemberState[],
  input: PolicyInput,
  rules: PolicyRules,
): readonly Departure[] {
  return voters
    .flatMap((member) => {
      const absence = departureReason(member, input, rules);
      return absence === null ? [] : [{ member, absence }];
    })
    .sort(
      (a, b) =>
        URGENCY.indexOf(a.absence.kind) - URGENCY.indexOf(b.absence.kind) || a.member.since - b.member.since,
    );
}

/** Requested departures apply immediately. Being offline counts only after the grace period. */
function departureReason(member: MemberState, input: PolicyInput, rules: PolicyRules): Absence | null {
  if (member.leaving) return { kind: 'leaving' };
  if (member.quitting) return { kind: 'quitting' };
  const forMs = input.now - member.since;
  if (member.online || member.id === input.self || forMs < rules.silent) return null;
  return isPastGracePeriod(input, rules) ? { kind: 'silent', forMs } : null;
}

/** Returns the learners to promote: 1 → 3, 3 → 5, or even to the next odd number. All or nothing. */
function pickPromotions(
  size: number,
  candidates: readonly MemberState[],
  { members }: PolicyInput,
  { membersForFive, presenceForFive }: PolicyRules,
): readonly MemberState[] {
  const present = members.filter(({ leaving, presence }) => !leaving && presence >= presenceForFive).length;
  const enoughForFive = size === 3 && present >= membersForFive;
  const target = size % 2 === 0 ? size + 1 : size === 1 ? 3 : enoughForFive ? 5 : size;
  const extra = target - size;
  return candidates.length >= extra ? candidates.slice(0, extra) : [];
}

/**
 * Removes voters that have no replacement. Keeps an odd number of the others, since two voters tolerate no
 * failure, provided that a majority of them is healthy.
 */
function shrinkVoters(
  next: readonly MemberState[],
  input: PolicyInput,
  rules: PolicyRules,
): Pick<VoterPlan, 'voters' | 'removalNeeds'> {
  // A replacement may still turn up during the grace period.
  if (!isPastGracePeriod(input, rules)) return { voters: next, removalNeeds: null };
  const others = next.filter(({ leaving }) => !leaving);
  const ready = others.filter((member) => isReady(member, input, rules));
  const rest = others.filter((member) => !ready.includes(member));
  const best = [...rankMembers(ready, []), ...rankMembers(rest, ready)];
  const odd = best.slice(0, best.length - ((best.length + 1) % 2));
  const hasQuorum = odd.length > 0 && ready.length >= majorityOf(odd.length);
  return hasQuorum ? { voters: odd, removalNeeds: null } : { voters: next, removalNeeds: odd };
}

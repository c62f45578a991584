/**
 * Plans the next voter set. Departing voters (removed, quitting or offline) are replaced by the best
 * learners. If none is departing, the set grows when enough learners are eligible.
 */
import type { NodeId } from '../../raft/types.ts';
import { isPromotable, isCaughtUp, isHealthy, rankMembers } from './candidates.ts';
import type { Absence } from '../../../shared/contract/membership-reasons.ts';
import type { PolicyInput, MemberState, PolicyRules } from './types.ts';

export type Departure = Readonly<{ member: MemberState; why: Absence }>;

export type VoterPlan = Readonly<{
  voters: readonly MemberState[];
  /** The most urgent first. */
  departures: readonly Departure[];
  /** If set, removals are blocked until a majority of these prospective voters is available. */
  removalNeeds: readonly MemberState[] | null;
}>;

export function planVoters(input: PolicyInput, rules: PolicyRules): VoterPlan {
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

const REMOVED_MEMBER = {
  pinned: false,
  leaving: true,
  quitting: false,
  online: false,
  flaps: 0,
  match: 0,
  caughtUpSince: null,
  readsVersion: false,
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
      const why = departureReason(member, input, rules);
      return why === null ? [] : [{ member, why }];
    })
    .sort(
      (a, b) => URGENCY.indexOf(a.why.kind) - URGENCY.indexOf(b.why.kind) || a.member.since - b.member.since,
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
  const isReady = (member: MemberState) => isHealthy(member, input) && isCaughtUp(member, input, rules);
  const ready = others.filter(isReady);
  const rest = others.filter((member) => !isReady(member));
  const best = [...rankMembers(ready, []), ...rankMembers(rest, ready)];
  const odd = best.slice(0, best.length - ((best.length + 1) % 2));
  const hasQuorum = odd.length > 0 && ready.length >= majorityOf(odd.length);
  return hasQuorum ? { voters: odd, removalNeeds: null } : { voters: next, removalNeeds: odd };
}

/**
 * Plans the next voter set. Departing voters (removed, quitting or offline) are replaced by the best
 * learners. If none is departing, the set grows when enough learners are eligible.
 */
import type { NodeId } from '../../raft/types.ts';
import { isCandidate, isClose, isWorking, ranked } from './candidates.ts';
import type { Why } from '../../../shared/contract/membership-reasons.ts';
import type { Knowledge, MemberFacts, PolicyRules } from './types.ts';

export type Departure = Readonly<{ member: MemberFacts; why: Why }>;

export type VoterPlan = Readonly<{
  voters: readonly MemberFacts[];
  /** The most urgent first. */
  departures: readonly Departure[];
  /** If set, removals are blocked until a majority of these prospective voters is available. */
  removalNeeds: readonly MemberFacts[] | null;
}>;

export function planVoters(knowledge: Knowledge, rules: PolicyRules): VoterPlan {
  const voters = knowledge.configuration.voters.map((id) => factsOf(knowledge, id));
  const departures = departuresOf(voters, knowledge, rules);
  const staying = voters.filter((voter) => !departures.some(({ member }) => member === voter));
  const candidates = ranked(
    knowledge.members.filter((member) => isCandidate(member, knowledge, rules)),
    staying,
  );
  if (departures.length === 0) {
    const more = isSettled(knowledge, rules) ? growth(voters.length, candidates, knowledge, rules) : [];
    return { voters: [...voters, ...more], departures, removalNeeds: null };
  }
  const substituted = departures.slice(0, candidates.length).map(({ member }) => member);
  const kept = voters.filter((voter) => !substituted.includes(voter));
  const next = [...kept, ...candidates.slice(0, substituted.length)];
  const removed = next.filter(({ leaving }) => leaving);
  if (removed.length === 0) return { voters: next, departures, removalNeeds: null };
  return { departures, ...lowered(next, knowledge, rules) };
}

export function majorityOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** Whether a quorum remains once the quitting voters have gone. */
export function canWrite(voters: readonly MemberFacts[], { self }: Knowledge): boolean {
  const left = voters.filter(({ id, online, quitting }) => (online || id === self) && !quitting);
  return left.length >= majorityOf(voters.length);
}

/** A voter that is missing from the roster is treated as removed. */
function factsOf({ members, now }: Knowledge, id: NodeId): MemberFacts {
  return members.find((member) => member.id === id) ?? { ...GONE, id, name: id, since: now };
}

const GONE = {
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
  mains: null,
  presence: 0,
};

/** Whether the leader has led long enough for its failure detector to be reliable. */
export function isSettled({ now, leadingSince }: Knowledge, { grace }: PolicyRules): boolean {
  return now - leadingSince >= grace;
}

const URGENCY: readonly Why['kind'][] = ['leaving', 'quitting', 'silent'];

function departuresOf(
  voters: readonly MemberFacts[],
  knowledge: Knowledge,
  rules: PolicyRules,
): readonly Departure[] {
  return voters
    .flatMap((member) => {
      const why = whyDeparts(member, knowledge, rules);
      return why === null ? [] : [{ member, why }];
    })
    .sort(
      (a, b) => URGENCY.indexOf(a.why.kind) - URGENCY.indexOf(b.why.kind) || a.member.since - b.member.since,
    );
}

/** Requested departures apply immediately. Being offline counts only after the grace period. */
function whyDeparts(member: MemberFacts, knowledge: Knowledge, rules: PolicyRules): Why | null {
  if (member.leaving) return { kind: 'leaving' };
  if (member.quitting) return { kind: 'quitting' };
  const forMs = knowledge.now - member.since;
  if (member.online || member.id === knowledge.self || forMs < rules.silent) return null;
  return isSettled(knowledge, rules) ? { kind: 'silent', forMs } : null;
}

/** Returns the learners to promote: 1 → 3, 3 → 5, or even to the next odd number. All or nothing. */
function growth(
  size: number,
  candidates: readonly MemberFacts[],
  { members }: Knowledge,
  { membersForFive, presenceForFive }: PolicyRules,
): readonly MemberFacts[] {
  const present = members.filter(({ leaving, presence }) => !leaving && presence >= presenceForFive).length;
  const enoughForFive = size === 3 && present >= membersForFive;
  const wanted = size % 2 === 0 ? size + 1 : size === 1 ? 3 : enoughForFive ? 5 : size;
  const more = wanted - size;
  return candidates.length >= more ? candidates.slice(0, more) : [];
}

/**
 * Removes voters that have no replacement. Keeps an odd number of the others, since two voters tolerate no
 * failure, provided that a majority of them is healthy.
 */
function lowered(
  next: readonly MemberFacts[],
  knowledge: Knowledge,
  rules: PolicyRules,
): Pick<VoterPlan, 'voters' | 'removalNeeds'> {
  // A replacement may still turn up during the grace period.
  if (!isSettled(knowledge, rules)) return { voters: next, removalNeeds: null };
  const others = next.filter(({ leaving }) => !leaving);
  const isReady = (member: MemberFacts) => isWorking(member, knowledge) && isClose(member, knowledge, rules);
  const ready = others.filter(isReady);
  const rest = others.filter((member) => !isReady(member));
  const best = [...ranked(ready, []), ...ranked(rest, ready)];
  const odd = best.slice(0, best.length - ((best.length + 1) % 2));
  const works = odd.length > 0 && ready.length >= majorityOf(odd.length);
  return works ? { voters: odd, removalNeeds: null } : { voters: next, removalNeeds: odd };
}

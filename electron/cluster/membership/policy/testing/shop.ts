/** Builds policy inputs for table-driven tests. Members are healthy unless overridden. */
import type { PolicyInput, MemberState } from '../types.ts';

/** Large enough for all past times to be positive. */
export const NOW = 10_000_000;
export const LAST_INDEX = 1_000;

type MemberOverrides = Partial<Omit<MemberState, 'id'>>;

/** An ordinary member that has long been online and caught up. */
export function member(id: string, facts: MemberOverrides = {}): MemberState {
  return {
    id,
    name: id,
    pinned: false,
    leaving: false,
    quitting: false,
    online: true,
    reach: 'same',
    since: NOW - 3_600_000,
    flaps: 0,
    match: LAST_INDEX,
    caughtUpSince: NOW - 3_600_000,
    damaged: false,
    failureDomain: null,
    onMainsPower: null,
    presence: 0.3,
    ...facts,
  };
}

/** Offline for `ms`. */
export function offlineFor(ms: number): MemberOverrides {
  return { online: false, since: NOW - ms, match: LAST_INDEX - 500, caughtUpSince: null };
}

/**
 * @param voters one letter each, as in "ABC"; the first is the leader
 * @param members in order of admission; non-voters are learners
 */
export function shop(
  voters: string,
  members: string,
  memberOverrides: Readonly<Record<string, MemberOverrides>> = {},
  overrides: Partial<PolicyInput> = {},
): PolicyInput {
  const ids = letters(members);
  return {
    now: NOW,
    self: voters.charAt(0),
    leadingSince: NOW - 3_600_000,
    appliedOwnTerm: true,
    configuration: {
      voters: letters(voters),
      outgoing: [],
      learners: ids.filter((id) => !voters.includes(id)),
    },
    configurationIndex: 7,
    configurationCommitted: true,
    lastIndex: LAST_INDEX,
    members: ids.map((id) => member(id, memberOverrides[id])),
    ...overrides,
  };
}

/** Overrides the configuration, for cases where it differs from the roster. */
export function withConfiguration(voters: string, learners: string): Partial<PolicyInput> {
  return { configuration: { voters: letters(voters), outgoing: [], learners: letters(learners) } };
}

/** Applies the same overrides to each ID. */
export function all<T extends object>(ids: string, facts: T): Record<string, T> {
  return Object.fromEntries(letters(ids).map((id) => [id, facts]));
}

function letters(ids: string): readonly string[] {
  return Array.from(ids);
}

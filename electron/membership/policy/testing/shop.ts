/** Builds policy inputs for table-driven tests. Members are healthy unless overridden. */
import type { Knowledge, MemberFacts } from '../types.ts';

/** Large enough for all past times to be positive. */
export const NOW = 10_000_000;
export const LAST = 1_000;

type Facts = Partial<Omit<MemberFacts, 'id'>>;

/** An ordinary member that has long been online and caught up. */
export function member(id: string, facts: Facts = {}): MemberFacts {
  return {
    id,
    name: id,
    pinned: false,
    leaving: false,
    quitting: false,
    online: true,
    since: NOW - 3_600_000,
    flaps: 0,
    match: LAST,
    caughtUpSince: NOW - 3_600_000,
    readsVersion: true,
    damaged: false,
    failureDomain: null,
    mains: null,
    presence: 0.3,
    ...facts,
  };
}

/** Offline for `ms`. */
export function silent(ms: number): Facts {
  return { online: false, since: NOW - ms, match: LAST - 500, caughtUpSince: null };
}

/**
 * @param voters one letter each, as in "ABC"; the first is the leader
 * @param members in order of admission; non-voters are learners
 */
export function shop(
  voters: string,
  members: string,
  described: Readonly<Record<string, Facts>> = {},
  more: Partial<Knowledge> = {},
): Knowledge {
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
    lastIndex: LAST,
    members: ids.map((id) => member(id, described[id])),
    ...more,
  };
}

/** Overrides the configuration, for cases where it differs from the roster. */
export function configured(voters: string, learners: string): Partial<Knowledge> {
  return { configuration: { voters: letters(voters), outgoing: [], learners: letters(learners) } };
}

/** Applies the same overrides to each ID. */
export function all<T extends object>(ids: string, facts: T): Record<string, T> {
  return Object.fromEntries(letters(ids).map((id) => [id, facts]));
}

function letters(ids: string): readonly string[] {
  return Array.from(ids);
}

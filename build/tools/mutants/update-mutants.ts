/** Mutants of the rules that let a shop's workstations change to a new data format one by one. */
import type { Mutant } from './types.ts';

export const UPDATE_MUTANTS: readonly Omit<Mutant, 'level'>[] = [
  {
    name: 'carries-on-from-stale-log',
    foundAt: 58,
    rule: 'the updated majority carries on from its most complete log',
    file: 'cluster/raft/election.ts',
    find: '  return lastTerm > log.lastTerm ||',
    replace: '  if (log.conversion !== undefined) return true;\n  return lastTerm > log.lastTerm ||',
  },
  {
    name: 'keeps-own-conversion',
    rule: "a follower takes the leader's conversion, even at the same index",
    caughtBy: /diverged/,
    file: 'cluster/raft/follower.ts',
    find: 'prevIndex <= own.index &&',
    replace: 'prevIndex < own.index &&',
  },
  {
    name: 'keeps-longer-conversion',
    foundAt: 6,
    rule: "a follower takes the leader's conversion, even at a lower index",
    file: 'cluster/raft/provisional.ts',
    find: 'snapshot.index <= own.index &&',
    replace: 'snapshot.index === own.index &&',
  },
  {
    name: 'converted-tail-is-committed',
    foundAt: 2,
    rule: 'the uncommitted end of a converted log is no divergence',
    file: 'cluster/raft/server.ts',
    find: 'provisional(server)?.commit ?? server.commit;',
    replace: 'server.commit;',
  },
];

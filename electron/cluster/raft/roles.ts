/** Term changes and the transition to follower (Raft §5.1, §5.2). */
import { invariant } from './invariant.ts';
import { failForwardedReads, failReads } from './reads.ts';
import { electionTimeout, type Server } from './server.ts';
import type { NodeId, Term } from './types.ts';

/** Steps down or moves to a higher term. A new term clears the vote. */
export function becomeFollower(server: Server, term: Term, leader: NodeId | null): void {
  enterTerm(server, term);
  failReads(server);
  // A former leader waits a full timeout; a candidate's timer keeps running.
  if (server.leading !== null) resetTimer(server);
  server.leading = null;
  server.votes.clear();
  server.role = 'follower';
  setLeader(server, leader);
}

/** The term never decreases. */
export function enterTerm(server: Server, term: Term): void {
  invariant(term >= server.term, `term ${term} after term ${server.term}`);
  if (term === server.term) return;
  server.term = term;
  server.vote = null;
  server.durability.hardStateChanged();
  failForwardedReads(server);
}

export function setLeader(server: Server, leader: NodeId | null): void {
  if (leader === server.leader) return;
  server.leader = leader;
  failForwardedReads(server);
}

/** Starts a new randomised election timeout. */
export function resetTimer(server: Server): void {
  server.elapsed = 0;
  server.timeout = electionTimeout(server.options);
}

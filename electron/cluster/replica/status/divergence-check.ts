/**
 * Checks that replicas which applied the same entries have the same state. Raft guarantees identical logs,
 * but a bug or faulty memory can still make states diverge. Pure.
 */
import { addTo } from '#shared/lib/maps.ts';
import type { Index, NodeId } from '../../raft/types.ts';

/** The state digest after applying entry `index` (`StateMachine.digest`). */
export type Checkpoint = Readonly<{ index: Index; digest: string; tenure?: string }>;

/**
 * - `differs`: a majority of voters, and at least two, share another digest, so this replica is wrong.
 * - `split`: digests conflict and none can reach a majority.
 * - `open`: undecided until more connected voters report.
 */
export type DivergenceVerdict = 'same' | 'differs' | 'split' | 'open';

export type ReportedCheckpoints = Readonly<{
  own: readonly Checkpoint[];
  /** Checkpoints by peer. Omits peers that have not reported. */
  peers: ReadonlyMap<NodeId, readonly Checkpoint[]>;
}>;

/** Compares digests at each local checkpoint and returns the worst verdict. */
export function checkDivergence(
  reported: ReportedCheckpoints,
  self: NodeId,
  voters: readonly NodeId[],
  connected: ReadonlySet<NodeId>,
): DivergenceVerdict {
  const verdicts = reported.own.map((own) => verdictAt(own, reported.peers, self, voters, connected));
  const worst = (['differs', 'split', 'open'] as const).find((verdict) => verdicts.includes(verdict));
  return worst ?? 'same';
}

function verdictAt(
  own: Checkpoint,
  peers: ReportedCheckpoints['peers'],
  self: NodeId,
  voters: readonly NodeId[],
  connected: ReadonlySet<NodeId>,
): DivergenceVerdict {
  const majority = Math.floor(voters.length / 2) + 1;
  const votes = new Map<string, number>();
  let awaited = 0;
  for (const voter of voters) {
    const reported = voter === self ? [own] : (peers.get(voter) ?? []);
    const digest = reported.find(({ index }) => index === own.index)?.digest;
    if (digest !== undefined) addTo(votes, digest, 1);
    else if (connected.has(voter) && !reported.some(({ index }) => index > own.index)) awaited += 1;
  }
  const same = votes.get(own.digest) ?? 0;
  votes.delete(own.digest);
  const other = Math.max(0, ...votes.values());
  // Require two, because one against one does not show which replica is faulty.
  if (other >= Math.max(2, majority)) return 'differs';
  if (other === 0 || same >= majority) return 'same';
  return Math.max(same, other) + awaited >= Math.max(2, majority) ? 'open' : 'split';
}

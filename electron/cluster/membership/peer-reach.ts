/** Compares the members that each peer is connected to with those that this node is connected to. */
import type { NodeId } from '../raft/types.ts';
import type { Reach } from './policy/types.ts';

/** Nodes notice an arrival or a failure at slightly different times, so a shorter difference means nothing. */
const SETTLE_MS = 2_500;

export class PeerReach {
  readonly #reports = new Map<NodeId, ReadonlySet<NodeId>>();
  readonly #comparisons = new Map<NodeId, Readonly<{ reach: Reach; since: number }>>();

  /** Records the members that `peer` says it is connected to. */
  report(peer: NodeId, connected: readonly NodeId[]): void {
    this.#reports.set(peer, new Set([peer, ...connected]));
  }

  /**
   * @param own this node and the members it is connected to
   * @param now monotonic ms
   */
  update(own: readonly NodeId[], now: number): void {
    for (const [peer, theirs] of this.#reports) {
      if (!own.includes(peer)) {
        this.#reports.delete(peer);
        this.#comparisons.delete(peer);
        continue;
      }
      const reach = compare(theirs, own);
      if (this.#comparisons.get(peer)?.reach !== reach) this.#comparisons.set(peer, { reach, since: now });
    }
  }

  /** Returns `same` for a peer that has not reported. */
  of(peer: NodeId, now: number): Reach {
    const { reach, since } = this.#comparisons.get(peer) ?? { reach: 'same', since: now };
    return reach === 'more' && now - since < SETTLE_MS ? 'same' : reach;
  }
}

function compare(theirs: ReadonlySet<NodeId>, own: readonly NodeId[]): Reach {
  if (own.some((id) => !theirs.has(id))) return 'fewer';
  return theirs.size > own.length ? 'more' : 'same';
}

/** The open connections: at most one per peer and direction. */
import type { NodeId } from '../raft/types.ts';
import type { Connection } from './connection.ts';

/** Whether this node or the peer opened the connection. */
export type Direction = 'dialled' | 'accepted';

/** `spare`: the connection that was unused at the last check. */
type Pair = { dialled: Connection | null; accepted: Connection | null; spare?: Connection | null };

export class PeerTable {
  readonly #self: NodeId;
  readonly #pairs = new Map<NodeId, Pair>();

  constructor(self: NodeId) {
    this.#self = self;
  }

  has(peer: NodeId): boolean {
    return this.#pairs.has(peer);
  }

  ids(): ReadonlySet<NodeId> {
    return new Set(this.#pairs.keys());
  }

  all(): Connection[] {
    return [...this.#pairs.values()].flatMap((pair) => connectionsIn(pair));
  }

  /** Returns the peer's connections in both directions. */
  forPeer(peer: NodeId): Connection[] {
    const pair = this.#pairs.get(peer);
    return pair === undefined ? [] : connectionsIn(pair);
  }

  get(peer: NodeId, direction: Direction): Connection | null {
    return this.#pairs.get(peer)?.[direction] ?? null;
  }

  /**
   * Returns the connection to send on. If there are two, both sides pick the one dialled by the smaller ID.
   */
  preferred(peer: NodeId): Connection | null {
    const pair = this.#pairs.get(peer);
    if (pair === undefined) return null;
    return this.#self < peer ? (pair.dialled ?? pair.accepted) : (pair.accepted ?? pair.dialled);
  }

  /**
   * Call periodically. Returns outbound connections left over from a simultaneous dial that stayed unused
   * between two calls. Keeping them would cost both sides a ping every few seconds.
   */
  findRedundant(): Connection[] {
    const found: Connection[] = [];
    for (const [peer, pair] of this.#pairs) {
      const isSpare = pair.accepted !== null && peer < this.#self && pair.dialled?.isIdle === true;
      const spare = isSpare ? pair.dialled : null;
      if (spare !== null && spare === pair.spare) found.push(spare);
      pair.spare = spare;
    }
    return found;
  }

  /** Returns true if this is the first connection to the peer. */
  add(peer: NodeId, direction: Direction, connection: Connection): boolean {
    const known = this.#pairs.get(peer);
    if (known !== undefined) {
      known[direction] = connection;
      return false;
    }
    this.#pairs.set(peer, { dialled: null, accepted: null, [direction]: connection });
    return true;
  }

  /** Returns true if this was the last connection to the peer. */
  remove(peer: NodeId, direction: Direction, connection: Connection): boolean {
    const pair = this.#pairs.get(peer);
    if (pair?.[direction] !== connection) return false;
    pair[direction] = null;
    return connectionsIn(pair).length === 0 && this.#pairs.delete(peer);
  }
}

function connectionsIn({ dialled, accepted }: Pair): Connection[] {
  return [dialled, accepted].filter((connection) => connection !== null);
}

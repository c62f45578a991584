/** Handlers for the two kinds of member connection, main and bulk, selected by ALPN. */
import type { NodeId } from '../raft/types.ts';
import { type BootId, descendsFrom } from './boot.ts';
import type { BulkPool } from './bulk-pool.ts';
import type { Connection } from './connection.ts';
import type { Dialer } from './dialer.ts';
import type { Direction, PeerTable } from './peer-table.ts';
import type { Address, Hello } from './types.ts';

export type Lane = Readonly<{
  /**
   * The peer has been authenticated.
   * @param dialled the address dialled, or null for an inbound connection
   */
  onAuthenticated: (connection: Connection, hello: Hello, host: string, dialled: Address | null) => void;
  /** Whether to deliver this peer's messages. */
  acceptsFrom: (peer: NodeId) => boolean;
  /**
   * The connection closed.
   * @param peer null if it was never authenticated
   * @param dialled the node that was dialled, if any
   */
  onClose: (
    connection: Connection,
    direction: Direction,
    peer: NodeId | null,
    dialled: NodeId | null,
  ) => void;
}>;

const directionOf = (dialled: Address | null): Direction => (dialled === null ? 'accepted' : 'dialled');

/** @param down called when the last connection to a peer closes */
export function createMainLane(
  peers: PeerTable,
  dialer: Dialer,
  up: (peer: NodeId, hello: Hello, host: string) => void,
  down: (peer: NodeId) => void,
): Lane {
  const boots = new WeakMap<Connection, BootId>();
  return {
    onAuthenticated: (connection, hello, host, dialled) => {
      const { node, boot } = hello;
      const direction = directionOf(dialled);
      // Keep only the later boot. Otherwise a clone and its original would alternate, or each hold one
      // direction.
      const others = peers.forPeer(node).filter((other) => boots.get(other)?.nonce !== boot.nonce);
      if (others.some((other) => !descendsFrom(boot, boots.get(other) ?? boot))) return connection.close();
      for (const other of others) other.close();
      boots.set(connection, boot);
      if (dialled !== null) dialer.prefer(node, dialled);
      // A connected node does not dial, so the peer must have lost the previous connection, unless both sides
      // dialled at once.
      peers.get(node, direction)?.close();
      const ours = peers.get(node, 'dialled');
      if (ours?.isSettled === true) ours.close();
      if (peers.add(node, direction, connection)) up(node, hello, host);
    },
    acceptsFrom: () => true,
    onClose: (connection, direction, peer, dialled) => {
      const last = peer !== null && peers.remove(peer, direction, connection);
      if (last) down(peer);
      if (dialled !== null) dialer.ended(dialled);
      else if (last) dialer.schedule(peer);
    },
  };
}

export function createBulkLane(peers: PeerTable, bulk: BulkPool): Lane {
  return {
    onAuthenticated: (connection, { node }, _host, dialled) =>
      bulk.opened(node, directionOf(dialled), connection),
    // Deliver nothing from a peer whose main connection is down.
    acceptsFrom: (peer) => peers.has(peer),
    onClose: (connection, _direction, peer) => {
      if (peer !== null) bulk.closed(peer, connection);
    },
  };
}

import type { Address } from '#shared/contract/address.ts';
import type { NodeId } from '../raft/types.ts';
import type { BootId } from './boot.ts';

/** The details that a node sends about itself when a connection opens. */
export type Hello = Readonly<{
  clusterId: string;
  epoch: number;
  node: NodeId;
  name: string;
  /** Address of the node's web UI and REST API, or null if it has none. */
  http: Address | null;
  boot: BootId;
  /** The node's transport port, on the host it connects from. */
  peerAddress: Readonly<{ port: number }>;
  /** The node is about to go offline. */
  quitting: boolean;
}>;

export type { Address };

/** Another node and its addresses, most likely first. */
export type Peer = Readonly<{ id: NodeId; addresses: readonly Address[] }>;

/** A node's TLS identity. All values are base64 DER. */
export type TlsIdentity = Readonly<{
  certificate: string;
  /** PKCS8. */
  privateKey: string;
  /** Known CA certificates, oldest first, for peers that do not have the newest yet. */
  chain: readonly string[];
}>;

/**
 * The reason sent to a rejected node: it was removed, it is a clone, it belongs to another shop or epoch, one
 * side needs an update, or anything else.
 */
export type RejectionCode = 'removed' | 'copy' | 'otherShop' | 'update' | 'refused';

/** The peer's verified ID, or a rejection whose `message` completes "Refused …: ". */
export type PeerVerdict =
  Readonly<{ ok: true; node: NodeId }> | Readonly<{ ok: false; code: RejectionCode; message: string }>;

/**
 * Authorises a peer that has proved possession of its certificate's key. Must not throw.
 * @param leaf the certificate, DER
 * @param chain the CA certificates it presents, base64 DER, oldest first
 * @param hello null if the peer sent a rejection instead
 */
export type PeerVerifier = (leaf: Uint8Array, chain: readonly string[], hello: Hello | null) => PeerVerdict;

export type TransportEvents<M> = Readonly<{
  /** A validated message from an authenticated peer. */
  message: (from: NodeId, message: M) => void;
  /** The first connection to the peer opened. */
  up: (peer: NodeId, hello: Hello, remoteAddress: string) => void;
  /** The last connection to the peer closed. */
  down: (peer: NodeId) => void;
  /**
   * A peer rejected this node. `peer` is null if the sender is unverified, in which case the rejection must
   * not be acted on.
   */
  refused?: (peer: NodeId | null, code: RejectionCode) => void;
}>;

/** Number of drops by reason. */
export type DropCounts = Readonly<Record<string, number>>;

/**
 * Carries messages between the nodes of a cluster. Messages may be lost, or reordered across reconnects, but
 * are never duplicated within a connection. Raft tolerates all of this.
 */
export interface Transport<M> {
  /** Starts listening and dialling. Resolves with the bound address. */
  start(events: TransportEvents<M>): Promise<Address>;
  /**
   * Sends a message, or drops and counts it if the peer is disconnected or its backlog is full. `bulk`
   * messages use a separate connection when possible and are not ordered relative to the rest.
   */
  send(to: NodeId, message: M, lane?: 'bulk'): void;
  connected(): ReadonlySet<NodeId>;
  /**
   * Closes the peer's connections immediately and sends it the reason. If it reconnects, it is verified
   * again.
   */
  disconnect(peer: NodeId, code: RejectionCode): void;
  drops(): DropCounts;
  /** Queued bytes for each connected peer. */
  backlogs(): ReadonlyMap<NodeId, number>;
  stop(): Promise<void>;
}

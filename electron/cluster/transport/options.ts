/** Options of the TLS transport. */
import type { Logger } from '../../platform/logging/logger.ts';
import type { RateLimit } from '../../platform/rate-limit/token-buckets.ts';
import type { OnJoin } from './join-socket.ts';
import type { Address, Hello, PeerVerifier, TlsIdentity, Peer } from './types.ts';

/** The transport's time limits, in milliseconds. */
export type TransportTiming = Readonly<{
  /** A connection without a hello is closed after this time. */
  hello: number;
  /**
   * Keepalive tick. An idle connection sends a ping after three ticks and times out after seven without
   * input.
   */
  ping: number;
  /** Bounds of the dial backoff. */
  dialMin: number;
  dialMax: number;
}>;

export const defaultTiming: TransportTiming = { hello: 2_000, ping: 1_000, dialMin: 50, dialMax: 1_000 };
/**
 * Each handshake blocks the event loop for a millisecond or more, so one client must not be able to
 * monopolise it.
 */
export const defaultAcceptLimit: RateLimit = { burst: 64, perSecond: 16 };

export type TlsTransportOptions<M> = Readonly<{
  /** This node's hello, evaluated for each connection. The IDs must not change. */
  self: () => Omit<Hello, 'peerAddress'>;
  identity: TlsIdentity;
  /** Port 0 picks a free port. */
  listen: Address;
  /** The peers to dial, evaluated before each attempt. */
  peers: () => readonly Peer[];
  /** Authorises a peer, which need not be in `peers`. */
  verify: PeerVerifier;
  /** Handles join connections. If omitted, they are rejected. */
  onJoin?: OnJoin;
  /** Validates a decoded frame, unless it has a `channel`. Returns null if it is not a valid message. */
  decode: (value: unknown) => M | null;
  /** Maximum size of a frame body, sent or received. */
  maxFrameBytes?: number;
  /** Unsent bytes allowed per connection before messages are dropped. */
  maxBacklogBytes?: number;
  timing?: Partial<TransportTiming>;
  /** Rate limit on new connections per address. */
  accept?: RateLimit;
  /**
   * Whether a member has been verified at this host. Connections with other hosts are throttled until their
   * hello is accepted (see `ThrottledStream`) and pass through JavaScript for their whole lifetime. Defaults
   * to no hosts.
   */
  isMembersHost?: (host: string) => boolean;
  /** Budget of event loop time, in ms, for each unverified host. */
  unauthenticatedBudget?: RateLimit;
  random?: () => number;
  log?: Logger;
}>;

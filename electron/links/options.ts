/** Options of the TLS transport. */
import type { Logger } from '../logging/logger.ts';
import type { Ration } from '../rations/token-buckets.ts';
import type { OnJoin } from './joins.ts';
import type { Address, Hello, Judge, LinkIdentity, Peer } from './types.ts';

/** Milliseconds. */
export type LinkTiming = Readonly<{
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

export const defaultTiming: LinkTiming = { hello: 2_000, ping: 1_000, dialMin: 50, dialMax: 1_000 };
/**
 * Each handshake blocks the event loop for a millisecond or more, so one client must not be able to
 * monopolise it.
 */
export const defaultAccept: Ration = { burst: 64, perSecond: 16 };

export type TlsLinksOptions<M> = Readonly<{
  /** This node's hello, evaluated for each connection. The IDs must not change. */
  self: () => Omit<Hello, 'link'>;
  identity: LinkIdentity;
  /** Port 0 picks a free port. */
  listen: Address;
  /** The peers to dial, evaluated before each attempt. */
  peers: () => readonly Peer[];
  /** Authorises a peer, which need not be in `peers`. */
  judge: Judge;
  /** Handles join connections. If omitted, they are rejected. */
  onJoin?: OnJoin;
  /** Validates a decoded frame. Returns null if it is not a valid message. */
  decode: (value: unknown) => M | null;
  /** Maximum size of a frame body, sent or received. */
  maxFrameBytes?: number;
  /** Unsent bytes allowed per connection before messages are dropped. */
  maxBacklogBytes?: number;
  timing?: Partial<LinkTiming>;
  /** Rate limit on new connections per address. */
  accept?: Ration;
  /**
   * Whether a member has been verified at this host. Connections with other hosts are throttled until their
   * hello is accepted (see `ThrottledStream`) and pass through JavaScript for their whole lifetime. Defaults
   * to no hosts.
   */
  isMembersHost?: (host: string) => boolean;
  /** Budget of event loop time, in ms, for each unverified host. */
  strangers?: Ration;
  random?: () => number;
  log?: Logger;
}>;

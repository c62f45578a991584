/** How links over TLS are set up. */
import type { Logger } from '../logging/logger.ts';
import type { Ration } from '../rations/token-buckets.ts';
import type { OnJoin } from './joins.ts';
import type { Address, Hello, Judge, LinkIdentity, Peer } from './types.ts';

/** Milliseconds. */
export type LinkTiming = Readonly<{
  /** A connection without a hello is closed after this time. */
  hello: number;
  /** Who said nothing else says at least that it lives after three of these; who is silent for seven is given up. */
  ping: number;
  /** The wait between attempts to dial a peer grows from one to the other. */
  dialMin: number;
  dialMax: number;
}>;

export const defaultTiming: LinkTiming = { hello: 2_000, ping: 1_000, dialMin: 50, dialMax: 1_000 };
/** Each handshake costs the event loop a millisecond or more: whoever connects without end must not get all of them. */
export const defaultAccept: Ration = { burst: 64, perSecond: 16 };

export type TlsLinksOptions<M> = Readonly<{
  /** What this node tells about itself, asked anew for each hello; its ids never change. */
  self: () => Omit<Hello, 'link'>;
  identity: LinkIdentity;
  /** Port 0 takes any free one. */
  listen: Address;
  /** The other nodes to dial, and where; asked anew before each attempt. */
  peers: () => readonly Peer[];
  /** Who may speak; also somebody who is not among `peers`. */
  judge: Judge;
  /** What becomes of newcomers; without it nobody is let in here. */
  onJoin?: OnJoin;
  /** Checks a decoded frame: the message, or null if it is none. */
  decode: (value: unknown) => M | null;
  /** The longest frame sent or accepted, in bytes without its header. */
  maxFrameBytes?: number;
  /** What one connection may hold unsent, in bytes, before messages to that peer are dropped. */
  maxBacklogBytes?: number;
  timing?: Partial<LinkTiming>;
  /** Connections that one address may open. */
  accept?: Ration;
  /**
   * Whether a member is known to be at that host, by more than anybody could claim. Connections with other hosts are rationed until
   * their hello is believed (`rations/rationed-stream.ts`), and pass through JavaScript for good. Absent: none is.
   */
  isMembersHost?: (host: string) => boolean;
  /** Ms of the event loop for each of those other hosts. */
  strangers?: Ration;
  random?: () => number;
  log?: Logger;
}>;

/**
 * The TLS 1.3 transport. Certificates authenticate peers, and ALPN selects the kind of connection. Either
 * side may dial, and connections are bidirectional.
 */
import { connect, createServer, type Server, type Socket } from 'node:net';
import { messageOf } from '../../shared/contract/message-of.ts';
import type { NodeId } from '../raft/types.ts';
import { OF_A_STRANGER, RationedStream } from '../rations/rationed-stream.ts';
import { TokenBuckets } from '../rations/token-buckets.ts';
import { isAbandoned } from './abandoned.ts';
import { assertLinkAddress, LinkAddressError, LinkListenError, listenError, plainHost } from './address.ts';
import { BulkLines } from './bulk-lines.ts';
import type { Connection } from './connection.ts';
import { converse, type OwnEnd } from './conversation.ts';
import { Dialer } from './dialer.ts';
import { Drops, quoted } from './drops.ts';
import { encodeFrame, FrameEncoder, HEADER_BYTES } from './frames.ts';
import { HeldConnections, MAX_GREETING } from './held.ts';
import { helloFrame } from './hello.ts';
import { JoinDoor } from './join-door.ts';
import { bulkLane, linkLane } from './lanes.ts';
import { defaultAccept, defaultTiming, type LinkTiming, type TlsLinksOptions } from './options.ts';
import { PeerTable } from './peer-table.ts';
import { refusalFrame } from './refusal.ts';
import {
  BULK_PROTOCOL,
  type Credentials,
  credentialsOf,
  JOIN_PROTOCOL,
  LINK_PROTOCOL,
  secureAccepted,
  secureDial,
} from './secure.ts';
import type { Address, DropCounts, Hello, LinkEvents, LinkIdentity, Links, RefusalCode } from './types.ts';

/** Ticks (`TransportTiming.ping`) without input before a timeout. Peers ping every three. */
const SILENT_TICKS = 7;
const LAST_MS = 1_000;
/** Maximum queued bulk data in bytes: one or two snapshot chunks. */
const MAX_BULK_BACKLOG = 192 * 1024;
export type { TlsLinksOptions } from './options.ts';

export type TlsLinks<M> = Links<M> &
  Readonly<{
    /** Sets the identity used for new connections. Throws if it is invalid. */
    setIdentity: (identity: LinkIdentity) => void;
    /** Makes the next dial to the peer use this one of its addresses. */
    prefer: (peer: NodeId, address: Address) => void;
    /** Closes and redials the connections on a local address that has gone, which TCP would not report. */
    addressLost: (host: string) => void;
  }>;

/**
 * Creates a transport, which opens nothing until `start` and can be started only once. `start` rejects with
 * TransportAddressError for an invalid address and TransportListenError if listening fails. No events are
 * delivered after `stop` is called.
 *
 * Event handlers must not throw. Their errors are not caught, because swallowing a failed replica assertion
 * would be worse than crashing.
 */
export function createTlsLinks<M>(options: TlsLinksOptions<M>): TlsLinks<M> {
  return new SecureLinks(options);
}

class SecureLinks<M> implements TlsLinks<M> {
  readonly #options: TlsLinksOptions<M>;
  readonly #timing: LinkTiming;
  readonly #drops: Drops;
  readonly #frames = new FrameEncoder();
  readonly #peers: PeerTable;
  readonly #dialer: Dialer;
  readonly #bulk: BulkLines;
  readonly #held = new HeldConnections();
  readonly #own: OwnEnd;
  readonly #limit: TokenBuckets;
  readonly #strangers: TokenBuckets;
  readonly #server: Server;
  #credentials: Credentials;
  #port: number;
  #events: LinkEvents<M> | null = null;
  #starting: Promise<Address> | null = null;
  #stopping: Promise<void> | null = null;
  #ticks: NodeJS.Timeout | null = null;

  constructor(options: TlsLinksOptions<M>) {
    this.#options = options;
    this.#credentials = credentialsOf(options.identity);
    this.#port = options.listen.port;
    this.#timing = { ...defaultTiming, ...options.timing };
    this.#drops = new Drops(options.log);
    this.#peers = new PeerTable(options.self().node);
    this.#dialer = new Dialer({
      peers: options.peers,
      connected: (id) => this.#peers.has(id),
      dial: (peer, address) => this.#dial(peer, address, LINK_PROTOCOL),
      minMs: this.#timing.dialMin,
      maxMs: this.#timing.dialMax,
      random: options.random ?? Math.random,
    });
    this.#bulk = new BulkLines(options.peers, (peer, address) => this.#dial(peer, address, BULK_PROTOCOL));
    this.#own = this.#ownEnd(options);
    this.#limit = new TokenBuckets(options.accept ?? defaultAccept);
    this.#strangers = new TokenBuckets(options.strangers ?? OF_A_STRANGER);
    this.#server = createServer((socket) => void this.#accept(socket));
  }

  #ownEnd(options: TlsLinksOptions<M>): OwnEnd {
    const up = (peer: NodeId, hello: Hello, host: string) => this.#events?.up(peer, hello, host);
    return {
      self: options.self,
      judge: options.judge,
      limits: {
        maxFrameBytes: options.maxFrameBytes ?? 1024 * 1024,
        maxBacklogBytes: options.maxBacklogBytes ?? 8 * 1024 * 1024,
        helloMs: this.#timing.hello,
        silentTicks: SILENT_TICKS,
        lastMs: LAST_MS,
      },
      lanes: new Map([
        [LINK_PROTOCOL, linkLane(this.#peers, this.#dialer, up, (peer) => this.#down(peer))],
        [BULK_PROTOCOL, bulkLane(this.#peers, this.#bulk)],
      ]),
      door: new JoinDoor(options.onJoin ?? null),
      held: this.#held,
      drops: this.#drops,
      helloTo: (peer) => this.#hello(peer),
      refuse: (connection, code, sentence) => this.#refuse(connection, code, sentence),
      onRefused: (by, code) => this.#events?.refused?.(by, code),
      deliver: (from, value) => this.#message(from, value),
    };
  }

  setIdentity(identity: LinkIdentity): void {
    this.#credentials = credentialsOf(identity);
  }

  start(events: LinkEvents<M>): Promise<Address> {
    this.#events = events;
    this.#starting ??= this.#start();
    return this.#starting;
  }

  async #start(): Promise<Address> {
    const { listen, log } = this.#options;
    if (this.#stopped()) throw new LinkListenError('The transport has already been stopped.');
    assertLinkAddress(listen, 'listen');
    await new Promise<void>((resolve, reject) => {
      this.#server.once('error', (cause) => reject(listenError(listen, cause)));
      this.#server.listen({ ...listen, exclusive: true }, resolve);
    });
    this.#server.removeAllListeners('error');
    this.#server.on('error', (cause) => log?.error({ err: cause }, 'Could not accept a peer connection.'));
    const bound = this.#server.address();
    if (bound !== null && typeof bound === 'object') this.#port = bound.port;
    if (!this.#stopped()) {
      this.#ticks = setInterval(() => this.#tick(), this.#timing.ping);
      this.#dialer.start();
    }
    return { host: listen.host, port: this.#port };
  }

  send(to: NodeId, message: M, lane?: 'bulk'): void {
    const link = this.#peers.preferred(to);
    const connection = link !== null && lane === 'bulk' ? (this.#bulk.to(to) ?? link) : link;
    if (connection === null) {
      this.#drops.count('not connected', to, null);
      return;
    }
    let frame: Buffer;
    try {
      frame = this.#frames.encode(message);
    } catch (cause) {
      const why = messageOf(cause);
      this.#drops.count('not encodable', to, `Could not encode a message to ${to}: ${why}.`);
      return;
    }
    const size = frame.length - HEADER_BYTES;
    const { maxFrameBytes } = this.#own.limits;
    if (size > maxFrameBytes) {
      const told = `Dropped a ${size}-byte message to ${to}: the limit is ${maxFrameBytes} bytes.`;
      this.#drops.count('message too large', to, told);
      return;
    }
    // Unacknowledged bulk messages are resent, and must not pile up on a slow connection.
    const isFull = lane === 'bulk' && connection.backlog >= MAX_BULK_BACKLOG;
    if (isFull || !connection.send(frame)) {
      this.#drops.count('backlog full', to, `Dropped messages to ${to}: its send queue is full.`);
    }
  }

  connected(): ReadonlySet<NodeId> {
    return this.#peers.ids();
  }

  prefer(peer: NodeId, address: Address): void {
    this.#dialer.prefer(peer, address);
  }

  addressLost(host: string): void {
    this.#held.closeOn(host);
  }

  disconnect(peer: NodeId, code: RefusalCode): void {
    const sentence = `${quoted(this.#options.self().node)} no longer accepts this peer`;
    for (const connection of this.#bulk.of(peer)) connection.close();
    for (const connection of this.#peers.of(peer)) this.#refuse(connection, code, sentence);
  }

  backlogs(): ReadonlyMap<NodeId, number> {
    const bytes = (peer: NodeId) => this.#peers.of(peer).reduce((sum, { backlog }) => sum + backlog, 0);
    return new Map([...this.#peers.ids()].map((peer) => [peer, bytes(peer)]));
  }

  drops(): DropCounts {
    return this.#drops.counts();
  }

  stop(): Promise<void> {
    this.#stopping ??= this.#stop();
    return this.#stopping;
  }

  async #stop(): Promise<void> {
    this.#events = null;
    if (this.#ticks !== null) clearInterval(this.#ticks);
    this.#dialer.stop();
    this.#held.closeAll();
    await this.#starting?.catch(() => undefined); // Already reported by `start`.
    if (this.#server.listening) await new Promise((resolve) => this.#server.close(resolve));
  }

  /**
   * A method rather than an inline check, because the value can change across an await after TypeScript has
   * narrowed it.
   */
  #stopped(): boolean {
    return this.#stopping !== null;
  }

  #tick(): void {
    for (const connection of this.#peers.superfluous()) connection.close();
    for (const connection of this.#peers.all()) connection.tick();
    this.#bulk.tick();
    this.#own.door.tick();
    this.#dialer.tick();
  }

  #dial(peer: NodeId, address: Address, protocol: typeof LINK_PROTOCOL | typeof BULK_PROTOCOL): void {
    try {
      assertLinkAddress(address, 'dial');
    } catch (cause) {
      if (!(cause instanceof LinkAddressError)) throw cause;
      this.#drops.count('forbidden address', peer, cause.message);
      if (protocol === LINK_PROTOCOL) this.#dialer.ended(peer);
      return;
    }
    const credentials = this.#credentials;
    const rationed = this.#rationed(address.host, () => connect(address));
    const socket = secureDial(rationed ?? address, credentials, protocol);
    converse(this.#own, { socket, rationed, credentials, dialled: { peer, address, protocol } });
  }

  async #accept(raw: Socket): Promise<void> {
    const from = plainHost(raw.remoteAddress);
    if (!this.#limit.admits(from, performance.now())) {
      this.#drops.count('too many from one address', from, `${from} opened too many connections.`);
      return void raw.destroy();
    }
    if (await isAbandoned(raw)) {
      this.#drops.count('abandoned', from, null);
      return void raw.destroy();
    }
    if (this.#stopped()) return void raw.destroy();
    if (this.#held.makeRoom()) {
      this.#drops.count(
        'too many without hello',
        from,
        `More than ${MAX_GREETING} connections were waiting to authenticate.`,
      );
    }
    const { lanes, door } = this.#own;
    const protocols = [...lanes.keys(), ...(door.isOpen ? [JOIN_PROTOCOL] : [])];
    const credentials = this.#credentials;
    const rationed = this.#rationed(from, () => raw);
    const socket = secureAccepted(rationed ?? raw, credentials, protocols);
    converse(this.#own, { socket, rationed, credentials, dialled: null });
  }

  #rationed(host: string, socket: () => Socket): RationedStream | null {
    const isKnown = this.#options.isMembersHost?.(host) ?? false;
    return isKnown ? null : new RationedStream(socket(), this.#strangers, host);
  }

  #down(peer: NodeId): void {
    for (const line of this.#bulk.of(peer)) line.close();
    this.#events?.down(peer);
  }

  #hello(to: NodeId): Buffer {
    const self: Hello = { ...this.#options.self(), link: { port: this.#port } };
    return encodeFrame(helloFrame(self, this.#credentials.identity.chain, to));
  }

  #refuse(connection: Connection, code: RefusalCode, sentence: string): void {
    const { chain } = this.#credentials.identity;
    this.#held.end(connection, () => encodeFrame(refusalFrame(code, sentence, chain)));
  }

  #message(from: NodeId, value: unknown): void {
    const message = this.#decode(value);
    if (message === null) {
      this.#drops.count('malformed message', from, `${from} sent a malformed message.`);
    } else this.#events?.message(from, message);
  }

  #decode(value: unknown): M | null {
    try {
      return this.#options.decode(value);
    } catch {
      return null;
    }
  }
}

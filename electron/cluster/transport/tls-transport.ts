/**
 * The TLS 1.3 transport. Certificates authenticate peers, and ALPN selects the kind of connection. Either
 * side may dial, and connections are bidirectional.
 */
import { connect, createServer, type Server, type Socket } from 'node:net';
import { errorMessage } from '#shared/contract/error-message.ts';
import type { OtherVersion } from '#shared/contract/health.ts';
import type { NodeId } from '../raft/types.ts';
import { UNAUTHENTICATED_TIME_BUDGET, ThrottledStream } from '../../platform/rate-limit/throttled-stream.ts';
import { TokenBuckets } from '../../platform/rate-limit/token-buckets.ts';
import { isAbandoned } from './abandoned.ts';
import {
  assertTransportAddress,
  TransportAddressError,
  TransportListenError,
  listenError,
  normaliseHost,
} from './address.ts';
import { BulkPool } from './bulk-pool.ts';
import { Channel, ChannelFrame } from './channel.ts';
import type { Connection } from './connection.ts';
import { startSession, type SessionContext } from './session.ts';
import { Dialer } from './dialer.ts';
import { DropCounter, quoteUntrusted } from './drops.ts';
import { encodeFrame, FrameEncoder, HEADER_BYTES } from './frames.ts';
import { ConnectionTracker, MAX_PENDING_HELLOS } from './connection-tracker.ts';
import { helloFrame } from './hello.ts';
import { JoinListener } from './join-listener.ts';
import { createBulkLane, createMainLane } from './lanes.ts';
import {
  defaultAcceptLimit,
  defaultTiming,
  type TransportTiming,
  type TlsTransportOptions,
} from './options.ts';
import { OtherFormats } from './other-formats.ts';
import { PeerTable } from './peer-table.ts';
import { rejectionFrame } from './rejection.ts';
import {
  BULK_PROTOCOL,
  type Credentials,
  createCredentials,
  JOIN_PROTOCOL,
  PEER_PROTOCOL,
  acceptTls,
  dialTls,
} from './tls-socket.ts';
import type {
  Address,
  DropCounts,
  Hello,
  TransportEvents,
  TlsIdentity,
  Transport,
  RejectionCode,
} from './types.ts';

/** Ticks (`TransportTiming.ping`) without input before a timeout. Peers ping every three. */
const SILENT_TICKS = 7;
const FINAL_FRAME_MS = 1_000;
/** Maximum queued bulk data in bytes: one or two snapshot chunks. */
const MAX_BULK_BACKLOG = 192 * 1024;
export type { TlsTransportOptions } from './options.ts';

export type TlsTransport<M> = Transport<M> &
  Readonly<{
    /** Opens a service's channel, which `stop` closes. Throws if the name is taken. */
    channel: (name: string) => Channel;
    /** Sets the identity used for new connections. Throws if it is invalid. */
    setIdentity: (identity: TlsIdentity) => void;
    /** Makes the next dial to the peer use this one of its addresses. */
    prefer: (peer: NodeId, address: Address) => void;
    /** Closes and redials the connections on a local address that has gone, which TCP would not report. */
    addressLost: (host: string) => void;
    /** The members that answer in another data format, and so cannot connect. */
    otherVersions: () => ReadonlyMap<NodeId, OtherVersion>;
  }>;

/**
 * Creates a transport, which opens nothing until `start` and can be started only once. `start` rejects with
 * TransportAddressError for an invalid address and TransportListenError if listening fails. No events are
 * delivered after `stop` is called.
 *
 * Event handlers must not throw. Their errors are not caught, because swallowing a failed replica assertion
 * would be worse than crashing.
 */
export function createTlsTransport<M>(options: TlsTransportOptions<M>): TlsTransport<M> {
  return new TlsTransportImpl(options);
}

class TlsTransportImpl<M> implements TlsTransport<M> {
  readonly #options: TlsTransportOptions<M>;
  readonly #timing: TransportTiming;
  readonly #drops: DropCounter;
  readonly #frames = new FrameEncoder();
  readonly #peers: PeerTable;
  readonly #dialer: Dialer;
  readonly #bulk: BulkPool;
  readonly #channels = new Map<string, Channel>();
  readonly #tracker = new ConnectionTracker();
  readonly #otherFormats = new OtherFormats();
  readonly #context: SessionContext;
  readonly #acceptLimiter: TokenBuckets;
  readonly #unauthenticatedBudget: TokenBuckets;
  readonly #server: Server;
  #credentials: Credentials;
  #port: number;
  #events: TransportEvents<M> | null = null;
  #starting: Promise<Address> | null = null;
  #stopping: Promise<void> | null = null;
  #tickTimer: NodeJS.Timeout | null = null;

  constructor(options: TlsTransportOptions<M>) {
    this.#options = options;
    this.#credentials = createCredentials(options.identity);
    this.#port = options.listen.port;
    this.#timing = { ...defaultTiming, ...options.timing };
    this.#drops = new DropCounter(options.log);
    this.#peers = new PeerTable(options.self().node);
    this.#dialer = new Dialer({
      peers: options.peers,
      connected: (id) => this.#peers.has(id),
      dial: (peer, address) => this.#dial(peer, address, PEER_PROTOCOL),
      minMs: this.#timing.dialMin,
      maxMs: this.#timing.dialMax,
      random: options.random ?? Math.random,
    });
    this.#bulk = new BulkPool(options.peers, (peer, address) => this.#dial(peer, address, BULK_PROTOCOL));
    this.#context = this.#createContext(options);
    this.#acceptLimiter = new TokenBuckets(options.accept ?? defaultAcceptLimit);
    this.#unauthenticatedBudget = new TokenBuckets(
      options.unauthenticatedBudget ?? UNAUTHENTICATED_TIME_BUDGET,
    );
    this.#server = createServer((socket) => void this.#accept(socket));
  }

  #createContext(options: TlsTransportOptions<M>): SessionContext {
    const up = (peer: NodeId, hello: Hello, host: string) => this.#events?.up(peer, hello, host);
    return {
      self: options.self,
      verify: options.verify,
      limits: {
        maxFrameBytes: options.maxFrameBytes ?? 1024 * 1024,
        maxBacklogBytes: options.maxBacklogBytes ?? 8 * 1024 * 1024,
        helloMs: this.#timing.hello,
        silentTicks: SILENT_TICKS,
        finalFrameMs: FINAL_FRAME_MS,
      },
      lanes: new Map([
        [PEER_PROTOCOL, createMainLane(this.#peers, this.#dialer, up, (peer) => this.#onPeerDown(peer))],
        [BULK_PROTOCOL, createBulkLane(this.#peers, this.#bulk)],
      ]),
      joinListener: new JoinListener(options.onJoin ?? null),
      tracker: this.#tracker,
      drops: this.#drops,
      otherFormats: this.#otherFormats,
      helloTo: (peer) => this.#encodeHello(peer),
      reject: (connection, code, message) => this.#reject(connection, code, message),
      onRejected: (by, code) => this.#events?.refused?.(by, code),
      deliver: (from, value) => this.#onMessage(from, value),
    };
  }

  setIdentity(identity: TlsIdentity): void {
    this.#credentials = createCredentials(identity);
  }

  start(events: TransportEvents<M>): Promise<Address> {
    this.#events = events;
    this.#starting ??= this.#start();
    return this.#starting;
  }

  async #start(): Promise<Address> {
    const { listen, log } = this.#options;
    if (this.#isStopped()) throw new TransportListenError('The transport has already been stopped.');
    assertTransportAddress(listen, 'listen');
    await new Promise<void>((resolve, reject) => {
      this.#server.once('error', (cause) => reject(listenError(listen, cause)));
      this.#server.listen({ ...listen, exclusive: true }, resolve);
    });
    this.#server.removeAllListeners('error');
    this.#server.on('error', (cause) => log?.error({ err: cause }, 'Could not accept a peer connection.'));
    const bound = this.#server.address();
    if (bound !== null && typeof bound === 'object') this.#port = bound.port;
    if (!this.#isStopped()) {
      this.#tickTimer = setInterval(() => this.#tick(), this.#timing.ping);
      this.#dialer.start();
    }
    return { host: listen.host, port: this.#port };
  }

  #connectionTo(peer: NodeId, lane?: 'bulk'): Connection | null {
    const main = this.#peers.preferred(peer);
    return main !== null && lane === 'bulk' ? (this.#bulk.acquire(peer) ?? main) : main;
  }

  channel(name: string): Channel {
    if (this.#channels.has(name)) throw new Error(`The channel "${name}" is already open.`);
    const channel = new Channel(name, {
      self: this.#options.self().node,
      connected: () => this.connected(),
      send: (to, frame) => this.send(to, frame),
      sendBulk: (to, frame) => this.#sendWhenDrained(to, frame),
    });
    this.#channels.set(name, channel);
    return channel;
  }

  /** Like a bulk `send`, but waits for the backlog to empty instead of dropping the message. */
  async #sendWhenDrained(to: NodeId, message: ChannelFrame): Promise<void> {
    for (;;) {
      const connection = this.#connectionTo(to, 'bulk');
      if (connection === null || connection.isDrained) break;
      await connection.nextDrain();
    }
    this.send(to, message, 'bulk');
  }

  send(to: NodeId, message: M | ChannelFrame, lane?: 'bulk'): void {
    const connection = this.#connectionTo(to, lane);
    if (connection === null) {
      this.#drops.count('not connected', to, null);
      return;
    }
    let frame: Buffer;
    try {
      frame = this.#frames.encode(message);
    } catch (cause) {
      const reason = errorMessage(cause);
      this.#drops.count('not encodable', to, `Could not encode a message to ${to}: ${reason}.`);
      return;
    }
    const size = frame.length - HEADER_BYTES;
    const { maxFrameBytes } = this.#context.limits;
    if (size > maxFrameBytes) {
      const warning = `Dropped a ${size}-byte message to ${to}: the limit is ${maxFrameBytes} bytes.`;
      this.#drops.count('message too large', to, warning);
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

  otherVersions(): ReadonlyMap<NodeId, OtherVersion> {
    return this.#otherFormats.members;
  }

  prefer(peer: NodeId, address: Address): void {
    this.#dialer.prefer(peer, address);
  }

  addressLost(host: string): void {
    this.#tracker.closeOn(host);
  }

  disconnect(peer: NodeId, code: RejectionCode): void {
    const message = `${quoteUntrusted(this.#options.self().node)} no longer accepts this peer`;
    for (const connection of this.#bulk.forPeer(peer)) connection.close();
    for (const connection of this.#peers.forPeer(peer)) this.#reject(connection, code, message);
  }

  backlogs(): ReadonlyMap<NodeId, number> {
    const bytes = (peer: NodeId) => this.#peers.forPeer(peer).reduce((sum, { backlog }) => sum + backlog, 0);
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
    for (const channel of this.#channels.values()) channel.close();
    if (this.#tickTimer !== null) clearInterval(this.#tickTimer);
    this.#dialer.stop();
    this.#tracker.closeAll();
    await this.#starting?.catch(() => undefined); // Already reported by `start`.
    if (this.#server.listening) await new Promise((resolve) => this.#server.close(resolve));
  }

  /**
   * A method rather than an inline check, because the value can change across an await after TypeScript has
   * narrowed it.
   */
  #isStopped(): boolean {
    return this.#stopping !== null;
  }

  #tick(): void {
    for (const connection of this.#peers.findRedundant()) connection.close();
    for (const connection of this.#peers.all()) connection.tick();
    this.#bulk.tick();
    this.#otherFormats.tick();
    this.#context.joinListener.tick();
    this.#dialer.tick();
  }

  #dial(peer: NodeId, address: Address, protocol: typeof PEER_PROTOCOL | typeof BULK_PROTOCOL): void {
    try {
      assertTransportAddress(address, 'dial');
    } catch (cause) {
      if (!(cause instanceof TransportAddressError)) throw cause;
      this.#drops.count('forbidden address', peer, cause.message);
      if (protocol === PEER_PROTOCOL) this.#dialer.ended(peer);
      return;
    }
    const credentials = this.#credentials;
    const throttled = this.#throttle(address.host, () => connect(address));
    const socket = dialTls(throttled ?? address, credentials, protocol);
    startSession(this.#context, { socket, throttled, credentials, dialled: { peer, address, protocol } });
  }

  async #accept(raw: Socket): Promise<void> {
    const from = normaliseHost(raw.remoteAddress);
    if (!this.#acceptLimiter.tryTake(from, performance.now())) {
      this.#drops.count('too many from one address', from, `${from} opened too many connections.`);
      return void raw.destroy();
    }
    if (await isAbandoned(raw)) {
      this.#drops.count('abandoned', from, null);
      return void raw.destroy();
    }
    if (this.#isStopped()) return void raw.destroy();
    if (this.#tracker.evictIfFull()) {
      this.#drops.count(
        'handshake limit',
        from,
        `More than ${MAX_PENDING_HELLOS} connections were waiting to authenticate.`,
      );
    }
    const { lanes, joinListener } = this.#context;
    const protocols = [...lanes.keys(), ...(joinListener.isOpen ? [JOIN_PROTOCOL] : [])];
    const credentials = this.#credentials;
    const throttled = this.#throttle(from, () => raw);
    const socket = acceptTls(throttled ?? raw, credentials, protocols);
    startSession(this.#context, { socket, throttled, credentials, dialled: null });
  }

  #throttle(host: string, socket: () => Socket): ThrottledStream | null {
    const isKnown = this.#options.isMembersHost?.(host) ?? false;
    return isKnown ? null : new ThrottledStream(socket(), this.#unauthenticatedBudget, host);
  }

  #onPeerDown(peer: NodeId): void {
    for (const connection of this.#bulk.forPeer(peer)) connection.close();
    this.#events?.down(peer);
  }

  #encodeHello(to: NodeId): Buffer {
    const self: Hello = { ...this.#options.self(), peerAddress: { port: this.#port } };
    return encodeFrame(helloFrame(self, this.#credentials.identity.chain, to));
  }

  #reject(connection: Connection, code: RejectionCode, message: string): void {
    const { chain } = this.#credentials.identity;
    this.#tracker.end(connection, () => encodeFrame(rejectionFrame(code, message, chain)));
  }

  #onMessage(from: NodeId, value: unknown): void {
    if (!this.#deliver(from, value))
      this.#drops.count('malformed message', from, `${from} sent a malformed message.`);
  }

  #deliver(from: NodeId, value: unknown): boolean {
    if (typeof value === 'object' && value !== null && 'channel' in value) {
      const frame = ChannelFrame.safeParse(value).data;
      return frame !== undefined && (this.#channels.get(frame.channel)?.receive(from, frame) ?? false);
    }
    const message = this.#decode(value);
    if (message !== null) this.#events?.message(from, message);
    return message !== null;
  }

  #decode(value: unknown): M | null {
    try {
      return this.#options.decode(value);
    } catch {
      return null;
    }
  }
}

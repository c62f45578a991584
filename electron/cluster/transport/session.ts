/**
 * Runs the protocol on one connection, from handshake to close. ALPN separates joiners, which go to the join
 * listener, from members. Between members, the dialling side sends its hello first, and the other replies
 * with its own or a rejection. Messages follow.
 */
import type { TLSSocket } from 'node:tls';
import { formatAddress } from '#shared/contract/address.ts';
import type { NodeId } from '../raft/types.ts';
import type { ThrottledStream } from '../../platform/rate-limit/throttled-stream.ts';
import { normaliseHost } from './address.ts';
import {
  Connection,
  type ConnectionFault,
  type ConnectionHandlers,
  type ConnectionLimits,
} from './connection.ts';
import { type DropCounter, quoteUntrusted } from './drops.ts';
import type { ConnectionTracker } from './connection-tracker.ts';
import { checkHello } from './hello.ts';
import type { JoinListener } from './join-listener.ts';
import type { FramedHandlers } from './join-socket.ts';
import type { Lane } from './lanes.ts';
import type { OtherFormats } from './other-formats.ts';
import type { Direction } from './peer-table.ts';
import { parseRejection, type Rejection } from './rejection.ts';
import { type Credentials, JOIN_PROTOCOL, peerCertificate } from './tls-socket.ts';
import type { Address, Hello, PeerVerifier, RejectionCode } from './types.ts';

type DialTarget = Readonly<{ peer: NodeId; address: Address; protocol: string }>;

/** Local state shared by all sessions. */
export type SessionContext = Readonly<{
  self: () => Omit<Hello, 'peerAddress'>;
  verify: PeerVerifier;
  limits: ConnectionLimits;
  /** Keyed by ALPN protocol. */
  lanes: ReadonlyMap<string, Lane>;
  joinListener: JoinListener;
  tracker: ConnectionTracker;
  drops: DropCounter;
  otherFormats: OtherFormats;
  /** Encodes this node's hello for the peer. */
  helloTo: (peer: NodeId) => Buffer;
  /** Sends a rejection frame and closes the connection. */
  reject: (connection: Connection, code: RejectionCode, message: string) => void;
  /**
   * Called when a peer rejects this node.
   * @param by null if the sender is not a verified member of this shop
   */
  onRejected: (by: NodeId | null, code: RejectionCode) => void;
  /** Delivers a message from an authenticated peer. */
  deliver: (from: NodeId, value: unknown) => void;
}>;

/** A socket whose TLS handshake has started. */
export type SessionInit = Readonly<{
  socket: TLSSocket;
  /** The stream under the TLS socket, or null if the connection is not throttled. */
  throttled: ThrottledStream | null;
  credentials: Credentials;
  /** Null for an inbound connection. */
  dialled: DialTarget | null;
}>;

/** Takes ownership of the socket until it closes or the connection tracker closes it. */
export function startSession(context: SessionContext, init: SessionInit): void {
  new Session(context, init);
}

class Session implements ConnectionHandlers {
  readonly #connection: Connection;
  readonly #context: SessionContext;
  readonly #socket: TLSSocket;
  readonly #throttled: ThrottledStream | null;
  readonly #credentials: Credentials;
  readonly #dialled: DialTarget | null;
  readonly #direction: Direction;
  /** Set only for inbound connections. */
  readonly #remoteHost: string;
  /** Names the remote end in logs: its address, or its node ID once authenticated. */
  #source: string;
  #peer: NodeId | null = null;
  #certificate: Uint8Array = new Uint8Array();
  #joinHandlers: FramedHandlers | null = null;
  #isClosed = false;

  constructor(context: SessionContext, { socket, throttled, credentials, dialled }: SessionInit) {
    this.#context = context;
    this.#socket = socket;
    this.#throttled = throttled;
    throttled?.attachTls(socket);
    throttled?.once('excess', () => this.#onLimitExceeded());
    this.#credentials = credentials;
    this.#dialled = dialled;
    this.#direction = dialled === null ? 'accepted' : 'dialled';
    this.#remoteHost = normaliseHost(socket.remoteAddress);
    this.#source =
      dialled === null
        ? `a connection from ${this.#remoteHost === '' ? 'an unknown address' : this.#remoteHost}`
        : `${dialled.peer} at ${formatAddress(dialled.address)}`;
    this.#connection = new Connection(socket, this.#direction, context.limits, this);
    context.tracker.add(this.#connection, this.#direction);
  }

  secured(): boolean {
    this.#throttled?.markSecured();
    const { drops } = this.#context;
    const source = this.#source;
    const dialled = this.#dialled;
    const { alpnProtocol } = this.#socket;
    if (alpnProtocol === JOIN_PROTOCOL && dialled === null) return this.#admitJoiner();
    if (this.#lane() === undefined || (dialled !== null && alpnProtocol !== dialled.protocol)) {
      drops.count('other protocol', source, `Closed ${source}: unknown protocol.`);
      return false;
    }
    const certificate = peerCertificate(this.#socket);
    if (certificate === null) {
      drops.count('no certificate', source, `Refused ${source}: no certificate.`);
      this.#context.reject(this.#connection, 'refused', 'no certificate');
      return true;
    }
    this.#certificate = certificate;
    if (dialled !== null) this.#connection.send(this.#context.helloTo(dialled.peer));
    return true;
  }

  hello(value: unknown): boolean {
    const { self, verify, tracker, drops, otherFormats } = this.#context;
    tracker.clearPending(this.#connection);
    const rejection = parseRejection(value);
    if (rejection !== null) {
      this.#onRejected(rejection);
      return false;
    }
    const expected = this.#dialled?.peer ?? null;
    const result = checkHello(value, { self: self(), expected, certificate: this.#certificate, verify });
    if (result.ok) {
      this.#onAuthenticated(result.hello);
      return true;
    }
    const { reason, code, claimed, message, otherFormat } = result.rejection;
    if (otherFormat) otherFormats.answered(otherFormat.member, otherFormat.format);
    const label = claimed === '' ? this.#source : `${this.#source} (${quoteUntrusted(claimed)})`;
    drops.count(reason, `${this.#source} ${claimed}`, `Refused ${label}: ${message}.`);
    this.#context.reject(this.#connection, code, message);
    return true;
  }

  message(value: unknown): void {
    if (this.#joinHandlers !== null) return this.#joinHandlers.message(value);
    if (this.#peer === null) return;
    const rejection = parseRejection(value);
    if (rejection !== null) {
      this.#onRejected(rejection);
      this.#connection.close();
    } else if (this.#lane()?.acceptsFrom(this.#peer) === true) this.#context.deliver(this.#peer, value);
  }

  fault(fault: ConnectionFault): void {
    // Failing to reach a peer that is switched off is normal.
    if (this.#dialled !== null && (fault === 'handshake failed' || fault === 'hello timeout')) return;
    this.#context.drops.count(fault, this.#source, `Closed ${this.#source}: ${fault}.`);
  }

  closed(): void {
    this.#context.tracker.clearPending(this.#connection);
    this.#isClosed = true;
    this.#joinHandlers?.closed();
    this.#lane()?.onClose(this.#connection, this.#direction, this.#peer, this.#dialled?.peer ?? null);
  }

  released(): void {
    this.#context.tracker.remove(this.#connection);
  }

  #lane(): Lane | undefined {
    return this.#context.lanes.get(this.#dialled?.protocol ?? String(this.#socket.alpnProtocol));
  }

  #onLimitExceeded(): void {
    const source = this.#source;
    this.#context.drops.count(
      'unauthenticated limit',
      source,
      `Closed ${source}: too much data before authentication.`,
    );
    this.#connection.close();
  }

  #admitJoiner(): boolean {
    const { tracker, joinListener, drops } = this.#context;
    tracker.clearPending(this.#connection);
    this.#joinHandlers = joinListener.admit(this.#socket, this.#connection, this.#credentials);
    if (this.#joinHandlers === null) drops.count('join limit', this.#remoteHost, null);
    // The join handler may have closed the connection synchronously.
    else if (this.#isClosed) this.#joinHandlers.closed();
    return this.#joinHandlers !== null;
  }

  #onAuthenticated(hello: Hello): void {
    this.#throttled?.trust();
    this.#context.otherFormats.connected(hello.node);
    this.#peer = hello.node;
    this.#source = hello.node;
    if (this.#dialled === null) this.#connection.send(this.#context.helloTo(hello.node));
    const host = normaliseHost(this.#socket.remoteAddress);
    this.#lane()?.onAuthenticated(this.#connection, hello, host, this.#dialled?.address ?? null);
  }

  /** Anyone can send a rejection, so it is attributed only to a verified member of this shop. */
  #onRejected({ code, message, chain, format }: Rejection): void {
    const verdict = this.#context.verify(this.#certificate, chain, null);
    const line = `${this.#source} refused this workstation (${code}): ${quoteUntrusted(message)}.`;
    this.#context.drops.count('refused by a peer', this.#source, line);
    if (verdict.ok && code === 'update') this.#context.otherFormats.answered(verdict.node, format);
    this.#context.onRejected(verdict.ok ? verdict.node : null, code);
  }
}

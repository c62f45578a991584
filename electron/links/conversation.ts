/**
 * Runs the protocol on one connection, from handshake to close. ALPN separates joiners, which go to the join
 * listener, from members. Between members, the dialling side sends its hello first, and the other replies
 * with its own or a rejection. Messages follow.
 */
import type { TLSSocket } from 'node:tls';
import { formatAddress } from '../../shared/contract/address.ts';
import type { NodeId } from '../raft/types.ts';
import type { RationedStream } from '../rations/rationed-stream.ts';
import { plainHost } from './address.ts';
import {
  Connection,
  type ConnectionFault,
  type ConnectionHandlers,
  type ConnectionLimits,
} from './connection.ts';
import { type Drops, quoted } from './drops.ts';
import type { HeldConnections } from './held.ts';
import { checkHello } from './hello.ts';
import type { JoinDoor } from './join-door.ts';
import type { FramedHandlers } from './joins.ts';
import type { Lane } from './lanes.ts';
import type { Direction } from './peer-table.ts';
import { parseRefusal, type Refusal } from './refusal.ts';
import { type Credentials, JOIN_PROTOCOL, peerCertificate } from './secure.ts';
import type { Address, Hello, Judge, RefusalCode } from './types.ts';

export type Dialled = Readonly<{ peer: NodeId; address: Address; protocol: string }>;

/** Local state shared by all sessions. */
export type OwnEnd = Readonly<{
  self: () => Omit<Hello, 'link'>;
  judge: Judge;
  limits: ConnectionLimits;
  /** Keyed by ALPN protocol. */
  lanes: ReadonlyMap<string, Lane>;
  door: JoinDoor;
  held: HeldConnections;
  drops: Drops;
  /** Encodes this node's hello for the peer. */
  helloTo: (peer: NodeId) => Buffer;
  /** Sends a rejection frame and closes the connection. */
  refuse: (connection: Connection, code: RefusalCode, sentence: string) => void;
  /**
   * Called when a peer rejects this node.
   * @param by null if the sender is not a verified member of this shop
   */
  onRefused: (by: NodeId | null, code: RefusalCode) => void;
  /** Delivers a message from an authenticated peer. */
  deliver: (from: NodeId, value: unknown) => void;
}>;

/** A socket whose TLS handshake has started. */
export type Begun = Readonly<{
  socket: TLSSocket;
  /** The stream under the TLS socket, or null if the connection is not throttled. */
  rationed: RationedStream | null;
  credentials: Credentials;
  /** Null for an inbound connection. */
  dialled: Dialled | null;
}>;

/** Takes ownership of the socket until it closes or the connection tracker closes it. */
export function converse(own: OwnEnd, begun: Begun): void {
  new Conversation(own, begun);
}

class Conversation implements ConnectionHandlers {
  readonly #connection: Connection;
  readonly #own: OwnEnd;
  readonly #socket: TLSSocket;
  readonly #rationed: RationedStream | null;
  readonly #credentials: Credentials;
  readonly #dialled: Dialled | null;
  readonly #direction: Direction;
  /** Set only for inbound connections. */
  readonly #from: string;
  /** Names the remote end in logs: its address, or its node ID once authenticated. */
  #source: string;
  #peer: NodeId | null = null;
  #certificate: Uint8Array = new Uint8Array();
  #newcomer: FramedHandlers | null = null;
  #isOver = false;

  constructor(own: OwnEnd, { socket, rationed, credentials, dialled }: Begun) {
    this.#own = own;
    this.#socket = socket;
    this.#rationed = rationed;
    rationed?.carries(socket);
    rationed?.once('excess', () => this.#exceeded());
    this.#credentials = credentials;
    this.#dialled = dialled;
    this.#direction = dialled === null ? 'accepted' : 'dialled';
    this.#from = plainHost(socket.remoteAddress);
    this.#source =
      dialled === null
        ? `a connection from ${this.#from === '' ? 'an unknown address' : this.#from}`
        : `${dialled.peer} at ${formatAddress(dialled.address)}`;
    this.#connection = new Connection(socket, this.#direction, own.limits, this);
    own.held.add(this.#connection, this.#direction);
  }

  secured(): boolean {
    this.#rationed?.secured();
    const { drops } = this.#own;
    const source = this.#source;
    const dialled = this.#dialled;
    const { alpnProtocol } = this.#socket;
    if (alpnProtocol === JOIN_PROTOCOL && dialled === null) return this.#admitNewcomer();
    if (this.#lane() === undefined || (dialled !== null && alpnProtocol !== dialled.protocol)) {
      drops.count('other protocol', source, `Closed ${source}: unknown protocol.`);
      return false;
    }
    const shown = peerCertificate(this.#socket);
    if (shown === null) {
      drops.count('no certificate', source, `Refused ${source}: no certificate.`);
      this.#own.refuse(this.#connection, 'refused', 'no certificate');
      return true;
    }
    this.#certificate = shown;
    if (dialled !== null) this.#connection.send(this.#own.helloTo(dialled.peer));
    return true;
  }

  hello(value: unknown): boolean {
    const { self, judge, held, drops } = this.#own;
    held.stopAwaiting(this.#connection);
    const refusal = parseRefusal(value);
    if (refusal !== null) {
      this.#wasRefused(refusal);
      return false;
    }
    const expected = this.#dialled?.peer ?? null;
    const result = checkHello(value, { self: self(), expected, certificate: this.#certificate, judge });
    if (result.ok) {
      this.#introduced(result.hello);
      return true;
    }
    const { reason, code, claimed, sentence } = result.refusal;
    const who = claimed === '' ? this.#source : `${this.#source} (${quoted(claimed)})`;
    drops.count(reason, `${this.#source} ${claimed}`, `Refused ${who}: ${sentence}.`);
    this.#own.refuse(this.#connection, code, sentence);
    return true;
  }

  message(value: unknown): void {
    if (this.#newcomer !== null) return this.#newcomer.message(value);
    if (this.#peer === null) return;
    const refusal = parseRefusal(value);
    if (refusal !== null) {
      this.#wasRefused(refusal);
      this.#connection.close();
    } else if (this.#lane()?.hears(this.#peer) === true) this.#own.deliver(this.#peer, value);
  }

  fault(fault: ConnectionFault): void {
    // Failing to reach a peer that is switched off is normal.
    if (this.#dialled !== null && (fault === 'handshake failed' || fault === 'no hello in time')) return;
    this.#own.drops.count(fault, this.#source, `Closed ${this.#source}: ${fault}.`);
  }

  closed(): void {
    this.#own.held.stopAwaiting(this.#connection);
    this.#isOver = true;
    this.#newcomer?.closed();
    this.#lane()?.over(this.#connection, this.#direction, this.#peer, this.#dialled?.peer ?? null);
  }

  gone(): void {
    this.#own.held.gone(this.#connection);
  }

  #lane(): Lane | undefined {
    return this.#own.lanes.get(this.#dialled?.protocol ?? String(this.#socket.alpnProtocol));
  }

  #exceeded(): void {
    const source = this.#source;
    this.#own.drops.count(
      'too much from a stranger',
      source,
      `Closed ${source}: too much data before authentication.`,
    );
    this.#connection.close();
  }

  #admitNewcomer(): boolean {
    const { held, door, drops } = this.#own;
    held.stopAwaiting(this.#connection);
    this.#newcomer = door.admit(this.#socket, this.#connection, this.#credentials);
    if (this.#newcomer === null) drops.count('too many newcomers', this.#from, null);
    // The join handler may have closed the connection synchronously.
    else if (this.#isOver) this.#newcomer.closed();
    return this.#newcomer !== null;
  }

  #introduced(hello: Hello): void {
    this.#rationed?.trust();
    this.#peer = hello.node;
    this.#source = hello.node;
    if (this.#dialled === null) this.#connection.send(this.#own.helloTo(hello.node));
    const host = plainHost(this.#socket.remoteAddress);
    this.#lane()?.introduced(this.#connection, hello, host, this.#dialled?.address ?? null);
  }

  /** Anyone can send a rejection, so it is attributed only to a verified member of this shop. */
  #wasRefused({ code, sentence, chain }: Refusal): void {
    const verdict = this.#own.judge(this.#certificate, chain, null);
    const told = `${this.#source} refused this workstation (${code}): ${quoted(sentence)}.`;
    this.#own.drops.count('refused by a peer', this.#source, told);
    this.#own.onRefused(verdict.ok ? verdict.node : null, code);
  }
}

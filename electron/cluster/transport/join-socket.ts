/**
 * Both ends of a join connection (`printraft-join/1`): short-lived, with small frames over TLS. The protocol
 * itself is in `membership/joining/`. Each side gets both certificates, for channel binding.
 */
import { formatAddress } from '#shared/contract/address.ts';
import {
  type MembershipMessage,
  membershipMessage,
  type ConnectFailureCode,
} from '#shared/contract/membership-messages.ts';
import type { TLSSocket } from 'node:tls';
import { assertTransportAddress, normaliseHost } from './address.ts';
import { Connection, type ConnectionFault, type ConnectionHandlers } from './connection.ts';
import { encodeFrame, HEADER_BYTES } from './frames.ts';
import {
  type Credentials,
  createCredentials,
  JOIN_PROTOCOL,
  peerCertificate,
  dialTls,
} from './tls-socket.ts';
import type { Address, TlsIdentity } from './types.ts';

export const MAX_JOIN_FRAME = 16 * 1024;
const MAX_JOIN_BACKLOG = 256 * 1024;
/** Ticks without input before a timeout, the same as between members. */
const SILENT_TICKS = 7;
const PING = encodeFrame(null);

export type FramedSocket = Readonly<{
  remoteAddress: string;
  /** This side's certificate, in DER. */
  ownCertificate: Uint8Array;
  /** DER, or null if the peer presented none. Only possession of the key has been verified. */
  peerCertificate: Uint8Array | null;
  /** Throws RangeError for a frame over 16 KiB. Does nothing once the socket is closed. */
  send: (value: unknown) => void;
  /** Flushes and closes. Calls `closed` synchronously. */
  end: () => void;
}>;

export type FramedHandlers = Readonly<{
  message: (value: unknown) => void;
  /** Called exactly once, whatever the cause. */
  closed: () => void;
}>;

/** Returns the handlers for a join socket. Called after the TLS handshake and before any message. */
export type OnJoin = (socket: FramedSocket) => FramedHandlers;

/** No PrintRaft node answered at the address. */
export class JoinDialError extends Error {
  override readonly name = 'JoinDialError';
  readonly detail: MembershipMessage;

  constructor(address: Address, reason: ConnectFailureCode) {
    const localised = membershipMessage('connectFailed', { address: formatAddress(address), reason });
    super(localised.message);
    this.detail = localised;
  }
}

export type JoinTiming = Readonly<{
  /** Timeout in ms for connecting and the TLS handshake. */
  handshake: number;
  ping: number;
}>;

const defaultTiming: JoinTiming = { handshake: 5_000, ping: 1_000 };

/**
 * Connects to a member of the shop to be joined. Resolves after the TLS handshake, once `open` has supplied
 * the handlers. The caller must verify the peer's certificate. Rejects with JoinDialError or
 * TransportAddressError.
 * @param own this side's key and certificate, which may be self-signed
 */
export async function dialJoin(
  address: Address,
  own: Pick<TlsIdentity, 'certificate' | 'privateKey'>,
  open: OnJoin,
  timing: JoinTiming = defaultTiming,
): Promise<FramedSocket> {
  assertTransportAddress(address, 'dial');
  const credentials = createCredentials({ ...own, chain: [] });
  const socket = dialTls(address, credentials, JOIN_PROTOCOL);
  return new Promise((resolve, reject) => {
    let handlers: FramedHandlers | null = null;
    let tickTimer: NodeJS.Timeout | null = null;
    const fail = (reason: ConnectFailureCode) => reject(new JoinDialError(address, reason));
    const connection = new Connection(
      socket,
      'dialled',
      { ...joinLimits, helloMs: timing.handshake },
      {
        ...unusedHandlers,
        secured: () => {
          if (socket.alpnProtocol !== JOIN_PROTOCOL) return false;
          connection.markOpen(MAX_JOIN_FRAME);
          tickTimer = setInterval(() => connection.tick(), timing.ping);
          const framed = createFramedSocket(socket, connection, credentials);
          handlers = open(framed);
          resolve(framed);
          return true;
        },
        message: (value) => handlers?.message(value),
        fault: (fault) => fail(dialFaults[fault] ?? 'otherService'),
        closed: () => {
          if (tickTimer !== null) clearInterval(tickTimer);
          handlers?.closed();
          fail('otherService');
        },
      },
    );
  });
}

const dialFaults: Partial<Record<ConnectionFault, ConnectFailureCode>> = {
  'handshake failed': 'noResponse',
  'hello timeout': 'timedOut',
};

const joinLimits = {
  maxFrameBytes: MAX_JOIN_FRAME,
  maxBacklogBytes: MAX_JOIN_BACKLOG,
  silentTicks: SILENT_TICKS,
  finalFrameMs: 1_000,
};

const unusedHandlers: Pick<ConnectionHandlers, 'hello' | 'released'> = {
  hello: () => false,
  released: () => undefined,
};

/** Wraps a connection in the interface that the join protocol uses. */
export function createFramedSocket(
  socket: TLSSocket,
  connection: Connection,
  { identity }: Credentials,
): FramedSocket {
  return {
    remoteAddress: normaliseHost(socket.remoteAddress),
    ownCertificate: Buffer.from(identity.certificate, 'base64'),
    peerCertificate: peerCertificate(socket),
    send(value) {
      const frame = encodeFrame(value);
      if (frame.length - HEADER_BYTES > MAX_JOIN_FRAME)
        throw new RangeError(`A frame of ${frame.length - HEADER_BYTES} bytes is too long for joining.`);
      // Join traffic is tiny, so a full backlog means that the peer is not reading.
      if (!connection.send(frame)) connection.close();
    },
    end: () => connection.end(PING),
  };
}

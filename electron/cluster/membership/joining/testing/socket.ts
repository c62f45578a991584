/**
 * An in-memory join socket pair. Frames go through the wire encoding and arrive one event loop turn later.
 */
import { decodeBody, encodeFrame, HEADER_BYTES } from '../../../transport/frames.ts';
import type { FramedHandlers, FramedSocket, OnJoin } from '../../../transport/join-socket.ts';

class MemorySocket implements FramedSocket {
  readonly remoteAddress: string;
  readonly ownCertificate: Uint8Array;
  readonly peerCertificate: Uint8Array | null;
  handlers: FramedHandlers | null = null;
  other: MemorySocket | null = null;
  isOpen = true;

  constructor(remoteAddress: string, own: Uint8Array, peer: Uint8Array | null) {
    this.remoteAddress = remoteAddress;
    this.ownCertificate = own;
    this.peerCertificate = peer;
  }

  readonly send = (value: unknown) => {
    const { other } = this;
    const decoded = decodeBody(encodeFrame(value).subarray(HEADER_BYTES));
    if (!this.isOpen || other === null || !decoded.ok) return;
    setImmediate(() => {
      if (other.isOpen) other.handlers?.message(decoded.value);
    });
  };

  readonly end = () => {
    if (!this.isOpen) return;
    this.close();
    setImmediate(() => this.other?.close());
  };

  close(): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.handlers?.closed();
  }
}

export type SocketPair = Readonly<{
  /** Closes both ends abruptly. */
  cut: () => void;
  isOpen: () => boolean;
}>;

/** Connects a joiner to a member. Certificates are base64 DER. */
export function connect(
  joiner: Readonly<{ certificate: string | null; host: string; open: OnJoin }>,
  member: Readonly<{ certificate: string; open: OnJoin }>,
): SocketPair {
  const joinerCertificate = joiner.certificate === null ? null : Buffer.from(joiner.certificate, 'base64');
  const memberCertificate = Buffer.from(member.certificate, 'base64');
  const joinerSocket = new MemorySocket('10.0.0.1', joinerCertificate ?? Buffer.alloc(0), memberCertificate);
  const memberSocket = new MemorySocket(joiner.host, memberCertificate, joinerCertificate);
  joinerSocket.other = memberSocket;
  memberSocket.other = joinerSocket;
  memberSocket.handlers = member.open(memberSocket);
  joinerSocket.handlers = joiner.open(joinerSocket);
  return {
    cut: () => [joinerSocket, memberSocket].forEach((end) => end.close()),
    isOpen: () => joinerSocket.isOpen && memberSocket.isOpen,
  };
}

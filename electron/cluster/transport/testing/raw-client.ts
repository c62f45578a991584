/** A raw TLS client for testing protocol violations. */
import type { TLSSocket } from 'node:tls';
import { decodeBody, encodeFrame, FrameReader } from '../frames.ts';
import { helloFrame, MAX_HELLO_BYTES } from '../hello.ts';
import { createCredentials, PEER_PROTOCOL, dialTls } from '../tls-socket.ts';
import type { Address, Hello, TlsIdentity } from '../types.ts';
import { createHello } from './nodes.ts';

export class RawClient {
  readonly socket: TLSSocket;
  readonly frames: unknown[] = [];
  readonly closed: Promise<void>;
  #onData: () => void = () => undefined;

  constructor(socket: TLSSocket) {
    this.socket = socket;
    this.closed = new Promise((resolve) => socket.once('close', () => resolve()));
    socket.on('error', () => undefined);
    const reader = new FrameReader();
    socket.on('data', (chunk: Buffer) => {
      reader.push(
        chunk,
        () => MAX_HELLO_BYTES,
        (body) => {
          const decoded = decodeBody(body);
          return decoded.ok && this.frames.push(decoded.value) > 0;
        },
      );
      this.#onData();
    });
  }

  static async connect(address: Address, identity: TlsIdentity): Promise<RawClient> {
    const socket = dialTls(address, createCredentials(identity), PEER_PROTOCOL);
    const client = new RawClient(socket);
    const secured = new Promise<void>((resolve) => socket.once('secureConnect', () => resolve()));
    await Promise.race([secured, client.closed]);
    return client;
  }

  sendHello(from: string, to: string, overrides: Partial<Hello> = {}): this {
    this.socket.write(encodeFrame(helloFrame(createHello(from, overrides), [], to)));
    return this;
  }

  async firstFrame(): Promise<unknown> {
    while (this.frames.length === 0) await new Promise<void>((resolve) => (this.#onData = resolve));
    return this.frames[0];
  }
}

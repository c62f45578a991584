/**
 * Sits between a socket and TLS to throttle unauthenticated peers. On a plain socket, TLS reads up to 2 MiB
 * per event loop turn and reports only decrypted data, so a long certificate chain can block the loop for
 * half a second, and key updates (RFC 8446 §4.6.3) for longer. This stream feeds TLS one slice per turn,
 * within a time budget per address and a byte limit per connection.
 */
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { setImmediate as turn, setTimeout as pause } from 'node:timers/promises';
import type { TLSSocket } from 'node:tls';
import type { RateLimit, TokenBuckets } from './token-buckets.ts';

/**
 * Event loop ms per address: 5% sustained, with a burst of about twenty handshakes. Time is metered rather
 * than bytes, because the sender controls how much a byte costs.
 */
export const UNAUTHENTICATED_TIME_BUDGET: RateLimit = { burst: 100, perSecond: 50 };
/**
 * Our handshakes take 1 to 3 kB. The limit matters because a certificate chain is verified in one go, however
 * it is sliced.
 */
export const MAX_HANDSHAKE_BYTES = 8 * 1024;
/**
 * The most bytes that a connection may send until it is trusted. The largest hello uses a quarter of this, and ten
 * minutes of waiting for approval 6 kB.
 */
export const MAX_UNAUTHENTICATED_BYTES = 256 * 1024;
const SLICE_BYTES = 2 * 1024;
/** Cap per slice, in case the machine slept while processing it. */
const MAX_CHARGE_MS = 250;

/** Emits 'excess' and closes if the peer exceeds the byte limit. Socket errors close it too. */
export class ThrottledStream extends Duplex {
  readonly #socket: Socket;
  readonly #budget: TokenBuckets;
  readonly #address: string;
  #maxBytes = MAX_HANDSHAKE_BYTES;
  #bytes = 0;
  #chargedMs = 0;
  #wake: () => void = () => undefined;

  /**
   * Takes ownership of `socket`, which may still be connecting.
   * @param budget event loop time in ms, charged to `address`
   */
  constructor(socket: Socket, budget: TokenBuckets, address: string) {
    super();
    this.#socket = socket.setNoDelay(true);
    this.#budget = budget;
    this.#address = address;
    this.on('resume', () => this.#wake());
    socket.on('error', () => this.destroy());
    // After a clean end, buffered data is still delivered.
    socket.on('close', () => socket.readableEnded || this.destroy());
    void this.#pump();
  }

  /** Call with the TLS socket built on this stream, to make it report the underlying socket's addresses. */
  attachTls(tls: TLSSocket): void {
    for (const name of ['localAddress', 'localPort', 'remoteAddress', 'remotePort'] as const) {
      Object.defineProperty(tls, name, { get: () => this.#socket[name] });
    }
    skipEmptyWrites(tls);
  }

  /** Raises the byte limit after the TLS handshake. */
  markSecured(): void {
    this.#maxBytes = Math.max(this.#maxBytes, MAX_UNAUTHENTICATED_BYTES);
  }

  /** Lifts all limits for an authenticated peer and refunds the time charged to its address. */
  trust(): void {
    this.charge(-this.#chargedMs);
    this.#maxBytes = Infinity;
  }

  /**
   * Charges `ms` to the address unless the peer is trusted. Also for deferred work that cannot be timed here.
   */
  charge(ms: number): void {
    if (this.#isTrusted) return;
    this.#budget.charge(this.#address, ms, performance.now());
    this.#chargedMs += ms;
  }

  override _read(): void {
    // `#pump` pushes data whenever the stream is flowing.
  }

  override _write(chunk: Buffer, _encoding: unknown, done: () => void): void {
    this.#socket.write(chunk, (error) => (error ? void this.destroy() : done()));
  }

  override _final(done: () => void): void {
    this.#socket.end();
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#socket.destroy();
    this.#wake();
    done(error);
  }

  get #isTrusted(): boolean {
    return this.#maxBytes === Infinity;
  }

  /** A flowing stream emits synchronously, so timing `push` covers the work of TLS and its readers. */
  async #pump(): Promise<void> {
    for await (const chunk of this.#chunks()) {
      for (let rest = chunk; rest.length > 0;) {
        if (!this.#isTrusted) await turn();
        for (let wait = this.#nextWait(); wait !== null; wait = this.#nextWait()) await wait;
        if (this.destroyed) return;
        const length = this.#isTrusted ? rest.length : SLICE_BYTES;
        this.#pushSlice(rest.subarray(0, length));
        rest = rest.subarray(length);
      }
    }
    if (!this.destroyed) this.push(null);
  }

  async *#chunks(): AsyncGenerator<Buffer> {
    try {
      yield* this.#socket.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>;
    } catch {
      this.destroy();
    }
  }

  /** Returns a promise to await before the next slice, or null if it can be pushed now. */
  #nextWait(): Promise<void> | null {
    if (this.destroyed) return null;
    if (this.readableFlowing !== true) return new Promise((resolve) => (this.#wake = resolve));
    const ms = this.#isTrusted ? 0 : this.#budget.delayFor(this.#address, performance.now());
    return ms > 0 ? pause(ms, undefined, { ref: false }) : null;
  }

  #pushSlice(slice: Buffer): void {
    const startedAt = performance.now();
    this.push(slice);
    this.charge(Math.min(performance.now() - startedAt, MAX_CHARGE_MS));
    this.#bytes += slice.length;
    if (this.#bytes < this.#maxBytes) return;
    this.emit('excess');
    this.destroy();
  }
}

/**
 * Over a JavaScript stream, Node's TLS does not wait for an empty write, which HTTP makes at the end of a
 * file. An alert in the same turn then starts a concurrent write, and an assertion in `JSStreamSocket` aborts
 * the process (Node 20 and 24).
 */
function skipEmptyWrites(tls: TLSSocket): void {
  const write = tls._write.bind(tls);
  const writev = tls._writev?.bind(tls);
  tls._write = (chunk: Buffer | string, encoding, done) =>
    chunk.length === 0 ? done() : write(chunk, encoding, done);
  if (writev === undefined) return;
  tls._writev = (chunks: { chunk: Buffer | string; encoding: BufferEncoding }[], done) =>
    chunks.every(({ chunk }) => chunk.length === 0) ? done() : writev(chunks, done);
}

/**
 * Stands between a socket and TLS while the other side is a stranger. On a socket of its own TLS reads up to 2 MiB in one turn of the
 * event loop and tells of nothing but what it has decrypted: a long chain of certificates holds the loop for half a second, and
 * key updates (RFC 8446 §4.6.3) for longer. Here it gets a slice a turn, for as long as the address has time left, and so many bytes in all.
 */
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { setImmediate as turn, setTimeout as pause } from 'node:timers/promises';
import type { TLSSocket } from 'node:tls';
import type { Ration, TokenBuckets } from './token-buckets.ts';

/**
 * In ms of the event loop, for each address: a twentieth of it, and some twenty handshakes at once. What a byte costs is its sender's
 * choice, so time is what is counted.
 */
export const OF_A_STRANGER: Ration = { burst: 100, perSecond: 50 };
/** Ours take 1 to 3 kB. A chain of certificates is checked in one piece, however it is sliced. */
export const MAX_HANDSHAKE_BYTES = 8 * 1024;
/** Of a connection, until it is trusted. The longest hello takes a quarter of it; to wait ten minutes for consent, 6 kB. */
export const MAX_STRANGER_BYTES = 256 * 1024;
const SLICE_BYTES = 2 * 1024;
/** Counted for one slice at most: this computer may have slept in the middle of it. */
const MAX_CHARGE_MS = 250;

/** Emits 'excess' where more was sent than a stranger may; it is closed then. Errors of the socket close it, too. */
export class RationedStream extends Duplex {
  readonly #socket: Socket;
  readonly #time: TokenBuckets;
  readonly #address: string;
  #maxBytes = MAX_HANDSHAKE_BYTES;
  #bytes = 0;
  #chargedMs = 0;
  #wake: () => void = () => undefined;

  /** Takes over `socket`, which may be connecting yet. @param time ms of the event loop, of which `address` is charged */
  constructor(socket: Socket, time: TokenBuckets, address: string) {
    super();
    this.#socket = socket.setNoDelay(true);
    this.#time = time;
    this.#address = address;
    this.on('resume', () => this.#wake());
    socket.on('error', () => this.destroy());
    // What came before a proper end is still handed on.
    socket.on('close', () => socket.readableEnded || this.destroy());
    void this.#pump();
  }

  /** `tls` was made on this stream, and knows no addresses by itself: it tells the socket's from now on. */
  carries(tls: TLSSocket): void {
    for (const name of ['localAddress', 'localPort', 'remoteAddress', 'remotePort'] as const) {
      Object.defineProperty(tls, name, { get: () => this.#socket[name] });
    }
    skipEmptyWrites(tls);
  }

  /** The handshake is done. */
  secured(): void {
    this.#maxBytes = Math.max(this.#maxBytes, MAX_STRANGER_BYTES);
  }

  /** The other side has proved that it belongs: nothing is counted any more, and its address gets back what was. */
  trust(): void {
    this.charge(-this.#chargedMs);
    this.#maxBytes = Infinity;
  }

  /** Counts so many ms for its address, unless it is trusted: also for work that it causes later, which cannot be timed here. */
  charge(ms: number): void {
    if (this.#isTrusted) return;
    this.#time.charge(this.#address, ms, performance.now());
    this.#chargedMs += ms;
  }

  override _read(): void {
    // What there is, is pushed whenever the stream flows.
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

  /** A stream that flows hands on what is pushed at once, so that the time of `push` is all that TLS and its readers take for it. */
  async #pump(): Promise<void> {
    for await (const chunk of this.#chunks()) {
      for (let rest = chunk; rest.length > 0;) {
        if (!this.#isTrusted) await turn();
        for (let wait = this.#obstacle(); wait !== null; wait = this.#obstacle()) await wait;
        if (this.destroyed) return;
        const length = this.#isTrusted ? rest.length : SLICE_BYTES;
        this.#handOn(rest.subarray(0, length));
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

  /** What has to be waited for before the next slice; null: nothing. */
  #obstacle(): Promise<void> | null {
    if (this.destroyed) return null;
    if (this.readableFlowing !== true) return new Promise((resolve) => (this.#wake = resolve));
    const ms = this.#isTrusted ? 0 : this.#time.waitOf(this.#address, performance.now());
    return ms > 0 ? pause(ms, undefined, { ref: false }) : null;
  }

  #handOn(slice: Buffer): void {
    const began = performance.now();
    this.push(slice);
    this.charge(Math.min(performance.now() - began, MAX_CHARGE_MS));
    this.#bytes += slice.length;
    if (this.#bytes < this.#maxBytes) return;
    this.emit('excess');
    this.destroy();
  }
}

/**
 * On a stream of JavaScript, Node's TLS does not wait for a write of nothing, as HTTP makes at the end of a file. An alert that follows it
 * within a turn is a second write beside the first, and an assertion in `JSStreamSocket` ends the process (Node 20 and 24).
 */
function skipEmptyWrites(tls: TLSSocket): void {
  const [write, writev] = [tls._write.bind(tls), tls._writev?.bind(tls)];
  tls._write = (chunk: Buffer | string, encoding, done) =>
    chunk.length === 0 ? done() : write(chunk, encoding, done);
  if (writev === undefined) return;
  tls._writev = (chunks: { chunk: Buffer | string; encoding: BufferEncoding }[], done) =>
    chunks.every(({ chunk }) => chunk.length === 0) ? done() : writev(chunks, done);
}

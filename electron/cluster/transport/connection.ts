/** A framed TLS connection with write batching, a bounded backlog and keepalives. */
import type { TLSSocket } from 'node:tls';
import { normaliseHost } from './address.ts';
import { decodeBody, encodeFrame, type FrameFault, FrameReader } from './frames.ts';
import { MAX_HELLO_BYTES } from './hello.ts';

export type ConnectionFault =
  FrameFault | 'undecodable frame' | 'handshake failed' | 'hello timeout' | 'silent';

export type ConnectionHandlers = Readonly<{
  /** The TLS handshake finished. Return false to close the connection. */
  secured: () => boolean;
  /** Receives the first frame. Return false to close the connection. */
  hello: (value: unknown) => boolean;
  /** Receives every later frame. */
  message: (value: unknown) => void;
  /** Reports why this side is about to close the connection. */
  fault: (fault: ConnectionFault) => void;
  /** Called once when the connection becomes unusable, including synchronously from `close` and `end`. */
  closed: () => void;
  /** The socket has been released. */
  released: () => void;
}>;

export type ConnectionLimits = Readonly<{
  maxFrameBytes: number;
  maxBacklogBytes: number;
  /** Deadline for the hello, including connecting and the TLS handshake. */
  helloMs: number;
  /** The connection is closed after this many ticks without receiving a byte. */
  silentTicks: number;
  /** Time allowed for flushing the final frame. */
  finalFrameMs: number;
}>;

/** A ping is sent after this many ticks without other output. */
const PING_TICKS = 3;
/**
 * Yield to the event loop after reading this much. Node would read up to 2 MiB per turn, so catching up after
 * a stall could block for 50 ms or more.
 */
const YIELD_AFTER_BYTES = 64 * 1024;
/** Also yield after this long: until V8 has optimised the code, `YIELD_AFTER_BYTES` of entries take 20 ms. */
const YIELD_AFTER_MS = 1;
/** Keepalive frame. */
const PING = encodeFrame(null);

/** `leaving`: unusable, but still flushing its final frame. */
type State = 'securing' | 'greeting' | 'open' | 'leaving' | 'closed';

export class Connection {
  readonly #socket: TLSSocket;
  readonly #limits: ConnectionLimits;
  readonly #handlers: ConnectionHandlers;
  readonly #reader = new FrameReader();
  #maxFrameBytes: number;
  #timer: NodeJS.Timeout;
  #state: State = 'securing';
  #openedAt = Infinity;
  #pending: Buffer[] = [];
  #pendingBytes = 0;
  readonly #drainWaiters: (() => void)[] = [];
  #ticksSinceReceive = 0;
  /** Ticks since the last send. */
  #ticksSinceSend = 0;
  /** Bytes read and time spent since the last yield. */
  #readBytes = 0;
  #readMs = 0;

  /** @param direction selects the event that signals the end of the handshake */
  constructor(
    socket: TLSSocket,
    direction: 'dialled' | 'accepted',
    limits: ConnectionLimits,
    handlers: ConnectionHandlers,
  ) {
    this.#socket = socket;
    this.#limits = limits;
    this.#handlers = handlers;
    this.#maxFrameBytes = limits.maxFrameBytes;
    this.#timer = setTimeout(() => this.#fail('hello timeout'), limits.helloMs);
    socket.setNoDelay(true);
    socket.once(direction === 'dialled' ? 'secureConnect' : 'secure', () => this.#onSecure());
    socket.on('data', (chunk: Buffer) => this.#receive(chunk));
    socket.on('end', () => this.close());
    socket.on('error', () => this.#onDisconnect());
    socket.on('close', () => {
      this.#onDisconnect();
      handlers.released();
    });
  }

  /** Bytes queued but not yet accepted by the kernel. */
  get backlog(): number {
    return this.#pendingBytes + this.#socket.writableLength;
  }

  /** True if nothing is queued and nothing has arrived since the last tick. */
  get isIdle(): boolean {
    return this.backlog === 0 && this.#ticksSinceReceive > 0;
  }

  /**
   * True once the connection has been open long enough for any earlier dial by the peer to have finished or
   * timed out.
   */
  get isSettled(): boolean {
    return performance.now() - this.#openedAt > this.#limits.helloMs;
  }

  /** Local address of the socket, or empty if it has none yet. */
  get localHost(): string {
    return normaliseHost(this.#socket.localAddress);
  }

  /** Stops waiting for a hello. Every later frame is a message of at most `maxFrameBytes`. */
  markOpen(maxFrameBytes = this.#limits.maxFrameBytes): void {
    if (this.#isClosing()) return;
    clearTimeout(this.#timer);
    this.#state = 'open';
    this.#openedAt = performance.now();
    this.#maxFrameBytes = maxFrameBytes;
  }

  /**
   * Queues a frame. Frames from one event loop turn are written together. Returns false and drops the frame
   * if the backlog is full.
   */
  send(frame: Buffer): boolean {
    if (this.#isClosing()) return true;
    if (this.backlog >= this.#limits.maxBacklogBytes) return false;
    if (this.#pending.length === 0) setImmediate(() => this.#flush());
    this.#pending.push(frame);
    this.#pendingBytes += frame.length;
    this.#ticksSinceSend = 0;
    return true;
  }

  /** True if the backlog is empty or the connection is closed. */
  get isDrained(): boolean {
    return this.backlog === 0 || this.#isClosing();
  }

  /** Resolves when `isDrained` next becomes true. */
  nextDrain(): Promise<void> {
    return new Promise((resolve) => this.#drainWaiters.push(resolve));
  }

  readonly #notifyIfDrained = (): void => {
    if (this.isDrained) for (const resolve of this.#drainWaiters.splice(0)) resolve();
  };

  /**
   * Call once a second. Counts calls rather than elapsed time, so that after a sleep or stall, buffered input
   * is read before the peer is timed out.
   */
  tick(): void {
    if (this.#state !== 'open') return;
    if (++this.#ticksSinceReceive >= this.#limits.silentTicks) {
      this.#fail('silent');
      return;
    }
    if (++this.#ticksSinceSend >= PING_TICKS && this.backlog === 0) this.send(PING);
  }

  /**
   * Flushes the queue and a final frame, then closes. Input is still read and discarded, because unread data
   * would make the kernel reset the connection and lose the frame.
   */
  end(last: Buffer): void {
    if (this.#isClosing()) return;
    if (this.#state === 'securing') {
      this.close();
      return;
    }
    this.#pending.push(last);
    this.#flush();
    this.#deactivate('leaving');
    this.#timer = setTimeout(() => this.close(), this.#limits.finalFrameMs);
    this.#socket.end();
    this.#handlers.closed();
  }

  close(): void {
    if (this.#state === 'closed') return;
    const notified = this.#state === 'leaving';
    this.#deactivate('closed');
    this.#socket.destroy();
    if (!notified) this.#handlers.closed();
  }

  #deactivate(state: 'leaving' | 'closed'): void {
    this.#state = state;
    clearTimeout(this.#timer);
    this.#pending = [];
    this.#pendingBytes = 0;
    this.#notifyIfDrained();
  }

  #onSecure(): void {
    if (this.#state !== 'securing') return;
    this.#state = 'greeting';
    if (!this.#handlers.secured()) this.close();
  }

  #onDisconnect(): void {
    if (this.#state === 'securing') this.#fail('handshake failed');
    else this.close();
  }

  #flush(): void {
    if (this.#isClosing()) return;
    const [first, ...rest] = this.#pending;
    if (first === undefined) return;
    const batch = rest.length === 0 ? first : Buffer.concat(this.#pending);
    this.#pending = [];
    this.#pendingBytes = 0;
    this.#socket.write(batch, this.#notifyIfDrained);
  }

  #receive(chunk: Buffer): void {
    if (this.#isClosing()) return;
    this.#ticksSinceReceive = 0;
    const startedAt = performance.now();
    const fault = this.#reader.push(
      chunk,
      () => (this.#state === 'open' ? this.#maxFrameBytes : MAX_HELLO_BYTES),
      (body) => this.#handleFrame(body),
    );
    if (fault !== null) this.#fail(fault);
    this.#readBytes += chunk.length;
    this.#readMs += performance.now() - startedAt;
    if (this.#readBytes >= YIELD_AFTER_BYTES || this.#readMs >= YIELD_AFTER_MS) this.#yield();
  }

  #yield(): void {
    this.#readBytes = 0;
    this.#readMs = 0;
    this.#socket.pause();
    setImmediate(() => this.#socket.resume());
  }

  /** Dispatches one frame. Returns false to stop reading. */
  #handleFrame(body: Uint8Array): boolean {
    const decoded = decodeBody(body);
    if (!decoded.ok) {
      this.#fail('undecodable frame');
    } else if (this.#state === 'greeting') {
      this.markOpen();
      if (!this.#handlers.hello(decoded.value)) this.close();
    } else if (decoded.value !== null) {
      this.#handlers.message(decoded.value);
    }
    return !this.#isClosing();
  }

  #fail(fault: ConnectionFault): void {
    if (this.#isClosing()) return;
    this.#handlers.fault(fault);
    this.close();
  }

  /**
   * A method rather than an inline check, because handlers can change the state after TypeScript has narrowed
   * it.
   */
  #isClosing(): boolean {
    return this.#state === 'closed' || this.#state === 'leaving';
  }
}

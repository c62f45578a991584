/**
 * The protocol between the libraries of two workstations. The receiver of a blob asks for it chunk by chunk, so the
 * sender keeps no state and a transfer can continue at any offset, from any peer.
 */
import { randomInt } from 'node:crypto';
import { z } from 'zod';
import { BlobName, type BlobRef } from './blobs.ts';

/** Small enough to leave room for a snapshot chunk in the backlog of the bulk connection. */
export const CHUNK_BYTES = 128 * 1024;
/** Maximum number of chunks that one download asks for ahead. */
const MAX_WINDOW = 8;
/** A slower reply shrinks the window, so that a transfer does not fill the network's queues and delay heartbeats. */
const TARGET_DELAY_MS = 100;
/** Maximum requests from one peer that are handled at once. More are declined. */
const MAX_REQUESTS = 256;
const TICK_MS = 250;
/** A request fails after this many ticks without progress. Ticks, unlike time, stop while the computer sleeps. */
const TIMEOUT_TICKS = 60;

const ref = z.int();
const Message = z.discriminatedUnion('type', [
  z.object({ type: z.literal('read'), ref, name: BlobName, offset: z.int().nonnegative() }),
  z.object({ type: z.enum(['store', 'verify']), ref, name: BlobName }),
  z.object({ type: z.literal('reply'), ref, result: z.union([z.instanceof(Uint8Array), z.boolean()]) }),
]);

/** False if the request was declined, failed or got no answer. */
type Result = Uint8Array | boolean;
type Request = Readonly<
  { type: 'read'; name: string; offset: number } | { type: 'store' | 'verify'; name: string }
>;
export type PeerMessage = Readonly<{ ref: number } & (Request | { type: 'reply'; result: Result })>;

/** Messages may be lost. */
export type Network = Readonly<{
  connected: () => ReadonlySet<string>;
  send: (to: string, message: PeerMessage) => void;
  /** Waits until the bulk connection has room. */
  sendBulk: (to: string, message: PeerMessage) => Promise<void>;
}>;

/** Answers the requests of peers. A rejection declines the request. */
type Handlers = Readonly<{
  read: (name: string, offset: number, length: number) => Promise<Uint8Array>;
  /** Fetches a file and becomes one of its holders. */
  store: (id: string) => Promise<void>;
  /** Whether the local copy of a blob is intact. */
  verify: (name: string) => Promise<boolean>;
}>;

/** The peer does not have the whole blob, or has stopped answering. */
export class TransferError extends Error {
  override readonly name = 'TransferError';
}

type Pending = { peer: string; request: Request; ticks: number; settle: (result: Result) => void };

export class Peers {
  readonly #network: Network;
  readonly #handlers: Handlers;
  readonly #signal: AbortSignal;
  readonly #pending = new Map<number, Pending>();
  /** The number of requests being handled, by peer. */
  readonly #serving = new Map<string, number>();
  /** Random, so that a reply to a request from before a restart matches nothing. */
  #nextRef = randomInt(2 ** 47);

  /** @param signal fails all requests when it is aborted */
  constructor(network: Network, handlers: Handlers, signal: AbortSignal) {
    this.#network = network;
    this.#handlers = handlers;
    this.#signal = signal;
    signal.addEventListener('abort', () => {
      for (const { settle } of this.#pending.values()) settle(false);
    });
  }

  /** The connected peers, starting at a random one to spread the load. */
  reachable(): readonly string[] {
    const peers = [...this.#network.connected()];
    const start = Math.floor(Math.random() * peers.length);
    return [...peers.slice(start), ...peers.slice(0, start)];
  }

  /** Runs one of the peer's `Handlers`, and returns whether it succeeded. Never rejects. */
  async ask(peer: string, type: 'store' | 'verify', name: string): Promise<boolean> {
    return (await this.#request(peer, { type, name })) === true;
  }

  /**
   * Streams a blob's unverified bytes from `start`, no faster than they are consumed.
   * @throws TransferError
   */
  async *read(peer: string, { name, sizeBytes }: BlobRef, start: number): AsyncGenerator<Uint8Array> {
    let window = 1;
    const readChunk = async (offset: number) => {
      const sentAt = performance.now();
      const result = await this.#request(peer, { type: 'read', name, offset });
      const isSlow = performance.now() - sentAt > TARGET_DELAY_MS;
      window = isSlow ? Math.ceil(window / 2) : Math.min(window + 1, MAX_WINDOW);
      return result;
    };
    const requested: Promise<Result>[] = [];
    let next = start;
    for (let offset = start; offset < sizeBytes; offset += CHUNK_BYTES) {
      for (; next < sizeBytes && requested.length < window; next += CHUNK_BYTES)
        requested.push(readChunk(next));
      const chunk = await requested.shift();
      if (!(chunk instanceof Uint8Array) || chunk.length !== Math.min(CHUNK_BYTES, sizeBytes - offset))
        throw new TransferError(`${peer} did not send ${name} from byte ${offset}`);
      yield chunk;
    }
  }

  /** Handles a message from an authenticated peer. A malformed one is ignored. */
  receive(from: string, value: unknown): void {
    const message = Message.safeParse(value).data;
    if (message === undefined || this.#signal.aborted) return;
    if (message.type !== 'reply') return void this.#serve(from, message.ref, message);
    const pending = this.#pending.get(message.ref);
    if (pending?.peer === from) pending.settle(message.result);
  }

  async #serve(peer: string, ref: number, request: Request): Promise<void> {
    const isBusy = this.#countRequests(peer, 1) > MAX_REQUESTS;
    const result = isBusy ? false : await this.#handle(peer, request).catch(() => false);
    const reply = { type: 'reply', ref, result } as const;
    if (typeof result === 'boolean') this.#network.send(peer, reply);
    else await this.#network.sendBulk(peer, reply);
    this.#countRequests(peer, -1);
  }

  #countRequests(peer: string, change: number): number {
    const count = (this.#serving.get(peer) ?? 0) + change;
    this.#serving.set(peer, count);
    return count;
  }

  async #handle(peer: string, request: Request): Promise<Result> {
    switch (request.type) {
      case 'read':
        // A peer that was asked to store a file is making progress as long as it reads it.
        for (const pending of this.#pending.values())
          if (pending.peer === peer && pending.request.name === request.name) pending.ticks = 0;
        return this.#handlers.read(request.name, request.offset, CHUNK_BYTES);
      case 'store':
        await this.#handlers.store(request.name);
        return true;
      case 'verify':
        return this.#handlers.verify(request.name);
    }
  }

  #request(peer: string, request: Request): Promise<Result> {
    if (this.#signal.aborted) return Promise.resolve(false);
    const ref = this.#nextRef++;
    return new Promise((resolve) => {
      const settle = (result: Result) => {
        clearInterval(timer);
        this.#pending.delete(ref);
        resolve(result);
      };
      const pending = { peer, request, ticks: 0, settle };
      const timer = setInterval(() => {
        if (++pending.ticks >= TIMEOUT_TICKS || !this.#network.connected().has(peer)) settle(false);
      }, TICK_MS);
      this.#pending.set(ref, pending);
      this.#network.send(peer, { ...request, ref });
    });
  }
}

/**
 * The protocol between the libraries of two workstations. The receiver of a blob asks for it chunk by chunk, so the
 * sender keeps no state and a transfer can continue at any offset, from any peer.
 */
import { z } from 'zod';
import type { Channel } from '../../cluster/transport/channel.ts';
import { BlobName, type BlobRef } from './blobs.ts';

/** The size of a chunk: small enough to leave room for a snapshot chunk in the bulk connection's backlog. */
export const CHUNK_BYTES = 128 * 1024;
/** Maximum number of chunks that one download asks for ahead. */
const MAX_WINDOW = 8;
/** A slower reply shrinks the window, so that a transfer does not fill the network's queues and delay heartbeats. */
const TARGET_DELAY_MS = 100;
/** A request fails after this long without progress. */
const TIMEOUT_MS = 15_000;

const Chunk: z.ZodType<Uint8Array> = z.instanceof(Uint8Array);
const Range = z.object({ name: BlobName, offset: z.int().nonnegative() });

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

export class Peers {
  readonly #channel: Channel;
  readonly #read: (peer: string, range: z.output<typeof Range>) => Promise<Uint8Array>;
  readonly #requests: Record<'store' | 'verify', (peer: string, name: string) => Promise<boolean>>;

  constructor(channel: Channel, handlers: Handlers) {
    this.#channel = channel;
    this.#read = channel.defineRequest(
      'read',
      { params: Range, result: Chunk, timeoutMs: TIMEOUT_MS, bulk: true },
      (from, { name, offset }) => {
        // A peer that was asked to store a file is making progress as long as it reads it.
        channel.extend((peer, params) => peer === from && params === name);
        return handlers.read(name, offset, CHUNK_BYTES);
      },
    );
    const spec = { params: BlobName, result: z.boolean(), timeoutMs: TIMEOUT_MS };
    this.#requests = {
      store: channel.defineRequest('store', spec, (_from, id) => handlers.store(id).then(() => true)),
      verify: channel.defineRequest('verify', spec, (_from, name) => handlers.verify(name)),
    };
  }

  /** The connected peers, starting at a random one to spread the load. */
  reachable(): readonly string[] {
    const peers = [...this.#channel.connected()];
    const start = Math.floor(Math.random() * peers.length);
    return [...peers.slice(start), ...peers.slice(0, start)];
  }

  /** Runs one of the peer's `Handlers`, and returns whether it succeeded. Never rejects. */
  ask(peer: string, type: 'store' | 'verify', name: string): Promise<boolean> {
    return this.#requests[type](peer, name).catch(() => false);
  }

  /**
   * Streams a blob's unverified bytes from `start`, no faster than they are consumed.
   * @throws TransferError
   */
  async *read(peer: string, { name, sizeBytes }: BlobRef, start: number): AsyncGenerator<Uint8Array> {
    let window = 1;
    const readChunk = async (offset: number) => {
      const sentAt = performance.now();
      const result = await this.#read(peer, { name, offset }).catch(() => null);
      const isSlow = performance.now() - sentAt > TARGET_DELAY_MS;
      window = isSlow ? Math.ceil(window / 2) : Math.min(window + 1, MAX_WINDOW);
      return result;
    };
    const requested: Promise<Uint8Array | null>[] = [];
    let next = start;
    for (let offset = start; offset < sizeBytes; offset += CHUNK_BYTES) {
      for (; next < sizeBytes && requested.length < window; next += CHUNK_BYTES)
        requested.push(readChunk(next));
      const chunk = await requested.shift();
      if (chunk?.length !== Math.min(CHUNK_BYTES, sizeBytes - offset))
        throw new TransferError(`${peer} did not send ${name} from byte ${offset}`);
      yield chunk;
    }
  }
}

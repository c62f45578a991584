/**
 * A named channel carries one service's messages and requests between members, outside the log. Only authenticated
 * members can send, everything they send is validated, and anything may be lost. Nothing is retried.
 */
import { randomInt } from 'node:crypto';
import { z } from 'zod';
import type { NodeId } from '../raft/types.ts';

/** Timeouts count ticks, which unlike the clock stop while the computer sleeps. */
const TICK_MS = 250;
const MAX_RUNNING = 256;

const frame = <T extends string, S extends z.ZodRawShape>(type: T, fields: S) =>
  z.object({ channel: z.string(), type: z.literal(type), ...fields });

export const ChannelFrame = z.discriminatedUnion('type', [
  frame('message', { name: z.string(), body: z.unknown() }),
  frame('request', { name: z.string(), ref: z.int(), body: z.unknown() }),
  frame('reply', { ref: z.int(), body: z.unknown() }),
  frame('failure', { ref: z.int(), code: z.enum(['busy', 'failed']) }),
]);
export type ChannelFrame = z.output<typeof ChannelFrame>;

export type ChannelPorts = Readonly<{
  self: NodeId;
  connected: () => ReadonlySet<NodeId>;
  send: (to: NodeId, frame: ChannelFrame) => void;
  /** Waits until the bulk lane has room. Never rejects. */
  sendBulk: (to: NodeId, frame: ChannelFrame) => Promise<void>;
}>;

export type RequestSpec<P, R> = Readonly<{
  /** Use null, not undefined, for no parameters or no result. */
  params: z.ZodType<P>;
  result: z.ZodType<R>;
  timeoutMs: number;
  /** Sends the result on the bulk lane, where it cannot delay Raft. */
  bulk?: boolean;
  /** How many requests with the same key are handled at once. Defaults to 256 for each sender. */
  limit?: Readonly<{ max: number; key: (params: P) => string }>;
}>;

export class RequestError extends Error {
  override readonly name = 'RequestError';
  /**
   * - `busy`: the handler is at its limit, and did not run.
   * - `failed`: the peer's handler threw, its channel is closed, or the parameters or result were invalid.
   * - `unanswered`: the request timed out or was cancelled, or the peer disconnected. It may still run.
   */
  readonly code: 'busy' | 'failed' | 'unanswered';

  constructor(code: RequestError['code']) {
    super(code);
    this.code = code;
  }
}

type Pending = {
  readonly peer: NodeId;
  readonly params: unknown;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: RequestError) => void;
  waitedMs: number;
};

export class Channel {
  readonly #name: string;
  readonly #ports: ChannelPorts;
  readonly #listeners = new Map<string, (from: NodeId, body: unknown) => boolean>();
  readonly #handlers = new Map<string, (from: NodeId, ref: number, body: unknown) => Promise<void>>();
  readonly #pending = new Map<number, Pending>();
  /** Random, so that a reply to a request from before a restart matches nothing. */
  #nextRef = randomInt(2 ** 47);
  #isClosed = false;

  constructor(name: string, ports: ChannelPorts) {
    this.#name = name;
    this.#ports = ports;
  }

  connected(): ReadonlySet<NodeId> {
    return this.#ports.connected();
  }

  /** Registers a listener, which must not throw, for a one-way message. Returns the functions that send it. */
  defineMessage<M>(name: string, schema: z.ZodType<M>, listener: (from: NodeId, message: M) => void) {
    this.#listeners.set(name, (from, body) => {
      const parsed = schema.safeParse(body);
      if (parsed.success) listener(from, parsed.data);
      return parsed.success;
    });
    const header = { channel: this.#name, type: 'message', name } as const;
    return {
      send: (to: NodeId, body: M) => this.#ports.send(to, { ...header, body }),
      sendBulk: (to: NodeId, body: M) => this.#ports.sendBulk(to, { ...header, body }),
    };
  }

  /**
   * Registers a handler, and returns a function that runs it on a member and rejects with RequestError. On this node
   * it calls the handler directly, without a timeout, and passes on its errors.
   */
  defineRequest<P, R>(
    name: string,
    { params: Params, result: Result, timeoutMs, bulk, limit }: RequestSpec<P, R>,
    handler: (from: NodeId, params: P) => R | Promise<R>,
  ): (to: NodeId, params: P) => Promise<R> {
    const running = new Map<string, number>();
    const limited = async <T>(from: NodeId, params: P, task: () => T | Promise<T>) => {
      const key = limit?.key(params) ?? from;
      const count = running.get(key) ?? 0;
      if (count >= (limit?.max ?? MAX_RUNNING)) throw new RequestError('busy');
      running.set(key, count + 1);
      try {
        return await task();
      } finally {
        const left = (running.get(key) ?? 1) - 1;
        if (left === 0) running.delete(key);
        else running.set(key, left);
      }
    };
    this.#handlers.set(name, async (from, ref, body) => {
      const params = Params.parse(body);
      // A result that waits for the bulk lane takes memory, so it counts towards the limit.
      await limited(from, params, async () => {
        const reply = { channel: this.#name, type: 'reply', ref, body: await handler(from, params) } as const;
        await this.#ports[bulk ? 'sendBulk' : 'send'](from, reply);
      });
    });
    return async (to, params) => {
      if (to === this.#ports.self) return limited(to, params, () => handler(to, Params.parse(params)));
      const parsed = Result.safeParse(await this.#request(to, name, params, timeoutMs));
      if (!parsed.success) throw new RequestError('failed');
      return parsed.data;
    };
  }

  /** Restarts the timeouts of the pending requests that match. Call when they are known to make progress. */
  extend(matches: (peer: NodeId, params: unknown) => boolean): void {
    for (const pending of this.#pending.values())
      if (matches(pending.peer, pending.params)) pending.waitedMs = 0;
  }

  /** Stops waiting for the peers that match. */
  cancel(matches: (peer: NodeId) => boolean): void {
    for (const { peer, reject } of this.#pending.values())
      if (matches(peer)) reject(new RequestError('unanswered'));
  }

  /** Fails pending and later requests in both directions, and ignores incoming messages. */
  close(): void {
    this.#isClosed = true;
    this.cancel(() => true);
  }

  /** Handles a frame from an authenticated peer. Returns false for an unknown or invalid message. */
  receive(from: NodeId, frame: ChannelFrame): boolean {
    if (frame.type === 'message')
      return this.#isClosed || (this.#listeners.get(frame.name)?.(from, frame.body) ?? false);
    if (frame.type === 'request') void this.#serve(from, frame.name, frame.ref, frame.body);
    else {
      const pending = this.#pending.get(frame.ref);
      if (pending?.peer !== from) return true;
      if (frame.type === 'reply') pending.resolve(frame.body);
      else pending.reject(new RequestError(frame.code));
    }
    return true;
  }

  async #serve(from: NodeId, name: string, ref: number, body: unknown): Promise<void> {
    try {
      const handler = this.#handlers.get(name);
      if (handler === undefined || this.#isClosed) throw new RequestError('failed');
      await handler(from, ref, body);
    } catch (cause) {
      const code = cause instanceof RequestError && cause.code === 'busy' ? 'busy' : 'failed';
      this.#ports.send(from, { channel: this.#name, type: 'failure', ref, code });
    }
  }

  #request(peer: NodeId, name: string, params: unknown, timeoutMs: number): Promise<unknown> {
    if (this.#isClosed) return Promise.reject(new RequestError('unanswered'));
    const ref = this.#nextRef++;
    let timer: NodeJS.Timeout;
    return new Promise((resolve, reject) => {
      const pending = { peer, params, resolve, reject, waitedMs: 0 };
      timer = setInterval(() => {
        pending.waitedMs += TICK_MS;
        if (pending.waitedMs >= timeoutMs || !this.connected().has(peer))
          reject(new RequestError('unanswered'));
      }, TICK_MS);
      this.#pending.set(ref, pending);
      this.#ports.send(peer, { channel: this.#name, type: 'request', name, ref, body: params });
    }).finally(() => {
      clearInterval(timer);
      this.#pending.delete(ref);
    });
  }
}

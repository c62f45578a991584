/** A minimal web UI WebSocket client for load tests: concurrent requests and no subscription. */
import { once } from 'node:events';
import { WebSocket } from 'ws';
import { z } from 'zod';
import { PROTOCOL_VERSION } from '#shared/contract/protocol.ts';
import { ownerHeaders } from '../owner.ts';

const Reply = z.compile(
  z.object({
    id: z.number(),
    result: z.unknown().optional(),
    error: z.object({ code: z.string(), message: z.string() }).optional(),
  }),
);

/** The server returned an error or the connection was lost. */
class RequestError extends Error {
  override readonly name = 'RequestError';
  /** True if the request was definitely not applied, false if its outcome is unknown. */
  readonly isCertain: boolean;

  constructor(message: string, isCertain: boolean) {
    super(message);
    this.isCertain = isCertain;
  }
}

type PendingRequest = Readonly<{ resolve: (result: unknown) => void; reject: (error: Error) => void }>;

export class SocketClient {
  readonly #socket: WebSocket;
  readonly #pending = new Map<number, PendingRequest>();
  #next = 0;

  private constructor(socket: WebSocket) {
    this.#socket = socket;
    socket.on('message', (data: Buffer) => this.#onMessage(data));
    socket.on('close', () => this.#onDisconnect());
    socket.on('error', () => this.#onDisconnect());
  }

  /** @param url the workstation's origin, `http://HOST:PORT` */
  static async open(url: string): Promise<SocketClient> {
    const origin = new URL(url);
    const socket = new WebSocket(`ws://${origin.host}/console`, {
      origin: url,
      headers: ownerHeaders(url),
      perMessageDeflate: false,
      skipUTF8Validation: true,
    });
    await once(socket, 'open');
    const client = new SocketClient(socket);
    await client.request('hello', { protocol: PROTOCOL_VERSION });
    return client;
  }

  /** Resolves with the result or rejects with RequestError. */
  request(request: string, params: unknown): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const id = this.#next++;
      this.#pending.set(id, { resolve, reject });
      this.#socket.send(JSON.stringify({ id, request, params }));
    });
  }

  close(): void {
    this.#socket.terminate();
  }

  #onMessage(data: Buffer): void {
    const { id, result, error } = Reply.parse(JSON.parse(data.toString()));
    const pending = this.#pending.get(id);
    this.#pending.delete(id);
    if (error === undefined) pending?.resolve(result);
    else
      pending?.reject(new RequestError(`${error.code}: ${error.message}`, error.code !== 'unknownOutcome'));
  }

  #onDisconnect(): void {
    for (const { reject } of this.#pending.values())
      reject(new RequestError('the connection was lost', false));
    this.#pending.clear();
  }
}

/** A minimal web UI WebSocket client for load tests: concurrent requests and no subscription. */
import { once } from 'node:events';
import { WebSocket } from 'ws';
import { z } from 'zod';
import { PROTOCOL_VERSION } from '../../../shared/contract/protocol.ts';

const Reply = z.compile(
  z.object({
    id: z.number(),
    result: z.unknown().optional(),
    error: z.object({ code: z.string(), message: z.string() }).optional(),
  }),
);

/** The server returned an error or the connection was lost. */
export class NotDone extends Error {
  override readonly name = 'RequestError';
  /** True if the request was definitely not applied, false if its outcome is unknown. */
  readonly isCertain: boolean;

  constructor(message: string, isCertain: boolean) {
    super(message);
    this.isCertain = isCertain;
  }
}

type Waiting = Readonly<{ resolve: (result: unknown) => void; reject: (error: Error) => void }>;

export class ConsoleLine {
  readonly #socket: WebSocket;
  readonly #waiting = new Map<number, Waiting>();
  #next = 0;

  private constructor(socket: WebSocket) {
    this.#socket = socket;
    socket.on('message', (data: Buffer) => this.#take(data));
    socket.on('close', () => this.#lost());
    socket.on('error', () => this.#lost());
  }

  /** @param url the workstation's origin, `http://HOST:PORT` */
  static async open(url: string): Promise<ConsoleLine> {
    const origin = new URL(url);
    const socket = new WebSocket(`ws://${origin.host}/console`, {
      origin: url,
      perMessageDeflate: false,
      skipUTF8Validation: true,
    });
    await once(socket, 'open');
    const line = new ConsoleLine(socket);
    await line.ask('hello', { protocol: PROTOCOL_VERSION });
    return line;
  }

  /** Resolves with the result or rejects with RequestError. */
  ask(request: string, params: unknown): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const id = this.#next++;
      this.#waiting.set(id, { resolve, reject });
      this.#socket.send(JSON.stringify({ id, request, params }));
    });
  }

  close(): void {
    this.#socket.terminate();
  }

  #take(data: Buffer): void {
    const { id, result, error } = Reply.parse(JSON.parse(data.toString()));
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (error === undefined) waiting?.resolve(result);
    else waiting?.reject(new NotDone(`${error.code}: ${error.message}`, error.code !== 'unknownOutcome'));
  }

  #lost(): void {
    for (const { reject } of this.#waiting.values()) reject(new NotDone('the connection was lost', false));
    this.#waiting.clear();
  }
}

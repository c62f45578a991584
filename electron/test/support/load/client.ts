/** A keep-alive REST client for one workstation that classifies failures. */
import { Agent, request } from 'node:http';
import { ownerHeaders } from '../owner.ts';

/**
 * `unsent`: the connection was refused, so nothing happened. `broken`: it closed or timed out after sending,
 * so the outcome is unknown.
 */
export type Reply =
  | Readonly<{ kind: 'answered'; status: number; body: unknown }>
  | Readonly<{ kind: 'unsent' }>
  | Readonly<{ kind: 'broken'; reason: string }>;

export type Call = Readonly<{
  method: 'GET' | 'POST' | 'PATCH' | 'PUT';
  path: string;
  body?: unknown;
  /** The Idempotency-Key. */
  key?: string;
}>;

/** Longer than any valid response time. */
const RESPONSE_TIMEOUT_MS = 15_000;

export class Client {
  readonly url: string;
  readonly #agent = new Agent({ keepAlive: true });
  #credentials: Record<string, string> | null = null;

  /** @param url the workstation's origin */
  constructor(url: string) {
    this.url = url;
  }

  /** Never rejects. */
  call({ method, path, body, key }: Call): Promise<Reply> {
    const text = body === undefined ? '' : JSON.stringify(body);
    const headers = {
      ...(this.#credentials ??= ownerHeaders(this.url)),
      ...(body === undefined
        ? {}
        : { 'content-type': 'application/json', 'content-length': Buffer.byteLength(text) }),
      ...(key === undefined ? {} : { 'idempotency-key': key }),
    };
    return new Promise((resolve) => {
      const broken = (cause: Error) => resolve({ kind: 'broken', reason: codeOf(cause) });
      const outgoing = request(
        this.url + path,
        { method, headers, agent: this.#agent, timeout: RESPONSE_TIMEOUT_MS },
        (incoming) => {
          const chunks: Buffer[] = [];
          incoming.on('data', (chunk: Buffer) => chunks.push(chunk));
          incoming.on('error', broken);
          incoming.on('end', () => resolve(parseReply(incoming.statusCode ?? 0, Buffer.concat(chunks))));
        },
      );
      outgoing.on('timeout', () => outgoing.destroy(new Error('silent')));
      outgoing.on('error', (cause) => {
        // The workstation may not have started yet.
        this.#credentials = null;
        if (codeOf(cause) === 'ECONNREFUSED') resolve({ kind: 'unsent' });
        else broken(cause);
      });
      outgoing.end(text);
    });
  }

  close(): void {
    this.#agent.destroy();
  }
}

function parseReply(status: number, bytes: Buffer): Reply {
  try {
    return { kind: 'answered', status, body: JSON.parse(bytes.toString('utf8')) as unknown };
  } catch {
    return { kind: 'broken', reason: 'cut short' };
  }
}

function codeOf(cause: Error): string {
  return 'code' in cause && typeof cause.code === 'string' ? cause.code : cause.message;
}

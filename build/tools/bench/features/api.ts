/** A REST client for any checkout. It has no timeout, since a slow answer is a result. */
import { randomUUID } from 'node:crypto';

/** Keeps a request below the limit for its body. */
const BATCH_SIZE = 50;
const RETRIES = 5;

/** The workstation has refused a request. That is how an earlier checkout shows that it lacks a feature. */
export class Refused extends Error {}

type Page<T> = Readonly<{ items: readonly T[]; next: string | null }>;

export class Api {
  readonly #url: string;
  readonly #token: string;

  constructor(url: string, token: string) {
    this.#url = url;
    this.#token = token;
  }

  /** Returns the answer, parsed if it is JSON. A string is sent as CSV, and bytes as a file. */
  async send<T = unknown>(method: string, path: string, body?: object | string): Promise<T> {
    const isFile = body instanceof Uint8Array;
    const type = isFile
      ? 'application/octet-stream'
      : typeof body === 'string'
        ? 'text/csv'
        : 'application/json';
    const request = {
      method,
      headers: {
        authorization: `Bearer ${this.#token}`,
        'idempotency-key': randomUUID(),
        ...(body !== undefined && { 'content-type': type }),
      },
      body: isFile ? new Uint8Array(body) : typeof body === 'object' ? JSON.stringify(body) : (body ?? null),
    };
    for (let retries = RETRIES; ; retries -= 1) {
      const response = await fetch(`${this.#url}/api/v2${path}`, request);
      const { ok, status, headers } = response;
      const text = await response.text();
      if (ok) return (headers.get('content-type')?.includes('json') ? JSON.parse(text) : text) as T;
      const message = `${method} ${path} returned ${status}: ${text.slice(0, 500)}`;
      if (status < 500) throw new Refused(message);
      if (status === 500 || retries === 0) throw new Error(message);
    }
  }

  get<T = unknown>(path: string): Promise<T> {
    return this.send('GET', path);
  }

  post<T = Readonly<{ id: string }>>(path: string, body: object | string = {}): Promise<T> {
    return this.send('POST', path, body);
  }

  async batch(commands: readonly object[], size = BATCH_SIZE): Promise<void> {
    for (let first = 0; first < commands.length; first += size)
      await this.post('/commands', { type: 'batch', commands: commands.slice(first, first + size) });
  }

  /** Reads every page of a list. */
  async all<T>(path: string): Promise<T[]> {
    const items: T[] = [];
    for (let cursor: string | null = ''; cursor !== null;) {
      const paging: string = `limit=500${cursor && `&cursor=${cursor}`}`;
      const page = await this.get<Page<T>>(`${path}${path.includes('?') ? '&' : '?'}${paging}`);
      items.push(...page.items);
      cursor = page.next;
    }
    return items;
  }

  /** Returns the client of a new submitter. */
  async addSubmitter(name: string): Promise<Api> {
    const { token } = await this.post<{ token: string }>('/tokens', { name, scope: 'submitter' });
    return new Api(this.#url, token);
  }
}

/** Asks a released build, and later today's, the same questions through the REST API. */
import { hash, randomUUID } from 'node:crypto';
import { z } from 'zod';
import { Fields } from './fixtures.ts';

const Page = z.looseObject({ items: z.array(Fields), next: z.string().nullish() });

/** The paths whose answer is a file. It is recorded as its hash. */
const BINARY = /\/(content|thumbnail|photo)$/;

export class ShopApi {
  readonly url: string;
  readonly #token: string;

  constructor(url: string, token: string) {
    this.url = url;
    this.#token = token;
  }

  /** Rejects unless the request succeeds. A text is sent as CSV. */
  async request(method: string, path: string, body?: object | string): Promise<Response> {
    const isJson = typeof body === 'object' && !(body instanceof Uint8Array);
    const type = isJson
      ? 'application/json'
      : typeof body === 'string'
        ? 'text/csv'
        : 'application/octet-stream';
    const response = await fetch(`${this.url}/api/v2${path}`, {
      method,
      headers: {
        authorization: `Bearer ${this.#token}`,
        'idempotency-key': randomUUID(),
        ...(body !== undefined && { 'content-type': type }),
      },
      body: isJson ? JSON.stringify(body) : (body as string | Uint8Array<ArrayBuffer> | undefined),
    });
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`);
    return response;
  }

  async send(method: string, path: string, body: object | string = {}): Promise<Fields> {
    const response = await this.request(method, path, body);
    return response.status === 204 ? {} : Fields.parse(await response.json());
  }

  /** Returns the id of what was created. */
  async create(path: string, body: object): Promise<string> {
    return String((await this.send('POST', path, body))['id']);
  }

  async get(path: string): Promise<Fields> {
    return Fields.parse(await (await this.request('GET', path)).json());
  }

  async bytes(path: string): Promise<Uint8Array> {
    return (await this.request('GET', path)).bytes();
  }

  async list(path: string): Promise<Fields[]> {
    return z.array(Fields).parse(await this.answer(path));
  }

  /** A list's answer is the items of all its pages. */
  async answer(path: string): Promise<unknown> {
    if (BINARY.test(path)) return hash('sha256', await this.bytes(path));
    const answer = await this.get(path);
    let page = Page.safeParse(answer).data;
    if (page === undefined) return answer;
    const { items } = page;
    while (page.next) {
      page = Page.parse(await this.get(`${path}${path.includes('?') ? '&' : '?'}cursor=${page.next}`));
      items.push(...page.items);
    }
    return items;
  }

  async answers(paths: readonly string[]): Promise<Fields> {
    const answers: Fields = {};
    for (const path of paths) answers[path] = await this.answer(path);
    return answers;
  }

  /** Whether the shop accepts changes. */
  isWritable(): Promise<boolean> {
    return this.get('/health').then(
      () => true,
      () => false,
    );
  }

  /** Imports the entries of a fixture's `exports.zip` in their order, which the numbers in their names give. */
  async importAll(files: Readonly<Record<string, Uint8Array>>): Promise<void> {
    for (const [entry, bytes] of Object.entries(files)) {
      const name = entry.replace(/^\d+-/, '');
      const text = () => Buffer.from(bytes).toString();
      if (name.endsWith('.csv')) await this.send('POST', `/import/${name.replace('.csv', '')}`, text());
      else if (name.endsWith('.json')) while ((await this.send('POST', '/import/everything', bytes))['left']);
      else await this.send('POST', `/files?name=${name}`, bytes);
    }
  }
}

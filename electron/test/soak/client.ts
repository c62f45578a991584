/** The HTTP API as a person uses it: at one workstation until that stops answering, and then at the next. */
import { randomUUID } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { CommandInput } from '#shared/domain/commands.ts';
import { fetchAsOwner } from '../support/owner.ts';
import type { ShopProcesses } from '../support/shop-processes.ts';

const GIVE_UP_MS = 300_000;

type Answer = Readonly<{ ok: boolean; body: unknown }>;

export class Client {
  readonly #shop: ShopProcesses;
  readonly #patienceMs: number;
  #at = 1;

  /** @param patienceMs how long it first waits for an answer */
  constructor(shop: ShopProcesses, patienceMs = 5_000) {
    this.#shop = shop;
    this.#patienceMs = patienceMs;
  }

  /** Adds a line to `soak.log`, beside the data folders. */
  log(text: string): void {
    appendFileSync(join(this.#shop.root, 'soak.log'), `${new Date().toISOString()} ${text}\n`);
  }

  /** Repeats the request, with one idempotency key, until it is accepted or refused. */
  async send(method: string, path: string, body?: object): Promise<Answer> {
    const isFile = body instanceof Uint8Array;
    const request = body && {
      body: isFile ? new Uint8Array(body) : JSON.stringify(body),
      headers: {
        'content-type': `application/${isFile ? 'octet-stream' : 'json'}`,
        'idempotency-key': randomUUID(),
      },
    };
    const end = performance.now() + GIVE_UP_MS;
    for (let tries = 1; performance.now() < end; tries++) {
      const at = this.#at;
      const answer = await this.#try(at, path, { method, ...request }, tries * this.#patienceMs);
      if (answer !== null) return answer;
      if (this.#at === at) this.#at = (at % this.#shop.numbers.length) + 1;
      await delay(100);
    }
    throw new Error(`No workstation answered ${method} ${path}.`);
  }

  /** Like `send`, but throws if it is refused. */
  async require<T>(method: string, path: string, body?: object): Promise<T> {
    const answer = await this.send(method, path, body);
    if (!answer.ok) throw new Error(`${method} ${path} was refused: ${JSON.stringify(answer.body)}`);
    return answer.body as T;
  }

  get<T>(path: string): Promise<T> {
    return this.require('GET', path);
  }

  async list<T>(kind: string): Promise<T[]> {
    const all: T[] = [];
    for (let cursor = ''; ;) {
      const page = await this.get<{ items: T[]; next: string | null }>(`${kind}?limit=500${cursor}`);
      all.push(...page.items);
      if (page.next === null) return all;
      cursor = `&cursor=${encodeURIComponent(page.next)}`;
    }
  }

  /** Returns false if it is refused, which is normal when the screen was out of date. */
  async execute(command: CommandInput): Promise<boolean> {
    const { ok, body } = await this.send('POST', 'commands', command);
    this.log(`${JSON.stringify(command)}${ok ? '' : ` refused: ${JSON.stringify(body)}`}`);
    return ok;
  }

  async #try(at: number, path: string, init: Parameters<typeof fetchAsOwner>[1], limitMs: number) {
    let status = 0;
    let text = '';
    try {
      const signal = AbortSignal.timeout(limitMs);
      const response = await fetchAsOwner(`${this.#shop.url(at)}/api/v2/${path}`, { ...init, signal });
      text = await response.text();
      status = response.status;
    } catch {
      return null;
    }
    if (status === 500) throw new Error(`Workstation ${at} failed at ${path}: ${text}`);
    // A workstation that is down has no owner's token, so one that comes back meanwhile answers 401.
    if ([401, 408].includes(status) || status >= 503) return null;
    return { ok: status < 300, body: text && (JSON.parse(text) as unknown) };
  }
}

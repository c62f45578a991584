/** A real workstation on a host of a private test network, queried over REST from that host. */
import { join } from 'node:path';
import { z } from 'zod';
import type { Health } from '../../shared/contract/health.ts';
import { MembershipAnswer } from '../../shared/contract/membership-rest.ts';
import { type Action, Managed } from '../../shared/contract/membership.ts';
import { PROTOCOL_VERSION } from '../../shared/contract/protocol.ts';
import type { Host } from '../discovery/testing/namespaces.ts';
import { DIST } from './run-entry.ts';
import type { RunningProcess } from './running-process.ts';

const ENTRY = join(DIST, 'node', 'headless.js');
/** A REST error body (RFC 9457). */
const Problem = z.object({ code: z.string().default('badRequest'), detail: z.string() });
const PATH = '/api/v2/membership';
/** Sends a request and prints the response body. */
const ASK = `
const [url, method, body, key] = process.argv.slice(1);
const headers = {
  ...(body === undefined ? {} : { 'content-type': 'application/json' }),
  ...(key === undefined ? {} : { 'idempotency-key': key }),
};
fetch(url, { method, headers, body }).then((answer) => answer.text()).then(console.log, () => process.exit(2));
`;

/** Prints the health status that the UI receives. */
const LOOK = `
const { WebSocket } = require('ws');
const socket = new WebSocket('ws://127.0.0.1:5100/console', { origin: 'http://127.0.0.1:5100' });
const ask = (id, request, params) => socket.send(JSON.stringify({ id, request, params }));
socket.on('error', () => process.exit(2));
socket.on('open', () => ask(1, 'hello', { protocol: ${PROTOCOL_VERSION} }));
socket.on('message', (text) => {
  const { id, push, body } = JSON.parse(text);
  if (id === 1) ask(2, 'subscribe', {});
  if (push === 'health') console.log(JSON.stringify(body)), process.exit();
});
`;

/** Node flags and environment variables for the process. */
type Setting = Readonly<{ node?: readonly string[]; env?: Readonly<Record<string, string>> }>;

export class LanWorkstation {
  readonly host: Host;
  readonly data: string;
  readonly #setting: Setting;
  #process: RunningProcess | null = null;

  constructor(host: Host, data: string, setting: Setting = {}) {
    this.host = host;
    this.data = data;
    this.#setting = setting;
  }

  /** Starts the process without any peer addresses. */
  start(...args: readonly string[]): RunningProcess {
    const { node = [], env = {} } = this.#setting;
    const command = [...node, ENTRY, '--data', this.data, ...args];
    this.#process = this.host.run(process.execPath, command, env);
    return this.#process;
  }

  /** Sends a signal without waiting. */
  signal(signal: NodeJS.Signals): void {
    this.#process?.signal(signal);
  }

  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    this.#process?.signal(signal);
    await this.#process?.ended;
  }

  /** Returns null if the workstation is not responding. */
  async membership(): Promise<MembershipAnswer | null> {
    const text = await this.ask('GET', PATH);
    return text === null ? null : MembershipAnswer.parse(JSON.parse(text));
  }

  /** The health warnings shown in the UI. */
  async findings(): Promise<Health['findings']> {
    const looking = this.host.run(process.execPath, ['-e', LOOK]);
    const { code } = await looking.ended;
    return code === 0 ? (JSON.parse(looking.stdout) as Health).findings : [];
  }

  async manage(action: Action): Promise<Managed> {
    const text = await this.ask('POST', PATH, action);
    if (text === null) throw new Error('The workstation is not responding.');
    const answer: unknown = JSON.parse(text);
    const refused = Problem.safeParse(answer).data;
    if (refused !== undefined) return { ok: false, code: refused.code, sentence: refused.detail };
    return Managed.parse(answer);
  }

  /** Adds a printer with an idempotency key, so it is safe to retry. Returns whether it succeeded. */
  async adds(id: string): Promise<boolean> {
    const printer = { id, company: 'Prusa', model: 'MK4S' };
    return /"success":\s*true/.test((await this.ask('POST', '/api/v1/printers', printer, `add ${id}`)) ?? '');
  }

  /** Returns the response body, or null on a network error. */
  async ask(method: 'GET' | 'POST', path: string, body?: unknown, key?: string): Promise<string | null> {
    const url = `http://127.0.0.1:5100${path}`;
    const sent = body === undefined ? [] : [JSON.stringify(body), ...(key === undefined ? [] : [key])];
    const args = ['-e', ASK, url, method, ...sent];
    const asking = this.host.run(process.execPath, args);
    const { code } = await asking.ended;
    return code === 0 ? asking.stdout : null;
  }
}

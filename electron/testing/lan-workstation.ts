/** A real workstation on a computer of a network of the test's own, asked over REST on that computer itself. */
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
/** How REST says no (RFC 9457). */
const Problem = z.object({ code: z.string().default('badRequest'), detail: z.string() });
const PATH = '/api/v2/membership';
/** Prints what a request is answered with. */
const ASK = `
const [url, method, body, key] = process.argv.slice(1);
const headers = {
  ...(body === undefined ? {} : { 'content-type': 'application/json' }),
  ...(key === undefined ? {} : { 'idempotency-key': key }),
};
fetch(url, { method, headers, body }).then((answer) => answer.text()).then(console.log, () => process.exit(2));
`;

/** Prints how the workstation is, as a console is told. */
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

/** Node's own flags for it, and what is in its environment. */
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

  /** Switches it on. Nothing of it is told where the others are. */
  start(...args: readonly string[]): RunningProcess {
    const { node = [], env = {} } = this.#setting;
    const command = [...node, ENTRY, '--data', this.data, ...args];
    this.#process = this.host.run(process.execPath, command, env);
    return this.#process;
  }

  /** Without waiting for what comes of it. */
  signal(signal: NodeJS.Signals): void {
    this.#process?.signal(signal);
  }

  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    this.#process?.signal(signal);
    await this.#process?.ended;
  }

  /** Null: it does not answer yet. */
  async membership(): Promise<MembershipAnswer | null> {
    const text = await this.ask('GET', PATH);
    return text === null ? null : MembershipAnswer.parse(JSON.parse(text));
  }

  /** What its console says should be looked after here. */
  async findings(): Promise<Health['findings']> {
    const looking = this.host.run(process.execPath, ['-e', LOOK]);
    const { code } = await looking.ended;
    return code === 0 ? (JSON.parse(looking.stdout) as Health).findings : [];
  }

  async manage(action: Action): Promise<Managed> {
    const text = await this.ask('POST', PATH, action);
    if (text === null) throw new Error('It does not answer.');
    const answer: unknown = JSON.parse(text);
    const refused = Problem.safeParse(answer).data;
    if (refused !== undefined) return { ok: false, code: refused.code, sentence: refused.detail };
    return Managed.parse(answer);
  }

  /** Whether the printer is added; with a key, so that it may be asked again where nobody knows what came of it. */
  async adds(id: string): Promise<boolean> {
    const printer = { id, company: 'Prusa', model: 'MK4S' };
    return /"success":\s*true/.test((await this.ask('POST', '/api/v1/printers', printer, `add ${id}`)) ?? '');
  }

  /** The text of an answer; null: nobody answers. */
  async ask(method: 'GET' | 'POST', path: string, body?: unknown, key?: string): Promise<string | null> {
    const url = `http://127.0.0.1:5100${path}`;
    const sent = body === undefined ? [] : [JSON.stringify(body), ...(key === undefined ? [] : [key])];
    const args = ['-e', ASK, url, method, ...sent];
    const asking = this.host.run(process.execPath, args);
    const { code } = await asking.ended;
    return code === 0 ? asking.stdout : null;
  }
}

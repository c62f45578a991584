/** A real workstation on a host of a private test network, queried over REST from that host. */
import { join } from 'node:path';
import { z } from 'zod';
import type { Health } from '../../../shared/contract/health.ts';
import { MembershipResponse } from '../../../shared/contract/membership-rest.ts';
import { type MembershipAction, MembershipResult } from '../../../shared/contract/membership.ts';
import { PROTOCOL_VERSION } from '../../../shared/contract/protocol.ts';
import type { Host } from '../../cluster/discovery/testing/namespaces.ts';
import { DIST } from './run-entry.ts';
import type { RunningProcess } from './running-process.ts';

const ENTRY = join(DIST, 'node', 'headless.js');
/** A REST error body (RFC 9457). */
const Problem = z.object({ code: z.string().default('badRequest'), detail: z.string() });
const PATH = '/api/v2/membership';
/** Sends a request and prints the response body. */
const REQUEST_SCRIPT = `
const [url, method, body, key] = process.argv.slice(1);
const headers = {
  ...(body === undefined ? {} : { 'content-type': 'application/json' }),
  ...(key === undefined ? {} : { 'idempotency-key': key }),
};
fetch(url, { method, headers, body }).then((answer) => answer.text()).then(console.log, () => process.exit(2));
`;

/** Prints the health status that the UI receives. */
const HEALTH_SCRIPT = `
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
type SpawnOptions = Readonly<{ node?: readonly string[]; env?: Readonly<Record<string, string>> }>;

export class LanWorkstation {
  readonly host: Host;
  readonly data: string;
  readonly #options: SpawnOptions;
  #process: RunningProcess | null = null;

  constructor(host: Host, data: string, options: SpawnOptions = {}) {
    this.host = host;
    this.data = data;
    this.#options = options;
  }

  /** Starts the process without any peer addresses. Only this test can reach its loopback, so it needs no token. */
  start(...args: readonly string[]): RunningProcess {
    const { node = [], env = {} } = this.#options;
    const command = [...node, ENTRY, '--data', this.data, '--no-auth', ...args];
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
  async membership(): Promise<MembershipResponse | null> {
    const text = await this.request('GET', PATH);
    return text === null ? null : MembershipResponse.parse(JSON.parse(text));
  }

  /** The health warnings shown in the UI. */
  async healthWarnings(): Promise<Health['warnings']> {
    const child = this.host.run(process.execPath, ['-e', HEALTH_SCRIPT]);
    const { code } = await child.ended;
    return code === 0 ? (JSON.parse(child.stdout) as Health).warnings : [];
  }

  async manage(action: MembershipAction): Promise<MembershipResult> {
    const text = await this.request('POST', PATH, action);
    if (text === null) throw new Error('The workstation is not responding.');
    const body: unknown = JSON.parse(text);
    const problem = Problem.safeParse(body).data;
    if (problem !== undefined) return { ok: false, code: problem.code, message: problem.detail };
    return MembershipResult.parse(body);
  }

  /** Adds a printer with an idempotency key, so it is safe to retry. Returns whether it succeeded. */
  async addPrinter(id: string): Promise<boolean> {
    const printer = { id, company: 'Prusa', model: 'MK4S' };
    return /"success":\s*true/.test(
      (await this.request('POST', '/api/v1/printers', printer, `add ${id}`)) ?? '',
    );
  }

  /** Returns the response body, or null on a network error. */
  async request(method: 'GET' | 'POST', path: string, body?: unknown, key?: string): Promise<string | null> {
    const url = `http://127.0.0.1:5100${path}`;
    const sent = body === undefined ? [] : [JSON.stringify(body), ...(key === undefined ? [] : [key])];
    const args = ['-e', REQUEST_SCRIPT, url, method, ...sent];
    const child = this.host.run(process.execPath, args);
    const { code } = await child.ended;
    return code === 0 ? child.stdout : null;
  }
}

/** A real workstation on a host of a private test network, queried over REST from that host. */
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { connect } from 'node:net';
import { join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { WebSocket } from 'ws';
import { z } from 'zod';
import type { Health } from '#shared/contract/health.ts';
import { MembershipResponse } from '#shared/contract/membership-rest.ts';
import { type MembershipAction, MembershipResult } from '#shared/contract/membership.ts';
import { PROTOCOL_VERSION } from '#shared/contract/protocol.ts';
import type { Host } from '../../cluster/discovery/testing/namespaces.ts';
import { createTempDir } from './fixtures.ts';
import { DIST } from './run-entry.ts';
import type { RunningProcess } from './running-process.ts';

const ENTRY = join(DIST, 'node', 'headless.js');
/** A REST error body (RFC 9457). */
const Problem = z.object({ code: z.string().default('badRequest'), detail: z.string() });
const PATH = '/api/v2/membership';
const HTTP = { host: '127.0.0.1', port: 5100 };
const ORIGIN = `http://${HTTP.host}:${HTTP.port}`;
/** Forwards a Unix socket, which can be reached from any network namespace, to the host's own loopback. */
const RELAY_SCRIPT = `
const { connect, createServer } = require('net');
const { pipeline } = require('stream');
createServer((client) => pipeline(client, connect(${JSON.stringify(HTTP)}), client, () => {}))
  .listen(process.argv[1], () => console.log('listening'));
`;

/** Node flags and environment variables for the process. */
type SpawnOptions = Readonly<{ node?: readonly string[]; env?: Readonly<Record<string, string>> }>;

export class LanWorkstation {
  readonly host: Host;
  readonly data: string;
  readonly #options: SpawnOptions;
  #process: RunningProcess | null = null;
  #relay: Promise<string> | null = null;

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

  /** The health warnings shown in the UI. Empty if the workstation is not responding. */
  async healthWarnings(): Promise<Health['warnings']> {
    const path = await this.#socketPath();
    const socket = new WebSocket(`${ORIGIN}/console`, {
      origin: ORIGIN,
      createConnection: () => connect(path),
    });
    const ask = (id: number, name: string, params: object) =>
      socket.send(JSON.stringify({ id, request: name, params }));
    return new Promise<Health['warnings']>((resolve) => {
      socket.on('error', () => resolve([])).on('close', () => resolve([]));
      socket.on('open', () => ask(1, 'hello', { protocol: PROTOCOL_VERSION }));
      socket.on('message', (data: Buffer) => {
        const { id, push, body } = JSON.parse(data.toString()) as {
          id?: number;
          push?: string;
          body: Health;
        };
        if (id === 1) ask(2, 'subscribe', {});
        if (push === 'health') resolve(body.warnings);
      });
    }).finally(() => socket.terminate());
  }

  async manage(action: MembershipAction): Promise<MembershipResult> {
    const text = await this.request('POST', PATH, action);
    if (text === null) throw new Error('The computer is not responding.');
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
    const headers = {
      ...(body !== undefined && { 'content-type': 'application/json' }),
      ...(key !== undefined && { 'idempotency-key': key }),
    };
    const socketPath = await this.#socketPath();
    const sent = request(`${ORIGIN}${path}`, { socketPath, method, headers, agent: false });
    try {
      const [response] = (await once(sent.end(JSON.stringify(body)), 'response')) as [IncomingMessage];
      return await readText(response);
    } catch {
      return null;
    }
  }

  #socketPath(): Promise<string> {
    this.#relay ??= createTempDir().then(async (directory) => {
      const path = join(directory, 'http');
      await this.host.run(process.execPath, ['-e', RELAY_SCRIPT, path]).waitForOutput(/listening/);
      return path;
    });
    return this.#relay;
  }
}

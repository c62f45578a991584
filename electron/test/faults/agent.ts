/**
 * Runs clients inside a workstation's network namespace, the only place its loopback is reachable from.
 * Usage: `agent.ts HOST:PORT FIRST CLIENTS`. Each client writes and reads registers in a closed loop and
 * prints its operations (`agent-protocol.ts`). Exits when stdin closes.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { WebSocket } from 'ws';
import type { RegisterInput, RegisterOutput } from '../support/linearizability/model.ts';
import { type OperationLine, REGISTERS } from './agent-protocol.ts';

const [address = '', first = '0', count = '1'] = process.argv.slice(2);
const url = `http://${address}`;
/** Longer than a workstation may take to report an unknown outcome. */
const RESPONSE_TIMEOUT_MS = 15_000;
/** Delay before retrying after a failure. */
const RETRY_DELAY_MS = 50;
/** Limits concurrency, because the checker has to try overlapping operations in every order. */
const PACE_MS = 20;

let stopping = false;
process.stdin.resume().once('end', () => (stopping = true));

const now = () => Number(process.hrtime.bigint()) / 1e6;

function print(client: number, input: RegisterInput, called: number, output: RegisterOutput | null): void {
  const line: OperationLine = { client, input, output, called, returned: output === null ? null : now() };
  process.stdout.write(`${JSON.stringify(line)}\n`);
}

type WriteOutcome = 'done' | 'unknown' | 'failed';

/** A web UI WebSocket client that reconnects on demand. */
class UiClient {
  #socket: WebSocket | null = null;
  #lastId = 0;
  readonly #pending = new Map<number, (outcome: WriteOutcome) => void>();

  async execute(id: string, model: string, key: string): Promise<WriteOutcome> {
    const socket = await this.#connect();
    if (socket === null) return 'failed';
    const number = (this.#lastId += 1);
    const params = { key, command: { type: 'printer.edit', id, model } };
    return await new Promise<WriteOutcome>((resolve) => {
      const timer = setTimeout(() => this.#socket?.terminate(), RESPONSE_TIMEOUT_MS);
      this.#pending.set(number, (outcome) => {
        clearTimeout(timer);
        resolve(outcome);
      });
      socket.send(JSON.stringify({ id: number, request: 'execute', params }));
    });
  }

  close(): void {
    this.#socket?.terminate();
  }

  #connect(): Promise<WebSocket | null> {
    if (this.#socket !== null) return Promise.resolve(this.#socket);
    const socket = new WebSocket(`ws://${address}/console`, { origin: url, handshakeTimeout: 2_000 });
    return new Promise((resolve) => {
      socket.on('error', () => undefined);
      socket.on('open', () =>
        socket.send(JSON.stringify({ id: 0, request: 'hello', params: { protocol: 1 } })),
      );
      socket.on('close', () => {
        if (this.#socket === socket) this.#socket = null;
        const waiting = [...this.#pending.values()];
        this.#pending.clear();
        // In-flight commands may have been applied.
        for (const settle of waiting) settle('unknown');
        resolve(null);
      });
      socket.on('message', (data: Buffer) => {
        const { id, result, error } = JSON.parse(data.toString('utf8')) as {
          id?: number;
          result?: { ok?: boolean };
          error?: { code: string };
        };
        if (id === 0) {
          this.#socket = socket;
          resolve(socket);
        } else if (id !== undefined) {
          const settle = this.#pending.get(id);
          this.#pending.delete(id);
          settle?.(result?.ok === true ? 'done' : error?.code === 'unknownOutcome' ? 'unknown' : 'failed');
        }
      });
    });
  }
}

async function write(ui: UiClient, client: number, n: number): Promise<void> {
  const name = REGISTERS[(client + n) % REGISTERS.length] ?? REGISTERS[0];
  const value = `c${client}-${n}`;
  const called = now();
  const outcome = await ui.execute(name, value, `faults-${client}-${n}`);
  const input = { kind: 'write', name, value } as const;
  if (outcome === 'failed') await pause(RETRY_DELAY_MS);
  else print(client, input, called, outcome === 'done' ? { value: null } : null);
}

/** Reads all registers with one list request. */
async function read(client: number): Promise<void> {
  const called = now();
  try {
    const response = await fetch(`${url}/api/v1/printers`, {
      signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS),
    });
    if (!response.ok) throw new Error(`It answered ${response.status}.`);
    const rows = (await response.json()) as { id: string; model: string }[];
    for (const name of REGISTERS) {
      const model = rows.find(({ id }) => id === name)?.model ?? null;
      print(client, { kind: 'read', name }, called, { value: model === 'new' ? null : model });
    }
  } catch {
    // A failed read adds nothing to the history.
    await pause(RETRY_DELAY_MS);
  }
}

async function run(client: number): Promise<void> {
  const ui = new UiClient();
  for (let n = 0; !stopping; n += 1) {
    await (n % 2 === 0 ? write(ui, client, n) : read(client));
    await pause(PACE_MS);
  }
  ui.close();
}

await Promise.all(Array.from({ length: Number(count) }, (_, n) => run(Number(first) + n)));
process.exit(0);

/** Seeds a shop by sending commands over the UI's WebSocket. */
import { createHash } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { z } from 'zod';
import type { CommandInput } from '#shared/domain/commands.ts';
import { PROTOCOL_VERSION } from '#shared/contract/protocol.ts';

const Reply = z.union([
  z.object({ id: z.number(), result: z.unknown() }),
  z.object({ id: z.number(), error: z.object({ code: z.string(), message: z.string() }) }),
]);

const Result = z.object({ ok: z.boolean() });
const RETRYABLE_CODES: ReadonlySet<string> = new Set(['unavailable', 'unknownOutcome']);

export class SeedError extends Error {
  override readonly name = 'FillError';
}

const TIMEOUT_MS = 30_000;

export type SeedOptions = Readonly<{
  /** Credentials, unless the workstation runs with --no-auth. */
  headers?: Record<string, string>;
  /** Number of commands already applied. */
  from?: number;
  /** The operator that the commands are attributed to, or a function of the command's index. */
  operator?: string | ((index: number) => string | undefined);
  /** Called before each command with its index. */
  before?: (index: number) => Promise<void>;
  /** Called after each command with the number applied so far. */
  progress?: (count: number) => Promise<void>;
}>;

/**
 * Runs the commands in order. Safe to rerun: idempotency keys deduplicate recent commands, and record IDs
 * deduplicate older ones. If a record already exists, its remaining commands are skipped.
 * @param url the workstation's `http://host:port`
 */
export async function seedShop(
  url: string,
  commands: readonly CommandInput[],
  { headers, from = 0, operator, before, progress }: SeedOptions = {},
): Promise<void> {
  const socket = await connect(url, headers);
  const skipped = new Set<string>();
  try {
    await call(socket, 0, 'hello', { protocol: PROTOCOL_VERSION });
    for (const [n, command] of commands.entries()) {
      if (n < from || skipped.has(recordKey(command))) continue;
      await before?.(n);
      const name = typeof operator === 'function' ? operator(n) : operator;
      const accepted = await execute(socket, n + 1, command, name);
      if (!accepted) skipped.add(recordKey(command));
      await progress?.(n + 1);
    }
  } finally {
    socket.close();
  }
}

/** Gives `job.start J-0001` and `job.create J-0001` the same key. */
function recordKey(command: CommandInput): string {
  const { id } = command as { id?: string };
  return `${command.type.split('.')[0] ?? ''} ${id ?? ''}`;
}

/** Retries, because the workstation may still be starting. */
async function connect(url: string, headers: SeedOptions['headers']): Promise<WebSocket> {
  const address = `${url.replace(/^http/, 'ws')}/console`;
  for (const deadline = performance.now() + TIMEOUT_MS; ;) {
    const socket = new WebSocket(address, { origin: url, headers });
    const failure = await new Promise<Error | null>((resolve) => {
      socket.once('open', () => resolve(null));
      socket.once('error', resolve);
    });
    if (failure === null) return socket;
    if (performance.now() > deadline) throw new SeedError(`cannot connect to ${url}`, { cause: failure });
    await delay(100);
  }
}

/** Returns false if the command was refused. */
async function execute(
  socket: WebSocket,
  id: number,
  command: CommandInput,
  operator: string | undefined,
): Promise<boolean> {
  // Hash the command so that sample data from another version gets different keys.
  const digest = createHash('sha256').update(JSON.stringify(command)).digest('hex').slice(0, 16);
  const key = `sample-${String(id).padStart(6, '0')}-${digest}`;
  for (const deadline = performance.now() + TIMEOUT_MS; ;) {
    const reply = await call(socket, id, 'execute', { key, command, operator });
    if ('result' in reply) return Result.parse(reply.result).ok;
    // There may be no leader yet. Retrying with the same key is safe.
    if (!RETRYABLE_CODES.has(reply.error.code) || performance.now() > deadline) {
      throw new SeedError(`a record was rejected: ${reply.error.message}`);
    }
    await delay(100);
  }
}

function call(
  socket: WebSocket,
  id: number,
  request: string,
  params: object,
): Promise<z.output<typeof Reply>> {
  return new Promise((resolve, reject) => {
    const closed = () => reject(new SeedError('the workstation closed the connection'));
    const message = (data: Buffer) => {
      const reply = Reply.safeParse(JSON.parse(data.toString('utf8')));
      if (!reply.success || reply.data.id !== id) return;
      socket.off('close', closed).off('message', message);
      resolve(reply.data);
    };
    socket.on('close', closed).on('message', message);
    socket.send(JSON.stringify({ id, request, params }));
  });
}

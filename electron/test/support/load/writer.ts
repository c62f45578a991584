/** A client that writes to random workstations in a closed loop and determines each write's outcome. */
import { setTimeout as pause } from 'node:timers/promises';
import type { Client, Reply } from './client.ts';
import type { WriteOutcome, History, WriteRequest, Write } from './history.ts';

export type WriterOptions = Readonly<{
  /** Includes stopped workstations, which a real client could not tell apart. */
  clients: readonly Client[];
  history: History;
  /** Returns the `n`-th write, counting from 0. */
  nextWrite: (n: number) => WriteRequest;
  /** Returns true once no new write should start. */
  shouldStop: () => boolean;
  /** How long in ms to keep retrying the last write after stopping. */
  drainTimeoutMs: number;
  random: () => number;
  /** Called with the start and end time of each acknowledged attempt. */
  onAcknowledged: (startedAt: number, endedAt: number) => void;
}>;

const RETRY_DELAY_MS = 20;

export async function runWriter(options: WriterOptions): Promise<void> {
  for (let n = 0; !options.shouldStop(); n++)
    options.history.recordWrite(await writeWithRetry(options, options.nextWrite(n)));
}

/** Retries a write with the same Idempotency-Key while its outcome is unknown. */
async function writeWithRetry(options: WriterOptions, request: WriteRequest): Promise<Write> {
  const { clients, shouldStop, drainTimeoutMs } = options;
  let inDoubt = false;
  let giveUpAt = Infinity;
  for (let attempts = 1; ; attempts++) {
    const client = pick(clients, options.random);
    const startedAt = performance.now();
    const reply = await client.call({
      method: 'POST',
      path: `/api/v1/${request.list}`,
      body: request.body,
      key: request.id,
    });
    const status = reply.kind === 'answered' ? reply.status : null;
    recordIfServerError(options.history, client, startedAt, reply);
    const end = (outcome: WriteOutcome): Write => ({ ...request, outcome, status, attempts });
    const outcome = outcomeOf(reply);
    if (outcome === 'acknowledged') {
      const endedAt = performance.now();
      options.onAcknowledged(startedAt, endedAt);
      return end(outcome);
    }
    if (outcome === 'refused') return end(outcome);
    if (outcome === 'unknown') inDoubt = true;
    else if (status !== null && !inDoubt) {
      await pause(RETRY_DELAY_MS);
      return end('notApplied');
    }
    if (shouldStop()) giveUpAt = Math.min(giveUpAt, performance.now() + drainTimeoutMs);
    if (performance.now() >= giveUpAt) return end(inDoubt ? 'unknown' : 'notApplied');
    await pause(RETRY_DELAY_MS);
  }
}

function outcomeOf(reply: Reply): WriteOutcome {
  if (reply.kind === 'unsent') return 'notApplied';
  if (reply.kind === 'broken') return 'unknown';
  if (reply.status < 300) return 'acknowledged';
  if (reply.status < 500) return 'refused';
  return reply.status === 503 ? 'notApplied' : 'unknown';
}

export function pick<T>(items: readonly T[], random: () => number): T {
  const item = items[Math.floor(random() * items.length)];
  if (item === undefined) throw new Error('Cannot pick from an empty list.');
  return item;
}

export function recordIfServerError(history: History, client: Client, startedAt: number, reply: Reply): void {
  const endedAt = performance.now();
  if (reply.kind === 'answered' && reply.status >= 500) {
    const description = `${client.url} answered ${JSON.stringify(reply.body)}`;
    history.recordServerError({ status: reply.status, startedAt, endedAt, description });
  } else if (reply.kind === 'broken' && reply.reason === 'silent') {
    history.recordServerError({
      status: 0,
      startedAt,
      endedAt,
      description: `${client.url} did not respond`,
    });
  }
}

/** Requests that create printers. A request applied twice shows up as a duplicate model. */
import { setTimeout as pause } from 'node:timers/promises';
import type { ConsoleLine } from './console-line.ts';
import type { CommandInput } from '../../../shared/domain/commands.ts';

export type Answer = Readonly<{ status: number; retryAfter: string | null }>;

const printer = (model: string, note = ''): CommandInput => ({
  type: 'printer.create',
  maker: 'Prusa',
  model,
  note,
});
const keyOf = (model: string) => `printer ${model}`;

/**
 * Creates a printer over REST, with an idempotency key derived from the model. Rejects on a network error.
 */
export async function ask(url: string, model: string): Promise<Answer> {
  const response = await fetch(`${url}/api/v2/commands`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': keyOf(model) },
    body: JSON.stringify(printer(model)),
  });
  await response.arrayBuffer();
  return { status: response.status, retryAfter: response.headers.get('retry-after') };
}

/** Retries on 503 and 504, honouring Retry-After, until the printer is created. */
export async function askOn(url: string, model: string, first: Answer): Promise<void> {
  for (let answer = first; answer.status !== 201; answer = await ask(url, model)) {
    if (answer.status !== 503 && answer.status !== 504) throw new Error(`${model}: ${answer.status}`);
    await pause(Number(answer.retryAfter) * 1_000);
  }
}

/**
 * Creates a batch of printers with maximum-length notes over WebSocket. Resolves with `done` or `code:
 * message`.
 */
export async function askOver(line: ConsoleLine, model: string, printers: number): Promise<string> {
  const commands = Array.from({ length: printers }, () => printer(model, 'n'.repeat(500)));
  try {
    await line.ask('execute', { key: keyOf(model), command: { type: 'batch', commands } });
    return 'done';
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

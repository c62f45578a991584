/** Requests that create printers. A request applied twice shows up as a duplicate model. */
import { setTimeout as pause } from 'node:timers/promises';
import type { SocketClient } from './socket-client.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { fetchAsOwner } from '../owner.ts';

export type PostResult = Readonly<{ status: number; retryAfter: string | null }>;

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
export async function postPrinter(url: string, model: string): Promise<PostResult> {
  const response = await fetchAsOwner(`${url}/api/v2/commands`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': keyOf(model) },
    body: JSON.stringify(printer(model)),
  });
  await response.arrayBuffer();
  return { status: response.status, retryAfter: response.headers.get('retry-after') };
}

/** Retries on 503 and 504, honouring Retry-After, until the printer is created. */
export async function retryUntilCreated(url: string, model: string, first: PostResult): Promise<void> {
  for (let result = first; result.status !== 201; result = await postPrinter(url, model)) {
    if (result.status !== 503 && result.status !== 504) throw new Error(`${model}: ${result.status}`);
    await pause(Number(result.retryAfter) * 1_000);
  }
}

/**
 * Creates a batch of printers with maximum-length notes over WebSocket. Resolves with `done` or `code:
 * message`.
 */
export async function sendPrinterBatch(
  client: SocketClient,
  model: string,
  printers: number,
): Promise<string> {
  const commands = Array.from({ length: printers }, () => printer(model, 'n'.repeat(500)));
  try {
    await client.request('execute', { key: keyOf(model), command: { type: 'batch', commands } });
    return 'done';
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

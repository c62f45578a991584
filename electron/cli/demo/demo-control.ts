/** Carries `--printer` from a second command to the running demo, whose process holds the printers. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { z } from 'zod';
import { UsageError } from '../../platform/flags.ts';
import { performAction } from '../../printers/simulator/actions.ts';
import { createHttpServer, HOST } from '../../printers/simulator/server.ts';
import type { DemoPrinter } from './demo-printers.ts';
import { DemoError } from './demo-shop.ts';

const Words = z.array(z.string());
const Answer = z.object({ text: z.string() });
const TIMEOUT_MS = 10_000;

type Printers = readonly Pick<DemoPrinter, 'id' | 'printer'>[];

/** Listens on loopback. The address has a random path, so that web pages cannot guess it. */
export async function serveActions(printers: Printers): Promise<{ url: string; close: () => void }> {
  const path = `/${randomUUID()}`;
  const server = createHttpServer(({ url, body }) => {
    if (url.pathname !== path) return { status: 404 };
    try {
      return { status: 200, body: { text: perform(printers, Words.parse(JSON.parse(body.toString()))) } };
    } catch (cause) {
      if (!(cause instanceof UsageError)) throw cause;
      return { status: 422, body: { text: cause.message } };
    }
  });
  await once(server.listen(0, HOST), 'listening');
  const { port } = server.address() as AddressInfo;
  return { url: `http://${HOST}:${port}${path}`, close: () => server.close().closeAllConnections() };
}

function perform(printers: Printers, [name = '', ...words]: readonly string[]): string {
  const found = printers.find(({ id }) => id.toLowerCase() === name.toLowerCase());
  if (found) return performAction(found.printer, words);
  const names = printers.map(({ id }) => id).join(', ');
  throw new UsageError(`${name} is not a simulated printer. Use one of: ${names}.`);
}

/**
 * Resolves with what happened, or rejects with DemoError.
 * @param url from `serveActions`, or null if that never ran
 * @param words the printer, the action and its parameters
 */
export async function requestAction(url: string | null, words: readonly string[]): Promise<string> {
  const request = { method: 'POST', body: JSON.stringify(words), signal: AbortSignal.timeout(TIMEOUT_MS) };
  const response = url === null ? null : await fetch(url, request).catch(() => null);
  const answer = Answer.safeParse(await response?.json().catch(() => null));
  if (!answer.success) throw new DemoError("The demo's simulated printers are not running.");
  if (!response?.ok) throw new DemoError(answer.data.text);
  return answer.data.text;
}

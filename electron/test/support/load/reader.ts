/** A client that does linearizable list reads on random workstations and checks them against the history. */
import { setTimeout as pause } from 'node:timers/promises';
import type { Client } from './client.ts';
import { type History, LISTS } from './history.ts';
import { recordIfServerError, pick } from './writer.ts';

export type ReaderOptions = Readonly<{
  clients: readonly Client[];
  history: History;
  shouldStop: () => boolean;
  random: () => number;
}>;

/** Reads are paced because lists grow to megabytes under load. */
const PAUSE_MS = 50;

export async function runReader({ clients, history, shouldStop, random }: ReaderOptions): Promise<void> {
  while (!shouldStop()) {
    const client = pick(clients, random);
    const list = pick(LISTS, random);
    const known = history.beginRead(list);
    const startedAt = performance.now();
    const reply = await client.call({ method: 'GET', path: `/api/v1/${list}` });
    recordIfServerError(history, client, startedAt, reply);
    if (reply.kind === 'answered' && reply.status === 200) {
      history.endRead(list, known, idsOf(reply.body), client.url);
    }
    await pause(PAUSE_MS);
  }
}

export function idsOf(rows: unknown): string[] {
  return (rows as { id: string }[]).map(({ id }) => id);
}

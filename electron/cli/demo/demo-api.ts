/** The demo's REST client. */
import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { z } from 'zod';
import { SeedError } from './demo-fill.ts';

export const OPERATOR = 'Mira';
const ATTEMPTS = 20;

/** A workstation's `http://host:port`, and credentials unless it runs with --no-auth. */
export type Target = Readonly<{ url: string; headers?: Record<string, string> }>;

/** Sends a request and returns the JSON answer. `path` is relative to `/api/v2/`. */
export async function callApi(
  { url, headers }: Target,
  method: string,
  path: string,
  body?: object,
): Promise<unknown> {
  const isFile = body instanceof Uint8Array;
  const request = {
    method,
    headers: {
      ...headers,
      operator: OPERATOR,
      'idempotency-key': randomUUID(),
      'content-type': `application/${isFile ? 'octet-stream' : 'json'}`,
    },
    body: isFile ? new Uint8Array(body) : JSON.stringify(body),
  };
  for (let attempt = 1; ; attempt++) {
    const response = await fetch(`${url}/api/v2/${path}`, request);
    const reply: unknown = await response.json();
    if (response.ok) return reply;
    // There may be no leader yet.
    if (![503, 504].includes(response.status) || attempt === ATTEMPTS) {
      throw new SeedError(`${method} ${path} failed with status ${response.status}`);
    }
    await delay(500);
  }
}

const Uploaded = z.object({ id: z.string() });

/** Returns the file's id. Uploading a file again changes nothing. */
export async function uploadFile(
  target: Target,
  name: string,
  tag: string,
  body: Uint8Array,
): Promise<string> {
  const query = new URLSearchParams({ name, tag }).toString();
  return Uploaded.parse(await callApi(target, 'POST', `files?${query}`, body)).id;
}

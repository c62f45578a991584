/** Acts as the owner of any workstation that a test or tool has started, given only a URL on it. */
import { randomUUID } from 'node:crypto';
import type { BrowserContext } from 'playwright-core';
import { SESSION_PATH } from '#shared/contract/access.ts';
import { seedShop } from '../../cli/demo/demo-fill.ts';
import { readOwnerToken, registeredDirectories } from '../../platform/local-workstations.ts';

/** Undefined if no workstation is registered at the URL's port. */
export const ownerToken = (url: string): string | undefined =>
  registeredDirectories(Number(new URL(url).port)).flatMap((directory) => readOwnerToken(directory) ?? [])[0];

export function ownerHeaders(url: string): Record<string, string> {
  const token = ownerToken(url);
  return token === undefined ? {} : { authorization: `Bearer ${token}` };
}

export const fetchAsOwner = (
  url: string,
  init: Omit<RequestInit, 'headers'> & { headers?: Record<string, string> } = {},
): Promise<Response> => fetch(url, { ...init, headers: { ...ownerHeaders(url), ...init.headers } });

/** Lets any local program use `/api/v1` without a token, as an admin can. */
export async function openV1(url: string): Promise<void> {
  const response = await fetchAsOwner(`${url}/api/v2/settings`, {
    method: 'PATCH',
    headers: { 'content-type': 'application/json', 'idempotency-key': randomUUID() },
    body: JSON.stringify({ v1Enabled: true }),
  });
  if (!response.ok) throw new Error(`Cannot open /api/v1 at ${url}: ${await response.text()}`);
}

export const seedAsOwner: typeof seedShop = (url, commands, options) =>
  seedShop(url, commands, { ...options, headers: ownerHeaders(url) });

/** Gives the browser profile a session cookie for the workstation at `origin`. */
export async function signInAsOwner(context: BrowserContext, origin: string): Promise<void> {
  const data = { method: 'token', token: ownerToken(origin) };
  // A pooled connection may belong to a workstation that has since been killed.
  const response = await context.request.post(origin + SESSION_PATH, {
    data,
    headers: { origin },
    maxRetries: 2,
  });
  if (!response.ok()) throw new Error(`Cannot sign in at ${origin}: ${await response.text()}`);
}

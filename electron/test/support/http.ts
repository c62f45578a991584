/** Serves a standalone workstation over real HTTP on a free port, with request helpers. */
import { rm } from 'node:fs/promises';
import { request as nodeRequest } from 'node:http';
import { startHttp } from '../../http/server.ts';
import type { HttpServer } from '../../http/server.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createConcurrencyLimit, IMPORTS } from '../../http/concurrency-limit.ts';
import { createSolo } from './solo.ts';
import type { Solo } from './solo.ts';
import { testAuthenticator } from '../../http/auth/testing/sessions.ts';
import type { Authenticator } from '../../http/auth/authenticator.ts';

export type TestServer = Readonly<{
  solo: Solo;
  auth: Authenticator;
  http: HttpServer;
  url: string;
  port: number;
  logged: string[];
}>;

export const removeFiles = ({ filesDirectory }: Solo): Promise<void> =>
  rm(filesDirectory, { recursive: true, force: true, maxRetries: 5 });

export async function serveSolo(
  uiDirectory: string | null = null,
  imports = createConcurrencyLimit(IMPORTS),
  noAuth = true,
  solo = createSolo(),
): Promise<TestServer> {
  const auth = testAuthenticator(solo);
  const logged: string[] = [];
  const http = await startHttp({
    workstation: solo,
    auth,
    noAuth,
    host: '127.0.0.1',
    port: 0,
    uiDirectory,
    build: 'test',
    imports,
    log: testLogger(logged),
  });
  const { port } = http.address;
  const close = () =>
    http
      .close()
      .then(() => auth.close())
      .then(() => removeFiles(solo));
  return { solo, auth, http: { ...http, close }, url: `http://127.0.0.1:${port}`, port, logged };
}

/** Subscriptions held by an idle server: one for `/api/v2/events` and one for revocations. */
export const SERVER_WATCHERS = 2;

export type TestResponse = Readonly<{ status: number; body: unknown; headers: Headers }>;

/** Sends a request with an optional JSON body. */
export async function call(
  { url }: TestServer,
  method: string,
  path: string,
  body?: unknown,
  headers: Record<string, string> = {},
): Promise<TestResponse> {
  const response = await fetch(url + path, {
    method,
    headers: body === undefined ? headers : { 'content-type': 'application/json', ...headers },
    body: body === undefined ? null : typeof body === 'string' ? body : JSON.stringify(body),
  });
  return { status: response.status, body: await parseBody(response), headers: response.headers };
}

async function parseBody(response: Response): Promise<unknown> {
  const text = await response.text();
  const isJson = /^application\/(problem\+)?json/.test(response.headers.get('content-type') ?? '');
  return isJson && text !== '' ? (JSON.parse(text) as unknown) : text;
}

let writes = 0;

/** Sends a write to `/api/v2`, with a unique idempotency key by default. */
export function write(
  server: TestServer,
  method: string,
  path: string,
  body?: unknown,
  headers: Record<string, string> = {},
): Promise<TestResponse> {
  writes += 1;
  const key = `test-key-${writes}`;
  return call(server, method, `/api/v2${path}`, body, { 'idempotency-key': key, ...headers });
}

/** Sends a request with arbitrary headers, including Host and Origin, which `fetch` forbids. */
export function rawRequest(
  { port }: TestServer,
  method: string,
  path: string,
  headers: Record<string, string>,
  body: string | Buffer = '',
): Promise<{ status: number; text: string; headers: Record<string, unknown> }> {
  return new Promise((resolve, reject) => {
    const request = nodeRequest({ host: '127.0.0.1', port, method, path, headers }, (response) => {
      const chunks: Buffer[] = [];
      response.on('data', (chunk: Buffer) => chunks.push(chunk));
      response.on('end', () =>
        resolve({
          status: response.statusCode ?? 0,
          text: Buffer.concat(chunks).toString('utf8'),
          headers: response.headers,
        }),
      );
    });
    request.on('error', reject);
    request.end(body);
  });
}

/** Serialises all records, to detect changes. */
export function dumpRecords({ solo }: TestServer): string {
  const { filaments, spools, printers, jobs, prints } = solo.shop;
  return JSON.stringify([filaments, spools, printers, jobs, prints].map((table) => [...table.values()]));
}

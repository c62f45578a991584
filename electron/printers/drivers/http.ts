/** An HTTP client for one printer. Responses are limited in time and size, and redirects are never followed. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import http, { type ClientRequest, type IncomingHttpHeaders, type IncomingMessage } from 'node:http';
import https from 'node:https';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { z } from 'zod';
import { MAX_STATUS_TEXT } from '#shared/contract/printer-status.ts';
import type { PrinterProblemCode } from '#shared/domain/printers/connection-schema.ts';
import { readJson } from '../../platform/json.ts';
import { guardedHost, networkError } from './address.ts';
import { type ConnectOptions, type Download, DriverError, type Upload } from './driver.ts';
import { receiving } from './reception.ts';

export const DEFAULT_TIMEOUT_MS = 10_000;
const DEFAULT_MAX_BYTES = 1024 * 1024;
const MAX_BUFFERED_BYTES = 4 * 1024 * 1024;
/** The slowest upload to allow for, about 20 kB/s: a Prusa printer on weak Wi-Fi. */
const MIN_BYTES_PER_TIMEOUT = 200_000;

/** An upload may stall for this many timeouts, because socket buffers hide a slow printer's progress. */
const stallFactor = ({ sizeBytes }: Upload) =>
  6 + Math.min(sizeBytes, MAX_BUFFERED_BYTES) / MIN_BYTES_PER_TIMEOUT;

type Fields = Readonly<Record<string, string>>;
export type HttpOptions = Pick<
  ConnectOptions,
  'url' | 'secret' | 'loopbackOnly' | 'signal' | 'timeoutMs' | 'onTraffic' | 'reception'
> &
  Readonly<{
    /** For a device whose certificate no authority has signed. It is then no safer than plain HTTP. */
    acceptsAnyCertificate?: boolean;
  }>;
export type HttpMethod = 'GET' | 'HEAD' | 'POST' | 'PUT' | 'DELETE';

export type HttpRequest = Readonly<{
  headers?: Fields;
  json?: unknown;
  /** A raw body, sent as it is. Give its type in `headers`. */
  bytes?: Uint8Array;
  /** Streamed with a Content-Length: as the whole body, or as the multipart field `file` if `form` is set. */
  file?: Upload;
  form?: Fields;
  /** The name of the multipart field, if not `file`. */
  fileField?: string;
  /** Limits the whole exchange or, for an upload, the time without progress. */
  timeoutMs?: number;
  maxBytes?: number;
  /** Receives the body of a 200 response, which is then not kept. The time limit is then that without progress. */
  onData?: (chunk: Buffer) => void;
  /**
   * For a command without a file that must not be late. It is asked once the connection is open, and the request is
   * written only if it returns true. Even a GET is then never sent again.
   */
  maySend?: (() => boolean) | undefined;
  /** Shares a connection with the requests before and after it, as reads do. It must be safe to send twice. */
  keepAlive?: boolean;
  /** Aborts the request. An upload has a signal of its own. */
  signal?: AbortSignal;
}>;

export type HttpResponse = Readonly<{ status: number; headers: IncomingHttpHeaders; body: Buffer }>;

/** What particular HTTP statuses mean for one request. */
export type StatusProblems = Readonly<Partial<Record<number, PrinterProblemCode>>>;

/** All methods fail with a `DriverError`. Aborting the signal closes every socket. */
export class HttpClient {
  readonly #options: HttpOptions;
  readonly #headers: Fields;
  readonly #base: URL;
  readonly #transport: typeof http | typeof https;
  readonly #agent: http.Agent;
  readonly #pending = new Set<() => void>();

  /** `headers` are sent with every request. The secret is not: it only serves to word and redact errors. */
  constructor(options: HttpOptions, headers: Fields = {}) {
    if (!/^https?:/i.test(options.url) || !URL.canParse(options.url)) throw new DriverError('unreachable');
    this.#options = options;
    this.#headers = headers;
    this.#base = new URL(options.url);
    this.#transport = this.#base.protocol === 'https:' ? https : http;
    this.#agent = new this.#transport.Agent({ keepAlive: true, maxFreeSockets: 1, timeout: 30_000 });
    const close = () => {
      for (const abort of this.#pending) abort();
      this.#agent.destroy();
    };
    options.signal.addEventListener('abort', close, { once: true });
  }

  /** Appends an encoded `/path?query` to the printer's address, which may have a path prefix. */
  url(path: string): URL {
    return new URL(this.#base.origin + this.#base.pathname.replace(/\/+$/, '') + path);
  }

  /** Reads and validates a JSON resource. */
  async get<T>(path: string, schema: z.ZodType<T>, request?: HttpRequest): Promise<T> {
    return parseJson(this.check(await this.request('GET', path, request)).body, schema);
  }

  /** Returns a 2xx response, and throws for any other with the printer's message as the detail. */
  check(response: HttpResponse, problems: StatusProblems = {}): HttpResponse {
    const { status, body } = response;
    if (status >= 200 && status < 300) return response;
    const { secret } = this.#options;
    const message = ErrorMessage.safeParse(readJson(body)).data ?? `HTTP ${status}`;
    const detail = secret === '' ? message : message.replaceAll(secret, '…');
    const code = /no space left/i.test(message)
      ? 'storageFull'
      : (problems[status] ?? statusProblem(status, secret));
    throw new DriverError(code, detail.slice(0, MAX_STATUS_TEXT));
  }

  /**
   * Resolves with the response, whatever its status. A server may close an idle connection just as it is reused, so
   * a read is then sent again. A command is never sent again, and therefore gets a new connection.
   */
  async request(method: HttpMethod, path: string, request: HttpRequest = {}): Promise<HttpResponse> {
    const sentAt = performance.now();
    const tap = (result: HttpResponse | { error: string }) =>
      this.#options.onTraffic?.({
        request: { ...request, method, path },
        ms: performance.now() - sentAt,
        ...result,
      });
    try {
      const reuse =
        request.keepAlive ?? ((method === 'GET' || method === 'HEAD') && request.maySend === undefined);
      const response = await receiving(request.file && this.#options.reception, () =>
        this.#exchange(method, this.url(path), request, reuse),
      );
      tap(response);
      return response;
    } catch (error) {
      tap({ error: networkError(error).code });
      throw networkError(error);
    }
  }

  /**
   * Opens a file on a connection of its own, and reads only as fast as the caller does. The time limit applies to each
   * wait for data. 404 is `fileMissing`. Nothing goes to `onTraffic`.
   */
  async download(
    path: string,
    { headers, signal, problems }: Pick<HttpRequest, 'headers' | 'signal'> & { problems?: StatusProblems },
  ): Promise<Omit<Download, 'fileName'>> {
    const { signal: lifetime, loopbackOnly, timeoutMs = DEFAULT_TIMEOUT_MS } = this.#options;
    if (lifetime.aborted || signal?.aborted) throw new DriverError('unreachable');
    const url = this.url(path);
    const outgoing = this.#transport.get({
      ...guardedHost(url.hostname, loopbackOnly),
      port: url.port,
      path: url.pathname + url.search,
      headers: { ...this.#headers, ...headers },
      agent: false,
    });
    let failure: DriverError | undefined;
    const close = (code: PrinterProblemCode) => {
      failure ??= new DriverError(code);
      signal?.removeEventListener('abort', abort);
      this.#pending.delete(abort);
      outgoing.destroy();
    };
    const abort = () => close('unreachable');
    this.#pending.add(abort);
    signal?.addEventListener('abort', abort);
    // Errors surface in whatever is awaited next.
    outgoing.on('error', () => undefined);
    async function inTime<T>(step: Promise<T>): Promise<T> {
      const timer = setTimeout(close, timeoutMs, 'timeout');
      try {
        return await step;
      } catch (error) {
        failure ??= networkError(error);
        abort();
        throw failure;
      } finally {
        clearTimeout(timer);
      }
    }

    const [incoming] = (await inTime(once(outgoing, 'response'))) as [IncomingMessage];
    const chunks = incoming[Symbol.asyncIterator]() as AsyncIterator<Buffer, undefined>;
    const next = async () => (await inTime(chunks.next())).value;
    if (incoming.statusCode !== 200) {
      const body = (await next()) ?? Buffer.alloc(0);
      abort();
      const response = { status: incoming.statusCode ?? 0, headers: incoming.headers, body };
      this.check(response, { 404: 'fileMissing', ...problems });
      throw new DriverError('badResponse');
    }
    async function* read() {
      for (let chunk = await next(); chunk; chunk = await next()) yield chunk;
      // Without a length, a connection that we have closed looks like the end of the file.
      if (failure) throw failure;
    }
    const stream = Readable.from(read(), { objectMode: false }).once('close', abort);
    return { sizeBytes: contentLength(incoming), stream };
  }

  #exchange(method: HttpMethod, url: URL, request: HttpRequest, reuse: boolean): Promise<HttpResponse> {
    const { signal, loopbackOnly, timeoutMs = DEFAULT_TIMEOUT_MS } = this.#options;
    const { file, onData, maySend, maxBytes = DEFAULT_MAX_BYTES, signal: own = file?.signal } = request;
    return new Promise((resolve, reject) => {
      if (signal.aborted || own?.aborted) throw new DriverError('unreachable');
      const outgoing = this.#transport.request({
        ...guardedHost(url.hostname, loopbackOnly),
        port: url.port,
        path: url.pathname + url.search,
        method,
        headers: { ...this.#headers, ...request.headers },
        agent: reuse ? this.#agent : false,
        ...(this.#options.acceptsAnyCertificate && { rejectUnauthorized: false }),
      });
      let size = 0;
      /** Returns false if the exchange had already ended. */
      const end = () => {
        clearTimeout(timer);
        own?.removeEventListener('abort', abort);
        return this.#pending.delete(abort);
      };
      const fail = (error: unknown) => {
        if (!end()) return;
        reject(networkError(error));
        outgoing.destroy();
      };
      const abort = () => fail(new DriverError('unreachable'));
      const limitMs = request.timeoutMs ?? timeoutMs * (file ? stallFactor(file) : 1);
      const timer = setTimeout(() => fail(new DriverError('timeout')), limitMs);
      this.#pending.add(abort);
      own?.addEventListener('abort', abort);

      outgoing.on('error', (error) => {
        if (!outgoing.reusedSocket || size > 0) fail(error);
        else if (end()) resolve(this.#exchange(method, url, request, false));
      });
      outgoing.on('response', (incoming) => {
        const chunks: Buffer[] = [];
        incoming.on('error', fail);
        incoming.on('data', (chunk: Buffer) => {
          size += chunk.length;
          if (size > maxBytes) fail(new DriverError('badResponse'));
          else if (onData && incoming.statusCode === 200) {
            timer.refresh();
            onData(chunk);
          } else chunks.push(chunk);
        });
        incoming.on('end', () => {
          end();
          resolve({
            status: incoming.statusCode ?? 0,
            headers: incoming.headers,
            body: Buffer.concat(chunks),
          });
          // A printer may refuse an upload before it has read all of it.
          if (file) outgoing.destroy();
        });
      });

      if (file) sendFile(outgoing, file, request, () => timer.refresh()).catch(fail);
      else if (maySend) whenOpen(outgoing, () => (maySend() ? sendBody(outgoing, request) : abort()));
      else sendBody(outgoing, request);
    });
  }
}

function whenOpen(outgoing: ClientRequest, listener: () => void): void {
  const event = outgoing.protocol === 'https:' ? 'secureConnect' : 'connect';
  outgoing.once('socket', (socket) => socket.once(event, listener));
}

function sendBody(outgoing: ClientRequest, { json, bytes }: HttpRequest): void {
  if (json === undefined) outgoing.end(bytes);
  else outgoing.setHeader('Content-Type', 'application/json').end(JSON.stringify(json));
}

async function sendFile(
  outgoing: ClientRequest,
  file: Upload,
  { form, fileField = 'file' }: HttpRequest,
  onChunk: () => void,
) {
  const { type, head, tail } = form ? multipart(fileField, file.name, form) : RAW_BODY;
  if (!outgoing.hasHeader('Content-Type')) outgoing.setHeader('Content-Type', type);
  outgoing.setHeader('Content-Length', Buffer.byteLength(head + tail) + file.sizeBytes);
  async function* withProgress(source: AsyncIterable<Uint8Array>) {
    let sent = 0;
    yield head;
    for await (const chunk of source) {
      sent += chunk.length;
      if (sent > file.sizeBytes) break;
      yield chunk;
      onChunk();
      file.onProgress(sent);
    }
    if (sent !== file.sizeBytes) throw new DriverError('fileMissing');
    yield tail;
  }
  await pipeline(await file.open(), withProgress, outgoing);
}

const RAW_BODY = { type: 'application/octet-stream', head: '', tail: '' };

/** Built by hand because `FormData` can neither take a stream nor tell its length. */
function multipart(fileField: string, fileName: string, form: Fields): typeof RAW_BODY {
  const boundary = randomUUID();
  const part = (name: string) => `--${boundary}\r\nContent-Disposition: form-data; name="${name}"`;
  const fields = Object.entries(form).map(([name, value]) => `${part(name)}\r\n\r\n${value}\r\n`);
  return {
    type: `multipart/form-data; boundary=${boundary}`,
    head: `${fields.join('')}${part(fileField)}; filename="${fileName}"\r\nContent-Type: ${RAW_BODY.type}\r\n\r\n`,
    tail: `\r\n--${boundary}--\r\n`,
  };
}

/** The error bodies of the printers' HTTP APIs. */
const ErrorMessage = z.union([
  z.object({ error: z.string() }).transform((body) => body.error),
  z.object({ error: z.object({ message: z.string() }) }).transform((body) => body.error.message),
  z.object({ message: z.string().min(1) }).transform((body) => body.message),
  z.object({ title: z.string() }).transform((body) => body.title),
]);

/** No 5xx status counts as `refused`: the server, or one behind a proxy, may have carried out the command. */
function statusProblem(status: number, secret: string): PrinterProblemCode {
  if (status >= 300 && status < 400) return 'redirected';
  if (status === 401 || status === 403) return secret === '' ? 'keyMissing' : 'wrongKey';
  if (status === 409) return 'busy';
  if (status === 413 || status === 507) return 'storageFull';
  if (status === 415) return 'unsupportedFile';
  if (status >= 502 && status <= 504) return 'unreachable';
  return status === 404 || status >= 500 ? 'badResponse' : 'refused';
}

export const contentLength = ({ headers }: Pick<HttpResponse, 'headers'>): number | null =>
  /^\d{1,15}$/.test(headers['content-length'] ?? '') ? Number(headers['content-length']) : null;

/** Encodes each part of a file's path. The buffer replaces lone surrogates, which `encodeURIComponent` refuses. */
export const encodePath = (path: string): string =>
  Buffer.from(path).toString().split('/').map(encodeURIComponent).join('/');

/** Throws `badResponse` unless `body` is JSON that matches `schema`. */
export function parseJson<T>(body: Buffer | string, schema: z.ZodType<T>): T {
  const result = schema.safeParse(readJson(body));
  if (!result.success) throw new DriverError('badResponse', '', { cause: result.error });
  return result.data;
}

/** Reads a resource that a printer need not have. Returns null unless it arrived and matches `schema`. */
export function optionalJson<T>(response: HttpResponse, schema: z.ZodType<T>): T | null {
  return response.status === 200 ? (schema.safeParse(readJson(response.body)).data ?? null) : null;
}

/** Sends one HTTP request. Errors distinguish "not sent" from "possibly received", which matters for writes. */
import { type Agent, type ClientRequest, type IncomingMessage, request } from 'node:http';
import { Readable } from 'node:stream';
import { formatAddress } from '#shared/contract/address.ts';
import { errorMessage } from '#shared/contract/error-message.ts';
import { HOUR_MS, MINUTE_MS } from '#shared/lib/time.ts';
import type { Address } from '../cluster/transport/types.ts';
import { CliError } from './errors.ts';

/** A request body that is too large to hold in memory. It can be sent only once. */
export type Upload = Readonly<{ sizeBytes: number; chunks: AsyncIterable<Uint8Array> }>;

export type HttpRequest = Readonly<{
  method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** Percent-encoded, including the query string. */
  path: string;
  /** Sent as JSON. */
  body?: object;
  /** Sent as raw bytes instead of `body`. */
  file?: Uint8Array;
  /** Streamed instead of `body`. */
  upload?: Upload;
  /** Receives the body of a 200 response in chunks, which leaves its `text` empty. */
  download?: (chunk: Uint8Array) => Promise<void>;
  /** The workstation may take minutes to respond. */
  slow?: boolean;
  /** The `Idempotency-Key`. */
  key?: string;
  /** Carries or returns a credential, so it must not go to an unverified server. */
  confidential?: boolean;
  /** The bearer token. */
  token?: string;
  /** Supplies the connection. By default, each request has its own. */
  agent?: Agent;
}>;

export type HttpResponse = Readonly<{
  status: number;
  text: string;
  /** The server has proven that it knows the owner's token, or has accepted the user's. */
  isAuthenticated?: boolean;
}>;

/**
 * Sends a request. Rejects with NotSentError, ResponseLostError or InvalidResponseError, or with the CliError of an
 * `upload` or `download`.
 */
export type Transport = (call: HttpRequest, signal: AbortSignal) => Promise<HttpResponse>;

/** The request never reached a server. */
export class NotSentError extends Error {
  override readonly name = 'NotSentError';
}

/** The server may have received the request, but no complete response arrived. */
export class ResponseLostError extends Error {
  override readonly name = 'ResponseLostError';
}

/** The response is not valid HTTP, or is too large. */
export class InvalidResponseError extends Error {
  override readonly name = 'InvalidResponseError';
}

export type Limits = Readonly<{
  /** Longest wait between bytes. A workstation responds within 7 s. */
  idleTimeoutMs: number;
  /** Longest wait for the complete response. */
  totalTimeoutMs: number;
  /** Response size limit. A list of 100,000 jobs is about 25 MB. */
  bytes: number;
}>;

const LIMITS: Limits = { idleTimeoutMs: 10_000, totalTimeoutMs: 60_000, bytes: 256 * 1024 * 1024 };
/** The workstation may copy a library file to or from another one before it responds. */
const TRANSFER_LIMITS: Limits = { ...LIMITS, idleTimeoutMs: 10 * MINUTE_MS, totalTimeoutMs: 6 * HOUR_MS };

export function createTransport(address: Address, requestLimits: Limits = LIMITS): Transport {
  const target = formatAddress(address);
  return (call, signal) =>
    new Promise((resolve, reject) => {
      const limits = call.upload || call.download || call.slow ? TRANSFER_LIMITS : requestLimits;
      let isConnected = false;
      let outgoing: ClientRequest | undefined;
      const fail = (cause: unknown) => {
        clearTimeout(timer);
        reject(classifyError(target, isConnected, cause));
        outgoing?.destroy();
      };
      const timeOut = (awaited: string, ms: number) => fail(new Error(`no ${awaited} within ${ms / 1000} s`));
      const timer = setTimeout(
        () => timeOut('complete response', limits.totalTimeoutMs),
        limits.totalTimeoutMs,
      );
      try {
        outgoing = send(address, call, signal);
      } catch (cause) {
        // The host name is not valid in a header.
        fail(cause);
        return;
      }
      outgoing.once('socket', (socket) => {
        isConnected = !socket.pending;
        socket.once('connect', () => (isConnected = true));
      });
      outgoing.setTimeout(limits.idleTimeoutMs, () => timeOut('response', limits.idleTimeoutMs));
      outgoing.on('error', fail);
      // Covers upgrades and empty responses.
      const onClose = () => fail(new Error('the connection was closed'));
      outgoing.once('close', onClose);
      outgoing.once('response', (response) => {
        // The connection can close while a download is still being written.
        outgoing.off('close', onClose);
        readBody(response, limits.bytes, response.statusCode === 200 ? call.download : undefined).then(
          (text) => {
            clearTimeout(timer);
            resolve({ status: response.statusCode ?? 0, text });
            // Stops an upload that was refused before its end.
            if (call.agent === undefined) outgoing.destroy();
          },
          fail,
        );
      });
    });
}

function send(
  { host, port }: Address,
  { method, path, body, file, upload, key, token, agent }: HttpRequest,
  signal: AbortSignal,
): ClientRequest {
  const payload = file ?? (body === undefined ? undefined : JSON.stringify(body));
  const length = payload === undefined ? upload?.sizeBytes : Buffer.byteLength(payload);
  const type = (file ?? upload) === undefined ? 'application/json' : 'application/octet-stream';
  const headers = {
    accept: 'application/json',
    ...(length === undefined ? {} : { 'content-type': type, 'content-length': length }),
    ...(key === undefined ? {} : { 'idempotency-key': key }),
    ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
  };
  // No keep-alive: the server could close an idle connection just as it is reused.
  const outgoing = request({ host, port, method, path, headers, agent: agent ?? false, signal });
  if (upload === undefined) return outgoing.end(payload);
  const source = Readable.from(upload.chunks, { objectMode: false });
  source.on('error', (cause) => outgoing.destroy(cause)).pipe(outgoing);
  outgoing.once('close', () => source.destroy());
  return outgoing;
}

/** Rejects if the body is truncated, or with InvalidResponseError if it exceeds `limit` bytes. */
async function readBody(
  response: IncomingMessage,
  limit: number,
  download: HttpRequest['download'],
): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    if (download !== undefined) {
      await download(chunk);
      continue;
    }
    bytes += chunk.length;
    if (bytes > limit) throw new InvalidResponseError(`the response exceeds ${limit} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}

function classifyError(target: string, isConnected: boolean, cause: unknown): Error {
  if (cause instanceof InvalidResponseError || cause instanceof CliError) return cause;
  const code = cause instanceof Error && 'code' in cause ? String(cause.code) : '';
  // HPE_ codes come from Node's HTTP parser.
  if (code.startsWith('HPE_')) return new InvalidResponseError('the response is not HTTP', { cause });
  if (!isConnected) return new NotSentError(`Cannot connect to a workstation at ${target}`, { cause });
  const detail = code === 'ECONNRESET' ? 'the connection was closed' : errorMessage(cause);
  return new ResponseLostError(`the workstation at ${target} did not respond (${detail})`, { cause });
}

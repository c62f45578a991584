/** Response helpers that release memory when a client disconnects or stops reading. */
import type { ServerResponse } from 'node:http';
import { finished, PassThrough, Readable } from 'node:stream';
import type { FastifyReply } from 'fastify';

/** A response that makes no progress for this long is aborted. */
export const STALL_TIMEOUT_MS = 60_000;

/**
 * Calls `callback` once the response is sent or its connection closes; immediately if that has already
 * happened.
 */
export function onResponseClosed(response: ServerResponse, callback: () => void): void {
  if (response.destroyed) callback();
  else response.once('close', callback);
}

/** Calls `callback` whenever the client has read nothing for `ms`. */
export function onResponseStalled(response: ServerResponse, ms: number, callback: () => void): void {
  const timer = setTimeout(() => (response.writableLength > 0 ? callback() : timer.refresh()), ms);
  response.on('drain', () => timer.refresh());
  onResponseClosed(response, () => clearTimeout(timer));
}

export function abortWhenStalled(response: ServerResponse, ms: number = STALL_TIMEOUT_MS): void {
  onResponseStalled(response, ms, () => response.destroy());
}

/**
 * Creates a body stream that is destroyed with the response. For HEAD, Fastify would otherwise generate the
 * whole body after responding.
 */
export function streamBody(response: ServerResponse, chunks: AsyncIterable<string | Uint8Array>): Readable {
  const body = Readable.from(chunks, { objectMode: false });
  onResponseClosed(response, () => body.destroy());
  return body;
}

/** How long the rest of a refused body is read and dropped. */
const LINGER_MS = 30_000;

/**
 * Sends a response at once, but ends it only once the request has arrived. A connection that is closed on a client which
 * is still sending is reset, and the client never sees the response (RFC 9112 §9.6).
 */
export function sendAndLinger(reply: FastifyReply, body: string): FastifyReply {
  const { raw: request } = reply.request;
  if (request.complete || request.method === 'GET' || request.method === 'HEAD') return reply.send(body);
  const response = new PassThrough();
  response.write(body);
  finished(request.resume(), { signal: AbortSignal.timeout(LINGER_MS) }, () => response.end());
  return reply.header('content-length', Buffer.byteLength(body)).send(response);
}

/** Sends JSON that is already serialised. */
export function sendJson(reply: FastifyReply, json: string | Buffer | Readable): FastifyReply {
  return reply.type('application/json; charset=utf-8').send(json);
}

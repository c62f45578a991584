/** Response helpers that release memory when a client disconnects or stops reading. */
import type { ServerResponse } from 'node:http';
import { Readable } from 'node:stream';
import type { FastifyReply } from 'fastify';

/** A response that makes no progress for this long is aborted. */
export const UNREAD_MS = 60_000;

/**
 * Calls `callback` once the response is sent or its connection closes; immediately if that has already
 * happened.
 */
export function whenOver(response: ServerResponse, then: () => void): void {
  if (response.destroyed) then();
  else response.once('close', then);
}

/** Calls `callback` whenever the client has read nothing for `ms`. */
export function whenUnread(response: ServerResponse, ms: number, then: () => void): void {
  const timer = setTimeout(() => (response.writableLength > 0 ? then() : timer.refresh()), ms);
  response.on('drain', () => timer.refresh());
  whenOver(response, () => clearTimeout(timer));
}

export function breakOffUnread(response: ServerResponse, ms: number = UNREAD_MS): void {
  whenUnread(response, ms, () => response.destroy());
}

/**
 * Creates a body stream that is destroyed with the response. For HEAD, Fastify would otherwise generate the
 * whole body after responding.
 */
export function bodyOf(response: ServerResponse, pieces: AsyncIterable<string>): Readable {
  const body = Readable.from(pieces, { objectMode: false });
  whenOver(response, () => body.destroy());
  return body;
}

/** Sends JSON that is already serialised. */
export function sendJson(reply: FastifyReply, json: string | Buffer | Readable): FastifyReply {
  return reply.type('application/json; charset=utf-8').send(json);
}

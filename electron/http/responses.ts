/** Answers that hold memory until they are sent: none is kept for a caller that has gone, or reads no more. */
import type { ServerResponse } from 'node:http';
import { Readable } from 'node:stream';
import type { FastifyReply } from 'fastify';

/** An answer of which the connection takes nothing more for so long is broken off. */
export const UNREAD_MS = 60_000;

/** Calls `then` once `response` is sent or its connection is gone; at once where that is so. */
export function whenOver(response: ServerResponse, then: () => void): void {
  if (response.destroyed) then();
  else response.once('close', then);
}

/** Calls `then` each time that `response` has waited for `ms` without being read on. */
export function whenUnread(response: ServerResponse, ms: number, then: () => void): void {
  const timer = setTimeout(() => (response.writableLength > 0 ? then() : timer.refresh()), ms);
  response.on('drain', () => timer.refresh());
  whenOver(response, () => clearTimeout(timer));
}

/** Closes its connection then. */
export function breakOffUnread(response: ServerResponse, ms: number = UNREAD_MS): void {
  whenUnread(response, ms, () => response.destroy());
}

/** The body of `response`, made only as long as that lasts: for HEAD Fastify answers at once, and would then have all of it made. */
export function bodyOf(response: ServerResponse, pieces: AsyncIterable<string>): Readable {
  const body = Readable.from(pieces, { objectMode: false });
  whenOver(response, () => body.destroy());
  return body;
}

/** Sends JSON that is already serialised. */
export function sendJson(reply: FastifyReply, json: string | Buffer | Readable): FastifyReply {
  return reply.type('application/json; charset=utf-8').send(json);
}

/**
 * Requests that come over one connection before the earlier ones are answered (RFC 9112 §9.3.2). Node would begin all of them,
 * however many, and tells none but the first that the connection is gone: what they hold would be held for good.
 */
import type { Socket } from 'node:net';
import type { FastifyInstance } from 'fastify';

/** Behind the one that is being answered. Even a refusal would have to wait, so one more ends the connection. */
export const MAX_PIPELINED = 64;

/** Has each request begin when the one before it is answered. To be the first hook of `app`. */
export function answerInOrder(app: FastifyInstance): void {
  const waiting = new WeakMap<Socket, number>();
  const count = (socket: Socket, more: number) => {
    const now = (waiting.get(socket) ?? 0) + more;
    waiting.set(socket, now);
    return now;
  };
  app.addHook('onRequest', ({ raw: { socket } }, { raw: response }, begin) => {
    // Node gives the connection to one response at a time.
    if (response.socket !== null) begin();
    else if (count(socket, 1) > MAX_PIPELINED) socket.destroy();
    else
      response.once('socket', () => {
        count(socket, -1);
        if (!socket.destroyed) begin();
      });
  });
}

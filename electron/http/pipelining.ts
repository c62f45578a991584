/**
 * Requests that come over one connection before the earlier ones are answered (RFC 9112 §9.3.2). Node would begin all of them,
 * however many, and tells none but the first that the connection is gone: what they hold would be held for good.
 */
import type { RequestListener, Server } from 'node:http';
import type { Socket } from 'node:net';

/** Behind the one that is being answered. Even a refusal would have to wait, so one more ends the connection. */
export const MAX_PIPELINED = 64;

/** Puts itself before those who listen to `server` by now: each request begins when the one before it is answered. */
export function answerInOrder(server: Server): void {
  const waiting = new WeakMap<Socket, number>();
  const count = (socket: Socket, more: number) => {
    const now = (waiting.get(socket) ?? 0) + more;
    waiting.set(socket, now);
    return now;
  };
  const inTurn =
    (serve: readonly RequestListener[]): RequestListener =>
    (request, response) => {
      const { socket } = request;
      const begin = () => {
        if (socket.writable) for (const listener of serve) listener(request, response);
      };
      // Node gives the connection to one response at a time.
      if (response.socket !== null) begin();
      else if (count(socket, 1) > MAX_PIPELINED) socket.destroy();
      else
        response.once('socket', () => {
          count(socket, -1);
          begin();
        });
    };
  for (const event of ['request', 'checkExpectation']) {
    const serve = server.listeners(event) as RequestListener[];
    server.removeAllListeners(event).on(event, inTurn(serve));
  }
}

/**
 * While the process is stalled, the kernel keeps accepting connections, which peers then give up on.
 * Answering those handshakes afterwards would delay live connections by up to 10 ms each.
 */
import type { Socket } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';

/** Event loop turns to wait: the rest of the accepting turn, one to read the data and one to read the EOF. */
const TURNS = 3;

/**
 * Whether the peer has already closed a newly accepted connection. Does not wait for more data and never
 * rejects. If the result is false, the socket is left paused with all its data unread.
 */
export async function isAbandoned(socket: Socket): Promise<boolean> {
  const chunks: Buffer[] = [];
  const collect = (chunk: Buffer) => chunks.push(chunk);
  // An error destroys the socket, which is checked below.
  socket.on('data', collect).on('error', () => undefined);
  for (let n = 0; n < TURNS; n++) await turn();
  if (socket.readableEnded || socket.destroyed) return true;
  socket.off('data', collect).pause().unshift(Buffer.concat(chunks));
  return false;
}

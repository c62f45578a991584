/**
 * While a workstation stands still, its system goes on taking connections, and those who dialled give up one after the other. To
 * answer their handshakes afterwards would hold up those of the living, by up to 10 ms each.
 */
import type { Socket } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';

/** Of the event loop: the rest of the one that accepted it, one that reads what was sent, and one that reads the end behind that. */
const TURNS = 3;

/**
 * Whether the other side of a connection that was just accepted has hung up already. Waits for nothing that has yet to come, and
 * never rejects. Where it has not, the socket is paused and still has all that was sent.
 */
export async function isAbandoned(socket: Socket): Promise<boolean> {
  const sent: Buffer[] = [];
  const keep = (chunk: Buffer) => sent.push(chunk);
  // An error destroys it.
  socket.on('data', keep).on('error', () => undefined);
  for (let n = 0; n < TURNS; n++) await turn();
  if (socket.readableEnded || socket.destroyed) return true;
  socket.off('data', keep).pause().unshift(Buffer.concat(sent));
  return false;
}

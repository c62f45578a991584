/** Sends a maker's discovery query to one printer, for what only its answer tells. */
import { createSocket } from 'node:dgram';
import { lookup } from 'node:dns/promises';
import { on } from 'node:events';
import { guardedHost } from './address.ts';
import type { ConnectOptions } from './driver.ts';
import { withTimeLimit } from './time-limit.ts';

const REPEAT_MS = 300;

type Question<T> = Readonly<{
  hostname: string;
  port: number;
  query: string;
  /** Gets unchecked bytes. */
  read: (bytes: Buffer) => T | null | undefined;
  waitMs: number;
}>;

/** Resolves with null if no answer comes in time, as behind a router that passes only TCP. Never rejects. */
export async function askByUdp<T>(
  { hostname, port, query, read, waitMs }: Question<T>,
  { loopbackOnly, signal }: Pick<ConnectOptions, 'loopbackOnly' | 'signal'>,
): Promise<T | null> {
  const socket = createSocket('udp4').on('error', () => undefined);
  let timer: NodeJS.Timeout | undefined;
  try {
    const { host } = guardedHost((await lookup(hostname, 4)).address, loopbackOnly);
    const limit = withTimeLimit(signal, waitMs);
    const answers = on(socket, 'message', { signal: limit }) as AsyncIterable<[Buffer, { address: string }]>;
    const ask = () => socket.send(query, port, host, () => undefined);
    ask();
    timer = setInterval(ask, REPEAT_MS);
    for await (const [bytes, { address }] of answers) {
      const answer = address === host ? read(bytes) : null;
      if (answer) return answer;
    }
  } catch {
    // No answer came in time, or the address is not one to ask.
  } finally {
    clearInterval(timer);
    socket.close();
  }
  return null;
}

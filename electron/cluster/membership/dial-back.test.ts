import { createServer, Socket } from 'node:net';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Address } from '../transport/types.ts';
import { isReachable } from './dial-back.ts';

const OWN_PORT = 7100;

async function startServer(): Promise<Address> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  const bound = server.address();
  if (bound === null || typeof bound === 'string') throw new Error('not listening');
  return { host: '127.0.0.1', port: bound.port };
}

describe('isReachable', () => {
  it('returns true if any address accepts a connection', async () => {
    const open = await startServer();
    expect(await isReachable([{ host: '127.0.0.1', port: 1 }, open], OWN_PORT)).toBe(true);
  });

  it('ignores an address that leads back to this node', async () => {
    const own = await startServer();
    expect(await isReachable([own], own.port)).toBe(false);
  });

  it('returns false if no address answers or the list is empty', async () => {
    expect(await isReachable([{ host: '127.0.0.1', port: 1 }], OWN_PORT)).toBe(false);
    expect(await isReachable([], OWN_PORT)).toBe(false);
  });

  it('times out if packets are dropped', async () => {
    const open = await startServer();
    const connect = vi.spyOn(Socket.prototype, 'connect').mockReturnThis();
    onTestFinished(() => connect.mockRestore());
    expect(await isReachable([open], OWN_PORT, 50)).toBe(false);
  });
});

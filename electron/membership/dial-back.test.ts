import { createServer } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Address } from '../links/types.ts';
import { reaches } from './dial-back.ts';

const OWN_PORT = 7100;

async function listening(): Promise<Address> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  const bound = server.address();
  if (bound === null || typeof bound === 'string') throw new Error('not listening');
  return { host: '127.0.0.1', port: bound.port };
}

describe("isReachable", () => {
  it("returns true if any address accepts a connection", async () => {
    const open = await listening();
    expect(await reaches([{ host: '127.0.0.1', port: 1 }, open], OWN_PORT)).toBe(true);
  });

  it("ignores an address that leads back to this node", async () => {
    const own = await listening();
    expect(await reaches([own], own.port)).toBe(false);
  });

  it("returns false if no address answers or the list is empty", async () => {
    expect(await reaches([{ host: '127.0.0.1', port: 1 }], OWN_PORT)).toBe(false);
    expect(await reaches([], OWN_PORT)).toBe(false);
  });

  it("times out if packets are dropped", async () => {
    // A documentation network (RFC 5737), which is either silent or unroutable.
    expect(await reaches([{ host: '192.0.2.1', port: 7100 }], OWN_PORT, 50)).toBe(false);
  });
});

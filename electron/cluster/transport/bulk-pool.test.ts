import { describe, expect, it } from 'vitest';
import { BulkPool } from './bulk-pool.ts';
import type { Connection } from './connection.ts';

const addresses = [7100, 7101].map((port) => ({ host: '10.0.0.2', port }));

/** Creates a pool that records each dial as `peer:port`. */
function createPool() {
  const dialled: string[] = [];
  const bulk = new BulkPool(
    () => [{ id: 'b', addresses }],
    (peer, { port }) => dialled.push(`${peer}:${port}`),
  );
  return { bulk, dialled };
}

function fakeConnection() {
  const state = { ticks: 0, closed: false };
  const stub = { tick: () => (state.ticks += 1), close: () => (state.closed = true) };
  return { state, connection: stub as unknown as Connection };
}

function advance(bulk: BulkPool, count: number): void {
  for (let n = 0; n < count; n++) bulk.tick();
}

describe('BulkPool', () => {
  it('dials on first use and returns the connection once it is open', () => {
    const { bulk, dialled } = createPool();
    expect(bulk.acquire('b')).toBeNull();
    expect(bulk.acquire('b')).toBeNull();
    expect(dialled).toEqual(['b:7100']);
    const fake = fakeConnection();
    bulk.opened('b', 'dialled', fake.connection);
    expect(bulk.acquire('b')).toBe(fake.connection);
  });

  it('retries every ten seconds, rotating through the addresses', () => {
    const { bulk, dialled } = createPool();
    for (let second = 0; second < 25; second++) {
      bulk.acquire('b');
      bulk.tick();
    }
    expect(dialled).toEqual(['b:7100', 'b:7101', 'b:7100']);
  });

  it('redials after the connection closes', () => {
    const { bulk, dialled } = createPool();
    bulk.acquire('b');
    const fake = fakeConnection();
    bulk.opened('b', 'dialled', fake.connection);
    bulk.closed('b', fake.connection);
    expect(bulk.acquire('b')).toBeNull();
    advance(bulk, 10);
    bulk.acquire('b');
    expect(dialled).toHaveLength(2);
  });

  it('closes a connection after ten idle seconds', () => {
    const { bulk } = createPool();
    bulk.acquire('b');
    const fake = fakeConnection();
    bulk.opened('b', 'dialled', fake.connection);
    advance(bulk, 8);
    bulk.acquire('b');
    advance(bulk, 10);
    expect(fake.state).toEqual({ ticks: 18, closed: false });
    advance(bulk, 1);
    expect(fake.state.closed).toBe(true);
    expect(bulk.forPeer('b')).toEqual([]);
  });

  it('closes a connection that opens when it is no longer needed', () => {
    const { bulk } = createPool();
    const fake = fakeConnection();
    bulk.opened('b', 'dialled', fake.connection);
    expect(fake.state.closed).toBe(true);
  });

  it('does not send on inbound connections and keeps only the latest', () => {
    const { bulk, dialled } = createPool();
    const first = fakeConnection();
    const second = fakeConnection();
    bulk.opened('b', 'accepted', first.connection);
    expect(bulk.acquire('b')).toBeNull();
    expect(dialled).toHaveLength(1);
    bulk.opened('b', 'accepted', second.connection);
    expect(first.state.closed).toBe(true);
    bulk.closed('b', first.connection);
    expect(bulk.forPeer('b')).toEqual([second.connection]);
  });

  it('does not dial a peer without a known address', () => {
    const dialled: string[] = [];
    const bulk = new BulkPool(
      () => [],
      (peer) => dialled.push(peer),
    );
    expect(bulk.acquire('b')).toBeNull();
    expect(dialled).toEqual([]);
  });
});

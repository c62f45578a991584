import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Dialer } from './dialer.ts';
import type { Address } from './types.ts';

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

const addressesAt = (...ports: number[]): Address[] => ports.map((port) => ({ host: '127.0.0.1', port }));

/** Creates a dialer for one peer that answers on port `answer`. Every attempt ends immediately. */
function setup(addresses: () => readonly Address[], answer: number | null = null) {
  const dialled: Readonly<{ port: number; at: number }>[] = [];
  const dialer = new Dialer({
    peers: () => [{ id: 'b', addresses: addresses() }],
    connected: () => false,
    dial: (id, address) => {
      dialled.push({ port: address.port, at: Date.now() });
      if (address.port === answer) dialer.prefer(id, address);
      queueMicrotask(() => dialer.ended(id));
    },
    minMs: 50,
    maxMs: 1_000,
    random: () => 0.5,
  });
  return { dialer, dialled, ports: () => dialled.map(({ port }) => port) };
}

describe('Dialer', () => {
  it('tries each address in turn and backs off only between rounds', async () => {
    const { dialer, dialled, ports } = setup(() => addressesAt(1, 2, 3));
    dialer.start();
    await vi.advanceTimersByTimeAsync(2_000);
    dialer.stop();
    expect(ports().slice(0, 7)).toEqual([1, 2, 3, 1, 2, 3, 1]);
    const gaps = dialled.slice(1).map((attempt, n) => attempt.at - dialled[n]!.at);
    expect(gaps.slice(0, 2)).toEqual([25, 25]);
    expect(gaps[5]).toBeGreaterThan(gaps[2]!);
  });

  it('starts with the address that last answered', async () => {
    const { dialer, ports } = setup(() => addressesAt(1, 2, 3), 2);
    dialer.start();
    await vi.advanceTimersByTimeAsync(1_000);
    dialer.stop();
    expect(ports().slice(0, 4)).toEqual([1, 2, 2, 2]);
  });

  it('does not dial a peer until it has an address', async () => {
    let known: Address[] = [];
    const { dialer, ports } = setup(() => known);
    dialer.start();
    await vi.advanceTimersByTimeAsync(1_000);
    expect(ports()).toEqual([]);
    known = addressesAt(9);
    dialer.tick();
    await vi.advanceTimersByTimeAsync(50);
    dialer.stop();
    expect(ports()).toContain(9);
  });
});

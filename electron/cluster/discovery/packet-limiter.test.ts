import { describe, expect, it } from 'vitest';
import { PacketLimiter } from './packet-limiter.ts';

const countAdmitted = (results: readonly string[]) => results.filter((it) => it === 'admitted').length;

describe('PacketLimiter', () => {
  it('admits 64 packets a second per source without affecting other sources', () => {
    const limiter = new PacketLimiter();
    const send = (source: string, count: number, now: number) =>
      countAdmitted(Array.from({ length: count }, () => limiter.admit(source, now)));
    expect(send('10.0.0.66', 100_000, 0)).toBe(64);
    expect(send('10.0.0.1', 5, 500)).toBe(5);
    expect(limiter.admit('10.0.0.66', 999)).toBe('too many from one source');
    expect(send('10.0.0.66', 100_000, 1_000)).toBe(64);
  });

  it('applies a global limit but still admits the first packet of a new source', () => {
    const limiter = new PacketLimiter();
    const flood = Array.from({ length: 100 * 50 }, (_, n) => limiter.admit(`10.0.0.${n % 100}`, 0));
    expect(countAdmitted(flood)).toBe(100 + 64);
    expect(flood.at(-1)).toBe('too many from all sources');
    expect(limiter.admit('10.0.1.1', 1)).toBe('admitted');
    expect(limiter.admit('10.0.1.1', 1)).toBe('too many from all sources');
    expect(limiter.admit('10.0.1.1', 100)).toBe('admitted');
  });

  it('charges large packets by their number of records', () => {
    const limiter = new PacketLimiter();
    expect(countAdmitted(Array.from({ length: 64 }, () => limiter.admit('10.0.0.66', 0, 192)))).toBe(3);
    const flood = Array.from({ length: 1_000 }, (_, n) =>
      limiter.admit(`10.1.${n >> 8}.${n & 255}`, 100, 192),
    );
    expect(countAdmitted(flood)).toBe(6 + 3);
  });

  it('stays bounded when every packet has a different source', () => {
    const limiter = new PacketLimiter();
    const flood = Array.from({ length: 50_000 }, (_, n) =>
      limiter.admit(`10.${n >> 16}.${(n >> 8) & 255}.${n & 255}`, 0),
    );
    expect(countAdmitted(flood)).toBe(128 + 64);
  });
});

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { PeerCache } from './peer-cache.ts';
import type { Announcement } from './types.ts';

const announcement = (node: string, overrides: Partial<Announcement> = {}): Announcement => ({
  clusterId: 'c-1',
  shop: 'Shop',
  node,
  name: node,
  port: 7_100,
  ...overrides,
});

function setup() {
  const drops: string[] = [];
  return { drops, sightings: new PeerCache((reason) => drops.push(reason)) };
}

describe('PeerCache', () => {
  it('keeps a peer until its TTL expires and renews it on each announcement', () => {
    const { sightings: cache } = setup();
    expect(cache.record(announcement('a'), '10.0.0.1', 120, 0)).toBe(true);
    expect(cache.record(announcement('a'), '10.0.0.1', 120, 60_000)).toBe(false);
    expect(cache.expire(179_999)).toBe(false);
    expect(cache.list()).toEqual([{ ...announcement('a'), hosts: ['10.0.0.1'] }]);
    expect(cache.expire(180_000)).toBe(true);
    expect(cache.list()).toEqual([]);
  });

  it('removes a peer on a goodbye, but only from its own address', () => {
    const { sightings: cache } = setup();
    cache.record(announcement('a'), '10.0.0.1', 120, 0);
    expect(cache.record(announcement('a'), '10.0.0.66', 0, 1)).toBe(false);
    expect(cache.list()).toHaveLength(1);
    expect(cache.record(announcement('a'), '10.0.0.1', 0, 2)).toBe(true);
    expect(cache.list()).toEqual([]);
  });

  it('lists addresses newest first and expires each separately', () => {
    const { sightings: cache } = setup();
    cache.record(announcement('a'), '10.0.0.1', 120, 0);
    expect(cache.record(announcement('a'), '10.0.0.2', 120, 60_000)).toBe(true);
    expect(cache.list()[0]?.hosts).toEqual(['10.0.0.2', '10.0.0.1']);
    cache.expire(120_000);
    expect(cache.list()[0]?.hosts).toEqual(['10.0.0.2']);
  });

  it('lets a peer update its announcement, but not from another address', () => {
    const { sightings: cache } = setup();
    cache.record(announcement('a'), '10.0.0.1', 120, 0);
    expect(cache.record(announcement('a', { shop: 'New' }), '10.0.0.1', 120, 1)).toBe(true);
    cache.record(announcement('a', { shop: 'Trap', port: 1 }), '10.0.0.66', 120, 2);
    expect(cache.list()[0]).toMatchObject({ shop: 'New', port: 7_100, hosts: ['10.0.0.66', '10.0.0.1'] });
  });

  it('caps the TTL at ten minutes', () => {
    const { sightings: cache } = setup();
    cache.record(announcement('a'), '10.0.0.1', 0xffff_ffff, 0);
    expect(cache.expire(600_000)).toBe(true);
  });
});

describe('PeerCache.fresh', () => {
  it('returns the peers on an interface with their remaining TTL', () => {
    const { sightings: cache } = setup();
    cache.record(announcement('a'), '10.0.0.1', 120, 0);
    cache.record(announcement('a'), '10.1.0.1', 120, 50_000);
    cache.record(announcement('b'), '10.0.0.2', 120, 30_000);
    cache.record(announcement('c'), '10.1.0.3', 120, 0);
    expect(cache.fresh((host) => host.startsWith('10.0.'), 60_500)).toEqual([
      { node: 'b', seconds: 89 },
      { node: 'a', seconds: 59 },
    ]);
    expect(cache.fresh(() => true, 200_000)).toEqual([]);
  });
});

describe('PeerCache under a flood', () => {
  it('stays bounded and evicts no existing peer', () => {
    const { drops, sightings: cache } = setup();
    cache.record(announcement('first'), '10.0.0.1', 120, 0);
    for (let n = 0; n < 2_000; n += 1) cache.record(announcement(`n${n}`), `10.0.1.${n % 200}`, 120, 0);
    expect(cache.list()).toHaveLength(256);
    expect(cache.list()[0]?.node).toBe('first');
    expect(drops.filter((reason) => reason === 'too many workstations')).toHaveLength(2_000 - 255);
  });

  it('limits peers per address and addresses per peer', () => {
    const { drops, sightings: cache } = setup();
    for (let n = 0; n < 100; n += 1) cache.record(announcement(`n${n}`), '10.0.0.66', 120, 0);
    expect(cache.list()).toHaveLength(64);
    for (let n = 0; n < 100; n += 1) cache.record(announcement('a'), `10.0.1.${n}`, 120, 0);
    expect(cache.list().find(({ node }) => node === 'a')?.hosts).toHaveLength(4);
    expect(new Set(drops)).toEqual(
      new Set(['too many workstations from one address', 'too many addresses of one workstation']),
    );
  });

  it('reports every change, in any order of events', async () => {
    const step = fc.record({
      node: fc.constantFrom('a', 'b', 'c'),
      host: fc.constantFrom('10.0.0.1', '10.0.0.2'),
      ttl: fc.constantFrom(0, 1, 5),
      shop: fc.constantFrom('S', 'T'),
      pause: fc.nat(3_000),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
        const { sightings: cache } = setup();
        let now = 0;
        let before = cache.list();
        const check = (changed: boolean) => {
          const after = cache.list();
          // Data from a second address is stored but only shows once the first is gone.
          if (!changed) expect(after).toEqual(before);
          before = after;
        };
        for (const { node, host, ttl, shop, pause } of steps) {
          now += pause;
          check(cache.expire(now));
          check(cache.record(announcement(node, { shop }), host, ttl, now));
        }
      }),
    );
  });
});

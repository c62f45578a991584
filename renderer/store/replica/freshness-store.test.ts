import { describe, expect, it } from 'vitest';
import { type Health, type Mode, NO_SHOP } from '#shared/contract/health.ts';
import { freshUntil } from './freshness-store.ts';

const NOW = 1_700_000_000_000;

function health(mode: Mode, staleMs: number): Health {
  return { ...NO_SHOP, mode, staleMs, shop: 'Shop' };
}

describe('freshUntil', () => {
  it.each(['healthy', 'degraded', 'standalone', 'starting'] as const)(
    'returns null while the shop is %s',
    (mode) => {
      expect(freshUntil(NOW - 5, { connection: 'connected', health: health(mode, 700) }, NOW)).toBeNull();
    },
  );

  it('returns the last sync time if there is no quorum', () => {
    const replica = { connection: 'connected', health: health('readOnly', 90_000) } as const;
    expect(freshUntil(null, replica, NOW)).toBe(NOW - 90_000);
  });

  it('returns null on divergence, because the workstation still receives changes', () => {
    const conflict = { ...health('readOnly', 0), conflict: true };
    expect(freshUntil(null, { connection: 'connected', health: conflict }, NOW)).toBeNull();
  });

  it('returns the time of the disconnect throughout reconnect attempts', () => {
    const lost = { connection: 'lost', health: health('healthy', 0) } as const;
    const first = freshUntil(null, lost, NOW);
    expect(first).toBe(NOW);
    expect(freshUntil(first, lost, NOW + 60_000)).toBe(NOW);
    expect(freshUntil(first, { ...lost, connection: 'outdated' }, NOW + 60_000)).toBe(NOW);
  });

  it('keeps the earlier time if the shop was read-only before the disconnect', () => {
    const before = freshUntil(null, { connection: 'connected', health: health('readOnly', 3_000) }, NOW);
    expect(freshUntil(before, { connection: 'lost', health: health('readOnly', 3_000) }, NOW + 9_000)).toBe(
      NOW - 3_000,
    );
  });

  it('returns null before the first connection', () => {
    expect(freshUntil(null, { connection: 'connecting', health: null }, NOW)).toBeNull();
  });
});

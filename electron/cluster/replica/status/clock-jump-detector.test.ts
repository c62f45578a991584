import { describe, expect, it } from 'vitest';
import { HOUR_MS } from '#shared/lib/time.ts';
import { ClockJumpDetector } from './clock-jump-detector.ts';
import { openShop } from '../testing/cluster.ts';

describe('ClockJumpDetector', () => {
  it('detects jumps in both directions but ignores drift', () => {
    const time = { wall: 1_700_000_000_000, monotonic: 0 };
    const detector = new ClockJumpDetector({ wall: () => time.wall, monotonic: () => time.monotonic });
    const after = (offset: number) => {
      time.monotonic += 500;
      time.wall += 500 + offset;
      return detector.hasJumped();
    };
    expect([0, HOUR_MS, 0, -HOUR_MS, 0].map(after)).toEqual([false, true, false, true, false]);
    expect(Array.from({ length: 1_000 }, () => after(5))).not.toContain(true);
  });
});

describe('a workstation that missed a peer status', () => {
  it('requests it without waiting for the periodic update', async () => {
    const shop = await openShop();
    const leader = await shop.ready();
    const [first = '', second = ''] = ['a', 'b', 'c'].filter((id) => id !== leader);
    await shop.stop(first);
    // Simulates a connection left open from the previous boot, so the peer does not notice the restart.
    let hasAsked = false;
    shop.intercept((from, to, message) => {
      if (message.type !== 'status') return 'pass';
      hasAsked ||= from === first && to === second && message.wantsReply === true;
      return from === second && !hasAsked ? 'lose' : 'pass';
    });
    await shop.start(first);
    await shop.until('it knows', () => shop.node(first).running.peers.has(second), 2_000);
  });
});

describe('a clock change in an idle shop', () => {
  it('updates the clock offsets on both sides within a second', async () => {
    const shop = await openShop();
    await shop.ready();
    await shop.run(2_000);
    const ahead = (of: string, at: string) => shop.node(at).running.peers.get(of)?.clockAheadMs;
    expect(ahead('b', 'a')).toBeCloseTo(0, -2);
    shop.clocksAhead.set('a', HOUR_MS);
    await shop.run(1_000);
    expect(ahead('a', 'b')).toBeCloseTo(HOUR_MS, -2);
    expect(ahead('b', 'a')).toBeCloseTo(-HOUR_MS, -2);
  });
});

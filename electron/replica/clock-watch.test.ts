import { describe, expect, it } from 'vitest';
import { ClockWatch } from './clock-watch.ts';
import { openShop } from './testing/shop.ts';

const HOUR = 3_600_000;

describe('a wall clock', () => {
  it('was set where it made a step, forth or back, and not where it drifts however far', () => {
    const time = { wall: 1_700_000_000_000, monotonic: 0 };
    const watch = new ClockWatch({ wall: () => time.wall, monotonic: () => time.monotonic });
    const after = (off: number) => {
      time.monotonic += 500;
      time.wall += 500 + off;
      return watch.wasSet();
    };
    expect([0, HOUR, 0, -HOUR, 0].map(after)).toEqual([false, true, false, true, false]);
    expect(Array.from({ length: 1_000 }, () => after(5))).not.toContain(true);
  });
});

describe('a workstation that missed how another one is', () => {
  it('asks, and need not wait until that is repeated', async () => {
    const shop = await openShop();
    const leader = await shop.ready();
    const [one = '', other = ''] = ['a', 'b', 'c'].filter((id) => id !== leader);
    await shop.stop(one);
    // As where a link of its last boot is still open: nobody notices that it came.
    let hasAsked = false;
    shop.meddle((from, to, message) => {
      if (message.type !== 'status') return 'pass';
      hasAsked ||= from === one && to === other && message.asks === true;
      return from === other && !hasAsked ? 'lose' : 'pass';
    });
    await shop.start(one);
    await shop.until('it knows', () => shop.node(one).running.peers.has(other), 2_000);
  });
});

describe('a workstation whose clock is set in a shop at rest', () => {
  it('and the others know within a second how their clocks stand to each other', async () => {
    const shop = await openShop();
    await shop.ready();
    await shop.run(2_000);
    const ahead = (of: string, at: string) => shop.node(at).running.peers.get(of)?.clockAheadMs;
    expect(ahead('b', 'a')).toBeCloseTo(0, -2);
    shop.clocksAhead.set('a', HOUR);
    await shop.run(1_000);
    expect(ahead('a', 'b')).toBeCloseTo(HOUR, -2);
    expect(ahead('b', 'a')).toBeCloseTo(-HOUR, -2);
  });
});

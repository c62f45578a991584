import { describe, expect, it } from 'vitest';
import { LagTracker } from './lag-tracker.ts';

function follower() {
  const own = { applied: 0, commit: 0, now: 0 };
  return {
    own,
    lag: new LagTracker({ applied: () => own.applied, commit: () => own.commit, now: () => own.now }),
  };
}

it('counts unapplied entries that are committed locally or were applied by the leader', () => {
  const { own, lag } = follower();
  Object.assign(own, { applied: 2, commit: 5 });
  lag.recordLeaderApplied(100);
  expect(lag.entries).toBe(3);
  own.now = 500;
  expect(lag.entries).toBe(98);
  Object.assign(own, { applied: 120, commit: 120 });
  expect(lag.entries).toBe(0);
});

it.each([
  { behindMs: 4_500, isFar: false },
  { behindMs: 5_000, isFar: true },
])('measures being far behind in time, not entries: $behindMs ms', ({ behindMs, isFar }) => {
  const { own, lag } = follower();
  for (own.now = 0; own.now < 20_000; own.now += 500) {
    own.applied = own.now - behindMs;
    lag.recordLeaderApplied(own.now);
    if (own.now >= 4_500) expect(lag.isFarBehind).toBe(isFar);
  }
});

it('stays far behind without new reports and resets on a leader change', () => {
  const { own, lag } = follower();
  lag.recordLeaderApplied(100);
  own.now = 60_000;
  expect(lag.isFarBehind).toBe(true);
  lag.leaderChanged();
  expect([lag.isFarBehind, lag.entries]).toEqual([false, 0]);
  lag.leaderChanged(40);
  own.now += 4_500;
  expect([lag.isFarBehind, lag.entries]).toEqual([true, 40]);
});

it('reports the time since it last kept up while far behind', () => {
  const { own, lag } = follower();
  for (own.now = 0; own.now <= 20_000; own.now += 500) {
    own.applied = Math.min(own.now, 8_000);
    lag.recordLeaderApplied(own.now);
    expect(lag.farBehindMs).toBe(own.now < 13_000 ? 0 : own.now - 8_000);
  }
  lag.leaderChanged();
  lag.recordLeaderApplied(20_000);
  own.now = 30_000;
  expect(lag.farBehindMs).toBe(22_000);
});

describe('a replica that is far behind', () => {
  /** The leader applies an entry each ms, and reports twice a second. */
  function hear({ own, lag }: ReturnType<typeof follower>, untilMs: number, keepsUp: boolean) {
    for (; own.now < untilMs; own.now += 500) {
      if (keepsUp) own.applied = own.now;
      lag.recordLeaderApplied(own.now + 1);
    }
    return [lag.isFarBehind, lag.isRejoining];
  }

  it('is only rejoining for five minutes after its start', () => {
    const replica = follower();
    expect(hear(replica, 299_000, false)).toEqual([true, true]);
    expect(hear(replica, 301_000, false)).toEqual([true, false]);
  });

  it('is rejoining again after a sleep, but not if it falls behind while it hears the leader', () => {
    const replica = follower();
    hear(replica, 10_000, true);
    replica.own.now = 3_600_000;
    expect(hear(replica, 3_620_000, false)).toEqual([true, true]);
    expect(hear(replica, 3_630_000, true)).toEqual([false, false]);
    replica.lag.leaderChanged();
    expect(hear(replica, 3_640_000, true)).toEqual([false, false]);
    expect(hear(replica, 3_660_000, false)).toEqual([true, false]);
  });
});

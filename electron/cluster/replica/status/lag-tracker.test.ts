import { expect, it } from 'vitest';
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

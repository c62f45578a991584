import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  caughtUpSince,
  initialStability,
  countFlaps,
  updateStability,
  requiredUptime,
  type Stability,
} from './stability.ts';
import { defaultRules } from './types.ts';

const S = 1_000;
const H = 3_600 * S;

/** A peer that is online at time 0 and then disconnects and reconnects once a minute. */
function flapping(times: number): Stability {
  let state = initialStability(true, 0);
  for (let i = 1; i <= 2 * times; i++) state = updateStability(state, i % 2 === 0, i * 30 * S);
  return state;
}

describe('updateStability', () => {
  it('records when a peer came online', () => {
    expect(updateStability(initialStability(false, 0), true, 5 * S)).toMatchObject({
      online: true,
      since: 5 * S,
    });
  });

  it('ignores a repeated state', () => {
    const state = updateStability(initialStability(false, 0), true, 5 * S);
    expect(updateStability(state, true, 9 * S)).toBe(state);
  });

  it('restarts the clock after even a brief disconnect', () => {
    const state = updateStability(updateStability(initialStability(true, 0), false, 50 * S), true, 51 * S);
    expect(state).toMatchObject({ online: true, since: 51 * S });
  });
});

describe('required uptime', () => {
  it('is 10 s, doubled for each recent disconnect, up to 10 min', () => {
    const seconds = [0, 1, 2, 3, 4, 5, 6, 7, 50].map((n) => requiredUptime(n, defaultRules) / S);
    expect(seconds).toEqual([10, 20, 40, 80, 160, 320, 600, 600, 600]);
  });

  it('grows for a flapping peer', () => {
    const state = flapping(3);
    expect(countFlaps(state, state.since)).toBe(3);
  });

  it('resets after an hour without a disconnect', () => {
    const state = flapping(3);
    expect(countFlaps(state, state.since + H)).toBe(0);
  });

  it('is not affected by shutting down overnight', () => {
    const state = updateStability(updateStability(initialStability(true, 0), false, 9 * H), true, 22 * H);
    expect(countFlaps(state, 22 * H)).toBe(0);
  });

  it('is tracked in bounded memory', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.boolean(), fc.nat(10 * S)), { maxLength: 200 }), (events) => {
        let now = 0;
        let state = initialStability(false, now);
        for (const [online, after] of events) {
          now += after;
          state = updateStability(state, online, now);
          expect(state.online).toBe(online);
          expect(state.since).toBeLessThanOrEqual(now);
          expect(state.losses.length).toBeLessThanOrEqual(16);
        }
      }),
    );
  });
});

describe('caughtUpSince', () => {
  it('keeps the time that the lag became small, and resets when it grows', () => {
    expect(caughtUpSince(null, 65, 1, 64)).toBeNull();
    expect(caughtUpSince(null, 64, 2, 64)).toBe(2);
    expect(caughtUpSince(2, 0, 3, 64)).toBe(2);
    expect(caughtUpSince(2, 65, 4, 64)).toBeNull();
  });
});

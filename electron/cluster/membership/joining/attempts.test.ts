import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import {
  type Attempts,
  FIRST_WAIT_MS,
  FREE_ATTEMPTS,
  MAX_WAIT_MS,
  NO_ATTEMPTS,
  recordSuccess,
  recordAttempt,
  retryDelay,
  type JoinMethod,
} from './attempts.ts';

const afterAttempts = (
  count: number,
  method: JoinMethod,
  source: (n: number) => string,
  from = NO_ATTEMPTS,
  now = 0,
): Attempts =>
  Array.from({ length: count }).reduce<Attempts>(
    (before, _, n) => recordAttempt(before, method, source(n), now),
    from,
  );

describe('join attempt backoff', () => {
  it('allows five attempts, then requires a one-minute wait', () => {
    expect(
      retryDelay(
        afterAttempts(FREE_ATTEMPTS - 1, 'digits', () => '10.0.0.1'),
        'digits',
        '10.0.0.1',
        0,
      ),
    ).toBe(0);
    const five = afterAttempts(FREE_ATTEMPTS, 'digits', () => '10.0.0.1');
    expect(retryDelay(five, 'digits', '10.0.0.1', 0)).toBe(FIRST_WAIT_MS);
    expect(retryDelay(five, 'digits', '10.0.0.1', FIRST_WAIT_MS - 1)).toBe(1);
    expect(retryDelay(five, 'digits', '10.0.0.1', FIRST_WAIT_MS)).toBe(0);
  });

  it('doubles the wait with each further attempt, up to an hour', () => {
    const waits = [];
    let attempts = afterAttempts(FREE_ATTEMPTS, 'digits', () => 'a');
    for (let now = 0, n = 0; n < 9; n++) {
      const wait = retryDelay(attempts, 'digits', 'a', now);
      waits.push(wait / FIRST_WAIT_MS);
      attempts = recordAttempt(attempts, 'digits', 'a', (now += wait));
    }
    expect(waits).toEqual([1, 2, 4, 8, 16, 32, 60, 60, 60]);
  });

  it('counts digit attempts across all sources', () => {
    const five = afterAttempts(FREE_ATTEMPTS, 'digits', (n) => `10.0.0.${n}`);
    expect(retryDelay(five, 'digits', '10.0.0.99', 0)).toBe(FIRST_WAIT_MS);
  });

  it('counts secret attempts per source', () => {
    const flood = afterAttempts(100, 'secret', () => '10.0.0.1');
    expect(retryDelay(flood, 'secret', '10.0.0.1', 0)).toBe(MAX_WAIT_MS);
    expect(retryDelay(flood, 'secret', '::ffff:10.0.0.1', 0)).toBe(MAX_WAIT_MS);
    expect(retryDelay(flood, 'secret', '10.0.0.2', 0)).toBe(0);
    expect(retryDelay(flood, 'digits', '10.0.0.2', 0)).toBe(0);
  });

  it('resets after a success or two hours without failures', () => {
    const five = afterAttempts(FREE_ATTEMPTS, 'digits', () => 'a');
    expect(retryDelay(recordSuccess(five, 'digits', 'a'), 'digits', 'a', 0)).toBe(0);
    const later = 2 * MAX_WAIT_MS + 1;
    const once = recordAttempt(five, 'digits', 'a', later);
    expect(retryDelay(once, 'digits', 'a', later)).toBe(0);
  });

  it('does not reset other sources after a success with a secret', () => {
    const both = recordAttempt(
      afterAttempts(FREE_ATTEMPTS, 'secret', () => 'a'),
      'secret',
      'b',
      0,
    );
    expect(retryDelay(recordSuccess(both, 'secret', 'b'), 'secret', 'a', 0)).toBe(FIRST_WAIT_MS);
  });

  it('allows only a few dozen digit attempts a day, for any schedule and sources', async () => {
    const schedule = fc.array(
      fc.record({ pause: fc.integer({ min: 0, max: 600_000 }), source: fc.integer({ min: 0, max: 50 }) }),
      { minLength: 1_000, maxLength: 2_000 },
    );
    await fc.assert(
      fc.property(schedule, (steps) => {
        let attempts = NO_ATTEMPTS;
        let allowed = 0;
        let now = 0;
        for (const { pause, source } of steps) {
          now += pause;
          if (now > 24 * 3_600_000) break;
          if (retryDelay(attempts, 'digits', String(source), now) > 0) continue;
          attempts = recordAttempt(attempts, 'digits', String(source), now);
          allowed++;
        }
        expect(allowed).toBeLessThanOrEqual(FREE_ATTEMPTS + 6 + 24);
      }),
      { numRuns: fuzzRuns(20) },
    );
  });

  it('tracks a bounded number of sources', () => {
    expect(afterAttempts(3_000, 'secret', (n) => String(n)).sources.size).toBe(1_024);
  });
});

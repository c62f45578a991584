import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createAuthThrottle, MAX_FAILURES, WINDOW_MS } from './auth-throttle.ts';
import { rateLimitKey, normaliseAddress } from './addresses.ts';

describe('rateLimitKey', () => {
  it.each([
    ['192.168.1.5', '192.168.1.5'],
    ['::ffff:192.168.1.5', '192.168.1.5'],
    ['2001:db8:0:1:aaaa::1', '2001:db8:0:1::/64'],
    ['2001:0db8:0000:0001:ffff:1:2:3', '2001:db8:0:1::/64'],
    ['2001:db8::1', '2001:db8:0:0::/64'],
    ['fe80::1%eth0', 'fe80:0:0:0::/64'],
    ['::1', '0:0:0:0::/64'],
  ])('maps %s to %s', (address, network) => {
    expect(rateLimitKey(address)).toBe(network);
  });

  it('normalises different spellings of an address', () => {
    expect(normaliseAddress('::FFFF:10.0.0.1')).toBe('10.0.0.1');
    expect(normaliseAddress('FE80::1%eth0')).toBe('fe80::1');
  });
});

describe('AuthThrottle', () => {
  function setup() {
    let time = 0;
    return { attempts: createAuthThrottle(() => time), pass: (ms: number) => void (time += ms) };
  }
  const guessAll = (attempts: ReturnType<typeof createAuthThrottle>, address: string, count = MAX_FAILURES) =>
    Array.from({ length: count }, (_, n) => attempts.recordFailure(address, `guess ${n}`));

  it('blocks only the offending network, for a minute', () => {
    const { attempts, pass } = setup();
    const blocked = guessAll(attempts, '10.0.0.1');
    expect(blocked.indexOf(true)).toBe(MAX_FAILURES - 1);
    expect(attempts.retryAfterMs('::ffff:10.0.0.1')).toBe(WINDOW_MS);
    expect(attempts.retryAfterMs('10.0.0.2')).toBe(0);
    pass(WINDOW_MS - 1);
    expect(attempts.retryAfterMs('10.0.0.1')).toBe(1);
    pass(1);
    expect(attempts.retryAfterMs('10.0.0.1')).toBe(0);
    expect(guessAll(attempts, '10.0.0.1').at(-1)).toBe(true);
  });

  it('blocks for a full minute however slow the guesses were', () => {
    const { attempts, pass } = setup();
    guessAll(attempts, '10.0.0.1', MAX_FAILURES - 1);
    pass(WINDOW_MS - 1);
    attempts.recordFailure('10.0.0.1', 'one more');
    expect(attempts.retryAfterMs('10.0.0.1')).toBe(WINDOW_MS);
  });

  it('counts a repeated token once', () => {
    const { attempts } = setup();
    for (let n = 0; n < 1000; n += 1) expect(attempts.recordFailure('10.0.0.1', 'the same')).toBe(false);
    expect(attempts.retryAfterMs('10.0.0.1')).toBe(0);
  });

  it('counts all addresses in an IPv6 /64 together', () => {
    const { attempts } = setup();
    for (let n = 0; n < MAX_FAILURES; n += 1)
      attempts.recordFailure(`2001:db8::${n.toString(16)}:1`, `guess ${n}`);
    expect(attempts.retryAfterMs('2001:db8::beef')).toBe(WINDOW_MS);
  });

  it('bounds the guess rate for any timing', () => {
    const step = fc.record({
      wait: fc.integer({ min: 0, max: 30_000 }),
      guesses: fc.integer({ min: 1, max: 40 }),
    });
    fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
        const { attempts, pass } = setup();
        const checkedAt: number[] = [];
        let time = 0;
        for (const { wait, guesses } of steps) {
          pass(wait);
          time += wait;
          for (let n = 0; n < guesses; n += 1) {
            if (attempts.retryAfterMs('10.0.0.1') > 0) break;
            attempts.recordFailure('10.0.0.1', `${time} ${n}`);
            checkedAt.push(time);
          }
        }
        // The worst case spans two adjacent windows.
        for (const [n, start] of checkedAt.entries()) {
          const within = checkedAt.slice(n).filter((at) => at < start + WINDOW_MS).length;
          expect(within).toBeLessThanOrEqual(2 * MAX_FAILURES);
        }
      }),
    );
  });

  it('evicts the oldest network to bound memory', () => {
    const { attempts } = setup();
    guessAll(attempts, '10.0.0.1');
    for (let n = 0; n < 5000; n += 1) attempts.recordFailure(`10.1.${n >> 8}.${n & 255}`, 'x');
    expect(attempts.retryAfterMs('10.0.0.1')).toBe(0);
  });
});

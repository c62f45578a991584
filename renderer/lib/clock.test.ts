import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { createClock } from './clock.ts';

const NOON = Date.parse('2026-11-28T12:00:00');

beforeEach(() => vi.useFakeTimers({ now: NOON }));
afterEach(() => vi.useRealTimers());

describe('createClock', () => {
  it('ticks three times a minute while it has subscribers', () => {
    const clock = createClock();
    const listener = vi.fn();
    const stop = clock.subscribe(listener);
    vi.advanceTimersByTime(MINUTE_MS);
    expect(listener).toHaveBeenCalledTimes(3);
    expect(clock.get()).toBe(NOON + MINUTE_MS);
    stop();
    expect(vi.getTimerCount()).toBe(0);
  });

  it('catches up on subscribe after an idle hour', () => {
    const clock = createClock();
    clock.subscribe(() => undefined)();
    vi.advanceTimersByTime(60 * MINUTE_MS);
    clock.subscribe(() => undefined);
    expect(clock.get()).toBe(NOON + 60 * MINUTE_MS);
  });

  it('follows a system clock that is set back', () => {
    const clock = createClock();
    clock.subscribe(() => undefined);
    vi.setSystemTime(NOON - 60 * MINUTE_MS);
    vi.advanceTimersByTime(MINUTE_MS);
    expect(clock.get()).toBe(NOON - 59 * MINUTE_MS);
  });
});

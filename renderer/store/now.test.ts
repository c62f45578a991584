import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createNow } from './now.ts';

const NOON = Date.parse('2026-11-28T12:00:00');
const MINUTE_MS = 60_000;

beforeEach(() => vi.useFakeTimers({ now: NOON }));
afterEach(() => vi.useRealTimers());

describe("createClock", () => {
  it("ticks three times a minute while it has subscribers", () => {
    const now = createNow();
    const told = vi.fn();
    const stop = now.subscribe(told);
    vi.advanceTimersByTime(MINUTE_MS);
    expect(told).toHaveBeenCalledTimes(3);
    expect(now.get()).toBe(NOON + MINUTE_MS);
    stop();
    expect(vi.getTimerCount()).toBe(0);
  });

  it("catches up on subscribe after an idle hour", () => {
    const now = createNow();
    now.subscribe(() => undefined)();
    vi.advanceTimersByTime(60 * MINUTE_MS);
    now.subscribe(() => undefined);
    expect(now.get()).toBe(NOON + 60 * MINUTE_MS);
  });

  it("follows a system clock that is set back", () => {
    const now = createNow();
    now.subscribe(() => undefined);
    vi.setSystemTime(NOON - 60 * MINUTE_MS);
    vi.advanceTimersByTime(MINUTE_MS);
    expect(now.get()).toBe(NOON - 59 * MINUTE_MS);
  });
});

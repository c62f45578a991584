import { describe, expect, it } from 'vitest';
import { classifyInput, Ticker } from './ticker.ts';

/** A manual clock with a single timer. Counts how often the timer fires. */
class ManualClock {
  now = 0;
  calls = 0;
  #timer: { at: number; ms: number; work: () => void } | null = null;

  monotonic = (): number => this.now;

  every = (ms: number, work: () => void): (() => void) => {
    const timer = { at: this.now + ms, ms, work };
    this.#timer = timer;
    return () => {
      if (this.#timer === timer) this.#timer = null;
    };
  };

  /** Simulates system sleep, after which the timer fires once. */
  sleep(ms: number): void {
    this.now += ms;
    const timer = this.#timer;
    if (timer === null) return;
    timer.at = this.now + timer.ms;
    timer.work();
  }

  advance(ms: number): void {
    const end = this.now + ms;
    for (let timer = this.#timer; timer !== null && timer.at <= end; timer = this.#timer) {
      this.now = timer.at;
      timer.at += timer.ms;
      this.calls += 1;
      timer.work();
    }
    this.now = end;
  }
}

function setup(maxBatch = () => 5) {
  const clock = new ManualClock();
  let count = 0;
  const ticks = new Ticker({
    clock,
    tick: 20,
    maxSilenceMs: 400,
    batchableTicks: maxBatch,
    onTicks: (ticks) => (count += ticks),
  });
  ticks.start();
  return {
    ticks,
    /** Advances time and returns the ticks and timer calls during it. */
    within: (ms: number) => {
      const before = { count, calls: clock.calls };
      clock.advance(ms);
      return { ticks: count - before.count, calls: clock.calls - before.calls };
    },
    clock,
    count: () => count,
  };
}

describe('Ticker', () => {
  it('coalesces ticks after one idle second without losing any', () => {
    const { within } = setup();
    expect(within(1_000)).toEqual({ ticks: 50, calls: 50 });
    expect(within(1_000)).toEqual({ ticks: 50, calls: 10 });
  });

  it('calls the idle callback repeatedly while idle', () => {
    const clock = new ManualClock();
    let idleCalls = 0;
    const ticks = new Ticker({
      clock,
      tick: 20,
      maxSilenceMs: 400,
      batchableTicks: () => 5,
      onTicks: () => undefined,
      onIdle: () => (idleCalls += 1),
    });
    ticks.start();
    clock.advance(980);
    expect(idleCalls).toBe(0);
    clock.advance(20);
    expect(idleCalls).toBe(1);
    ticks.onActivity();
    clock.advance(900);
    expect(idleCalls).toBe(1);
    clock.advance(1_000);
    expect(idleCalls).toBeGreaterThan(5);
  });

  it('does not coalesce while work is due', () => {
    let maxBatch = 1;
    const { within } = setup(() => maxBatch);
    expect(within(2_000)).toEqual({ ticks: 100, calls: 100 });
    maxBatch = 5;
    within(20);
    expect(within(1_000)).toEqual({ ticks: 50, calls: 10 });
  });

  it('delivers elapsed ticks on activity and stops coalescing', () => {
    const { ticks, within, count } = setup();
    within(2_050);
    const before = count();
    ticks.onActivity();
    expect(count() - before).toBe(2);
    ticks.onActivity();
    expect(count() - before).toBe(2);
    expect(within(1_000)).toEqual({ ticks: 50, calls: 50 });
  });

  it('keeps its phase on activity', () => {
    const { ticks, within } = setup();
    within(2_047);
    ticks.onActivity();
    expect(within(12).ticks).toBe(0);
    expect(within(1).ticks).toBe(1);
    expect(within(19).ticks).toBe(0);
    expect(within(1).ticks).toBe(1);
  });

  it('delivers ticks on heartbeats and fires the timer only when they stop', () => {
    const { ticks, within, clock, count } = setup();
    within(2_000);
    const before = { count: count(), calls: clock.calls };
    for (let n = 0; n < 50; n++) {
      within(n % 2 === 0 ? 99 : 101);
      ticks.onHeartbeat();
    }
    expect(clock.calls - before.calls).toBe(0);
    expect(count() - before.count).toBeGreaterThanOrEqual(249);
    expect(count() - before.count).toBeLessThanOrEqual(250);
    expect(within(380)).toEqual({ ticks: 0, calls: 0 });
    expect(within(620)).toEqual({ ticks: 50, calls: 7 });
  });

  it('stops coalescing by the next heartbeat once a request is pending', () => {
    let maxBatch = 5;
    const { ticks, within } = setup(() => maxBatch);
    within(2_000);
    maxBatch = 1;
    within(90);
    ticks.onHeartbeat();
    expect(within(200)).toEqual({ ticks: 10, calls: 10 });
  });

  it('does not count system sleep', () => {
    const { ticks, within, clock, count } = setup();
    within(2_000);
    const before = count();
    clock.now += 3_600_000;
    ticks.onActivity();
    expect(count() - before).toBe(5);
  });

  it('does not count ticks deferred by a heartbeat after system sleep', () => {
    const { ticks, within, clock, count } = setup();
    within(2_000);
    within(100);
    ticks.onHeartbeat();
    const before = count();
    clock.sleep(3_600_000);
    expect(count() - before).toBe(5);
  });

  it('reports timer delay', () => {
    const late: number[] = [];
    let call = () => {};
    const clock = {
      now: 0,
      monotonic: () => clock.now,
      every: (_ms: number, work: () => void) => {
        call = work;
        return () => undefined;
      },
    };
    const ticks = new Ticker({
      clock,
      tick: 20,
      maxSilenceMs: 400,
      batchableTicks: () => 1,
      onTicks: () => undefined,
      onDelay: (ms) => late.push(ms),
    });
    ticks.start();
    for (const now of [20, 75, 95, 115]) {
      clock.now = now;
      call();
    }
    expect(late).toEqual([0, 35, 0, 0]);
  });

  it('reports a delay while idle even if input arrives before the timer fires', () => {
    const late: number[] = [];
    const clock = new ManualClock();
    const ticks = new Ticker({
      clock,
      tick: 20,
      maxSilenceMs: 400,
      batchableTicks: () => 5,
      onTicks: () => undefined,
      onDelay: (ms) => late.push(ms),
    });
    ticks.start();
    clock.advance(2_050);
    clock.now += 600;
    ticks.onActivity();
    expect(late.filter((ms) => ms > 0)).toEqual([550]);
  });

  it('stops, even from within a tick', () => {
    const clock = new ManualClock();
    let count = 0;
    const ticks = new Ticker({
      clock,
      tick: 20,
      maxSilenceMs: 400,
      batchableTicks: () => 5,
      onTicks: () => {
        count += 1;
        if (count === 53) ticks.stop();
      },
    });
    ticks.start();
    clock.advance(5_000);
    ticks.onActivity();
    expect(count).toBe(53);
  });
});

it('classifies heartbeats, routine inputs and activity', () => {
  const message = (type: 'heartbeat' | 'heartbeatReply' | 'append') =>
    ({ type: 'message', from: 'a', message: { type } }) as Parameters<typeof classifyInput>[0];
  expect(classifyInput({ type: 'tick' })).toBe('routine');
  expect(classifyInput(message('heartbeat'))).toBe('heartbeat');
  expect(classifyInput(message('heartbeatReply'))).toBe('routine');
  expect(classifyInput(message('append'))).toBe('news');
  expect(classifyInput({ type: 'disconnected', peer: 'a' })).toBe('news');
});

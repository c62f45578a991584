import { describe, expect, it } from 'vitest';
import { occasionOf, Ticks } from './ticks.ts';

/** A manual clock with a single timer. Counts how often the timer fires. */
class HandClock {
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

  pass(ms: number): void {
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

function started(calm = () => 5) {
  const clock = new HandClock();
  let count = 0;
  const ticks = new Ticks({
    clock,
    tick: 20,
    silence: 400,
    calm,
    work: (ticks) => (count += ticks),
  });
  ticks.start();
  return {
    ticks,
    /** Advances time and returns the ticks and timer calls during it. */
    within: (ms: number) => {
      const before = { count, calls: clock.calls };
      clock.pass(ms);
      return { ticks: count - before.count, calls: clock.calls - before.calls };
    },
    clock,
    count: () => count,
  };
}

describe("Ticker", () => {
  it("coalesces ticks after one idle second without losing any", () => {
    const { within } = started();
    expect(within(1_000)).toEqual({ ticks: 50, calls: 50 });
    expect(within(1_000)).toEqual({ ticks: 50, calls: 10 });
  });

  it("calls the idle callback repeatedly while idle", () => {
    const clock = new HandClock();
    let rests = 0;
    const ticks = new Ticks({
      ...{ clock, tick: 20, silence: 400, calm: () => 5, work: () => undefined },
      rest: () => (rests += 1),
    });
    ticks.start();
    clock.pass(980);
    expect(rests).toBe(0);
    clock.pass(20);
    expect(rests).toBe(1);
    ticks.stir();
    clock.pass(900);
    expect(rests).toBe(1);
    clock.pass(1_000);
    expect(rests).toBeGreaterThan(5);
  });

  it("does not coalesce while work is due", () => {
    let calm = 1;
    const { within } = started(() => calm);
    expect(within(2_000)).toEqual({ ticks: 100, calls: 100 });
    calm = 5;
    within(20);
    expect(within(1_000)).toEqual({ ticks: 50, calls: 10 });
  });

  it("delivers elapsed ticks on activity and stops coalescing", () => {
    const { ticks, within, count } = started();
    within(2_050);
    const before = count();
    ticks.stir();
    expect(count() - before).toBe(2);
    ticks.stir();
    expect(count() - before).toBe(2);
    expect(within(1_000)).toEqual({ ticks: 50, calls: 50 });
  });

  it("keeps its phase on activity", () => {
    const { ticks, within } = started();
    within(2_047);
    ticks.stir();
    expect(within(12).ticks).toBe(0);
    expect(within(1).ticks).toBe(1);
    expect(within(19).ticks).toBe(0);
    expect(within(1).ticks).toBe(1);
  });

  it("delivers ticks on heartbeats and fires the timer only when they stop", () => {
    const { ticks, within, clock, count } = started();
    within(2_000);
    const before = { count: count(), calls: clock.calls };
    for (let n = 0; n < 50; n++) {
      within(n % 2 === 0 ? 99 : 101);
      ticks.awake();
    }
    expect(clock.calls - before.calls).toBe(0);
    expect(count() - before.count).toBeGreaterThanOrEqual(249);
    expect(count() - before.count).toBeLessThanOrEqual(250);
    expect(within(380)).toEqual({ ticks: 0, calls: 0 });
    expect(within(620)).toEqual({ ticks: 50, calls: 7 });
  });

  it("stops coalescing by the next heartbeat once a request is pending", () => {
    let calm = 5;
    const { ticks, within } = started(() => calm);
    within(2_000);
    calm = 1;
    within(90);
    ticks.awake();
    expect(within(200)).toEqual({ ticks: 10, calls: 10 });
  });

  it("does not count system sleep", () => {
    const { ticks, within, clock, count } = started();
    within(2_000);
    const before = count();
    clock.now += 3_600_000;
    ticks.stir();
    expect(count() - before).toBe(5);
  });

  it("does not count ticks deferred by a heartbeat after system sleep", () => {
    const { ticks, within, clock, count } = started();
    within(2_000);
    within(100);
    ticks.awake();
    const before = count();
    clock.sleep(3_600_000);
    expect(count() - before).toBe(5);
  });

  it("reports timer delay", () => {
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
    const ticks = new Ticks({
      ...{ clock, tick: 20, silence: 400, calm: () => 1, work: () => undefined },
      late: (ms) => late.push(ms),
    });
    ticks.start();
    for (const now of [20, 75, 95, 115]) {
      clock.now = now;
      call();
    }
    expect(late).toEqual([0, 35, 0, 0]);
  });

  it("reports a delay while idle even if input arrives before the timer fires", () => {
    const late: number[] = [];
    const clock = new HandClock();
    const ticks = new Ticks({
      ...{ clock, tick: 20, silence: 400, calm: () => 5, work: () => undefined },
      late: (ms) => late.push(ms),
    });
    ticks.start();
    clock.pass(2_050);
    clock.now += 600;
    ticks.stir();
    expect(late.filter((ms) => ms > 0)).toEqual([550]);
  });

  it("stops, even from within a tick", () => {
    const clock = new HandClock();
    let count = 0;
    const ticks = new Ticks({
      ...{ clock, tick: 20, silence: 400, calm: () => 5 },
      work: () => {
        count += 1;
        if (count === 53) ticks.stop();
      },
    });
    ticks.start();
    clock.pass(5_000);
    ticks.stir();
    expect(count).toBe(53);
  });
});

it("classifies heartbeats, routine inputs and activity", () => {
  const message = (type: 'heartbeat' | 'heartbeatReply' | 'append') =>
    ({ type: 'message', from: 'a', message: { type } }) as Parameters<typeof occasionOf>[0];
  expect(occasionOf({ type: 'tick' })).toBe('routine');
  expect(occasionOf(message('heartbeat'))).toBe('heartbeat');
  expect(occasionOf(message('heartbeatReply'))).toBe('routine');
  expect(occasionOf(message('append'))).toBe('news');
  expect(occasionOf({ type: 'disconnected', peer: 'a' })).toBe('news');
});

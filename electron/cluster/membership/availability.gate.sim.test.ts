/** Simulates whole working days in a few seconds. `npm run sim -- days` runs thirty days with more seeds. */
import { beforeAll, describe, expect, it } from 'vitest';
import { HOUR_MS } from '#shared/lib/time.ts';
import { type DaysResult, runDays } from './testing/days/run.ts';

describe.each([
  [3, 0],
  [1, 1],
])('ten machines over four working days (seed %i, %i always on)', (seed, alwaysOn) => {
  let result: DaysResult;
  beforeAll(() => {
    result = runDays({ days: 4, machines: 10, alwaysOn, seed });
  });

  it('lose no acknowledged write and serve no stale read', () => {
    // The simulation throws on either, so only check that it did enough work.
    expect(result.acknowledged).toBeGreaterThan(1_000);
    expect(result.reads).toBeGreaterThan(500);
  });

  it('reach 96 percent of the best possible write availability', () => {
    expect(result.writable).toBeGreaterThan(0.96 * result.best);
    expect(result.writable).toBeLessThanOrEqual(result.best);
    expect(result.longestWait).toBeLessThan(HOUR_MS);
  });

  it('are more available than with ten voters or any fixed three', () => {
    expect(result.writable).toBeGreaterThan(result.majorityOfAll);
    expect(result.writable).toBeGreaterThan(result.bestFixedThree);
  });

  it('change voters a few times a day', () => {
    expect(result.changes).toBeGreaterThan(4);
    expect(result.changes).toBeLessThan(40);
  });
});

it('is deterministic for a given seed', () => {
  const trace = () => {
    const lines: string[] = [];
    runDays({ days: 1, machines: 5, alwaysOn: 0, seed: 3, trace: (line) => lines.push(line) });
    return lines;
  };
  expect(trace()).toEqual(trace());
});

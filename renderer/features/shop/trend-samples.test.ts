import { describe, expect, it } from 'vitest';
import type { Health } from '#shared/contract/health.ts';
import { aHealth } from '../../test/support/records.ts';
import { MEGABYTE, NO_TRENDS, seriesOf, STEP_MS, STEPS, withHealth } from './trend-samples.ts';

type Report = readonly [at: number, details?: Partial<Health['details']>];

function after(...reports: readonly Report[]) {
  const health = aHealth();
  return reports.reduce(
    (trends, [at, details]) =>
      withHealth(trends, { ...health, details: { ...health.details, ...details } }, at),
    NO_TRENDS,
  );
}
const withMemory = (megabytes: number) => ({ residentBytes: megabytes * MEGABYTE });

describe('trends', () => {
  it('record median latencies, the longest delay, the longest queue and memory', () => {
    const latency = { write: { medianMs: 4, worstMs: 90 }, disk: null, delayMs: 12 };
    const waiting = { answer: 1, append: 2, disk: 4, apply: 8 };
    expect(after([0, { latency, waiting, ...withMemory(80) }]).samples).toEqual([
      { rate: null, write: 4, disk: null, delay: 12, waiting: 8, memory: 80 },
    ]);
  });

  it('take one sample per step, however often health is reported', () => {
    const trends = after([0, withMemory(1)], [STEP_MS - 1, withMemory(2)], [STEP_MS, withMemory(3)]);
    expect(seriesOf(trends, 'memory', 0)).toEqual([1, 3]);
  });

  it('compute the change rate from the elapsed time', () => {
    const trends = after(
      [0, { appliedIndex: 100 }],
      [2_500, { appliedIndex: 150 }],
      [4_000, { appliedIndex: 150 }],
    );
    expect(seriesOf(trends, 'rate', 0)).toEqual([null, 20, 0]);
  });

  it('have no rate across a gap or if the index decreases', () => {
    const trends = after(
      [0, { appliedIndex: 1 }],
      [2 * STEP_MS, { appliedIndex: 9 }],
      [3 * STEP_MS, { appliedIndex: 5 }],
    );
    expect(seriesOf(trends, 'rate', 0)).toEqual([null, null, null, null]);
  });

  it('leave gaps for missing reports and keep five minutes', () => {
    expect(seriesOf(after([0, withMemory(1)], [3 * STEP_MS, withMemory(2)]), 'memory', 0)).toEqual([
      1,
      null,
      null,
      2,
    ]);
    const aYear = 365 * 86_400_000;
    const memory = seriesOf(after([0, withMemory(1)], [aYear, withMemory(2)]), 'memory', 0);
    expect(memory).toEqual([...Array<null>(STEPS - 1).fill(null), 2]);
  });

  it('end in a gap once reports stop', () => {
    const trends = after([0, withMemory(1)]);
    expect(seriesOf(trends, 'memory', STEP_MS)).toEqual([1]);
    expect(seriesOf(trends, 'memory', 3 * STEP_MS)).toEqual([1, null, null]);
  });

  it('have no rate for reports that arrive in a burst', () => {
    const trends = after([STEP_MS - 1, { appliedIndex: 1 }], [STEP_MS, { appliedIndex: 900 }]);
    expect(seriesOf(trends, 'rate', 0)).toEqual([null, null]);
  });

  it('reset when the shop changes or is left', () => {
    const trends = after([0, withMemory(1)], [STEP_MS, { ...withMemory(2), clusterId: 'another' }]);
    expect(seriesOf(trends, 'memory', 0)).toEqual([2]);
    expect(withHealth(trends, { ...aHealth(), mode: 'noShop' }, 2 * STEP_MS)).toEqual(NO_TRENDS);
  });

  it('continue after the clock is set back', () => {
    const trends = after([3_600_000, withMemory(1)], [0, withMemory(2)], [STEP_MS, withMemory(3)]);
    expect(seriesOf(trends, 'memory', 0)).toEqual([1, null, 2, 3]);
  });
});

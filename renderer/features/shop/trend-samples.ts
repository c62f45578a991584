/** Builds recent performance history from this workstation's health reports. */
import type { Health } from '#shared/contract/health.ts';
import { clamp } from '#shared/lib/numbers.ts';
import type { Series } from './time-series.ts';

/** Health is reported at least once a second, so every step gets a sample. */
export const STEP_MS = 2_000;
/** Five minutes. */
export const STEPS = 150;
export const MEGABYTE = 1024 * 1024;

type Sample = Readonly<{
  /** Entries applied per second since the previous step. */
  rate: number | null;
  /** Median latencies in ms; null if nothing was measured. */
  write: number | null;
  disk: number | null;
  /** The longest delay, in ms. */
  delay: number;
  /** Length of the longest queue. Not a sum, because a change can be in several queues. */
  waiting: number;
  /** Resident memory in megabytes. */
  memory: number;
}>;
export type Metric = keyof Sample;

export type Trends = Readonly<{
  /** One per step, newest last; null if there was no report. */
  samples: readonly (Sample | null)[];
  /** The newest sample's time (epoch ms), applied index and shop. */
  last: Readonly<{ at: number; index: number; clusterId: string }> | null;
}>;

export const NO_TRENDS: Trends = { samples: [], last: null };

const stepOf = (at: number) => Math.floor(at / STEP_MS);

const gapOf = (steps: number) => Array<null>(clamp(steps, 0, STEPS)).fill(null);

/**
 * Records the first report of each step and ignores the rest.
 * @param at epoch ms
 */
export function withHealth(trends: Trends, { mode, details }: Health, at: number): Trends {
  if (mode === 'noShop') return NO_TRENDS;
  const { latency, waiting, residentBytes, appliedIndex: index, clusterId } = details;
  const { samples, last } = trends.last?.clusterId === clusterId ? trends : NO_TRENDS;
  const steps = last === null ? 1 : stepOf(at) - stepOf(last.at);
  if (steps === 0) return trends;
  // A suspended page receives several seconds of reports at once, which would inflate the rate.
  const isConsecutive = last !== null && steps === 1 && at - last.at >= STEP_MS / 2 && index >= last.index;
  const sample = {
    rate: isConsecutive ? ((index - last.index) * 1_000) / (at - last.at) : null,
    write: latency.write?.medianMs ?? null,
    disk: latency.disk?.medianMs ?? null,
    delay: latency.delayMs,
    waiting: Math.max(...Object.values(waiting)),
    memory: residentBytes / MEGABYTE,
  };
  // A clock that was set back leaves a gap of one step.
  const gap = gapOf(steps < 0 ? 1 : steps - 1);
  return { samples: [...samples, ...gap, sample].slice(-STEPS), last: { at, index, clusterId } };
}

/** Returns the number of whole steps without a report before `now` (epoch ms). */
export const silentSteps = ({ last }: Trends, now: number): number =>
  last === null ? 0 : Math.max(0, stepOf(now) - stepOf(last.at) - 1);

/** Returns a metric up to `now` (epoch ms), ending in a gap if reports have stopped. */
export function seriesOf(trends: Trends, metric: Metric, now: number): Series {
  const values = trends.samples.map((sample) => sample?.[metric] ?? null);
  return [...values, ...gapOf(silentSteps(trends, now))].slice(-STEPS);
}

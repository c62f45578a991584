/** How this workstation did in the last minutes, from what it told of its health meanwhile. Pure. */
import type { Health } from '../../shared/contract/health.ts';
import type { Series } from './series.ts';

/** A workstation tells its health at least once a second, so none of these steps goes without. */
export const STEP_MS = 2_000;
/** Five minutes. */
export const STEPS = 150;
export const MEGABYTE = 1024 * 1024;

type Sample = Readonly<{
  /** Entries applied a second, since the step before. */
  rate: number | null;
  /** Medians in ms; null where there was nothing to time. */
  write: number | null;
  disk: number | null;
  /** The longest in ms. */
  delay: number;
  /** In the longest queue: one change may be in several. */
  waiting: number;
  /** Resident, in megabytes. */
  memory: number;
}>;
export type Metric = keyof Sample;

export type Trends = Readonly<{
  /** One for each step, the newest last; null where nothing was told. */
  samples: readonly (Sample | null)[];
  /** When the newest was taken, in epoch ms; the applied index then, and of which shop. */
  last: Readonly<{ at: number; index: number; clusterId: string }> | null;
}>;

export const NO_TRENDS: Trends = { samples: [], last: null };

const stepOf = (at: number) => Math.floor(at / STEP_MS);

const gapOf = (steps: number) => Array<null>(Math.min(Math.max(0, steps), STEPS)).fill(null);

/** Takes in the first of each step, and gives the same trends for any further one. @param at epoch ms */
export function withHealth(trends: Trends, { mode, details }: Health, at: number): Trends {
  if (mode === 'noShop') return NO_TRENDS;
  const { quickness, waiting, residentBytes, appliedIndex: index, clusterId } = details;
  const { samples, last } = trends.last?.clusterId === clusterId ? trends : NO_TRENDS;
  const steps = last === null ? 1 : stepOf(at) - stepOf(last.at);
  if (steps === 0) return trends;
  // A page that stood still gets at once what was told over seconds.
  const followsOn = last !== null && steps === 1 && at - last.at >= STEP_MS / 2 && index >= last.index;
  const sample = {
    rate: followsOn ? ((index - last.index) * 1_000) / (at - last.at) : null,
    write: quickness.write?.medianMs ?? null,
    disk: quickness.disk?.medianMs ?? null,
    delay: quickness.delayMs,
    waiting: Math.max(...Object.values(waiting)),
    memory: residentBytes / MEGABYTE,
  };
  // A clock that was set back leaves a gap of one step.
  const gap = gapOf(steps < 0 ? 1 : steps - 1);
  return { samples: [...samples, ...gap, sample].slice(-STEPS), last: { at, index, clusterId } };
}

/** For how many whole steps before `now`, in epoch ms, the workstation has told nothing. */
export const silentSteps = ({ last }: Trends, now: number): number =>
  last === null ? 0 : Math.max(0, stepOf(now) - stepOf(last.at) - 1);

/** Up to `now`, in epoch ms: it ends in a gap where the workstation has fallen silent. */
export function seriesOf(trends: Trends, metric: Metric, now: number): Series {
  const told = trends.samples.map((sample) => sample?.[metric] ?? null);
  return [...told, ...gapOf(silentSteps(trends, now))].slice(-STEPS);
}

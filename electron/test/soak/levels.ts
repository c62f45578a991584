/** Judges whether a workstation's use of memory, files and disk has levelled off. */
import { quantile } from '../support/statistics.ts';

/** Sizes are in bytes. */
export type Sample = Readonly<{
  prints: number;
  /** The heap and buffers, after collecting garbage. */
  heap: number;
  resident: number;
  openFiles: number;
  /** Sockets, timers and file requests. */
  handles: number;
  log: number;
  snapshots: number;
  /** The rest of the data folder, without the daily backup. */
  otherFiles: number;
  lastIndex: number;
  snapshotIndex: number;
  cpuSeconds: number;
}>;

/** In a shorter run, the 200 finished jobs that stay in the live tables are still piling up. */
export const MIN_PRINTS = 1_500;

const KB = 1_000;
const MB = 1_000_000;

export type Level = Readonly<{ name: string; value: number; limit: number }>;

/** Compares the last quarter of a run with the second. A figure above its limit has not levelled off. */
export function levelsOf(samples: readonly Sample[]): Level[] {
  const quarter = (n: number) =>
    samples.slice(Math.floor(((n - 1) * samples.length) / 4), Math.floor((n * samples.length) / 4));
  const early = quarter(2);
  const late = quarter(4);
  const at = (share: number, window: readonly Sample[], key: keyof Sample) =>
    quantile(
      window.map((sample) => sample[key]),
      share,
    );
  // The lower values leave out what comes and goes: log entries between snapshots, uploads, and others' printers.
  const growth = (key: keyof Sample) => at(0.25, late, key) - at(0.25, early, key);
  // A run has only a few snapshots, and the entries since the last are in memory too.
  const logInMemory = 3 * Math.max(0, growth('log'));
  const perPrint = (key: keyof Sample) => (growth(key) - logInMemory) / growth('prints');
  const excess = (key: keyof Sample) => at(0.25, late, key) - at(1, early, key);

  function historyPerPrint(sample: Sample | undefined): number {
    const { snapshots = NaN, snapshotIndex = NaN } = sample ?? {};
    return snapshots / (samples.find(({ lastIndex }) => lastIndex >= snapshotIndex)?.prints ?? NaN);
  }
  const withSnapshot = samples.slice(samples.length / 2 - 1).filter(({ snapshotIndex }) => snapshotIndex > 0);
  return [
    { name: 'heap growth (kB a print)', value: perPrint('heap') / KB, limit: 12 },
    { name: 'resident growth (kB a print)', value: perPrint('resident') / KB, limit: 40 },
    { name: 'more open files', value: excess('openFiles'), limit: 0 },
    { name: 'more handles', value: excess('handles'), limit: 0 },
    { name: 'largest log (MB)', value: at(1, samples, 'log') / MB, limit: 26 },
    {
      name: 'snapshot for each print (late / early)',
      value: historyPerPrint(withSnapshot.at(-1)) / historyPerPrint(withSnapshot[0]),
      limit: 1.1,
    },
    { name: 'growth of other files (kB)', value: growth('otherFiles') / KB, limit: 50 },
  ];
}

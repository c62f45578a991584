/** What a job takes in all. Each printer has its own plate, so this is not the job's figures times its copies. */
import type { Forecast } from '#shared/dispatch/forecast.ts';
import { waitingCopies, waitingParts } from '#shared/domain/jobs/schema.ts';
import type { JobView, Shop } from '#shared/domain/model.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { weakMemo } from '../../lib/collections.ts';

const printsByJob = weakMemo((prints: Shop['prints']) =>
  Map.groupBy(
    [...prints.values()].filter(({ outcome }) => outcome === 'done' || outcome === 'running'),
    ({ job }) => job,
  ),
);

/**
 * Adds up the job's prints, those that are planned, and its own plate for the rest. `ms` is null without a print time.
 * @returns null if the job used other plates, and its prints are archived
 */
export function totalsOf(job: JobView, prints: Shop['prints'], plan: Forecast['plates'] | undefined) {
  const { parts, partsPerPlate, estimateSeconds } = job;
  const printed = printsByJob(prints).get(job.id) ?? [];
  const archived = Math.max(0, job.done + job.running - printed.length);
  if (archived > 0 && parts !== null && job.copies !== Math.ceil((parts + job.rejectedParts) / partsPerPlate))
    return null;
  const planned = plan?.get(job.id) ?? [];
  const unplanned =
    parts === null
      ? waitingCopies(job) - planned.length
      : Math.ceil((waitingParts(job) - sumBy(planned, (plate) => plate.partsPerPlate)) / partsPerPlate);
  const own = archived + Math.max(0, unplanned);
  const known = [...printed, ...planned];
  const materials = known.flatMap((plate): readonly Readonly<{ weightMg: number }>[] => plate.materials);
  const seconds = sumBy(known, (plate) => plate.estimateSeconds ?? estimateSeconds ?? 0);
  return {
    plates: known.length + own,
    weightMg: sumBy(materials, ({ weightMg }) => weightMg) + own * job.weightMg,
    ms: estimateSeconds && (seconds + own * estimateSeconds) * 1_000,
  };
}

/** Which printer should make a job's last parts, when its plates differ. Times are epoch milliseconds. */
import { plateScore } from '../domain/jobs/plates.ts';
import { TURNAROUND_MS } from './availability.ts';
import { nextWithin } from './hours.ts';
import { copiesOn, type Fit, type Model, type PrinterState } from './model.ts';
import { hasFilament } from './supply.ts';

type IsAvailable = (printer: PrinterState, fit: Fit) => boolean;

/**
 * The available printers that are a better choice for a job's last parts than `fit` starting at `at`, best
 * first. Better means less late or, if equally late, with fewer spares and plates. Two groups are compared
 * only if one of them can finish the job with a single plate.
 */
export function betterForLastParts({ staffed }: Model, fit: Fit, at: number, isAvailable: IsAvailable) {
  const { job, fits, unbookedParts } = fit.jobState;
  function rate(option: Fit) {
    const printers = option.group.printers.filter((printer) => isAvailable(printer, option));
    const startAt = option === fit ? at : Math.max(at, ...printers.map(({ freeAt }) => freeAt));
    let endAt = startAt + option.ms;
    for (let round = 1; round < copiesOn(option) / Math.max(1, printers.length); round++)
      endAt = (option.ejects ? endAt : nextWithin(staffed, endAt + TURNAROUND_MS)) + option.ms;
    if (job.order !== null && !option.ejects) endAt = nextWithin(staffed, endAt);
    const lateMs = Math.max(0, endAt - (job.dueAt ?? Infinity));
    return {
      fit: option,
      printers,
      lateMs,
      cost: plateScore(option.jobPlate, option.choices, unbookedParts),
    };
  }
  type Rating = ReturnType<typeof rate>;
  const compare = (a: Rating, b: Rating) => a.lateMs - b.lateMs || a.cost - b.cost;
  const others = fits.filter(
    (alternative) =>
      alternative !== fit &&
      (alternative.automatic || !fit.automatic) &&
      Math.min(copiesOn(alternative), copiesOn(fit)) === 1,
  );
  const available = others.map(rate).filter(({ printers }) => printers.length > 0);
  if (available.length === 0) return [];
  const ownRating = rate(fit);
  return available
    .filter((other) => compare(other, ownRating) < 0)
    .sort(compare)
    .flatMap((other) => other.printers.map((printer) => ({ printer, fit: other.fit })));
}

/**
 * Whether a printer should leave a job's last parts to another that is already printing that job. If 2 parts remain, a
 * printer with a plate of 12 leaves them to one with a plate of 1. This ends as soon as the other printer takes a
 * different job, so the parts never wait behind other work.
 */
export function leavesLastParts(model: Model, fit: Fit, at: number): boolean {
  const { jobState, jobPlate } = fit;
  if (jobPlate.partsPerPlate <= jobState.unbookedParts || jobState.fits.length === 1) return false;
  const isOnJob = ({ lastJob, freeAt }: PrinterState) =>
    lastJob === jobState.job.id && freeAt >= at && freeAt < Infinity;
  if (!model.printers.some(isOnJob)) return false;
  const hasSmallerPlate: IsAvailable = (printer, other) =>
    isOnJob(printer) && other.jobPlate.partsPerPlate < jobPlate.partsPerPlate && hasFilament(printer, other);
  return betterForLastParts(model, fit, at, hasSmallerPlate).length > 0;
}

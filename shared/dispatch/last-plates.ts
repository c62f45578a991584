/** Which printer should make a job's last parts, when its plates differ. Times are epoch milliseconds. */
import { plateScore } from '../domain/jobs/plates.ts';
import { TURNAROUND_MS } from './availability.ts';
import { nextWithin } from './hours.ts';
import { copiesOn, type Fit, type Model, type PrinterState } from './model.ts';
import { hasFilament } from './supply.ts';

type IsAvailable = (printer: PrinterState, fit: Fit) => boolean;

/**
 * The available printers that would make the rest of a job better than `fit` would from `at`: less late, or else with
 * fewer spares and plates. The best come first. Empty until one plate can end the job.
 */
export function betterForRest({ staffed }: Model, fit: Fit, at: number, isAvailable: IsAvailable) {
  const { job, fits, waiting } = fit.work;
  function rate(option: Fit) {
    const printers = option.group.printers.filter((printer) => isAvailable(printer, option));
    const startAt = option === fit ? at : Math.max(at, ...printers.map(({ freeAt }) => freeAt));
    let endAt = startAt + option.ms;
    for (let round = 1; round < copiesOn(option) / Math.max(1, printers.length); round++)
      endAt = (option.ejects ? endAt : nextWithin(staffed, endAt + TURNAROUND_MS)) + option.ms;
    if (job.order !== null && !option.ejects) endAt = nextWithin(staffed, endAt);
    const lateMs = Math.max(0, endAt - (job.dueAt ?? Infinity));
    return { fit: option, printers, lateMs, cost: plateScore(option.jobPlate, option.choices, waiting) };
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
  const own = rate(fit);
  return available
    .filter((other) => compare(other, own) < 0)
    .sort(compare)
    .flatMap((other) => other.printers.map((printer) => ({ printer, fit: other.fit })));
}

/**
 * Whether a plate that would make spares leaves the rest to a printer that is already on the job. That ends as soon as
 * the other printer turns to something else, so the job never waits behind other work.
 */
export function leavesRest(model: Model, fit: Fit, at: number): boolean {
  const { work, jobPlate } = fit;
  if (jobPlate.partsPerPlate <= work.waiting || work.fits.length === 1) return false;
  const isOnJob = ({ lastJob, freeAt }: PrinterState) =>
    lastJob === work.job.id && freeAt >= at && freeAt < Infinity;
  if (!model.printers.some(isOnJob)) return false;
  const goesOn: IsAvailable = (printer, other) =>
    isOnJob(printer) && other.jobPlate.partsPerPlate < jobPlate.partsPerPlate && hasFilament(printer, other);
  return betterForRest(model, fit, at, goesOn).length > 0;
}

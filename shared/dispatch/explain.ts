/**
 * Finds the blockers behind a wait. It checks only a few pairs of job and printer, so that planning stays
 * cheap.
 */
import { isAutomatic } from '../domain/machines/confirmation.ts';
import type { Job, Printer } from '../domain/model.ts';
import { isUnavailability, severityOf } from '../domain/preflight/blockers.ts';
import type { Blocker } from '../domain/preflight/schema.ts';
import { allBlockers, emptySensors, preflight } from '../domain/preflight/preflight.ts';
import { plateOf } from '../domain/jobs/schema.ts';
import { distinct } from '../lib/arrays.ts';
import type { Model, PrinterState } from './model.ts';
import type { Nearest } from './waits.ts';

const MAX_PAIRS = 4;

/**
 * Whether a blocker only asks what a slot holds. Answering takes one click, and may unblock other jobs too.
 */
export const isQuestion = ({ code }: Blocker) => code === 'slotInDoubt' || code === 'unlinked';

/** The blockers for the empty filament sensors of the tools that a job uses. */
export const sensorBlockers = ({ facts }: Model, job: Job, printer: Printer): Blocker[] =>
  facts.about(printer).emptyTools.length === 0
    ? []
    : emptySensors(facts, printer, facts.compatibility(job, printer).requirements);

/**
 * Among the first `MAX_PAIRS` pairs of job and printer, finds the one whose filament is easiest to put right: one that
 * only needs a question answered, or else the first that is blocked.
 */
export function nearestFilament(
  { facts }: Model,
  pairs: Iterable<readonly [Job, Printer]>,
): Nearest | undefined {
  let nearest: Nearest | undefined = undefined;
  let tried: number = 0;
  for (const [job, printer] of pairs) {
    let result = preflight(facts, job, printer);
    // With spools from the shelf allowed, preflight's blockers name the spool to load.
    if (allBlockers(result).some(({ code }) => code === 'noSpool' || code === 'unlinked'))
      result = preflight(facts, job, printer, { shelf: true });
    const blockers = allBlockers(result).filter((blocker) => !isUnavailability(blocker));
    const found = { job: job.id, printer: printer.id, blockers };
    if (blockers.some(isQuestion)) return found;
    if (blockers.length > 0) nearest ??= found;
    if (++tried === MAX_PAIRS) break;
  }
  return nearest;
}

/**
 * Finds the first job and printer that are incompatible for a reason other than the printer's model, such as its
 * nozzle.
 */
function nearestIncompatible(
  { facts }: Model,
  pairs: Iterable<readonly [Job, Printer]>,
): Nearest | undefined {
  for (const [job, printer] of pairs) {
    if ((job.printer ?? printer.id) !== printer.id) continue;
    const blockers = facts
      .compatibility(job, printer)
      .blockers.filter((blocker) => severityOf(blocker) !== 'manual');
    if (blockers.length > 0 && blockers.every(({ code }) => code !== 'model'))
      return { job: job.id, printer: printer.id, blockers };
  }
  return undefined;
}

/**
 * Explains why a job fits no automatic printer (`ofJob`), and why no job fits a printer (`ofPrinter`). Each
 * group of equal printers is checked once.
 */
export function incompatibilities(model: Model) {
  const groups = distinct(model.printers.map(({ group }) => group));
  const samples = groups.map(({ sample }) => sample).filter(isAutomatic);
  const jobs = [...model.jobs.values()].map(({ job }) => job).filter((job) => plateOf(job).fileId !== null);
  const byGroup = new Map<PrinterState['group'], Nearest | undefined>();
  return {
    ofJob: (job: Job) =>
      nearestIncompatible(
        model,
        samples.map((sample) => [job, sample] as const),
      ),
    ofPrinter({ printer, group }: PrinterState): Nearest | undefined {
      if (!byGroup.has(group))
        byGroup.set(
          group,
          nearestIncompatible(
            model,
            jobs.map((job) => [job, group.sample] as const),
          ),
        );
      const nearest = byGroup.get(group);
      return nearest && { ...nearest, printer: printer.id };
    },
  };
}

/** Says why each printer and each job waits, once the first round has made its starts. */
import { failureHold, jobBlock } from '../domain/preflight/automatic.ts';
import { isAutomatic } from '../domain/machines/confirmation.ts';
import { waitingCopies } from '../domain/jobs/schema.ts';
import type { Job } from '../domain/model.ts';
import type { Settings } from '../domain/settings/schema.ts';
import type { Id } from '../domain/text.ts';
import { incompatibilities, nearestFilament } from './explain.ts';
import { leavesLastParts } from './last-plates.ts';
import type { Model, PrinterState } from './model.ts';
import { hasFilament } from './supply.ts';
import { hasPrint, obstructions, printerWait, type Wait } from './waits.ts';
import type { Delays, FirstRound } from './planner.ts';

export type Reasons = Readonly<{
  /** Why each active printer that gets no start is waiting, by printer id. */
  printers: ReadonlyMap<Id, Wait>;
  /** Why each job that still has waiting copies after these starts is waiting, by job id. */
  jobs: ReadonlyMap<Id, Wait>;
}>;

export function* explainWaits(model: Model, plan: FirstRound & Delays): Generator<undefined, Reasons> {
  const printers = new Map(plan.printers);
  const jobs = new Map(plan.jobs);
  const incompatible = incompatibilities(model);
  for (const state of model.printers) {
    const { printer } = state;
    if (printers.has(printer.id) || plan.starts.some((start) => start.printer === printer.id)) continue;
    const wait = printerWait(model, printer) ?? spoolWait(model, state);
    printers.set(printer.id, wait ?? { code: 'noJob', nearest: incompatible.ofPrinter(state) });
    yield;
  }
  for (const job of model.shop.jobs.values()) {
    const waiting = model.jobs.get(job.id)?.unbookedParts ?? waitingCopies(job);
    if (job.completedAt === null && waiting > 0 && !jobs.has(job.id))
      jobs.set(
        job.id,
        jobWait(model, job, printers) ?? { code: 'noPrinter', nearest: incompatible.ofJob(job) },
      );
    yield;
  }
  return { printers, jobs };
}

/**
 * Why a ready printer starts none of the jobs that fit it. Null if no waiting job could start on it, whatever is
 * loaded.
 */
function spoolWait(model: Model, { printer, group }: PrinterState): Wait | null {
  const fits = [...group.fits.values()].filter(({ automatic }) => automatic);
  if (fits.length === 0) return null;
  if (fits.every((fit) => leavesLastParts(model, fit, model.now))) return { code: 'spares' };
  return {
    code: 'needsSpool',
    nearest: nearestFilament(
      model,
      fits.map(({ jobState }) => [jobState.job, printer] as const),
    ),
  };
}

/** Returns why a job cannot start automatically on any printer, or null. */
export function blockedJobWait(job: Job, settings: Settings): Wait | null {
  const block = jobBlock(job);
  return block && (failureHold(job, settings) ?? { code: block });
}

/** Why a job does not start automatically. Null if it fits no automatic printer. */
function jobWait(model: Model, job: Job, waits: Reasons['printers']): Wait | null {
  const { jobs, settings, facts, halt, statuses } = model;
  const blocked = blockedJobWait(job, settings);
  if (blocked !== null) return blocked;
  const fits = jobs.get(job.id)?.fits.filter(({ group }) => isAutomatic(group.sample)) ?? [];
  if (fits.length === 0) return null;
  if (!fits.some(({ automatic }) => automatic)) {
    const blockers = fits.flatMap(({ group }) => facts.compatibility(job, group.sample).blockers);
    const has = (code: string) => blockers.some((blocker) => blocker.code === code);
    return { code: (['unscanned', 'unknownPart'] as const).find(has) ?? 'unknownModel' };
  }
  if (halt) return { code: halt };
  if (!settings.printerControl) return { code: 'controlOff' };
  if (settings.dispatchPaused) return { code: 'paused' };
  if (!fits.some(({ jobPlate }) => facts.allocation.coversNextCopy(job, jobPlate)))
    return { code: 'shortfall' };
  const hasSpool = fits.some((fit) => fit.group.printers.some((printer) => hasFilament(printer, fit)));
  if (hasSpool && jobs.get(job.id)?.isStock) return { code: 'stock' };
  const loaded = fits
    .flatMap((fit) =>
      fit.automatic ? fit.group.printers.filter((printer) => hasFilament(printer, fit)) : [],
    )
    .map(({ printer }) => printer)
    .filter(({ id }) => waits.get(id)?.code !== 'needsSpool');
  const [first] = loaded;
  if (first !== undefined) {
    // While any of these printers is working, the job only waits its turn.
    const isAnyWorking = loaded.some((printer) => hasPrint(printer) || !waits.has(printer.id));
    const blockers = isAnyWorking ? [] : obstructions(first, statuses.get(first.id));
    const nearest = blockers.length > 0 ? { job: job.id, printer: first.id, blockers } : undefined;
    return { code: 'noFreePrinter', nearest };
  }
  // The blockers come from just one printer, since this runs for every job in a queue that can be long.
  const printers = fits.flatMap(({ automatic, group }) => (automatic ? group.printers : []));
  const idle = printers.filter(({ printer }) => waits.get(printer.id)?.code === 'needsSpool');
  const chosen =
    idle.find(({ initialSlots }) => initialSlots.some(({ inDoubt }) => inDoubt)) ?? idle[0] ?? printers[0];
  const pairs = chosen ? [[job, chosen.printer] as const] : [];
  return { code: 'notLoaded', nearest: nearestFilament(model, pairs) };
}

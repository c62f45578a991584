/** The baselines. Both follow the queue, which is ordered by priority and due date, and never leave a printer idle. */
import { plateState } from '#shared/domain/machines/confirmation.ts';
import { inQueueOrder } from '#shared/domain/jobs/queue.ts';
import { holdsStock } from '#shared/domain/jobs/schema.ts';
import { needsLoading } from '#shared/domain/preflight/blockers.ts';
import { ShopFacts } from '#shared/domain/preflight/facts.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { filamentSuits } from '#shared/domain/jobs/suitability.ts';
import { preflight } from '#shared/domain/preflight/preflight.ts';
import type { Job, Printer, Spool } from '#shared/domain/model.ts';
import type { Farm, Policy } from './farm.ts';

/** Starts the first job that fits an idle printer, on one that has its filament if possible. Otherwise it is loaded. */
export const fifo: Policy = { visit: (farm) => startInOrder(farm, true), dispatch };

/** Skips ahead to any job whose filament is loaded, and changes a spool only if there is none. */
export const fifoLoaded: Policy = {
  visit(farm) {
    startInOrder(farm, false);
    startInOrder(farm, true);
  },
  dispatch,
};

/** Without a person, both take the first job for the loaded filament. */
function dispatch(farm: Farm): void {
  const cleared = () => farm.idle().filter((printer) => plateState(printer, farm.now) === 'free');
  while (startFirst(farm, false, cleared()));
}

function startInOrder(farm: Farm, mayLoad: boolean): void {
  farm.clearPlates();
  while (startFirst(farm, mayLoad, farm.idle()));
}

function startFirst(farm: Farm, mayLoad: boolean, idle: readonly Printer[]): boolean {
  const queue = [...farm.shop.jobs.values()].filter(holdsStock).sort(inQueueOrder);
  const facts = new ShopFacts(farm.shop);
  for (const job of queue) {
    const fitting = idle.filter((printer) => facts.compatibility(job, printer).blockers.length === 0);
    const printer =
      fitting.find((candidate) => preflight(facts, job, candidate).blockers.length === 0) ??
      fitting.find((candidate) => mayLoad && loadFor(farm, facts, job, candidate, queue));
    if (printer === undefined) continue;
    farm.do({ type: 'job.start', id: job.id, printer: printer.id });
    return true;
  }
  return false;
}

/** Loads the fullest spool in place of the one that the queue needs last, which keeps changes few. */
function loadFor(farm: Farm, facts: ShopFacts, job: Job, printer: Printer, queue: readonly Job[]): boolean {
  const { spools, filaments } = farm.shop;
  const supplies = (spool: Spool | undefined, wanted: Job) => {
    const { materials, weightMg } = viewJob(farm.shop, wanted);
    const filament = spool && filaments.get(spool.filament);
    return (
      !!filament &&
      spool.remainingMg >= weightMg &&
      materials.every((entry) => filamentSuits(entry, filament))
    );
  };
  const spool = [...spools.values()]
    .filter((candidate) => candidate.printer === null && supplies(candidate, job))
    .sort((a, b) => b.remainingMg - a.remainingMg)
    .find(({ id }) =>
      preflight(facts, job, printer, { chosen: [{ tool: 0, spool: id }] }).blockers.every(needsLoading),
    );
  if (spool === undefined) return false;
  const fitting = queue.filter((other) => facts.compatibility(other, printer).blockers.length === 0);
  const nextUses = printer.loaded
    .map((id) => fitting.findIndex((other) => supplies(spools.get(id), other)))
    .map((position) => (position < 0 ? Infinity : position))
    .slice(0, facts.compatibility(job, printer).requirements.isFixed ? 1 : undefined);
  farm.load(spool.id, printer.id, nextUses.indexOf(Math.max(...nextUses)) + 1);
  return true;
}

/**
 * Finds the printers that stand still although a job waits for them, and why.
 * See docs/development/printing.md#dispatch.
 */
import { inQueueOrder } from '../domain/jobs/queue.ts';
import { holdsStock, waitingCopies, waitingParts } from '../domain/jobs/schema.ts';
import type { Job, Printer } from '../domain/model.ts';
import { failureHold } from '../domain/preflight/automatic.ts';
import { isHard } from '../domain/preflight/blockers.ts';
import { compatibilityAmong } from '../domain/preflight/suggest.ts';
import type { Id } from '../domain/text.ts';
import { addTo } from '../lib/maps.ts';
import { isInService } from './availability.ts';
import { isQuestion, nearestFilament } from './explain.ts';
import { leavesLastParts } from './last-plates.ts';
import type { Fit, Model, PrinterState } from './model.ts';
import { blockedJobWait } from './reasons.ts';
import type { NextJob } from './schedule.ts';
import { awakeWait, hasPrint, isPassing, type Nearest, nearestOf, ruleOf, type Wait } from './waits.ts';
import { isAutomatic } from '../domain/machines/confirmation.ts';

/** A file's scan usually ends sooner than this after the file was added. */
const SCAN_MS = 30_000;
/** Today offers to release one held job on at most this many idle printers. */
const MAX_HELD_PRINTERS = 3;

/** Why a printer does not start `job`. */
export type Stall = Readonly<{
  job: Id;
  wait: Wait;
  /** The wait will probably end by itself, so nobody is told yet. */
  isBrief: boolean;
  /** What would stop the job next, once the printer's own wait is over. */
  laterWait?: Wait;
}>;

/**
 * Self-clearing printers are matched with waiting copies first, so that their stalls are reported: nobody
 * expects to have to check on them.
 */
const selfClearingFirst = (a: PrinterState, b: PrinterState) =>
  Number(b.printer.selfClearing) - Number(a.printer.selfClearing);

/** The parts that dispatch does not start now, by job id and in queue order. */
export const partsLeft = ({ jobs }: Model): Map<Id, number> =>
  new Map([...jobs].map(([id, { unbookedParts }]) => [id, unbookedParts]));

/**
 * Maps the id of each stalled automatic printer to its stall. A printer that cannot take any job, say because
 * it is offline, is listed whenever a job waits for it. A printer that only lacks a job's filament is matched
 * with one waiting copy: if 1 red copy waits and 5 printers lack red, only one of them is stalled.
 * @param idle the printers that have no print, and got none in the first round
 * @param unstarted the result of `partsLeft` after that round
 * @param planned the job that the agenda asks a person to prepare, by printer id
 */
export function* findStalls(
  model: Model,
  idle: readonly PrinterState[],
  unstarted: ReadonlyMap<Id, number>,
  planned: ReadonlyMap<Id, NextJob>,
): Generator<undefined, ReadonlyMap<Id, Stall>> {
  const printers = idle.filter(({ printer }) => printer.autoDispatch);
  const waiting = waitingJobs(model, unstarted);
  const unclaimed = new Map(
    waiting.map((job) => [job.id, unstarted.get(job.id) ?? waitingParts(model.facts.view(job))]),
  );
  const preparedOn = ({ id }: Printer) => model.shop.jobs.get(planned.get(id)?.job);
  function claim(job: Job | undefined, printer: Printer): void {
    if (job)
      addTo(unclaimed, job.id, -model.facts.compatibility(job, printer).requirements.jobPlate.partsPerPlate);
  }
  for (const { printer } of printers) claim(preparedOn(printer), printer);

  const stalls = new Map<Id, Stall>();
  const isReady = ({ printer }: PrinterState) => Number(awakeWait(model, printer) === null);
  for (const state of printers.sort((a, b) => isReady(b) - isReady(a) || selfClearingFirst(a, b))) {
    const { printer } = state;
    const ownWait = awakeWait(model, printer);
    const prepared = preparedOn(printer);
    const job =
      prepared ??
      waiting.find(
        (candidate) =>
          (ownWait ?? (unclaimed.get(candidate.id) ?? 0) > 0) && waitsFor(model, candidate, state),
      );
    yield;
    if (job === undefined) continue;
    const hasFreeCopy = prepared === undefined && (unclaimed.get(job.id) ?? 0) > 0;
    // A printer that is out of service must not take the copy from one that could print it.
    const takesCopy = hasFreeCopy && (ownWait === null || (isAutomatic(printer) && state.freeAt < Infinity));
    if (takesCopy) claim(job, printer);
    const wait = ownWait ?? pairWait(model, job, printer);
    const isBrief = isPassing(wait, model.statuses.get(printer.id)) || isBeingScanned(model, job, printer);
    const next = planned.get(printer.id);
    const laterWait =
      ownWait &&
      !isBrief &&
      (next ? waitForBlockers(printer, next) : takesCopy && explainedWait(model, job, printer));
    if (ruleOf(wait).action !== null)
      stalls.set(printer.id, { job: job.id, wait, isBrief, ...(laterWait && { laterWait }) });
  }
  return stalls;
}

const waitForBlockers = ({ id: printer }: Printer, { job, lacks: blockers }: NextJob): Wait | undefined =>
  blockers.length > 0 ? { code: 'needsSpool', nearest: { job, printer, blockers } } : undefined;

/** Like `pairWait`, but undefined unless the wait names a blocker. */
function explainedWait(model: Model, job: Job, printer: Printer): Wait | undefined {
  const wait = pairWait(model, job, printer);
  return nearestOf(wait) && wait;
}

/**
 * The blockers that will stop a printer after its current print, such as a question about a slot. They are
 * reported now, so that a person can deal with them before leaving.
 */
export const questionsAhead = ({ printers }: Model, planned: ReadonlyMap<Id, NextJob>): [Id, Stall][] =>
  printers.flatMap(({ printer }): [Id, Stall][] => {
    const next = planned.get(printer.id);
    const laterWait = next && hasPrint(printer) ? waitForBlockers(printer, next) : undefined;
    return next && laterWait
      ? [[printer.id, { job: next.job, wait: { code: 'busy' }, isBrief: false, laterWait }]]
      : [];
  });

function isBeingScanned({ facts, now }: Model, job: Job, printer: Printer): boolean {
  const { blockers, requirements } = facts.compatibility(job, printer);
  return (
    blockers.some(({ code }) => code === 'unscanned') && now - (requirements.file?.createdAt ?? 0) < SCAN_MS
  );
}

/** The jobs with unstarted parts, followed by those that PrintRaft has put on hold because they keep failing. */
function waitingJobs({ shop, settings }: Model, unstarted: ReadonlyMap<Id, number>): Job[] {
  const failing = [...shop.jobs.values()].filter(
    (job) => job.completedAt === null && waitingCopies(job) > 0 && failureHold(job, settings),
  );
  return [...[...unstarted].flatMap(([id, parts]) => (parts > 0 && shop.jobs.get(id)) || []), ...failing];
}

/**
 * Whether a job waits for this printer. A job that fits no printer at all waits for those on which a person could start
 * it anyway.
 */
function waitsFor(model: Model, job: Job, state: PrinterState): boolean {
  const { jobs, facts, now } = model;
  const { printer, group } = state;
  const fits = jobs.get(job.id)?.fits ?? [];
  if (fits.length > 0)
    return fits.some(
      (fit) => fit.group === group && !waitsElsewhere(fit, state) && !leavesLastParts(model, fit, now),
    );
  return (
    (job.printer ?? printer.id) === printer.id && !facts.compatibility(job, printer).blockers.some(isHard)
  );
}

/** Whether every spool that could meet one of a job's needs is in another printer that will take the job. */
function waitsElsewhere({ needs, jobState }: Fit, state: PrinterState): boolean {
  const willTake = (holder: PrinterState | null) =>
    holder !== null &&
    holder !== state &&
    holder.freeAt < Infinity &&
    jobState.fits.some(({ group }) => group === holder.group);
  return needs.some(({ suitableSpools, mg }) => {
    const spools = [...suitableSpools.keys()].filter(({ leftMg }) => leftMg >= mg);
    // If the filament has no spool on record, there may be more of it on the shelf.
    return spools.length > 0 && spools.every(({ id, holder }) => id !== null && willTake(holder));
  });
}

/**
 * Puts a job's filament shortages ahead of its other blockers, since filament has to be bought before it can
 * be loaded.
 */
function withShortfalls({ facts }: Model, job: Job, printer: Printer, nearest: Nearest | undefined) {
  if (
    nearest === undefined ||
    nearest.blockers.some(isQuestion) ||
    ruleOf({ code: 'needsSpool', nearest }).action !== 'changeSpool'
  )
    return nearest;
  const { jobPlate } = facts.compatibility(job, printer).requirements;
  if (!facts.keepsSpools || facts.allocation.coversNextCopy(job, jobPlate)) return nearest;
  const shortfalls = facts.allocation
    .shortfalls(job)
    .map((shortfall) => ({ code: 'shortfall' as const, ...shortfall }));
  return {
    ...nearest,
    blockers: [...shortfalls, ...nearest.blockers.filter(({ code }) => code !== 'shortfall')],
  };
}

/** Why a printer that is ready does not start a job that suits it. */
function pairWait(model: Model, job: Job, printer: Printer): Wait {
  const nearest = withShortfalls(model, job, printer, nearestFilament(model, [[job, printer]]));
  const yieldsToOrders = nearest === undefined && model.jobs.get(job.id)?.isStock;
  return (
    blockedJobWait(job, model.settings) ??
    (yieldsToOrders ? { code: 'stock' } : { code: 'needsSpool', nearest })
  );
}

/**
 * Maps the ids of idle printers to the jobs on hold that they could print. To keep Today short, a printer gets one job,
 * and a job gets at most 3 printers, or fewer if fewer copies wait.
 * @param next the printers that get another job, and so are left out
 */
export function* heldForIdle(
  model: Model,
  idle: readonly PrinterState[],
  next: ReadonlyMap<Id, unknown>,
): Generator<undefined, Map<Id, Id>> {
  const isFailing = (job: Job) => Number(failureHold(job, model.settings) !== null);
  const held = [...model.shop.jobs.values()]
    .filter((job) => job.held && holdsStock(job))
    .sort((a, b) => isFailing(b) - isFailing(a) || inQueueOrder(a, b));
  const found = new Map<Id, Id>();
  for (const { printer } of idle.toSorted(selfClearingFirst)) {
    if (next.has(printer.id) || !isInService(model, printer)) continue;
    const job = held.find(
      (candidate) => compatibilityAmong(model.facts, candidate, [printer]).compatible.length > 0,
    );
    const timesNamed = [...found.values()].filter((id) => id === job?.id).length;
    if (job && timesNamed < Math.min(MAX_HELD_PRINTERS, waitingCopies(job))) found.set(printer.id, job.id);
    yield;
  }
  return found;
}

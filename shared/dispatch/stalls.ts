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
import { leavesRest } from './last-plates.ts';
import type { Fit, Model, PrinterState } from './model.ts';
import { blockedJobWait } from './reasons.ts';
import type { NextJob } from './schedule.ts';
import { awakeWait, hasPrint, isPassing, type Nearest, nearestOf, ruleOf, type Wait } from './waits.ts';
import { isAutomatic } from '../domain/machines/confirmation.ts';

/** A file's scan usually ends sooner than this after the file was added. */
const SCAN_MS = 30_000;
/** The most printers that name the same job on hold. */
const MAX_HELD_PRINTERS = 3;

/** Why a printer does not start `job`. */
export type Stall = Readonly<{
  job: Id;
  wait: Wait;
  /** The wait will probably end by itself, so nobody is told yet. */
  isBrief: boolean;
  /** What the job would still lack once the printer's own wait is over. */
  afterwards?: Wait;
}>;

/** A self-clearing printer gets the first claim to a copy, because it is expected to go on without anybody looking. */
const selfClearingFirst = (a: PrinterState, b: PrinterState) =>
  Number(b.printer.selfClearing) - Number(a.printer.selfClearing);

/** The parts that dispatch does not start now, by job id and in queue order. */
export const partsLeft = ({ jobs }: Model): Map<Id, number> =>
  new Map([...jobs].map(([id, { waiting }]) => [id, waiting]));

/**
 * Maps the id of each stalled automatic printer to its stall. A printer that cannot take any job is always listed. One that only
 * lacks something for a job uses up a copy, so that one copy does not stall every printer that lacks its filament.
 * @param idle the printers without a print that dispatch gives none now
 * @param left the result of `partsLeft` after those starts
 * @param planned the job that the agenda asks a person to prepare, by printer id
 */
export function* findStalls(
  model: Model,
  idle: readonly PrinterState[],
  left: ReadonlyMap<Id, number>,
  planned: ReadonlyMap<Id, NextJob>,
): Generator<undefined, ReadonlyMap<Id, Stall>> {
  const printers = idle.filter(({ printer }) => printer.autoDispatch);
  const waiting = waitingJobs(model, left);
  const unclaimed = new Map(
    waiting.map((job) => [job.id, left.get(job.id) ?? waitingParts(model.facts.view(job))]),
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
        (candidate) => (ownWait ?? (unclaimed.get(candidate.id) ?? 0) > 0) && suits(model, candidate, state),
      );
    yield;
    if (job === undefined) continue;
    const isOwnCopy = prepared === undefined && (unclaimed.get(job.id) ?? 0) > 0;
    // A printer that is out of service must not take the copy from one that could print it.
    const isCounted = isOwnCopy && (ownWait === null || (isAutomatic(printer) && state.freeAt < Infinity));
    if (isCounted) claim(job, printer);
    const wait = ownWait ?? pairWait(model, job, printer);
    const isBrief = isPassing(wait, model.statuses.get(printer.id)) || isBeingScanned(model, job, printer);
    const next = planned.get(printer.id);
    const afterwards =
      ownWait && !isBrief && (next ? lackOf(printer, next) : isCounted && knownLack(model, job, printer));
    if (ruleOf(wait).action !== null)
      stalls.set(printer.id, { job: job.id, wait, isBrief, ...(afterwards && { afterwards }) });
  }
  return stalls;
}

const lackOf = ({ id: printer }: Printer, { job, lacks: blockers }: NextJob): Wait | undefined =>
  blockers.length > 0 ? { code: 'needsSpool', nearest: { job, printer, blockers } } : undefined;

function knownLack(model: Model, job: Job, printer: Printer): Wait | undefined {
  const wait = pairWait(model, job, printer);
  return nearestOf(wait) && wait;
}

/** The questions that will stop a printer after its present print, which a person can answer before leaving. */
export const questionsAhead = ({ printers }: Model, planned: ReadonlyMap<Id, NextJob>): [Id, Stall][] =>
  printers.flatMap(({ printer }): [Id, Stall][] => {
    const next = planned.get(printer.id);
    const afterwards = next && hasPrint(printer) ? lackOf(printer, next) : undefined;
    return next && afterwards
      ? [[printer.id, { job: next.job, wait: { code: 'busy' }, isBrief: false, afterwards }]]
      : [];
  });

function isBeingScanned({ facts, now }: Model, job: Job, printer: Printer): boolean {
  const { blockers, requirements } = facts.compatibility(job, printer);
  return (
    blockers.some(({ code }) => code === 'unscanned') && now - (requirements.file?.createdAt ?? 0) < SCAN_MS
  );
}

/** The jobs that are left, and then those that PrintRaft has put on hold because they keep failing. */
function waitingJobs({ shop, settings }: Model, left: ReadonlyMap<Id, number>): Job[] {
  const failing = [...shop.jobs.values()].filter(
    (job) => job.completedAt === null && waitingCopies(job) > 0 && failureHold(job, settings),
  );
  return [...[...left].flatMap(([id, parts]) => (parts > 0 && shop.jobs.get(id)) || []), ...failing];
}

/** Whether a job fits a printer. A job that fits none suits those on which a person could start it anyway. */
function suits(model: Model, job: Job, state: PrinterState): boolean {
  const { jobs, facts, now } = model;
  const { printer, group } = state;
  const fits = jobs.get(job.id)?.fits ?? [];
  if (fits.length > 0)
    return fits.some(
      (fit) => fit.group === group && !waitsElsewhere(fit, state) && !leavesRest(model, fit, now),
    );
  return (
    (job.printer ?? printer.id) === printer.id && !facts.compatibility(job, printer).blockers.some(isHard)
  );
}

/** Whether every spool that could meet one of a job's needs is in another printer that will take the job. */
function waitsElsewhere({ needs, work }: Fit, state: PrinterState): boolean {
  const willTake = (holder: PrinterState | null) =>
    holder !== null &&
    holder !== state &&
    holder.freeAt < Infinity &&
    work.fits.some(({ group }) => group === holder.group);
  return needs.some(({ requirement, mg }) => {
    const spools = [...requirement.keys()].filter(({ leftMg }) => leftMg >= mg);
    // Of filament without a record, there may be more on the shelf.
    return spools.length > 0 && spools.every(({ id, holder }) => id !== null && willTake(holder));
  });
}

/** Filament that the shop lacks has to be bought before it can be loaded, so that cause comes first. */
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
  const isYielding = nearest === undefined && model.jobs.get(job.id)?.isStock;
  return (
    blockedJobWait(job, model.settings) ?? (isYielding ? { code: 'stock' } : { code: 'needsSpool', nearest })
  );
}

/**
 * Maps the ids of idle printers to the jobs on hold that they could print. A printer names only one job, and a job is named
 * by only a few printers, so that neither many holds nor many printers make a long list.
 * @param next has the printers that get another job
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
    const named = [...found.values()].filter((id) => id === job?.id).length;
    if (job && named < Math.min(MAX_HELD_PRINTERS, waitingCopies(job))) found.set(printer.id, job.id);
    yield;
  }
  return found;
}

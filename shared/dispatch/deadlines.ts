/**
 * How much time each job with a due date can spare. See docs/development/printing.md#dispatch.
 *
 * A job's own slack is the time until its first round of copies must start. Its shared slack is what remains if all
 * jobs that are due print on these printers in queue order. Two long jobs on one printer may each have time, and
 * together have none. Orders are judged within each group of equal printers, so a part that is late on one model does
 * not make the others less urgent on another.
 */
import { sum, sumBy } from '../lib/arrays.ts';
import { HOUR_MS } from '../lib/time.ts';
import { TURNAROUND_MS } from './availability.ts';
import { Backlog } from './backlog.ts';
import { lastWithin, type Period, workingTime } from './hours.ts';
import { type Claim, copiesOn, type Fit, type Group, type JobState, type OrderState } from './model.ts';

/** How much of a night or a weekend a printer fills on average. */
const NIGHT_MS = { byHand: 5 * HOUR_MS, selfClearing: 14 * HOUR_MS };
/** Only one print can use the night in which jobs are due, so it counts for less. */
const LAST_NIGHT_SHARE = 0.3;
/** A print may take this factor times its estimate, and then wait `PAUSE_MS` for someone to come by. */
const OVERRUN = 1.1;
const PAUSE_MS = 0.4 * HOUR_MS;
/** Nobody is counted on to start a print later than this before closing time. */
const LAST_START_MS = 0.5 * HOUR_MS;
/**
 * The most rounds of copies that are scheduled one by one. Further rounds are assumed to take the same average time.
 */
const MAX_ROUNDS = 20;
const LONG_QUEUE = 400;
/** A rough measurement holds for this long, and until this share of the jobs has changed. */
const ROUGH = { ms: 2 * HOUR_MS, share: 1 / 20 };

const nightMs = ({ sample }: Group) => (sample.selfClearing ? NIGHT_MS.selfClearing : NIGHT_MS.byHand);

/** How many of the group's printers would make parts as fast as all of the job's printers do, each with its own plate. */
const printersLike = ({ work, ms, jobPlate }: Fit) =>
  sumBy(
    work.fits,
    (other) =>
      (other.group.printers.length * other.jobPlate.partsPerPlate * ms) / (jobPlate.partsPerPlate * other.ms),
  );

/** Whether so many jobs wait that the forecast saves time on them. */
export const hasLongQueue = ({ fits }: Group) => fits.size > LONG_QUEUE;

/**
 * Sets the claims of a group's fits for the prints that start at `at`, unless they are known already.
 * @param isRough whether a recent measurement will do for a long queue
 */
export function measureSlack(staffed: readonly Period[], group: Group, at: number, isRough: boolean): void {
  const { measured, fits } = group;
  const isKnown =
    isRough && hasLongQueue(group)
      ? at - measured.at < ROUGH.ms && measured.changes < ROUGH.share * fits.size
      : at === measured.at && measured.changes === 0;
  if (!isKnown) measure(staffed, group, at);
}

/** It runs for most planned prints, so whatever does not depend on `at` belongs in `newClaim`. */
function measure(staffed: readonly Period[], group: Group, at: number): void {
  const supply = supplyOf(staffed, group, at);
  const claims: Claim[] = [];
  const missed = new Set<OrderState>();
  for (const fit of group.fits.values()) {
    const claim = claimOf(staffed, fit);
    claims.push(claim);
    // A person's move overrules that an order cannot be on time.
    const isTight = claim.startBy < supply.meanFreeAt && !claim.order.isMoved;
    if (isTight && !canFinish(staffed, fit.work, at)) missed.add(claim.order);
  }
  let backlog = new Backlog(0);
  let priority: number | undefined;
  let undatedMs = 0;
  for (const claim of claims) {
    if (claim.priority !== priority) {
      backlog.shareSlack();
      backlog = new Backlog(backlog.totalMs + undatedMs);
      priority = claim.priority;
      undatedMs = 0;
    }
    if (claim.dueAt === Infinity) {
      undatedMs += claim.ms;
      continue;
    }
    claim.isMissed = missed.size > 0 && missed.has(claim.order);
    claim.isLate = claim.isMissed;
    if (claim.isLate) continue;
    claim.ownMs = claim.startBy - supply.meanFreeAt;
    claim.supplyMs = supply.until(claim.dueAt);
    backlog.add(claim);
  }
  backlog.shareSlack();
  const measured = { at, changes: 0, ownMs: Infinity, sharedMs: Infinity };
  for (const { dueAt, isLate, ownMs, sharedMs } of claims) {
    if (isLate || dueAt === Infinity) continue;
    measured.ownMs = Math.min(measured.ownMs, ownMs);
    measured.sharedMs = Math.min(measured.sharedMs, sharedMs);
  }
  group.measured = measured;
}

/** How long one of a job's plates may keep other jobs from a printer. */
export const turnMs = ({ ms }: Fit): number => ms * OVERRUN + PAUSE_MS;

/** The working time that a group's printers have, per printer. */
function supplyOf(staffed: readonly Period[], group: Group, at: number) {
  const inService = group.printers.flatMap(({ freeAt }) => (freeAt < Infinity ? Math.max(at, freeAt) : []));
  const times = (inService.length > 0 ? inService : [at]).map((start) =>
    workingTime(staffed, start, nightMs(group)),
  );
  const meanFreeAt = sum(times) / times.length;
  const lastFreeAt = Math.max(...times);
  const until = (dueAt: number) =>
    dueAt >= lastFreeAt
      ? dueAt - meanFreeAt
      : sumBy(times, (time) => Math.max(0, dueAt - time)) / times.length;
  return { meanFreeAt, until };
}

/** An order has its parts only once they are off the printer, so its last print must end while someone is there. */
const latestEnd = (staffed: readonly Period[], { work, ejects }: Fit, dueAt: number) =>
  ejects || work.job.order === null ? dueAt : lastWithin(staffed, dueAt, 0);

function claimOf(staffed: readonly Period[], fit: Fit): Claim {
  if (fit.claim === null || fit.isChanged) fit.claim = newClaim(staffed, fit);
  fit.isChanged = false;
  return fit.claim;
}

const UNDATED = { startBy: Infinity, dueAt: Infinity };

function newClaim(staffed: readonly Period[], fit: Fit): Claim {
  // Unlike `dueAt`, this follows moves in the queue and ignores submitters' dates.
  const { order, priority, orderDueAt } = fit.work;
  const { startBy, dueAt } = orderDueAt === null ? UNDATED : datesOf(staffed, fit, orderDueAt);
  const ms = (copiesOn(fit) / printersLike(fit)) * (orderDueAt === null ? fit.ms : fit.ms + PAUSE_MS);
  return {
    order,
    priority,
    ms,
    startBy,
    dueAt,
    isLate: false,
    isMissed: false,
    supplyMs: NaN,
    ownMs: NaN,
    sharedMs: NaN,
  };
}

/** Counts back from the due date, one round of copies at a time. A job needs a spool for each printer. */
function datesOf(staffed: readonly Period[], fit: Fit, dueAt: number): Pick<Claim, 'startBy' | 'dueAt'> {
  const { group, needs, ejects } = fit;
  const printers = Math.max(
    1,
    Math.min(printersLike(fit), ...needs.map(({ requirement }) => requirement.size)),
  );
  const rounds = Math.ceil(copiesOn(fit) / printers);
  const counted = Math.min(rounds, MAX_ROUNDS);
  let startAt = latestEnd(staffed, fit, dueAt);
  for (let round = counted; round > 0; round--) {
    startAt -= turnMs(fit);
    // The first round may need a spool change.
    if (!ejects || round === 1) startAt = lastWithin(staffed, startAt, LAST_START_MS);
  }
  const clock = (at: number) => workingTime(staffed, at, nightMs(group));
  const startBy = clock(dueAt) - ((clock(dueAt) - clock(startAt)) * rounds) / counted;
  const lastChance = clock(ejects ? dueAt : lastWithin(staffed, dueAt, LAST_START_MS));
  return { startBy, dueAt: lastChance + LAST_NIGHT_SHARE * (clock(dueAt) - lastChance) };
}

/** Whether the waiting parts could be on time if every suitable printer took a plate as soon as it is free. */
function canFinish(staffed: readonly Period[], { orderDueAt, fits, waiting }: JobState, at: number): boolean {
  const dueAt = orderDueAt ?? Infinity;
  if (dueAt < at) return false;
  let parts = 0;
  for (const fit of fits) {
    const { group, ms, ejects, jobPlate } = fit;
    for (let endAt = latestEnd(staffed, fit, dueAt); ;) {
      const startAt = ejects ? endAt - ms : lastWithin(staffed, endAt - ms, LAST_START_MS);
      if (startAt < at) break;
      const before = parts;
      for (const { freeAt } of group.printers) {
        if (freeAt <= startAt) parts += jobPlate.partsPerPlate;
        if (parts >= waiting) return true;
      }
      if (parts === before) break;
      endAt = startAt - TURNAROUND_MS;
    }
  }
  return false;
}

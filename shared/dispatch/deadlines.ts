/**
 * How much time each job with a due date can spare. See docs/development/printing.md#dispatch.
 *
 * A job's own slack is the time until its first copies must start. Its shared slack is what remains if all
 * jobs that are due print in queue order. Two jobs of 6 h for one printer, both due in 10 h, each have about
 * 4 h of their own, but together are 2 h short. Each group of equal printers is judged separately, so a part
 * that is late on one printer model does not make the order less urgent on another.
 */
import { sum, sumBy } from '../lib/arrays.ts';
import { HOUR_MS } from '../lib/time.ts';
import { TURNAROUND_MS } from './availability.ts';
import { Backlog } from './backlog.ts';
import { lastWithin, type Period, workingTime } from './hours.ts';
import { type TimeClaim, copiesOn, type Fit, type Group, type JobState, type OrderState } from './model.ts';

/** How many hours of a night or a weekend a printer spends printing, on average. */
const NIGHT_MS = { byHand: 5 * HOUR_MS, selfClearing: 14 * HOUR_MS };
/**
 * The share that counts of the night in which a job is due. It is small because only one print can use that
 * night.
 */
const LAST_NIGHT_SHARE = 0.3;
/** A print may take 10% longer than its estimate, and then wait `PAUSE_MS` for someone to come by. */
const OVERRUN = 1.1;
const PAUSE_MS = 0.4 * HOUR_MS;
/** The plan assumes that nobody starts a print in the last half hour before closing time. */
const LAST_START_MS = 0.5 * HOUR_MS;
/**
 * A round is one copy on each of a job's printers. This many are scheduled one by one, and further rounds are
 * assumed to take the same average time.
 */
const MAX_ROUNDS = 20;
const LONG_QUEUE = 400;
/** For a long queue, a measurement is reused until it is 2 hours old or 1 job in 20 has changed. */
const ROUGH = { ms: 2 * HOUR_MS, share: 1 / 20 };

const nightMs = ({ sample }: Group) => (sample.selfClearing ? NIGHT_MS.selfClearing : NIGHT_MS.byHand);

/**
 * The number of a job's printers, weighted by their speed relative to this group. Two printers here that each
 * make 4 parts an hour, and one elsewhere that makes 8, count as 4.
 */
const equivalentPrinters = ({ jobState, ms, jobPlate }: Fit) =>
  sumBy(
    jobState.fits,
    (other) =>
      (other.group.printers.length * other.jobPlate.partsPerPlate * ms) / (jobPlate.partsPerPlate * other.ms),
  );

/** Whether the queue is so long that the forecast uses shortlists and rough measurements. */
export const hasLongQueue = ({ fits }: Group) => fits.size > LONG_QUEUE;

/**
 * Brings the slack of a group's jobs up to date for prints that start at `at`, unless it is already.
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

/**
 * Measures the slack of every job in a group. This runs for most planned prints, so whatever does not depend on `at`
 * belongs in `newClaim`.
 */
function measure(staffed: readonly Period[], group: Group, at: number): void {
  const capacity = capacityOf(staffed, group, at);
  const claims: TimeClaim[] = [];
  const missed = new Set<OrderState>();
  for (const fit of group.fits.values()) {
    const claim = claimOf(staffed, fit);
    claims.push(claim);
    // An order that a person has moved ahead stays urgent even if it cannot be on time.
    const isTight = claim.startBy < capacity.meanFreeAt && !claim.order.isMoved;
    if (isTight && !canFinish(staffed, fit.jobState, at)) missed.add(claim.order);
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
    claim.ownSlackMs = claim.startBy - capacity.meanFreeAt;
    claim.availableMs = capacity.until(claim.dueAt);
    backlog.add(claim);
  }
  backlog.shareSlack();
  const measured = { at, changes: 0, ownSlackMs: Infinity, sharedSlackMs: Infinity };
  for (const { dueAt, isLate, ownSlackMs, sharedSlackMs } of claims) {
    if (isLate || dueAt === Infinity) continue;
    measured.ownSlackMs = Math.min(measured.ownSlackMs, ownSlackMs);
    measured.sharedSlackMs = Math.min(measured.sharedSlackMs, sharedSlackMs);
  }
  group.measured = measured;
}

/** How long one plate may occupy a printer at worst: 2.6 h for an estimate of 2 h. */
export const occupiedMs = ({ ms }: Fit): number => ms * OVERRUN + PAUSE_MS;

/** When a group's printers are free on average, and how much working time each has until a due date. */
function capacityOf(staffed: readonly Period[], group: Group, at: number) {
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

/**
 * When a job's last print must end. Parts count for an order only once they are off the printer, so unless
 * the print ejects, it must end while staff are in.
 */
const latestEnd = (staffed: readonly Period[], { jobState, ejects }: Fit, dueAt: number) =>
  ejects || jobState.job.order === null ? dueAt : lastWithin(staffed, dueAt, 0);

function claimOf(staffed: readonly Period[], fit: Fit): TimeClaim {
  if (fit.claim === null || fit.isChanged) fit.claim = newClaim(staffed, fit);
  fit.isChanged = false;
  return fit.claim;
}

const UNDATED = { startBy: Infinity, dueAt: Infinity };

function newClaim(staffed: readonly Period[], fit: Fit): TimeClaim {
  // Unlike the job's `dueAt`, `orderDueAt` follows moves in the queue and ignores submitters' dates.
  const { order, priority, orderDueAt } = fit.jobState;
  const { startBy, dueAt } = orderDueAt === null ? UNDATED : datesOf(staffed, fit, orderDueAt);
  const ms = (copiesOn(fit) / equivalentPrinters(fit)) * (orderDueAt === null ? fit.ms : fit.ms + PAUSE_MS);
  return {
    order,
    priority,
    ms,
    startBy,
    dueAt,
    isLate: false,
    isMissed: false,
    availableMs: NaN,
    ownSlackMs: NaN,
    sharedSlackMs: NaN,
  };
}

/**
 * Counts back from the due date, one round of copies at a time. 8 copies on 4 printers take 2 rounds, or 4 rounds if
 * only 2 spools suit the job.
 */
function datesOf(staffed: readonly Period[], fit: Fit, dueAt: number): Pick<TimeClaim, 'startBy' | 'dueAt'> {
  const { group, needs, ejects } = fit;
  const printers = Math.max(
    1,
    Math.min(equivalentPrinters(fit), ...needs.map(({ suitableSpools }) => suitableSpools.size)),
  );
  const rounds = Math.ceil(copiesOn(fit) / printers);
  const counted = Math.min(rounds, MAX_ROUNDS);
  let startAt = latestEnd(staffed, fit, dueAt);
  for (let round = counted; round > 0; round--) {
    startAt -= occupiedMs(fit);
    // A person has to start every round that does not eject, and also the first round, which may need a spool
    // change.
    if (!ejects || round === 1) startAt = lastWithin(staffed, startAt, LAST_START_MS);
  }
  const toWorkingTime = (at: number) => workingTime(staffed, at, nightMs(group));
  const startBy = toWorkingTime(dueAt) - ((toWorkingTime(dueAt) - toWorkingTime(startAt)) * rounds) / counted;
  const lastChance = toWorkingTime(ejects ? dueAt : lastWithin(staffed, dueAt, LAST_START_MS));
  return { startBy, dueAt: lastChance + LAST_NIGHT_SHARE * (toWorkingTime(dueAt) - lastChance) };
}

/** Whether the waiting parts could be on time if every suitable printer took a plate as soon as it is free. */
function canFinish(
  staffed: readonly Period[],
  { orderDueAt, fits, unbookedParts }: JobState,
  at: number,
): boolean {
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
        if (parts >= unbookedParts) return true;
      }
      if (parts === before) break;
      endAt = startAt - TURNAROUND_MS;
    }
  }
  return false;
}

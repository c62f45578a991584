/**
 * How much time each job with a due date can spare. See docs/development/printing.md#dispatch.
 *
 * A job's own slack is the time until its first round of copies must start. Its shared slack is what remains if all
 * jobs that are due print on these printers in queue order. Two long jobs on one printer may each have time, and
 * together have none. Orders are judged within each group of equal printers, so a part that is late on one model does
 * not make the others less urgent on another.
 */
import { sum, sumBy } from '../lib/arrays.ts';
import { addTo } from '../lib/maps.ts';
import { HOUR_MS } from '../lib/time.ts';
import { TURNAROUND_MS } from './availability.ts';
import { lastWithin, type Period, workingTime } from './hours.ts';
import { copiesOn, type Dates, type Fit, type Group, type JobState, type OrderState } from './model.ts';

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

/** `ms` is the job's share of each printer's time. */
type Claim = Readonly<{ fit: Fit; ms: number; ownMs: number; supplyMs: number }>;

const nightMs = ({ sample }: Group) => (sample.selfClearing ? NIGHT_MS.selfClearing : NIGHT_MS.byHand);

/** How many of the group's printers would make parts as fast as all of the job's printers do, each with its own plate. */
const printersLike = ({ work, ms, variant }: Fit) =>
  sumBy(
    work.fits,
    (other) =>
      (other.group.printers.length * other.variant.partsPerPlate * ms) / (variant.partsPerPlate * other.ms),
  );

/** Sets the `urgency` of a group's fits for the prints that start at `at`, unless it is known already. */
export function measureSlack(staffed: readonly Period[], group: Group, at: number): void {
  if (group.measuredAt === at) return;
  group.measuredAt = at;
  const supply = supplyOf(staffed, group, at);
  const missed = missedOrders(staffed, group, at, supply.meanFreeAt);
  let claims: Claim[] = [];
  let priority = Infinity;
  let totalMs = 0;
  let undatedMs = 0;
  for (const fit of group.fits.values()) {
    const { job, order } = fit.work;
    const rounds = copiesOn(fit) / printersLike(fit);
    if (job.priority !== priority) {
      shareSlack(claims, totalMs);
      claims = [];
      priority = job.priority;
      totalMs = totalMs + undatedMs;
      undatedMs = 0;
    }
    // Unlike `dueAt`, this follows moves in the queue and ignores submitters' dates.
    if (job.orderDueAt === null) {
      undatedMs += rounds * fit.ms;
      continue;
    }
    if (missed.has(order)) {
      fit.urgency = 'missed';
      continue;
    }
    const { startBy, dueAt } = datesOf(staffed, fit, job.orderDueAt);
    const ownMs = startBy - supply.meanFreeAt;
    const claim = {
      fit,
      ms: rounds * (fit.ms + PAUSE_MS),
      ownMs,
      supplyMs: supply.until(dueAt),
    };
    claims.push(claim);
    totalMs += claim.ms;
    if (totalMs > claim.supplyMs) totalMs -= sacrificeLargest(claims);
  }
  shareSlack(claims, totalMs);
}

/** The orders that cannot be on time. A person's move overrules this. */
function missedOrders(
  staffed: readonly Period[],
  group: Group,
  at: number,
  meanFreeAt: number,
): Set<OrderState> {
  const missed = new Set<OrderState>();
  for (const fit of group.fits.values()) {
    const { job, order } = fit.work;
    const isTight = job.orderDueAt !== null && datesOf(staffed, fit, job.orderDueAt).startBy < meanFreeAt;
    if (isTight && !order.isMoved && !canFinish(staffed, fit.work, at)) missed.add(order);
  }
  return missed;
}

/** The working time that a group's printers have, per printer. */
function supplyOf(staffed: readonly Period[], group: Group, at: number) {
  const inService = group.printers.flatMap(({ freeAt }) => (freeAt < Infinity ? Math.max(at, freeAt) : []));
  const times = (inService.length > 0 ? inService : [at]).map((one) =>
    workingTime(staffed, one, nightMs(group)),
  );
  const meanFreeAt = sum(times) / times.length;
  const lastFreeAt = Math.max(...times);
  const until = (dueAt: number) =>
    dueAt >= lastFreeAt ? dueAt - meanFreeAt : sumBy(times, (one) => Math.max(0, dueAt - one)) / times.length;
  return { meanFreeAt, until };
}

/** An order has its parts only once they are off the printer, so its last print must end while someone is there. */
const latestEnd = (staffed: readonly Period[], { work, ejects }: Fit, dueAt: number) =>
  ejects || work.job.order === null ? dueAt : lastWithin(staffed, dueAt, 0);

/** Counts back from the due date, one round of copies at a time. A job needs a spool for each printer. */
function datesOf(staffed: readonly Period[], fit: Fit, dueAt: number): Dates {
  const { work, group, ms, needs, ejects } = fit;
  if (fit.dates?.parts === work.waiting) return fit.dates;
  const printers = Math.max(
    1,
    Math.min(printersLike(fit), ...needs.map(({ requirement }) => requirement.size)),
  );
  const rounds = Math.ceil(copiesOn(fit) / printers);
  const counted = Math.min(rounds, MAX_ROUNDS);
  let startAt = latestEnd(staffed, fit, dueAt);
  for (let round = counted; round > 0; round--) {
    startAt -= ms * OVERRUN + PAUSE_MS;
    // The first round may need a spool change.
    if (!ejects || round === 1) startAt = lastWithin(staffed, startAt, LAST_START_MS);
  }
  const clock = (at: number) => workingTime(staffed, at, nightMs(group));
  const startBy = clock(dueAt) - ((clock(dueAt) - clock(startAt)) * rounds) / counted;
  const lastChance = clock(ejects ? dueAt : lastWithin(staffed, dueAt, LAST_START_MS));
  fit.dates = {
    parts: work.waiting,
    startBy,
    dueAt: lastChance + LAST_NIGHT_SHARE * (clock(dueAt) - lastChance),
  };
  return fit.dates;
}

/** Whether the waiting parts could be on time if every suitable printer took a plate as soon as it is free. */
function canFinish(staffed: readonly Period[], { job, fits, waiting }: JobState, at: number): boolean {
  let parts = 0;
  for (const fit of fits) {
    const { group, ms, ejects, variant } = fit;
    let printers = group.printers;
    for (
      let endAt = latestEnd(staffed, fit, job.orderDueAt ?? Infinity);
      printers.length > 0 && parts < waiting;
    ) {
      const startAt = ejects ? endAt - ms : lastWithin(staffed, endAt - ms, LAST_START_MS);
      printers = printers.filter(({ freeAt }) => Math.max(at, freeAt) <= startAt);
      parts += printers.length * variant.partsPerPlate;
      endAt = startAt - TURNAROUND_MS;
    }
  }
  return parts >= waiting;
}

/** Removes the order that takes longest, as in Moore and Hodgson's rule for the fewest late jobs. Returns its time. */
function sacrificeLargest(claims: Claim[]): number {
  const totals = new Map<OrderState, number>();
  for (const { fit, ms } of claims) addTo(totals, fit.work.order, ms);
  let largest: OrderState | null = null;
  let largestMs: number = 0;
  for (const [order, ms] of totals)
    if (ms >= largestMs && !order.isMoved) {
      largest = order;
      largestMs = ms;
    }
  if (totals.size === 1) return 0;
  for (const claim of claims.splice(0))
    if (claim.fit.work.order === largest) claim.fit.urgency = 'sacrificed';
    else claims.push(claim);
  return largestMs;
}

/** A job can spare no more than any job behind it, since it has to be printed first. */
function shareSlack(claims: readonly Claim[], totalMs: number): void {
  let sharedMs = Infinity;
  let aheadMs = totalMs;
  for (const { fit, ms, ownMs, supplyMs } of claims.toReversed()) {
    sharedMs = Math.min(sharedMs, supplyMs - aheadMs);
    aheadMs -= ms;
    fit.urgency = { ownMs, sharedMs };
  }
}

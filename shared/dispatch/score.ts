/**
 * Scores how well a job suits a printer now. A point is worth about an hour of printing.
 * See docs/development/printing.md#dispatch.
 */
import type { Decision } from '../domain/dispatch/schema.ts';
import { clamp } from '../lib/numbers.ts';
import { DAY_MS, HOUR_MS } from '../lib/time.ts';
import { measureSlack, occupiedMs } from './deadlines.ts';
import { isWithin, nextWithin, type Period, periodFrom } from './hours.ts';
import type { Fit, PrinterState, SuitableSpools, SpoolState } from './model.ts';

export const POINTS = {
  /** For a retry of the print that has just failed on this printer. */
  again: 200_000,
  /** For a job that has waited longer than `MAX_WAIT_MS`. It outranks every priority. */
  waited: 100_000,
  /** For each step of priority. No due date outweighs it. */
  priority: 1_000,
  /** For a job that has to start now to be on time. */
  urgent: 60,
  /** For a job whose printers have no time for anything but the jobs that are due. */
  crowded: 40,
  dueSoon: 14,
  /**
   * The least that a late job gets. That ranks it below urgent jobs, but above jobs that have time to spare.
   */
  late: 15,
  startedOrder: 6,
  /** The difference between the first job in the queue and the last. */
  queueOrder: 1,
  /** The cost per staffed hour of a long print that could have filled a night instead. */
  longByDay: 0.2,
  /** The cost of a colour that the job accepts, but does not prefer. */
  otherColour: 8,
  usesUpSpool: 1.5,
  spoolChange: 20,
  /** Taken off `spoolChange` if a day's work is waiting for the new spool. */
  lastingChange: 12,
  /**
   * Replaces `spoolChange` for a self-clearing printer's last print before the night. `nightCost` counts its
   * idle hours separately.
   */
  nightChange: 8,
  /** The cost of starting an ejecting print while staff are in, since that time could go to prints that need a person. */
  ejectsByDay: 3,
  /**
   * So low that an automatic printer gets a job that needs a manual start only when it has nothing else to
   * do.
   */
  manual: -1_000_000,
  stock: -2_000_000,
} as const;

/**
 * Each kind of points grows from none at a slack of `from` to its full value at `to`. A slack of 25 h earns
 * half of `dueSoon`.
 */
const SLACK_MS = {
  urgent: { from: 8 * HOUR_MS, to: -10 * HOUR_MS },
  crowded: { from: 10 * HOUR_MS, to: 0 },
  dueSoon: { from: 50 * HOUR_MS, to: 0 },
} as const;

/**
 * An idle hour costs 4 times as much on a self-clearing printer, which could have gone on printing. Its
 * `urgent` points are scaled to match.
 */
const SELF_CLEARING_WEIGHT = 4;
const MAX_WAIT_MS = 7 * DAY_MS;
const NEARLY_EMPTY_MG = 200_000;
/** A print that ends within this time of closing may not be cleared that day. */
const CLOSING_MS = 0.75 * HOUR_MS;
/** A print of this length fills a night, and a longer one fills it no better. */
const NIGHT_MS = 12 * HOUR_MS;

export const isNearlyEmpty = ({ leftMg }: SpoolState) => leftMg < NEARLY_EMPTY_MG;

const weightOf = ({ printer }: PrinterState) => (printer.selfClearing ? SELF_CLEARING_WEIGHT : 1);

const isRetry = ({ jobState }: Fit, { retryJob }: PrinterState) =>
  retryJob !== null && jobState.job.id === retryJob;

/** Whether the printer would go on without a person after this print. */
const continuesUnattended = ({ remainingEjections }: PrinterState, { ejects }: Fit) =>
  ejects && remainingEjections.cycles > 0 && remainingEjections.plates > 0;

/**
 * The points that loading a spool costs: 20, falling to 8 as the work that it would get approaches a day. If 24 h of
 * red work wait and one printer has red already, a second would get 12 h, so the change costs 14.
 */
export function changeCost({ group }: PrinterState, suitableSpools: SuitableSpools): number {
  let withFilament = 0;
  for (const { slots } of group.printers)
    if (slots.some((spool) => spool && suitableSpools.has(spool))) withFilament++;
  const workMs = (group.demand.get(suitableSpools)?.ms ?? 0) / (withFilament + 1);
  return POINTS.spoolChange - POINTS.lastingChange * Math.min(1, workMs / DAY_MS);
}

const ramp = ({ from, to }: Readonly<{ from: number; to: number }>, slackMs: number) =>
  clamp((from - slackMs) / (from - to), 0, 1);

/** Scores the prints that would start at one time, apart from their filament. */
export class Scorer {
  readonly #staffed: readonly Period[];
  readonly #at: number;
  readonly #closesAt: number;
  readonly #isRough: boolean;

  /** @param isRough whether a recent measurement of slack will do for a long queue */
  constructor(staffed: readonly Period[], at: number, isRough: boolean) {
    this.#isRough = isRough;
    this.#staffed = staffed;
    this.#at = at;
    this.#closesAt = isWithin(staffed, at) ? (periodFrom(staffed, at)?.endAt ?? Infinity) : at;
  }

  /** The points that do not depend on the time of day. */
  basePoints(fit: Fit, printer: PrinterState): number {
    const { priority, position, waitingSince, order, isStock } = fit.jobState;
    if (isStock) return POINTS.stock - position * POINTS.queueOrder;
    if (isRetry(fit, printer)) return POINTS.again;
    if (this.#hasWaitedTooLong(fit, printer)) return POINTS.waited + (this.#at - waitingSince) / HOUR_MS;
    const points = priority * POINTS.priority - position * POINTS.queueOrder + this.#duePoints(fit, printer);
    // An order that a person has moved ahead gets the same points as a started order, so that no started
    // order overtakes it.
    return order.isStarted || order.isMoved ? points + POINTS.startedOrder : points;
  }

  /**
   * The negative points for starting a print at this time of day: mainly the hours that its printer would then wait for
   * a person. With staff from 9:00 to 17:00, a 4 h print at 15:00 loses about 14 points, and a 1 h print almost none.
   */
  timingPoints(fit: Fit, printer: PrinterState): number {
    if (this.#closesAt === Infinity || this.#skipsQueue(fit, printer)) return 0;
    const staffedMs = Math.min(fit.ms, this.#closesAt - this.#at);
    const cost = continuesUnattended(printer, fit) ? this.#ejectionCost(fit) : this.#idleHours(fit.ms);
    return -weightOf(printer) * (cost + (POINTS.longByDay * staffedMs) / HOUR_MS);
  }

  /**
   * The points for the hours that a self-clearing printer stands idle overnight, if its work runs out after `ms`. With
   * 10 h of work from 16:00 and staff back at 9:00, it is idle from 2:00 to 8:15, which costs 6.25 × 4 = 25.
   */
  nightCost(printer: PrinterState, ms: number): number {
    const idleMs = nextWithin(this.#staffed, this.#closesAt) - CLOSING_MS - this.#at - ms;
    return (weightOf(printer) * Math.max(0, idleMs)) / HOUR_MS;
  }

  /**
   * Whether a self-clearing printer's print runs up to closing time or beyond, so nobody can change its spool
   * afterwards.
   */
  beginsNight(fit: Fit, printer: PrinterState): boolean {
    return (
      this.#at + fit.ms + CLOSING_MS > this.#closesAt &&
      continuesUnattended(printer, fit) &&
      !this.#skipsQueue(fit, printer)
    );
  }

  /**
   * Says why the job is preferred. Returns null if that is only for its filament or its place in the queue.
   * @param first the job that the queue alone would have chosen
   */
  explain(fit: Fit, printer: PrinterState, first: Fit): Decision | null {
    const { job, order, isStock } = fit.jobState;
    if (isStock) return 'stock';
    if (isRetry(fit, printer)) return 'again';
    if (this.#hasWaitedTooLong(fit, printer)) return 'waited';
    if (job.priority > 0) return 'priority';
    if (this.#duePoints(fit, printer) >= POINTS.dueSoon / 2) return 'due';
    if (order.isStarted && !first.jobState.order.isStarted) return 'order';
    if (this.timingPoints(fit, printer) <= this.timingPoints(first, printer)) return null;
    return this.#at + fit.ms > this.#closesAt ? 'overnight' : 'staffed';
  }

  /** How long a printer that stops after `ms` would wait for a person. */
  #idleHours(ms: number): number {
    const endAt = this.#at + ms + CLOSING_MS;
    return (nextWithin(this.#staffed, endAt) - endAt) / HOUR_MS;
  }

  /**
   * The cost of an ejecting print. It is higher for a long job that a printer without ejection could run
   * overnight instead.
   */
  #ejectionCost({ ms, jobState }: Fit): number {
    const neededMs = jobState.fits.every(({ ejects }) => ejects) ? 0 : Math.min(ms, NIGHT_MS);
    return (this.#closesAt > this.#at ? POINTS.ejectsByDay : 0) + (POINTS.longByDay * neededMs) / HOUR_MS;
  }

  #skipsQueue(fit: Fit, printer: PrinterState): boolean {
    return !fit.jobState.isStock && (isRetry(fit, printer) || this.#hasWaitedTooLong(fit, printer));
  }

  /**
   * Whether the job has waited too long. Such jobs get only every other print, so that a long backlog does not block
   * urgent work.
   */
  #hasWaitedTooLong({ jobState }: Fit, { tookOldestJob }: PrinterState): boolean {
    return !tookOldestJob && this.#at - jobState.waitingSince > MAX_WAIT_MS;
  }

  #duePoints(fit: Fit, printer: PrinterState): number {
    if (fit.jobState.orderDueAt === null) return 0;
    measureSlack(this.#staffed, fit.group, this.#at, this.#isRough);
    if (fit.claim === null) return 0;
    const { isLate, isMissed, ownSlackMs, sharedSlackMs } = fit.claim;
    if (isMissed) return overduePoints(fit, printer);
    return isLate ? POINTS.late : slackPoints(printer, ownSlackMs, sharedSlackMs);
  }
}

const slackPoints = (printer: PrinterState, ownSlackMs: number, sharedSlackMs: number) =>
  weightOf(printer) * POINTS.urgent * ramp(SLACK_MS.urgent, ownSlackMs) +
  POINTS.crowded * ramp(SLACK_MS.crowded, sharedSlackMs) +
  POINTS.dueSoon * ramp(SLACK_MS.dueSoon, Math.min(ownSlackMs, sharedSlackMs));

/**
 * The points for a job that will be late in any case. It goes before the jobs that can afford to wait while
 * its plate prints, and after those that cannot. An overdue print of 15 minutes beats one that is due in five
 * hours, but not one that is due in 20 minutes.
 */
function overduePoints(fit: Fit, printer: PrinterState): number {
  const { ownSlackMs, sharedSlackMs } = fit.group.measured;
  const ms = occupiedMs(fit);
  const headStart = ms <= Math.min(ownSlackMs, sharedSlackMs) ? POINTS.startedOrder + POINTS.queueOrder : 0;
  return Math.max(
    POINTS.late,
    slackPoints(printer, Math.max(ms, ownSlackMs), Math.max(ms, sharedSlackMs)) + headStart,
  );
}

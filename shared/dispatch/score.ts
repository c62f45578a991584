/**
 * Scores how well a job suits a printer now. A point is worth about an hour of printing.
 * See docs/development/printing.md#dispatch.
 */
import type { Decision } from '../domain/dispatch/schema.ts';
import { clamp } from '../lib/numbers.ts';
import { DAY_MS, HOUR_MS } from '../lib/time.ts';
import { measureSlack, turnMs } from './deadlines.ts';
import { isWithin, nextWithin, type Period, periodFrom } from './hours.ts';
import type { Fit, PrinterState, Requirement, SpoolState } from './model.ts';

export const POINTS = {
  again: 200_000,
  /** For a job that has waited longer than `MAX_WAIT_MS`. It outranks every priority. */
  waited: 100_000,
  priority: 1_000,
  /** The job has to start now. */
  urgent: 60,
  /** The job's printers have no time for anything but the jobs that are due. */
  crowded: 40,
  dueSoon: 14,
  /** The least that a late job gets. It yields to urgent jobs, but not to jobs that have time. */
  late: 15,
  startedOrder: 6,
  queueOrder: 1,
  /** The cost per staffed hour of a long print that could have filled a night instead. */
  longByDay: 0.2,
  otherColour: 8,
  usesUpSpool: 1.5,
  spoolChange: 20,
  /** Taken off `spoolChange` if the spool has a day's work ahead of it. */
  lastingChange: 12,
  /** Replaces `spoolChange` before a self-clearing printer's night. The printer's idle hours are counted separately. */
  nightChange: 8,
  /** The cost of a self-ejecting print in staffed hours, when the printer could run prints that need a person. */
  ejectsByDay: 3,
  /** An automatic printer is free for a manual start only when it has nothing else to do. */
  manual: -1_000_000,
  stock: -2_000_000,
} as const;

/** The slack at which points begin, and at which they are given in full. */
const SLACK_MS = {
  urgent: { from: 8 * HOUR_MS, to: -10 * HOUR_MS },
  crowded: { from: 10 * HOUR_MS, to: 0 },
  dueSoon: { from: 50 * HOUR_MS, to: 0 },
} as const;

/** A self-clearing printer that stands still could have printed, so its hours count more, and urgency has to match them. */
const SELF_CLEARING_WEIGHT = 4;
const MAX_WAIT_MS = 7 * DAY_MS;
const NEARLY_EMPTY_MG = 200_000;
/** A print that ends later than this before closing time may not be cleared that day. */
const CLOSING_MS = 0.75 * HOUR_MS;
/** A longer print is no better at filling a night. */
const NIGHT_MS = 12 * HOUR_MS;

export const isNearlyEmpty = ({ leftMg }: SpoolState) => leftMg < NEARLY_EMPTY_MG;

const weightOf = ({ printer }: PrinterState) => (printer.selfClearing ? SELF_CLEARING_WEIGHT : 1);

const isAskedAgain = ({ work }: Fit, { again }: PrinterState) => again !== null && work.job.id === again;

/** Whether the printer would go on without a person after this print. */
const goesOn = ({ left }: PrinterState, { ejects }: Fit) => ejects && left.cycles > 0 && left.plates > 0;

/** The cost of loading a spool. It is lower the more work waits for it, per printer that has the filament. */
export function changeCost({ group }: PrinterState, requirement: Requirement): number {
  let equipped = 0;
  for (const { slots } of group.printers)
    if (slots.some((spool) => spool && requirement.has(spool))) equipped++;
  const workMs = (group.demand.get(requirement)?.ms ?? 0) / (equipped + 1);
  return POINTS.spoolChange - POINTS.lastingChange * Math.min(1, workMs / DAY_MS);
}

const shareOf = ({ from, to }: Readonly<{ from: number; to: number }>, slackMs: number) =>
  clamp((from - slackMs) / (from - to), 0, 1);

/** Scores the prints that would start at one time, apart from their filament. */
export class Scorer {
  readonly #staffed: readonly Period[];
  readonly #at: number;
  readonly #closesAt: number;
  readonly #isRough: boolean;

  /** @param isRough as for `measureSlack` */
  constructor(staffed: readonly Period[], at: number, isRough: boolean) {
    this.#isRough = isRough;
    this.#staffed = staffed;
    this.#at = at;
    this.#closesAt = isWithin(staffed, at) ? (periodFrom(staffed, at)?.endAt ?? Infinity) : at;
  }

  /** The points that do not depend on the time of day. */
  merit(fit: Fit, printer: PrinterState): number {
    const { priority, position, waitingSince, order, isStock } = fit.work;
    if (isStock) return POINTS.stock - position * POINTS.queueOrder;
    if (isAskedAgain(fit, printer)) return POINTS.again;
    if (this.#hasWaited(fit, printer)) return POINTS.waited + (this.#at - waitingSince) / HOUR_MS;
    const points = priority * POINTS.priority - position * POINTS.queueOrder + this.#duePoints(fit, printer);
    // A job that a person moved stays ahead of an order that has begun.
    return order.isStarted || order.isMoved ? points + POINTS.startedOrder : points;
  }

  /** Counts against a print the hours that its plate would wait, and the staffed hours that shorter prints could use. */
  timing(fit: Fit, printer: PrinterState): number {
    if (this.#closesAt === Infinity || this.#isForced(fit, printer)) return 0;
    const staffedMs = Math.min(fit.ms, this.#closesAt - this.#at);
    const cost = goesOn(printer, fit) ? this.#ejectionCost(fit) : this.#idleHours(fit.ms);
    return -weightOf(printer) * (cost + (POINTS.longByDay * staffedMs) / HOUR_MS);
  }

  /** Counts the hours that a self-clearing printer would stand still, if it stops after `ms` and the night has begun. */
  nightCost(printer: PrinterState, ms: number): number {
    const idleMs = nextWithin(this.#staffed, this.#closesAt) - CLOSING_MS - this.#at - ms;
    return (weightOf(printer) * Math.max(0, idleMs)) / HOUR_MS;
  }

  /** Whether this is the last print before which someone can change a self-clearing printer's spool. */
  beginsNight(fit: Fit, printer: PrinterState): boolean {
    return (
      this.#at + fit.ms + CLOSING_MS > this.#closesAt && goesOn(printer, fit) && !this.#isForced(fit, printer)
    );
  }

  /**
   * Returns null if only its filament or its place in the queue speaks for the job.
   * @param first the job that the queue alone would have chosen
   */
  explain(fit: Fit, printer: PrinterState, first: Fit): Decision | null {
    const { job, order, isStock } = fit.work;
    if (isStock) return 'stock';
    if (isAskedAgain(fit, printer)) return 'again';
    if (this.#hasWaited(fit, printer)) return 'waited';
    if (job.priority > 0) return 'priority';
    if (this.#duePoints(fit, printer) >= POINTS.dueSoon / 2) return 'due';
    if (order.isStarted && !first.work.order.isStarted) return 'order';
    if (this.timing(fit, printer) <= this.timing(first, printer)) return null;
    return this.#at + fit.ms > this.#closesAt ? 'overnight' : 'staffed';
  }

  /** How long a printer that stops after `ms` would wait for a person. */
  #idleHours(ms: number): number {
    const endAt = this.#at + ms + CLOSING_MS;
    return (nextWithin(this.#staffed, endAt) - endAt) / HOUR_MS;
  }

  /** Long prints are left to any printers that can do only one a night. */
  #ejectionCost({ ms, work }: Fit): number {
    const neededMs = work.fits.every(({ ejects }) => ejects) ? 0 : Math.min(ms, NIGHT_MS);
    return (this.#closesAt > this.#at ? POINTS.ejectsByDay : 0) + (POINTS.longByDay * neededMs) / HOUR_MS;
  }

  #isForced(fit: Fit, printer: PrinterState): boolean {
    return !fit.work.isStock && (isAskedAgain(fit, printer) || this.#hasWaited(fit, printer));
  }

  /**
   * Whether the job has waited too long. Such jobs get only every other print, so that a long backlog does not block
   * urgent work.
   */
  #hasWaited({ work }: Fit, { servedOldest }: PrinterState): boolean {
    return !servedOldest && this.#at - work.waitingSince > MAX_WAIT_MS;
  }

  #duePoints(fit: Fit, printer: PrinterState): number {
    if (fit.work.orderDueAt === null) return 0;
    measureSlack(this.#staffed, fit.group, this.#at, this.#isRough);
    if (fit.claim === null) return 0;
    const { isLate, isMissed, ownMs, sharedMs } = fit.claim;
    if (isMissed) return overduePoints(fit, printer);
    return isLate ? POINTS.late : slackPoints(printer, ownMs, sharedMs);
  }
}

const slackPoints = (printer: PrinterState, ownMs: number, sharedMs: number) =>
  weightOf(printer) * POINTS.urgent * shareOf(SLACK_MS.urgent, ownMs) +
  POINTS.crowded * shareOf(SLACK_MS.crowded, sharedMs) +
  POINTS.dueSoon * shareOf(SLACK_MS.dueSoon, Math.min(ownMs, sharedMs));

/**
 * A job that is late in any case goes before every job that can wait for its plate, and after those that cannot. An
 * overdue print of 15 minutes beats one that is due in five hours, but not one that is due in 20 minutes.
 */
function overduePoints(fit: Fit, printer: PrinterState): number {
  const { ownMs, sharedMs } = fit.group.measured;
  const ms = turnMs(fit);
  const lead = ms <= Math.min(ownMs, sharedMs) ? POINTS.startedOrder + POINTS.queueOrder : 0;
  return Math.max(POINTS.late, slackPoints(printer, Math.max(ms, ownMs), Math.max(ms, sharedMs)) + lead);
}

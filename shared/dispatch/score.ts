/** How much a job deserves a printer. A point is worth about an hour of printing. See docs/development/dispatch.md. */
import type { Decision } from '../domain/dispatch/schema.ts';
import { DAY, HOUR, nextWithin, type Period, periodFrom } from './hours.ts';
import type { Fit, PrinterState, Requirement, SpoolState } from './model.ts';

export const POINTS = {
  again: 200_000,
  /** Outranks every priority. */
  waited: 100_000,
  priority: 1_000,
  urgent: 60,
  dueSoon: 14,
  queueOrder: 1,
  /** Per staffed hour of a print that would fill a night. */
  longByDay: 0.3,
  otherColour: 8,
  usesUpSpool: 1.5,
  spoolChange: 12,
  /** Taken off `spoolChange` if the spool has a day's work ahead of it. */
  lastingChange: 4,
} as const;

const MAX_WAIT_MS = 7 * DAY;
const NEARLY_EMPTY_MG = 200_000;
/** A print that ends later than this before closing time may not be cleared that day. */
const CLOSING_MS = 0.75 * HOUR;
const DUE_SOON_MS = 4 * DAY;

export const isNearlyEmpty = ({ leftMg }: SpoolState) => leftMg < NEARLY_EMPTY_MG;

/** The cost of loading a spool. It is lower the more work waits for it, per printer that has the filament. */
export function changeCost({ group }: PrinterState, requirement: Requirement): number {
  const equipped = group.printers.filter(({ slots }) =>
    slots.some((spool) => spool && requirement.has(spool)),
  );
  const workMs = (group.demand.get(requirement)?.ms ?? 0) / (equipped.length + 1);
  return POINTS.spoolChange - POINTS.lastingChange * Math.min(1, workMs / DAY);
}

/** Scores the prints that would start at one time, apart from their filament. */
export class Scorer {
  readonly #staffed: readonly Period[];
  readonly #at: number;
  readonly #closesAt: number;
  /** When a job that is passed over now can count on another chance. */
  readonly #nextChanceAt: number;

  constructor(staffed: readonly Period[], at: number) {
    this.#staffed = staffed;
    this.#at = at;
    this.#closesAt = nextWithin(staffed, at) > at ? at : (periodFrom(staffed, at)?.endAt ?? Infinity);
    this.#nextChanceAt = nextWithin(staffed, at + DAY);
  }

  score(fit: Fit, printer: PrinterState): number {
    const { job, position, waitingSince } = fit.work;
    if (job.id === printer.again) return POINTS.again;
    if (this.#hasWaited(fit, printer)) return POINTS.waited + (this.#at - waitingSince) / HOUR;
    const slack = this.#slackMs(fit);
    const points = job.priority * POINTS.priority - position * POINTS.queueOrder;
    const due =
      slack < 0
        ? POINTS.urgent * (1 + Math.min(1, -slack / DAY))
        : POINTS.dueSoon * Math.max(0, 1 - slack / DUE_SOON_MS);
    return points + due + this.#timing(fit.ms);
  }

  /** Returns null if only its filament or its place in the queue speaks for the job. */
  explain(fit: Fit, printer: PrinterState, first: Fit): Decision | null {
    if (fit.work.job.id === printer.again) return 'again';
    if (this.#hasWaited(fit, printer)) return 'waited';
    if (fit.work.job.priority > 0) return 'priority';
    if (this.#slackMs(fit) < 0) return 'due';
    if (this.#timing(fit.ms) <= this.#timing(first.ms)) return null;
    return this.#at + fit.ms > this.#closesAt ? 'overnight' : 'staffed';
  }

  /** Such jobs get every other print, so that a long backlog does not block urgent work. */
  #hasWaited({ work }: Fit, { servedOldest }: PrinterState): boolean {
    return !servedOldest && this.#at - work.waitingSince > MAX_WAIT_MS;
  }

  /** The time to spare if the job waits for its next chance, and then gets half of the printers that it fits. */
  #slackMs({ work, ms }: Fit): number {
    const rounds = Math.ceil(work.waiting / Math.ceil(work.printers / 2));
    // Unlike `dueAt`, this follows moves in the queue and ignores submitters' dates.
    return (work.job.orderDueAt ?? Infinity) - this.#nextChanceAt - rounds * ms;
  }

  /** Counts against a print the hours that its plate would wait, and the staffed hours that shorter prints could use. */
  #timing(ms: number): number {
    if (this.#closesAt === Infinity) return 0;
    const endAt = this.#at + ms;
    const clearedAt = nextWithin(this.#staffed, endAt + CLOSING_MS) - CLOSING_MS;
    const staffedMs = Math.min(endAt, this.#closesAt) - this.#at;
    return -(clearedAt - endAt + POINTS.longByDay * staffedMs) / HOUR;
  }
}

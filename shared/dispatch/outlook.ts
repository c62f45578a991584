/** Sums up the forecast for each open job: when it will be done, whether that is too late, and what is in the way. */
import { failureHold } from '../domain/preflight/automatic.ts';
import { awaitsApproval, isOwned, waitingCopies } from '../domain/jobs/schema.ts';
import { compatibilityAmong } from '../domain/preflight/suggest.ts';
import { uncountedIn } from '../domain/machines/slot-states.ts';
import type { Job } from '../domain/model.ts';
import { recordBlockers } from '../domain/preflight/availability.ts';
import { isUnavailability, needsLoading } from '../domain/preflight/blockers.ts';
import type { Blocker } from '../domain/preflight/schema.ts';
import { NEEDS_CLEARING } from '../domain/machines/schema.ts';
import { preflight } from '../domain/preflight/preflight.ts';
import type { AttemptReason } from '../domain/printers/connection-schema.ts';
import type { Id } from '../domain/text.ts';
import { DAY_MS } from '../lib/time.ts';
import { isQuestion, nearestFilament, sensorBlockers } from './explain.ts';
import { copiesOn, type Model, type Need, type PrinterState } from './model.ts';
import { printerWait } from './waits.ts';

/** A job that cannot print counts as late this long before it is due. */
export const AT_RISK_MS = 3 * DAY_MS;

/**
 * Why the forecast could not plan all of a job's copies. Only `beyond`, which means after the forecast's end,
 * needs nobody to act.
 */
export type Obstacle = Readonly<
  | { code: 'beyond'; horizon: number }
  | { code: 'held' | 'unapproved' | 'paused' | 'controlOff' | 'clock' | 'superseded' }
  | { code: 'failedStarts'; count: number; reason: AttemptReason }
  /** `printer` is null if the blockers apply to the whole shop. */
  | { code: 'blocked'; printer: Id | null; blockers: readonly Blocker[] }
>;

/** A job's forecast. Times are epoch milliseconds. */
export type Outlook = Readonly<{
  /**
   * When the job's last copy ends or, if the job is for an order or for stock, is taken off the printer. Null
   * if there is an obstacle, or a copy has no print time.
   */
  finishAt: number | null;
  /** Whether `finishAt` depends on a print whose end is a guess, such as a paused one. */
  approximate: boolean;
  /** Whether the job misses its due date, or is due within three days and has an obstacle. */
  late: boolean;
  /** How late the job is. Without `finishAt`, this is a lower bound. Null if the job could still be on time. */
  lateMs: number | null;
  /** Where and when the next copy starts. `changesSpool` means that a person has to load a spool first. */
  next: Readonly<{
    printer: Id;
    startAt: number;
    automatic: boolean;
    byHand: boolean;
    changesSpool: boolean;
  }> | null;
  obstacle: Obstacle | null;
}>;

/** A started or planned print that makes parts for a job. */
export type Booking = Readonly<{
  printer: Id;
  startAt: number;
  endAt: number;
  /** When the parts come off the printer. Only then do they count for an order or for stock. */
  collectAt: number;
  running: boolean;
  estimated: boolean;
  approximate: boolean;
  automatic: boolean;
  byHand: boolean;
  changesSpool: boolean;
}>;

/** The state in which the simulation stopped. `horizon` is the time that it reached. */
export type Ending = Readonly<{
  horizon: number;
  inService: ReadonlySet<PrinterState>;
  /** The printers that found no job on their last try. */
  idle: ReadonlySet<PrinterState>;
}>;

/**
 * Returns a job's outlook.
 * @param model the model after the forecast has booked its prints
 */
export function outlookOf(model: Model, job: Job, bookings: readonly Booking[], ending: Ending): Outlook {
  const unplanned = model.jobs.get(job.id)?.unbookedParts ?? waitingCopies(job);
  const obstacle = unplanned > 0 ? obstacleOf(model, job, ending) : null;
  const earliest = bookings.reduce(
    (at, { estimated, startAt, endAt, collectAt }) =>
      Math.max(at, estimated ? (isOwned(job) ? collectAt : endAt) : startAt),
    obstacle?.code === 'beyond' ? ending.horizon : model.now,
  );
  const isKnown = obstacle === null && bookings.length > 0 && bookings.every(({ estimated }) => estimated);
  const dueAt = job.dueAt ?? Infinity;
  const [next] = bookings.filter(({ running }) => !running).sort((a, b) => a.startAt - b.startAt);
  return {
    finishAt: isKnown ? earliest : null,
    approximate: isKnown && bookings.some(({ approximate }) => approximate),
    late: dueAt < Math.max(earliest, obstacle === null ? 0 : model.now + AT_RISK_MS),
    lateMs: earliest > dueAt ? earliest - dueAt : null,
    next: next
      ? {
          printer: next.printer,
          startAt: next.startAt,
          automatic: next.automatic,
          byHand: next.byHand,
          changesSpool: next.changesSpool,
        }
      : null,
    obstacle,
  };
}

function obstacleOf(model: Model, job: Job, { horizon, inService, idle }: Ending): Obstacle {
  const { facts, settings } = model;
  if (awaitsApproval(job)) return { code: 'unapproved' };
  if (job.held) return failureHold(job, settings) ?? { code: 'held' };
  const blocked = (printer: Id | null, blockers: readonly Blocker[], otherwise: Blocker): Obstacle => ({
    code: 'blocked',
    printer,
    blockers: blockers.length > 0 ? blockers : [otherwise],
  });
  const suitablePrinters = model.jobs.get(job.id)?.fits.flatMap(({ group }) => group.printers) ?? [];
  const [first] = suitablePrinters;
  if (first === undefined) {
    const printers = model.printers.map(({ printer }) => printer);
    const { compatible, nearest } = compatibilityAmong(facts, job, printers);
    // A printer can be compatible and still not fit, if a person would have to change spools mid-print for lack of
    // slots.
    const blockers = compatible[0] ? facts.compatibility(job, compatible[0]).blockers : nearest;
    return blocked(job.printer, blockers, { code: 'noPrinter' });
  }
  const shortfalls = facts.allocation
    .shortfalls(job)
    .map((shortfall) => ({ code: 'shortfall' as const, ...shortfall }));
  if (shortfalls.length > 0) return { code: 'blocked', printer: null, blockers: shortfalls };
  const canPrint = (state: PrinterState) =>
    inService.has(state) && sensorBlockers(model, job, state.printer).length === 0;
  if (!suitablePrinters.some(canPrint)) {
    const { printer } = first;
    const code = printerWait(model, printer)?.code;
    if (code === 'paused' || code === 'controlOff' || code === 'clock' || code === 'superseded')
      return { code };
    const blockers = [
      ...recordBlockers(printer),
      ...facts.about(printer).statusBlockers,
      ...sensorBlockers(model, job, printer),
    ];
    const lasting = blockers.filter(({ code }) => code !== 'busy' && code !== NEEDS_CLEARING);
    return blocked(printer.id, lasting.slice(0, 1), { code: 'notReady' });
  }
  const free = suitablePrinters.find((state) => idle.has(state) && canPrint(state));
  if (free === undefined) return { code: 'beyond', horizon };
  const withUnknownSlot = suitablePrinters.filter(
    (state) =>
      canPrint(state) &&
      state.initialSlots.some((slot, _, slots) => !slot.unrecorded && uncountedIn(slot, slots)),
  );
  const nearest = nearestFilament(
    model,
    withUnknownSlot.map(({ printer }) => [job, printer]),
  );
  const questions = nearest?.blockers.filter(isQuestion) ?? [];
  if (nearest && questions.length > 0)
    return { code: 'blocked', printer: nearest.printer, blockers: questions };
  const blockers = preflight(facts, job, free.printer, { shelf: true }).blockers.filter(
    (blocker) => !isUnavailability(blocker) && !needsLoading(blocker),
  );
  const jobState = model.jobs.get(job.id);
  const fit = jobState && free.group.fits.get(jobState);
  const unmet =
    fit && facts.keepsSpools ? fit.needs.flatMap((need) => unmetNeed(need, copiesOn(fit), canPrint)) : [];
  // Preflight looks at today's stock and may find no blocker. The forecast knows what the other jobs leave of
  // that stock.
  return unmet.length > 0 && blockers.length === 0
    ? { code: 'blocked', printer: null, blockers: unmet }
    : blocked(job.printer, blockers, { code: 'noSpool' });
}

/**
 * Why the forecast found no spool for a need: none has enough left, or all are in printers that cannot print.
 * Empty if neither is the case.
 */
function unmetNeed(
  { suitableSpools, mg, sample }: Need,
  copies: number,
  canPrint: (printer: PrinterState) => boolean,
): Blocker[] {
  const holders = [...suitableSpools.keys()].filter(({ leftMg }) => leftMg >= mg).map(({ holder }) => holder);
  const [holder] = holders;
  const { material, colour, colourRequired } = sample.entry;
  if (holder === undefined && material !== null)
    return [{ code: 'shortfall', material, colour: colourRequired ? colour : null, shortMg: copies * mg }];
  return holder && holders.every((printer) => printer && !canPrint(printer))
    ? [{ code: 'spoolElsewhere', printer: holder.printer.id }]
    : [];
}

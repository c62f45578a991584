/** The result of the simulation's first stage, and the round for the printers that wait for a person. */
import { isAutomatic } from '../domain/machines/confirmation.ts';
import { NEEDS_CLEARING } from '../domain/machines/schema.ts';
import type { Id } from '../domain/text.ts';
import { sumBy } from '../lib/arrays.ts';
import { lastingWaits, UPLOAD_MS } from './availability.ts';
import { copiesOn, type PrinterState } from './model.ts';
import type { FirstRound } from './planner.ts';
import type { Reasons } from './reasons.ts';
import { Round } from './round.ts';
import type { Booked, NextJob, Schedule } from './schedule.ts';
import { Shortlists } from './shortlists.ts';
import type { Stall } from './stalls.ts';
import { hasFilament, hasOtherColour, hasUnlinkedSlot, type Load, type Match } from './supply.ts';
import { awakeWait, type Wait } from './waits.ts';

/**
 * A suggested spool change, after which `job` would print next. `jobs` is the number of jobs that it unblocks
 * on this printer, and `workMs` is their total print time.
 */
export type SpoolChange = Readonly<{
  printer: Id;
  job: Id;
  loads: readonly Load[];
  otherColour: boolean;
  jobs: number;
  workMs: number;
}>;

export type Tasks = Readonly<{
  /**
   * The suggested changes, those that unblock the most work first. A change has to be made before that printer's plate
   * is confirmed, or another job may start.
   */
  spoolChanges: readonly SpoolChange[];
  /** Jobs that only need a person to start them. */
  byHand: readonly Readonly<{ printer: Id; job: Id }>[];
}>;

/** What starts where, what people have to do first, and why everything else waits. Every screen shows this one answer. */
export type Agenda = FirstRound &
  Reasons &
  Tasks &
  Readonly<{
    /** By printer id. */
    next: ReadonlyMap<Id, NextJob>;
    /**
     * By printer id: why an automatic printer stands still, or will after its print, although a job waits for
     * it.
     */
    stalls: ReadonlyMap<Id, Stall>;
    /** The waiting jobs that fit no printer, apart from those that `stalls` already names. */
    unfit: readonly Id[];
    /** The job on hold that leaves a printer idle, by printer id. */
    held: ReadonlyMap<Id, Id>;
    /**
     * Why no printer in the shop may start by itself at `now`, such as quiet hours. `now` is in epoch
     * milliseconds.
     */
    delay: Wait | null;
    now: number;
  }>;

const needsManualStart = ({ printer: { printer }, fit }: Match) =>
  printer.state === 'ready' && !(isAutomatic(printer) && fit.automatic);

/**
 * Gives a job to each printer that has no print and got none in the first round, and returns what people must
 * do to start those jobs. Even at night it chooses as if a person were there now, because whoever reads the
 * answer may act at once. The start itself is still planned for staffed hours.
 */
export function* prepare(schedule: Schedule): Generator<undefined, Tasks> {
  const { model } = schedule;
  const { now } = model;
  // These printers have only a brief wait, such as a reconnection. They then start by themselves, so they get
  // jobs for the spools that they hold.
  const brieflyBusy = schedule.withoutJob.filter(
    ({ printer }) => awakeWait(model, printer) !== null && lastingWaits(model, printer).length === 0,
  );
  const unaided = new Round(model, 'start', now);
  yield* unaided.assign(brieflyBusy, (match) =>
    schedule.place(schedule.book(unaided, match), now + UPLOAD_MS, true),
  );

  const round = new Round(model, 'prepare', now, new Shortlists());
  const spoolChanges: SpoolChange[] = [];
  const byHand: Tasks['byHand'][number][] = [];
  // In a tie, a printer with a clear plate gets the job. Next comes one with an unlinked slot, which may hold
  // the right spool already.
  const waiting = schedule.withoutJob.sort(
    (a, b) =>
      Number(a.printer.state === NEEDS_CLEARING) - Number(b.printer.state === NEEDS_CLEARING) ||
      Number(hasUnlinkedSlot(b)) - Number(hasUnlinkedSlot(a)),
  );
  const bookings: Booked[] = [];
  yield* round.assign(waiting, (match) => {
    const printer = match.printer.printer.id;
    const job = match.fit.jobState.job.id;
    const unblocked = match.supplies.every(({ isLoaded }) => isLoaded) ? null : unblockedBy(match);
    const decision = unblocked === null && match.fit.automatic ? round.explain(match) : null;
    const booked = schedule.book(round, match, decision);
    bookings.push(booked);
    if (unblocked !== null)
      spoolChanges.push({
        printer,
        job,
        loads: booked.loads,
        otherColour: hasOtherColour(match),
        ...unblocked,
      });
    else if (needsManualStart(match)) byHand.push({ printer, job });
  });
  for (const booked of bookings) schedule.place(booked, schedule.readyAt(booked.state), false);
  for (const state of schedule.withoutJob) schedule.markIdle(state, now);
  return { spoolChanges: spoolChanges.sort((a, b) => b.workMs - a.workMs), byHand };
}

function unblockedBy({ printer, supplies }: Match): Pick<SpoolChange, 'jobs' | 'workMs'> {
  const afterChange: PrinterState = { ...printer, slots: [] };
  for (const { need, spool } of supplies) {
    const slot =
      need.slots?.find((candidate) => !afterChange.slots[candidate - 1]) ?? afterChange.slots.length + 1;
    afterChange.slots[slot - 1] = spool;
  }
  const fits = [...printer.group.fits.values()].filter(
    (fit) => hasFilament(afterChange, fit) && !hasFilament(printer, fit),
  );
  return { jobs: fits.length, workMs: sumBy(fits, (fit) => fit.ms * copiesOn(fit)) };
}

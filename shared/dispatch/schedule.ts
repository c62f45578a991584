/** The prints that the simulation has booked so far, and when each printer is free again. Times are epoch milliseconds. */
import type { Decision } from '../domain/dispatch/schema.ts';
import { isOwned } from '../domain/jobs/schema.ts';
import type { JobPlate } from '../domain/jobs/plates.ts';
import { isAutomatic } from '../domain/machines/confirmation.ts';
import type { Job } from '../domain/model.ts';
import type { Choice } from '../domain/preflight/mapping.ts';
import type { Blocker } from '../domain/preflight/schema.ts';
import { isPlateComing } from '../domain/slicing/tasks.ts';
import type { Id } from '../domain/text.ts';
import { getOrAdd } from '../lib/maps.ts';
import { DAY_MS } from '../lib/time.ts';
import {
  afterPrint,
  isInService,
  lastingWaits,
  runningTimes,
  suspendingWait,
  TURNAROUND_MS,
} from './availability.ts';
import { CALENDAR_DAYS } from './build-model.ts';
import { isWithin, nextOutside, nextWithin, type Period, periodsOf } from './hours.ts';
import type { Fit, Model, PrinterState, WantedMix } from './model.ts';
import { Round } from './round.ts';
import { Shortlists } from './shortlists.ts';
import { hasOtherColour, type Load, type Match } from './supply.ts';
import { hasPrint } from './waits.ts';
import { AHEAD_MS } from './mixing.ts';

export const HORIZON_MS = 14 * DAY_MS;
/** A printer that gets no job tries again after this long, since another may be using the spool that it needs. */
const RETRY_MS = DAY_MS / 4;

export type TimelineEntry = Readonly<{
  /** The print's job. Null for a print that was started at the printer. */
  job: Id | null;
  /** The print's id. Null unless the entry is a job's running print. */
  print: Id | null;
  startAt: number;
  endAt: number;
  late: boolean;
  /** If false, the job has no estimate and `endAt` is a guess. */
  estimated: boolean;
  /** Whether this is a planned print that needs no person first, not even to clear the plate or change a spool. */
  automatic: boolean;
  /** Whether this is a planned print that dispatch leaves to a person to start. */
  byHand: boolean;
  /** The spool changes that must come first. */
  loads: readonly Load[];
}>;

/** A printer's first planned print. */
export type NextJob = Readonly<{
  job: Id;
  /** The spools that must be loaded first. */
  chosen: readonly Choice[];
  /** What else keeps an automatic printer from starting it, once the printer is ready and those spools are loaded. */
  lacks: readonly Blocker[];
  /**
   * Why the job was chosen. Null unless it can start as soon as the printer is ready, and only then may the
   * button that confirms the plate name the job.
   */
  decision: Decision | null;
  otherColour: boolean;
}>;

/** A print that has its job and its spools, but no time yet. */
export type Booked = Pick<Fit, 'automatic' | 'jobPlate' | 'ms' | 'ejects'> &
  Readonly<{
    state: PrinterState;
    job: Job;
    loads: readonly Load[];
    lacks: readonly Blocker[];
    /** How many ejections the printer had left before this print. */
    remainingEjections: PrinterState['remainingEjections'];
    /** Whether the printer is kept for the job while a better plate is sliced. */
    isSlicing: boolean;
  }>;

/** When a print's parts are taken off the printer and, for a planned print, which other jobs get some of them. */
type Collection = Readonly<{ collectAt: number; sharedWith: readonly Id[] }>;

export class Schedule {
  readonly model: Model;
  readonly timelines = new Map<Id, TimelineEntry[]>();
  readonly collections = new Map<TimelineEntry, Collection>();
  /** The plate of each planned print, by job id. */
  readonly plates = new Map<Id, JobPlate[]>();
  /** The mixed plates that have to be sliced for the prints that start soon. */
  readonly mixes: WantedMix[] = [];
  /**
   * Each printer's next job, by printer id. A printer that finds no job at its first turn has no entry, even if it gets
   * one later.
   */
  readonly next = new Map<Id, NextJob>();
  /** The printers that the plan counts on. */
  readonly inService = new Set<PrinterState>();
  /** The printers that are left out only until someone ends a wait, such as a pause of auto-start. */
  readonly suspended: PrinterState[] = [];
  /** The printers that found no job on their last try. */
  readonly idle = new Set<PrinterState>();
  readonly #freeAt = new Map<PrinterState, number>();
  /** The printers in service that have yet to choose their next job. */
  readonly #undecided = new Set<PrinterState>();
  readonly #shortlists = new Shortlists();
  readonly #quiet: readonly Period[];
  /** The times of the recent automatic starts, in order. Later starts are staggered against them. */
  #staggered: number[] = [];
  readonly #opensAt: number;
  #printCount = 0;
  #reachedAt: number;

  /** @param opensAt the earliest time for an automatic start, such as the end of quiet hours */
  constructor(model: Model, opensAt: number) {
    const { settings, now } = model;
    this.model = model;
    this.#opensAt = opensAt;
    this.#reachedAt = now;
    this.#quiet = periodsOf(settings.quietHours, settings.timeZone, now, CALENDAR_DAYS);
    for (const state of model.printers) {
      const { printer } = state;
      const running = runningEntry(model, state);
      this.timelines.set(printer.id, running ? [running] : []);
      if (running)
        this.collections.set(running, {
          collectAt: collectionAt(model, state, running.endAt),
          sharedWith: [],
        });
      if (!isInService(model, printer)) continue;
      if (suspendingWait(model, printer)) this.suspended.push(state);
      else this.admit(state);
    }
  }

  /** The time up to which prints have been planned. */
  get reachedAt(): number {
    return this.#reachedAt;
  }

  /** The printers in service that have no print and have yet to choose one. */
  get withoutJob(): PrinterState[] {
    return [...this.#undecided].filter(({ printer }) => !hasPrint(printer));
  }

  /** Puts a printer into service. */
  admit(state: PrinterState): void {
    this.inService.add(state);
    this.#undecided.add(state);
    this.#setFreeAt(state, resumesAt(this.model, state));
  }

  /** Reserves a match's parts and filament in the model. `place` then puts the print on the timeline. */
  book(round: Round, match: Match, decision: Decision | null = null): Booked {
    const { printer: state, fit, supplies } = match;
    const { automatic, jobPlate, ms: plateMs, ejects } = fit;
    const { job, unbookedParts } = fit.jobState;
    const { shop, isOnline = () => true } = this.model;
    const { remainingEjections, printer } = state;
    const isNext = this.#undecided.delete(state);
    const lacks = isNext ? round.lacks(match) : [];
    // If a plate with the right quantity is being sliced, the printer waits for it, so that an order for 1
    // does not print an old plate of 100.
    const isResliced =
      decision !== null &&
      !jobPlate.member &&
      isPlateComing(shop, shop.jobs.get(job.id) ?? job, unbookedParts, printer, isOnline);
    const loads = round.book(match);
    const isSlicing = isResliced || (decision !== null && state.mix.isAwaited);
    const ms = plateMs + state.mix.ms;
    if (isNext)
      this.next.set(printer.id, {
        job: job.id,
        chosen: loads.flatMap(({ spool, slot }) => {
          const tools = supplies.find((supply) => supply.spool.id === spool)?.need.tools ?? [];
          return tools.map((tool) => ({ tool, spool, slot }));
        }),
        lacks,
        decision: isSlicing || lacks.length > 0 ? null : decision,
        otherColour: hasOtherColour(match),
      });
    return { state, job, automatic, jobPlate, ms, ejects, loads, lacks, remainingEjections, isSlicing };
  }

  /**
   * Puts a booked print on its printer's timeline, at `at` or as soon afterwards as the shop allows.
   * @param isUnaided whether the printer gets ready for it without a person
   */
  place(
    { state, job, automatic, jobPlate, ms, ejects, loads, lacks, remainingEjections }: Booked,
    at: number,
    isUnaided: boolean,
  ): void {
    const { model } = this;
    const startAt = automatic ? this.#reserveStart(at) : at;
    const endAt = startAt + ms;
    Object.assign(
      state,
      afterPrint(model.staffed, { printer: state.printer, remainingEjections }, endAt, ejects),
      {
        busyUntil: endAt,
      },
    );
    const collectAt = collectionAt(model, state, endAt);
    const entry = {
      job: job.id,
      print: null,
      startAt,
      endAt,
      late: (isOwned(job) ? collectAt : endAt) > (job.dueAt ?? Infinity),
      estimated: jobPlate.estimateSeconds !== null,
      automatic: automatic && isUnaided && loads.length + lacks.length === 0,
      byHand: !automatic,
      loads,
    };
    this.timelines.get(state.printer.id)?.push(entry);
    this.collections.set(entry, { collectAt, sharedWith: state.sharedWith });
    // For a mixed plate, each job records only its own share.
    getOrAdd(this.plates, job.id, () => []).push(jobPlate.member ? model.facts.view(job) : jobPlate);
    for (const { jobState } of state.mix.others)
      getOrAdd(this.plates, jobState.job.id, () => []).push(model.facts.view(jobState.job));
    // The plate is requested early, because a person may clear the printer sooner than the forecast assumes.
    if (state.mix.wanted && at - TURNAROUND_MS <= model.now + AHEAD_MS) this.mixes.push(state.mix.wanted);
    this.#setFreeAt(state, state.freeAt);
    this.idle.delete(state);
    this.#printCount += 1;
  }

  /** When a printer that waits for a person could start. */
  readyAt(state: PrinterState): number {
    return this.#freeAt.get(state) ?? Infinity;
  }

  /** Notes that a printer has found no job at `at`, and sets the time of its next try. */
  markIdle(state: PrinterState, at: number): void {
    const { staffed } = this.model;
    const retryAt = nextWithin(staffed, isWithin(staffed, at) ? at + RETRY_MS : at);
    this.#setFreeAt(state, state.group.fits.size === 0 ? Infinity : retryAt);
    this.#undecided.delete(state);
    this.idle.add(state);
  }

  /** Runs rounds until each printer has chosen its next job, or `prints` more have been planned. */
  *untilDecided(prints: number): Generator<undefined, void> {
    const limit = this.#printCount + prints;
    yield* this.#play(() => this.#undecided.size === 0 || this.#printCount >= limit);
  }

  /** Runs rounds up to the horizon, or until `prints` have been planned in all. */
  *untilHorizon(prints: number): Generator<undefined, void> {
    yield* this.#play(() => this.#printCount >= prints);
  }

  /** Runs a round whenever printers become free. */
  *#play(isDone: () => boolean): Generator<undefined, void> {
    const { model } = this;
    const horizon = model.now + HORIZON_MS;
    // A running print has kept its spools until now. In later rounds, they may move to another printer once
    // it has ended.
    for (const state of model.printers)
      if (state.busyUntil === Infinity)
        state.busyUntil = this.timelines.get(state.printer.id)?.[0]?.endAt ?? -Infinity;
    for (;;) {
      const { at, free } = nextFree(this.#freeAt, horizon);
      this.#reachedAt = at;
      if (at === horizon || isDone()) return;
      this.#staggered = this.#staggered.filter((startAt) => startAt + this.#gapMs > at);
      const round = new Round(model, 'predict', at, this.#shortlists);
      const unmatched = new Set(free);
      yield* round.assign(free, (match) => {
        const state = match.printer;
        // A printer with an empty timeline had its chance to start unaided in the first round, so it needs a person
        // now.
        const isUnaided = state.isUnattended && this.timelines.get(state.printer.id)?.length !== 0;
        this.place(this.book(round, match), at, isUnaided);
        unmatched.delete(state);
      });
      for (const state of unmatched) this.markIdle(state, at);
    }
  }

  get #gapMs(): number {
    return this.model.settings.staggerSeconds * 1_000;
  }

  /** Takes the first time from `at` on that is outside quiet hours, and far enough from every other automatic start. */
  #reserveStart(at: number): number {
    const gapMs = this.#gapMs;
    let startAt = nextOutside(this.#quiet, Math.max(at, this.#opensAt));
    if (gapMs === 0) return startAt;
    for (const other of this.#staggered)
      if (Math.abs(other - startAt) < gapMs) startAt = nextOutside(this.#quiet, other + gapMs);
    this.#staggered.splice(this.#staggered.findLastIndex((other) => other < startAt) + 1, 0, startAt);
    return startAt;
  }

  #setFreeAt(state: PrinterState, at: number): void {
    this.#freeAt.set(state, isAutomatic(state.printer) ? nextOutside(this.#quiet, at) : at);
  }
}

/** When a printer that got no print in the first round can next start one. */
function resumesAt(model: Model, { printer, freeAt }: PrinterState): number {
  const { now, staffed } = model;
  if (hasPrint(printer) && (!isAutomatic(printer) || lastingWaits(model, printer).length === 0))
    return freeAt;
  // An automatic printer that does not go on by itself has to wait until someone has come and dealt with it.
  return nextWithin(staffed, Math.max(freeAt, isAutomatic(printer) ? now + TURNAROUND_MS : now));
}

/** The first time up to `horizon` at which printers are free, and those printers. */
function nextFree(freeAt: ReadonlyMap<PrinterState, number>, horizon: number) {
  let at = horizon;
  let free: PrinterState[] = [];
  freeAt.forEach((time, state) => {
    if (time < at) {
      at = time;
      free = [];
    }
    if (time === at) free.push(state);
  });
  return { at, free };
}

/** When the parts of a printer's latest print come off it: at `endAt` if they are ejected, or else once staff are in. */
const collectionAt = ({ staffed }: Model, { isUnattended }: PrinterState, endAt: number) =>
  isUnattended ? endAt : nextWithin(staffed, endAt);

function runningEntry(model: Model, state: PrinterState): TimelineEntry | null {
  const { printer } = state;
  const times = runningTimes(model, printer);
  if (times === null) return null;
  const job = model.shop.jobs.get(model.shop.prints.get(printer.print)?.job);
  const doneAt = job && isOwned(job) ? collectionAt(model, state, times.endAt) : times.endAt;
  const late = doneAt > (job?.dueAt ?? Infinity);
  return {
    job: job?.id ?? null,
    print: printer.print,
    ...times,
    late,
    automatic: false,
    byHand: false,
    loads: [],
  };
}

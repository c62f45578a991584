/**
 * What the planner expects, and what it asks of people. Both cover printers that are started by hand too, and yield
 * often so that the caller can run them in time slices. Times are epoch milliseconds.
 */
import { isOwned } from '../domain/jobs/schema.ts';
import type { JobPlate } from '../domain/jobs/plates.ts';
import { isAutomatic } from '../domain/machines/confirmation.ts';
import type { Choice } from '../domain/preflight/mapping.ts';
import type { Id } from '../domain/text.ts';
import { sumBy } from '../lib/arrays.ts';
import { DAY_MS } from '../lib/time.ts';
import {
  isInService,
  lastingWaits,
  runningTimes,
  suspension,
  TURNAROUND_MS,
  UPLOAD_MS,
} from './availability.ts';
import { isWithin, nextOutside, nextWithin, periodsOf } from './hours.ts';
import { buildModel, CALENDAR_DAYS } from './build-model.ts';
import { NEEDS_CLEARING } from '../domain/machines/schema.ts';
import { copiesOn, type Model, type PlanInput, type PrinterState } from './model.ts';
import { type Booking, type Ending, type Outlook, outlookOf } from './outlook.ts';
import { awaitingSpool, isObserved, planStarts, shopWait } from './planner.ts';
import { hasFilament, hasOtherColour, hasUnlinkedSlot, type Load, type Match } from './supply.ts';
import { previewStarts } from './preview.ts';
import { Round } from './round.ts';
import { Shortlists } from './shortlists.ts';
import { partsLeft, findStalls, heldForIdle, type Stall } from './stalls.ts';
import { awakeWait, hasPrint, nearestOf, printerWait } from './waits.ts';
import { getOrAdd } from '../lib/maps.ts';

export const HORIZON_MS = 14 * DAY_MS;
const MAX_PRINTS = 5_000;
/** This many prints are chosen from the whole queue, however long it is. Later ones may come from a shortlist. */
const EXACT_PRINTS = 500;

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

export type Forecast = Readonly<{
  /** Each printer's running and planned prints in order of time, by printer id. */
  timelines: ReadonlyMap<Id, readonly TimelineEntry[]>;
  /** The plate of each planned print, by job id. */
  plates: ReadonlyMap<Id, readonly JobPlate[]>;
  /** The outlook of each open job, by job id. Every screen and the API take expected finish and lateness from here. */
  jobs: ReadonlyMap<Id, Outlook>;
  /** The jobs that are late, earliest due date first. */
  late: readonly (Outlook & Readonly<{ job: Id; dueAt: number }>)[];
}>;

/** `job` would print next. The change unblocks `jobs` jobs on this printer, whose copies take `workMs`. */
export type SpoolChange = Readonly<{
  printer: Id;
  job: Id;
  loads: readonly Load[];
  otherColour: boolean;
  jobs: number;
  workMs: number;
}>;

type Tasks = Readonly<{
  /**
   * The suggested changes, those that unblock the most work first. A change has to be made before that printer's plate
   * is confirmed, or another job may start.
   */
  spoolChanges: readonly SpoolChange[];
  /** Jobs that only need a person to start them. */
  starts: readonly Readonly<{ printer: Id; job: Id }>[];
  /** Why automatic printers stand still although a job waits for them, by printer id. */
  stalls: ReadonlyMap<Id, Stall>;
}>;

/** `chosen` has the spools that must be loaded first. */
export type NextJob = Readonly<{ job: Id; chosen: readonly Choice[] }>;

/**
 * `next` maps a printer's id to its next job, if it gets one. `unfit` has the waiting jobs that fit no printer and that no
 * stall explains, and `held` maps a printer's id to the job on hold that leaves it idle.
 */
export type Agenda = Tasks &
  Readonly<{ next: ReadonlyMap<Id, NextJob>; unfit: readonly Id[]; held: ReadonlyMap<Id, Id> }>;

const needsManualStart = ({ printer: { printer }, fit }: Match) =>
  printer.state === 'ready' && !(isAutomatic(printer) && fit.automatic);

function* readyPrinters(model: Model) {
  const waiting = yield* awaitingSpool(model);
  return model.printers.filter(
    ({ printer }) => !waiting.has(printer.id) && awakeWait(model, printer) === null,
  );
}

/** The spool changes and starts, with each printer's next job. Every screen shows this one answer. */
export function* agenda(input: PlanInput): Generator<undefined, Agenda> {
  const model = yield* buildModel(input);
  const next = new Map<Id, NextJob>();
  const running = model.printers.filter(
    ({ freeAt, busyUntil }) => freeAt < Infinity && busyUntil > model.now,
  );
  const tasks = yield* planTasks(model, next);
  for (const state of running.sort((a, b) => a.freeAt - b.freeAt)) {
    const round = new Round(model, 'predict', state.freeAt);
    yield* round.assign([state], (match) => bookNext(round, match, next));
  }
  const stalled = new Set([...tasks.stalls.values()].flatMap(({ wait }) => nearestOf(wait)?.job ?? []));
  const unfit = [...model.jobs].flatMap(([id, { fits }]) =>
    fits.length === 0 && !stalled.has(id) ? id : [],
  );
  return { ...tasks, next, unfit, held: yield* heldForIdle(model, next) };
}

function bookNext(round: Round, match: Match, next: Map<Id, NextJob>): Load[] {
  const job = match.fit.work.job.id;
  const loads = round.book(match);
  const chosen = loads.flatMap(({ spool, slot }) => {
    const tools = match.supplies.find((supply) => supply.spool.id === spool)?.need.tools ?? [];
    return tools.map((tool) => ({ tool, spool, slot }));
  });
  next.set(match.printer.printer.id, { job, chosen });
  return loads;
}

/** @param next receives the job of each printer that is not printing */
function* planTasks(model: Model, next: Map<Id, NextJob>): Generator<undefined, Tasks> {
  const starting = new Round(model, 'start', model.now);
  yield* starting.assign(yield* readyPrinters(model), (match) => bookNext(starting, match, next));

  const idle = model.printers.filter(({ busyUntil }) => busyUntil <= model.now);
  const left = partsLeft(model);
  const unconfirmed = idle.filter(({ printer }) => isAutomatic(printer) && isInService(model, printer));
  const previews = unconfirmed.length > 0 ? yield* previewStarts(model) : undefined;

  const round = new Round(model, 'prepare', model.now);
  const spoolChanges: SpoolChange[] = [];
  const starts: Tasks['starts'][number][] = [];
  yield* round.assign(
    // A clear plate wins a tie. Next come the printers that may hold a spool that the records have on the shelf.
    idle
      .filter(({ printer }) => isInService(model, printer))
      .sort(
        (a, b) =>
          Number(a.printer.state === NEEDS_CLEARING) - Number(b.printer.state === NEEDS_CLEARING) ||
          Number(hasUnlinkedSlot(b)) - Number(hasUnlinkedSlot(a)),
      ),
    (match) => {
      const printer = match.printer.printer.id;
      const job = match.fit.work.job.id;
      const unblocked = match.supplies.every(({ isLoaded }) => isLoaded) ? null : unblockedBy(match);
      const loads = bookNext(round, match, next);
      if (unblocked !== null)
        spoolChanges.push({ printer, job, loads, otherColour: hasOtherColour(match), ...unblocked });
      else if (needsManualStart(match)) starts.push({ printer, job });
    },
  );
  const stalls = yield* findStalls(model, idle, left, next);
  // The button that confirms a plate starts the job of its preview.
  for (const { printer } of unconfirmed) {
    const preview = previews?.get(printer.id);
    if (preview === undefined || spoolChanges.some((change) => change.printer === printer.id)) continue;
    if (preview.instead) next.delete(printer.id);
    else next.set(printer.id, { job: preview.job, chosen: [] });
  }
  return { spoolChanges: spoolChanges.sort((a, b) => b.workMs - a.workMs), starts, stalls };
}

function unblockedBy({ printer, supplies }: Match): Pick<SpoolChange, 'jobs' | 'workMs'> {
  const changed: PrinterState = { ...printer, slots: [] };
  for (const { need, spool } of supplies) {
    const slot = need.slots?.find((one) => !changed.slots[one - 1]) ?? changed.slots.length + 1;
    changed.slots[slot - 1] = spool;
  }
  const fits = [...printer.group.fits.values()].filter(
    (fit) => hasFilament(changed, fit) && !hasFilament(printer, fit),
  );
  return { jobs: fits.length, workMs: sumBy(fits, (fit) => fit.ms * copiesOn(fit)) };
}

/** When a printer can start the first print that dispatch does not start now. */
function resumesAt(model: Model, { printer, freeAt }: PrinterState): number {
  const { now, staffed } = model;
  if (hasPrint(printer) && (!isAutomatic(printer) || lastingWaits(model, printer).length === 0))
    return freeAt;
  // An automatic printer that does not go on by itself has to wait until someone has come and dealt with it.
  return nextWithin(staffed, Math.max(freeAt, isAutomatic(printer) ? now + TURNAROUND_MS : now));
}

/** Looks up to 14 days ahead. It assumes that people follow the agenda in staffed hours. */
export function* forecast(input: PlanInput): Generator<undefined, Forecast> {
  const model = yield* buildModel(input);
  const { now, settings, staffed } = model;
  const isAnyReady = model.printers.some(({ printer }) => printerWait(model, printer) === null);
  const starts = isAnyReady ? (yield* planStarts(model)).starts : [];
  const awaited = yield* awaitingSpool(model);
  const quiet = periodsOf(settings.quietHours, settings.timeZone, now, CALENDAR_DAYS);
  const timelines = new Map<Id, TimelineEntry[]>();
  const plates = new Map<Id, JobPlate[]>();
  const extras = new Map<TimelineEntry, Extra>();
  const freeAt = new Map<PrinterState, number>();
  const schedule = (state: PrinterState, at: number) =>
    freeAt.set(state, isAutomatic(state.printer) ? nextOutside(quiet, at) : at);
  const inService = new Set(
    model.printers.filter(({ printer }) => isInService(model, printer) && !suspension(model, printer)),
  );
  const idle = new Set<PrinterState>();
  for (const state of model.printers) {
    const running = runningEntry(model, state);
    timelines.set(state.printer.id, running ? [running] : []);
    if (running)
      extras.set(running, { collectAt: collectionAt(model, state, running.endAt), sharedWith: [] });
    state.busyUntil = running?.endAt ?? -Infinity;
    schedule(state, inService.has(state) ? resumesAt(model, state) : Infinity);
  }

  let nextStartAt = shopWait(model)?.until ?? now;
  let prints = 0;
  function* play(
    mode: 'start' | 'predict',
    at: number,
    printers: readonly PrinterState[],
    shortlists?: Shortlists,
  ) {
    const round = new Round(model, mode, at, shortlists);
    yield* round.assign(printers, (match) => {
      const {
        work: { job },
        automatic,
        jobPlate,
        ms,
      } = match.fit;
      const startAt = automatic ? nextOutside(quiet, Math.max(at, nextStartAt)) : at;
      if (automatic) nextStartAt = startAt + settings.staggerSeconds * 1_000;
      const endAt = startAt + ms;
      const timeline = timelines.get(match.printer.printer.id) ?? [];
      // An idle printer that could go on by itself has had its turn in a `start` round.
      const isUnaided = mode === 'start' || (match.printer.isUnattended && timeline.length > 0);
      const loads = round.book(match, startAt);
      const collectAt = collectionAt(model, match.printer, endAt);
      const late = (isOwned(job) ? collectAt : endAt) > (job.dueAt ?? Infinity);
      const entry = {
        job: job.id,
        print: null,
        startAt,
        endAt,
        late,
        estimated: jobPlate.estimateSeconds !== null,
        automatic: automatic && isUnaided && loads.length === 0,
        byHand: !automatic,
        loads,
      };
      timeline.push(entry);
      extras.set(entry, { collectAt, sharedWith: match.printer.sharedWith });
      const ofJob = plates.get(job.id) ?? [];
      ofJob.push(jobPlate);
      plates.set(job.id, ofJob);
      schedule(match.printer, match.printer.freeAt);
      idle.delete(match.printer);
      prints += 1;
    });
  }

  const starting = model.printers.filter(({ printer }) => starts.some((one) => one.printer === printer.id));
  yield* play('start', now, starting);
  // These need nobody: they wait for their turn, are being woken, or are busy for a moment.
  const following = [...inService].filter(
    ({ printer, busyUntil }) =>
      busyUntil < now && !awaited.has(printer.id) && lastingWaits(model, printer).length === 0,
  );
  yield* play('start', Math.max(nextStartAt, now + UPLOAD_MS), following);
  const shortlists = new Shortlists();
  const hadTurn = new Set<PrinterState>();
  for (;;) {
    const { at, free } = nextFree(freeAt, now + HORIZON_MS);
    if (at === now + HORIZON_MS || prints >= MAX_PRINTS)
      return {
        timelines,
        plates,
        ...(yield* summarise(model, timelines, extras, { horizon: at, inService, idle })),
      };
    // A printer that gets no job tries again, since another may be using the spool that it needs.
    const retryAt = nextWithin(staffed, isWithin(staffed, at) ? at + DAY_MS / 4 : at);
    // A printer's next print is on the agenda too, so it is always chosen exactly.
    const isExact = prints < EXACT_PRINTS || free.some((state) => !hadTurn.has(state));
    for (const state of free) {
      hadTurn.add(state);
      schedule(state, state.group.fits.size === 0 ? Infinity : retryAt);
      idle.add(state);
    }
    yield* play('predict', at, free, isExact ? undefined : shortlists);
  }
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

/** When the parts of a print leave the printer, and the other jobs that get some if it is only planned. */
type Extra = Readonly<{ collectAt: number; sharedWith: readonly Id[] }>;

/** @param endAt of the printer's latest print */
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

function* summarise(
  model: Model,
  timelines: Forecast['timelines'],
  extras: ReadonlyMap<TimelineEntry, Extra>,
  ending: Ending,
) {
  const started = new Map<Id | null, Booking>();
  const bookings = new Map<Id, Booking[]>();
  for (const [printer, entries] of timelines) {
    const status = model.statuses.get(printer);
    // The end is unknown for a print that is paused, unreachable or no longer reported.
    const isStalled =
      status !== undefined && !(isObserved(status) && ['printing', 'busy'].includes(status.state));
    let approximate = isStalled && entries.some(({ job, print }) => print !== null || job === null);
    for (const entry of entries) {
      const { job } = entry;
      approximate ||= !entry.estimated;
      if (job === null) continue;
      const changesSpool = entry.loads.some(({ link }) => !link);
      const { collectAt = entry.endAt, sharedWith = [] } = extras.get(entry) ?? {};
      const booking = {
        ...entry,
        printer,
        running: entry.print !== null,
        approximate,
        changesSpool,
        collectAt,
      };
      started.set(entry.print, booking);
      for (const id of [job, ...sharedWith]) getOrAdd(bookings, id, () => []).push(booking);
    }
  }
  const jobs = new Map<Id, Outlook>();
  const late: Forecast['late'][number][] = [];
  for (const job of model.shop.jobs.values()) {
    if (job.completedAt !== null) continue;
    const covering = job.coveredBy.flatMap((print) => started.get(print) ?? offTimeline(model, print));
    const outlook = outlookOf(model, job, [...(bookings.get(job.id) ?? []), ...covering], ending);
    jobs.set(job.id, outlook);
    if (outlook.late && job.dueAt !== null) late.push({ ...outlook, job: job.id, dueAt: job.dueAt });
    yield;
  }
  return { jobs, late: late.sort((a, b) => a.dueAt - b.dueAt) };
}

/** The booking of a plate that waits to be cleared, or of an outside print. */
function offTimeline(model: Model, id: Id): Booking | [] {
  const print = model.shop.prints.get(id);
  const printer = model.shop.printers.get(print?.printer);
  if (print === undefined || printer === undefined) return [];
  const times = print.outcome === 'running' ? runningTimes(model, printer) : null;
  const { endAt = model.now, estimated = true } = times ?? {};
  return {
    printer: printer.id,
    startAt: print.startedAt,
    endAt,
    collectAt: nextWithin(model.staffed, endAt),
    estimated,
    running: true,
    approximate: false,
    automatic: false,
    byHand: false,
    changesSpool: false,
  };
}

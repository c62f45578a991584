/**
 * The one simulation that says what starts where and when, and why not. Each function here runs it from the
 * start and only stops at a different point, so their answers agree. All yield often, so that the caller can
 * run them in time slices. See docs/development/printing.md#dispatch.
 */
import { type Agenda, prepare, type Tasks } from './agenda.ts';
import { buildModel } from './build-model.ts';
import { type Forecast, forecastOf } from './forecast.ts';
import type { Model, PlanInput } from './model.ts';
import { type FirstRound, shopWait, startNow } from './planner.ts';
import { explainWaits } from './reasons.ts';
import { Schedule } from './schedule.ts';
import { findStalls, heldForIdle, partsLeft, questionsAhead } from './stalls.ts';
import { nearestOf } from './waits.ts';

/**
 * The first stage stops after planning this many prints. A printer that is still busy by then gets no next
 * job, since the queue may change a lot before it is free.
 */
const FIRST_STAGE_PRINTS = 500;
const MAX_PRINTS = 5_000;

function* begin(input: PlanInput | Model) {
  const model = yield* buildModel(input);
  const schedule = new Schedule(model, shopWait(model)?.until ?? model.now);
  return { schedule, round: yield* startNow(schedule) };
}

/**
 * What starts now. The leader runs this on its own thread, so that prints still start if the planning thread
 * dies.
 */
export function* firstRound(input: PlanInput): Generator<undefined, FirstRound> {
  const { starts, wakes, mixes, awaitsPlate } = (yield* begin(input)).round;
  return { starts, wakes, mixes, awaitsPlate };
}

/** Runs until every printer has a next job. `secondStage` goes on with its schedule. */
export function* firstStage(
  input: PlanInput,
): Generator<undefined, Readonly<{ agenda: Agenda; schedule: Schedule }>> {
  const { schedule, round } = yield* begin(input);
  const { model } = schedule;
  const { now, halt } = model;
  const reasons = yield* explainWaits(model, round);
  const idle = model.printers.filter(({ busyUntil }) => busyUntil <= now);
  const unstartedParts = partsLeft(model);
  const prepared = yield* prepare(schedule);
  const stalls = yield* findStalls(model, idle, unstartedParts, schedule.next);
  yield* schedule.untilDecided(FIRST_STAGE_PRINTS);

  const withSuspended = schedule.suspended.length > 0 ? yield* prepareSuspended(model) : undefined;
  const next = withSuspended?.next ?? schedule.next;
  const stalled = new Set(stalls.values().flatMap(({ wait }) => [nearestOf(wait)?.job]));
  const agenda = {
    ...round,
    ...reasons,
    mixes: [...schedule.mixes],
    spoolChanges: [...prepared.spoolChanges, ...(withSuspended?.spoolChanges ?? [])],
    byHand: [...prepared.byHand, ...(withSuspended?.byHand ?? [])],
    next,
    stalls: new Map([...questionsAhead(model, next), ...stalls]),
    unfit: [...model.jobs].flatMap(([id, { fits }]) => (fits.length === 0 && !stalled.has(id) ? id : [])),
    held: yield* heldForIdle(model, idle, next),
    delay: halt ? { code: halt } : shopWait(model),
    now,
  };
  return { agenda, schedule };
}

/**
 * Continues the first stage's schedule for up to 14 days. It assumes that people follow the agenda in staffed
 * hours.
 */
export function* secondStage(schedule: Schedule): Generator<undefined, Forecast> {
  yield* schedule.untilHorizon(MAX_PRINTS);
  return yield* forecastOf(schedule);
}

export function* planAgenda(input: PlanInput): Generator<undefined, Agenda> {
  return (yield* firstStage(input)).agenda;
}

/** Both stages, without the reasons for waiting. */
export function* simulate(input: PlanInput): Generator<undefined, Forecast> {
  const { schedule } = yield* begin(input);
  yield* prepare(schedule);
  return yield* secondStage(schedule);
}

/**
 * Finds the tasks and next jobs of suspended printers, since people can load a printer while auto-start is paused.
 * These printers choose from the jobs that the others leave, in a separate run, so that the forecast does not count on
 * them.
 */
function* prepareSuspended(model: Model): Generator<undefined, Tasks & Pick<Agenda, 'next'>> {
  const { schedule } = yield* begin(model);
  yield* prepare(schedule);
  yield* schedule.untilDecided(FIRST_STAGE_PRINTS);
  for (const state of schedule.suspended) schedule.admit(state);
  const tasks = yield* prepare(schedule);
  yield* schedule.untilDecided(FIRST_STAGE_PRINTS);
  return { ...tasks, next: schedule.next };
}

/** The simulation's first round, which decides what starts now. See docs/development/printing.md#dispatch. */
import type { Decision } from '../domain/dispatch/schema.ts';
import { shutdownOf } from '../domain/machines/power.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import type { Id } from '../domain/text.ts';
import { HOUR_MS } from '../lib/time.ts';
import { isWithin, nextOutside, periodFrom, periodsOf } from './hours.ts';
import { buildModel } from './build-model.ts';
import type { LiveStatus, Model, PlanInput, WantedMix } from './model.ts';
import { Round } from './round.ts';
import { canWake, printerWait, type Wait } from './waits.ts';
import { UPLOAD_MS } from './availability.ts';
import type { Booked, Schedule } from './schedule.ts';

/** How long a printer that has cleared its own plate waits for a spool change. */
const SPOOL_WAIT_MS = 0.75 * HOUR_MS;

/**
 * A print to start. `after` is the printer's last print, so that the start is refused if the printer has
 * printed since.
 */
type Start = Readonly<{ job: Id; printer: Id; after: Id | null; decision: Decision }>;

export type FirstRound = Readonly<{
  starts: readonly Start[];
  /** The printers to switch on, each with the job that it would start. */
  wakes: readonly Pick<Start, 'job' | 'printer'>[];
  /** The mixed plates to have sliced. */
  mixes: readonly WantedMix[];
  /** Whether a printer waits for a plate to be sliced. That wait can time out, so the caller must plan again soon. */
  awaitsPlate: boolean;
}>;

/** What delays the starts that the first round has chosen, by printer id and by job id. */
export type Delays = Readonly<{ printers: ReadonlyMap<Id, Wait>; jobs: ReadonlyMap<Id, Wait> }>;

/**
 * Whether a status shows what the printer is really doing. `off` does not: a host also reports it after losing its
 * printer, which may then be printing from its own card.
 */
export const isObserved = (status: LiveStatus | undefined): status is LiveStatus =>
  status !== undefined && !status.stale && status.state !== 'offline' && status.state !== 'off';

/**
 * Returns why no printer may start now: quiet hours or staggering. With 120 s between starts and a printer that began
 * to heat at 10:00, the next may start at 10:02.
 */
export function shopWait({ shop, now }: PlanInput): Extract<Wait, { until: number }> | null {
  const { quietHours, timeZone, staggerSeconds } = settingsOf(shop);
  let until = nextOutside(periodsOf(quietHours, timeZone, now, 7), now);
  if (until > now) return { code: 'quietHours', until };
  if (staggerSeconds === 0) return null;
  for (const { print, connection } of shop.printers.values()) {
    const running = shop.prints.get(print);
    // Heating begins after the upload.
    const heatsAt = running?.attempt
      ? (running.attempt.sentAt ?? now)
      : (running ?? connection?.external)?.startedAt;
    if (heatsAt !== undefined) until = Math.max(until, heatsAt + staggerSeconds * 1_000);
  }
  return until > now ? { code: 'stagger', until } : null;
}

/**
 * Finds the self-clearing printers that should pause for a spool change, and maps each to the time at which
 * it goes on anyway. Without the pause, such a printer would start its next print before anyone could change
 * the spool. If its print ended at 14:00, it waits until 14:45, or until closing time if that is sooner. A
 * person's confirmation of the plate ends the wait.
 */
function* heldForSpoolChange(model: Model): Generator<undefined, ReadonlyMap<Id, number>> {
  const { shop, staffed, now } = model;
  const closesAt = isWithin(staffed, now) ? (periodFrom(staffed, now)?.endAt ?? now) : now;
  const candidates = new Map<Id, number>();
  for (const { printer, isUnattended } of model.printers) {
    const endedAt = shop.prints.get(printer.connection?.lastPrint)?.endedAt ?? -Infinity;
    const until = Math.min(closesAt, endedAt + SPOOL_WAIT_MS);
    if (isUnattended && until > now && printerWait(model, printer) === null)
      candidates.set(printer.id, until);
  }
  if (candidates.size === 0) return candidates;
  // The round books its prints, so it needs a model of its own.
  const trial = yield* buildModel(model);
  const round = new Round(trial, 'prepare', now);
  const waiting = new Map<Id, number>();
  const idle = trial.printers.filter(({ freeAt }) => freeAt <= now);
  yield* round.assign(idle, (match) => {
    const { id } = match.printer.printer;
    const until = candidates.get(id);
    const loads = round.book(match);
    if (until !== undefined && loads.length > 0 && !match.fit.jobState.isStock) waiting.set(id, until);
  });
  return waiting;
}

/**
 * Books the prints that automatic printers can start with their loaded spools, now or as soon as quiet hours
 * or staggering allow.
 */
export function* startNow(schedule: Schedule): Generator<undefined, FirstRound & Delays> {
  const { model } = schedule;
  const { now, settings } = model;
  const held = yield* heldForSpoolChange(model);
  const ready = model.printers.filter(
    ({ printer }) => !held.has(printer.id) && printerWait(model, printer) === null,
  );
  const round = new Round(model, 'start', now);
  const chosen: Readonly<{ booked: Booked; decision: Decision; score: number }>[] = [];
  yield* round.assign(ready, (match) => {
    const job = match.fit.jobState.job.id;
    // Starts are sorted by score below. A job's first copy decides the colour of the others, so no later copy
    // may score higher and start before it.
    const limit = chosen.findLast(({ booked }) => booked.job.id === job)?.score ?? Infinity;
    const decision = round.explain(match);
    chosen.push({
      booked: schedule.book(round, match, decision),
      decision,
      score: Math.min(match.score, limit),
    });
  });
  const standby = yield* assignStandby(schedule, round);

  const starts: Start[] = [];
  const printers = new Map<Id, Wait>();
  const jobs = new Map<Id, Wait>();
  for (const [printer, until] of held) printers.set(printer, { code: 'spoolChange', until });
  let delay = shopWait(model);
  for (const { booked, decision } of chosen.sort((a, b) => b.score - a.score)) {
    const { id: printer, connection } = booked.state.printer;
    const start = { job: booked.job.id, printer, after: connection?.lastPrint ?? null, decision };
    const { isSlicing } = booked;
    schedule.place(booked, now, true);
    const wait = isSlicing ? ({ code: 'slicing' } as const) : delay;
    if (wait === null) starts.push(start);
    else {
      printers.set(start.printer, wait);
      jobs.set(start.job, wait);
    }
    if (settings.staggerSeconds > 0 && !isSlicing)
      delay ??= { code: 'stagger', until: now + settings.staggerSeconds * 1_000 };
  }
  const wakes: Pick<Start, 'job' | 'printer'>[] = [];
  for (const { booked, isSwitchingOn } of standby) {
    const wake = { job: booked.job.id, printer: booked.state.printer.id };
    schedule.place(booked, now + UPLOAD_MS, true);
    if (!isSwitchingOn && delay === null) wakes.push(wake);
    const wait = isSwitchingOn || delay === null ? ({ code: 'switchingOn' } as const) : delay;
    printers.set(wake.printer, wait);
    if (!jobs.has(wake.job)) jobs.set(wake.job, wait);
    if (settings.staggerSeconds > 0)
      delay ??= { code: 'stagger', until: now + settings.staggerSeconds * 1_000 };
  }
  const awaitsPlate = chosen.some(({ booked }) => booked.isSlicing);
  return { starts, wakes, mixes: [...schedule.mixes], awaitsPlate, printers, jobs };
}

/**
 * Gives the remaining copies to printers on standby. Printers that are already being switched on go first, so that one
 * copy wakes only one printer.
 */
function* assignStandby(schedule: Schedule, round: Round) {
  const { model } = schedule;
  const standby = model.printers.filter(({ printer }) => canWake(model, printer));
  const assigned: Readonly<{ booked: Booked; isSwitchingOn: boolean }>[] = [];
  for (const phase of ['switchingOn', 'off'] as const)
    yield* round.assign(
      standby.filter(({ printer }) => shutdownOf(printer)?.phase === phase),
      (match) =>
        assigned.push({ booked: schedule.book(round, match), isSwitchingOn: phase === 'switchingOn' }),
    );
  return assigned;
}

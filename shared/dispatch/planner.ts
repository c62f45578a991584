/** Decides what starts now, and says why everything else waits. See docs/development/printing.md#dispatch. */
import { failureHold, jobBlock } from '../domain/preflight/automatic.ts';
import { isAutomatic } from '../domain/machines/confirmation.ts';
import type { Decision } from '../domain/dispatch/schema.ts';
import { waitingCopies } from '../domain/jobs/schema.ts';
import type { Job } from '../domain/model.ts';
import { shutdownOf } from '../domain/machines/power.ts';
import { type Settings, settingsOf } from '../domain/settings/schema.ts';
import { isPlateComing } from '../domain/slicing/tasks.ts';
import type { Id } from '../domain/text.ts';
import { HOUR_MS } from '../lib/time.ts';
import { incompatibilities, nearestFilament } from './explain.ts';
import { isWithin, nextOutside, periodFrom, periodsOf } from './hours.ts';
import { buildModel } from './build-model.ts';
import { leavesRest } from './last-plates.ts';
import type { LiveStatus, Model, PlanInput, PrinterState } from './model.ts';
import { Round } from './round.ts';
import { hasFilament } from './supply.ts';
import { canWake, hasPrint, obstructions, printerWait, type Wait } from './waits.ts';

/** How long a printer that has cleared its own plate waits for a spool change. */
const SPOOL_WAIT_MS = 0.75 * HOUR_MS;

/** `after` is the print that the plate's confirmation follows. */
export type Start = Readonly<{ job: Id; printer: Id; after: Id | null; decision: Decision }>;

export type Plan = Readonly<{
  starts: readonly Start[];
  /** The printers to switch on, each with the job that it would start. */
  wakes: readonly Pick<Start, 'job' | 'printer'>[];
  /** Why each active printer that gets no start is waiting, by printer id. */
  printers: ReadonlyMap<Id, Wait>;
  /** Why each job that still has waiting copies after these starts is waiting, by job id. */
  jobs: ReadonlyMap<Id, Wait>;
}>;

/**
 * Whether a status shows what the printer is really doing. `off` does not: a host that has lost its printer reports it
 * too, and would not see a print from the printer's own card.
 */
export const isObserved = (status: LiveStatus | undefined): status is LiveStatus =>
  status !== undefined && !status.stale && status.state !== 'offline' && status.state !== 'off';

/** Returns why no printer may start at this time. */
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
 * Maps each printer that could start, but waits for a spool change, to the time at which that wait ends. A printer that
 * clears its own plate would otherwise never stand still for a change. It waits only in staffed hours, and a person's
 * confirmation ends the wait.
 */
export function* awaitingSpool(model: Model): Generator<undefined, ReadonlyMap<Id, number>> {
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
    if (until !== undefined && loads.length > 0 && !match.fit.work.isStock) waiting.set(id, until);
  });
  return waiting;
}

/** Yields often, so that the caller can run it in time slices. */
export function* planDispatch(input: PlanInput): Generator<undefined, Plan> {
  const model = yield* buildModel(input);
  return yield* explainWaits(model, yield* assignStarts(model));
}

/** The same plan without the reasons for waiting, which take longer to find. */
export function* planStarts(input: PlanInput): Generator<undefined, Pick<Plan, 'starts' | 'wakes'>> {
  return yield* assignStarts(yield* buildModel(input));
}

/** Chooses the starts. The plan's waits cover only what delays a chosen start; `explainWaits` adds the rest. */
function* assignStarts(model: Model): Generator<undefined, Plan> {
  const { shop, now, settings, isOnline = () => true } = model;
  const awaited = yield* awaitingSpool(model);
  const ready = model.printers.filter(
    ({ printer }) => !awaited.has(printer.id) && printerWait(model, printer) === null,
  );
  const round = new Round(model, 'start', now);
  const chosen: (Start & { score: number; isSlicing: boolean })[] = [];
  yield* round.assign(ready, (match) => {
    const { id: printer, connection } = match.printer.printer;
    const after = connection?.lastPrint ?? null;
    const { job: record, waiting } = match.fit.work;
    const job = record.id;
    // The copy that decides the colour has to start first.
    const limit = chosen.findLast((start) => start.job === job)?.score ?? Infinity;
    chosen.push({
      job,
      printer,
      after,
      decision: round.explain(match),
      score: Math.min(match.score, limit),
      // An order for one must not start the last order's plate of a hundred. The printer is kept for it meanwhile.
      isSlicing: isPlateComing(shop, shop.jobs.get(job) ?? record, waiting, match.printer.printer, isOnline),
    });
    round.book(match);
  });

  const starts: Start[] = [];
  const printers = new Map<Id, Wait>();
  const jobs = new Map<Id, Wait>();
  for (const [printer, until] of awaited) printers.set(printer, { code: 'spoolChange', until });
  let delay = shopWait(model);
  for (const { score, isSlicing, ...start } of chosen.sort((a, b) => b.score - a.score)) {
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
  for (const { isComingUp, ...wake } of yield* assignStandby(model, round)) {
    if (!isComingUp && delay === null) wakes.push(wake);
    const wait = isComingUp || delay === null ? ({ code: 'switchingOn' } as const) : delay;
    printers.set(wake.printer, wait);
    if (!jobs.has(wake.job)) jobs.set(wake.job, wait);
    if (settings.staggerSeconds > 0)
      delay ??= { code: 'stagger', until: now + settings.staggerSeconds * 1_000 };
  }
  return { starts, wakes, printers, jobs };
}

function* explainWaits(model: Model, plan: Plan): Generator<undefined, Plan> {
  const printers = new Map(plan.printers);
  const jobs = new Map(plan.jobs);
  const incompatible = incompatibilities(model);
  for (const state of model.printers) {
    const { printer } = state;
    if (printers.has(printer.id) || plan.starts.some((start) => start.printer === printer.id)) continue;
    const wait = printerWait(model, printer) ?? spoolWait(model, state);
    printers.set(printer.id, wait ?? { code: 'noJob', nearest: incompatible.ofPrinter(state) });
    yield;
  }
  for (const job of model.shop.jobs.values()) {
    const waiting = model.jobs.get(job.id)?.waiting ?? waitingCopies(job);
    if (job.completedAt === null && waiting > 0 && !jobs.has(job.id))
      jobs.set(
        job.id,
        jobWait(model, job, printers) ?? { code: 'noPrinter', nearest: incompatible.ofJob(job) },
      );
    yield;
  }
  return { ...plan, printers, jobs };
}

/**
 * Gives the remaining copies to printers on standby. Printers that are already being switched on go first, so that one
 * copy wakes only one printer.
 */
function* assignStandby(model: Model, round: Round) {
  const standby = model.printers.filter(({ printer }) => canWake(model, printer));
  const assigned: (Pick<Start, 'job' | 'printer'> & { isComingUp: boolean })[] = [];
  for (const phase of ['switchingOn', 'off'] as const)
    yield* round.assign(
      standby.filter(({ printer }) => shutdownOf(printer)?.phase === phase),
      (match) => {
        const job = match.fit.work.job.id;
        const printer = match.printer.printer.id;
        assigned.push({ job, printer, isComingUp: phase === 'switchingOn' });
        round.book(match);
      },
    );
  return assigned;
}

/** Returns null if no waiting job could start on the printer, whatever is loaded. */
function spoolWait(model: Model, { printer, group }: PrinterState): Wait | null {
  const jobs = [...group.fits.values()].filter(({ automatic }) => automatic);
  if (jobs.length === 0) return null;
  if (jobs.every((fit) => leavesRest(model, fit, model.now))) return { code: 'spares' };
  return {
    code: 'needsSpool',
    nearest: nearestFilament(
      model,
      jobs.map(({ work }) => [work.job, printer] as const),
    ),
  };
}

/** Returns why a job cannot start automatically on any printer, or null. */
export function blockedJobWait(job: Job, settings: Settings): Wait | null {
  const block = jobBlock(job);
  return block && (failureHold(job, settings) ?? { code: block });
}

/** Returns null if the job fits no automatic printer. */
function jobWait(model: Model, job: Job, waits: Plan['printers']): Wait | null {
  const { jobs, settings, facts, halt, statuses } = model;
  const blocked = blockedJobWait(job, settings);
  if (blocked !== null) return blocked;
  const fits = jobs.get(job.id)?.fits.filter(({ group }) => isAutomatic(group.sample)) ?? [];
  if (fits.length === 0) return null;
  if (!fits.some(({ automatic }) => automatic)) {
    const blockers = fits.flatMap(({ group }) => facts.compatibility(job, group.sample).blockers);
    const has = (code: string) => blockers.some((blocker) => blocker.code === code);
    return { code: (['unscanned', 'unknownPart'] as const).find(has) ?? 'unknownModel' };
  }
  if (halt) return { code: halt };
  if (!settings.printerControl) return { code: 'controlOff' };
  if (settings.dispatchPaused) return { code: 'paused' };
  if (!fits.some(({ jobPlate }) => facts.allocation.coversNextCopy(job, jobPlate)))
    return { code: 'shortfall' };
  const hasSpool = fits.some((fit) => fit.group.printers.some((one) => hasFilament(one, fit)));
  if (hasSpool && jobs.get(job.id)?.isStock) return { code: 'stock' };
  const loaded = fits
    .flatMap((fit) => (fit.automatic ? fit.group.printers.filter((one) => hasFilament(one, fit)) : []))
    .map(({ printer }) => printer)
    .filter(({ id }) => waits.get(id)?.code !== 'needsSpool');
  const [first] = loaded;
  if (first !== undefined) {
    // While any of these printers is working, the job only waits its turn.
    const isMoving = loaded.some((printer) => hasPrint(printer) || !waits.has(printer.id));
    const blockers = isMoving ? [] : obstructions(first, statuses.get(first.id));
    const nearest = blockers.length > 0 ? { job: job.id, printer: first.id, blockers } : undefined;
    return { code: 'noFreePrinter', nearest };
  }
  // Only one printer is checked, since a queue can be long.
  const printers = fits.flatMap(({ automatic, group }) => (automatic ? group.printers : []));
  const idle = printers.filter(({ printer }) => waits.get(printer.id)?.code === 'needsSpool');
  const chosen = idle.find(({ present }) => present.some(({ inDoubt }) => inDoubt)) ?? idle[0] ?? printers[0];
  const pairs = chosen ? [[job, chosen.printer] as const] : [];
  return { code: 'notLoaded', nearest: nearestFilament(model, pairs) };
}

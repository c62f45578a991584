/** Builds the planner's model from the records. It works out once which printers and spools suit each job. */
import { jobBlock } from '../domain/preflight/automatic.ts';
import { isAutomatic } from '../domain/machines/confirmation.ts';
import { contradicts, describedAs, isBlank, type SlotState } from '../domain/machines/slot-states.ts';
import { ejectionMs } from '../domain/ejection/duration.ts';
import { reachKey } from '../domain/ejection/reach.ts';
import { snippetFault } from '../domain/ejection/snippet.ts';
import { colourMatches } from '../domain/filaments/matching.ts';
import { inQueueOrder } from '../domain/jobs/queue.ts';
import { holdsStock, isOwned, waitingParts } from '../domain/jobs/schema.ts';
import { severityOf } from '../domain/preflight/blockers.ts';
import { ShopFacts } from '../domain/preflight/facts.ts';
import { mayAlreadyHold } from '../domain/preflight/options.ts';
import { filamentSuits, suitsByTray, trayColour, wantedKey } from '../domain/jobs/suitability.ts';
import type { ToolNeed } from '../domain/preflight/requirements.ts';
import { isUnresolved } from '../domain/prints/resolution.ts';
import type { Job, JobMaterial, Print, Printer, Table } from '../domain/model.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { freeOn } from '../domain/spools/schema.ts';
import { type Id, inIdOrder } from '../domain/text.ts';
import { DAY_MS, HOUR_MS } from '../lib/time.ts';
import { availabilityOf, type AvailabilityInput } from './availability.ts';
import { periodsOf } from './hours.ts';
import {
  enqueue,
  type Group,
  type JobState,
  type Model,
  type Need,
  nextPlate,
  type OrderState,
  type PlanInput,
  type PrinterState,
  type Records,
  type SuitableSpools,
  type SpoolState,
} from './model.ts';
import { hasPrint } from './waits.ts';
import { getOrAdd } from '../lib/maps.ts';
import { NEEDS_CLEARING } from '../domain/machines/schema.ts';
import { NO_MIX } from './mixing.ts';

/** The days of staffed hours to compute: enough for the forecast and the prints that start at its end. */
export const CALENDAR_DAYS = 21;
/** The calendar begins this many days ago, because slack is also measured for jobs that should have started by now. */
const PAST_DAYS = 3;
/** A printer whose print ended longer ago than this is no longer expected to go on with that job. */
const JUST_PRINTED_MS = 0.75 * HOUR_MS;

/**
 * Builds a model. If `input` is itself a model, the result is a fresh one with nothing booked, which shares
 * the input's records and cached checks.
 */
export function* buildModel(input: PlanInput | Model): Generator<undefined, Model> {
  const { now, halt, isOnline } = input;
  const { shop, statuses, facts } = 'facts' in input ? input : snapshotOf(input);
  const settings = settingsOf(shop);
  const spools = new Map<Id, SpoolState>();
  for (const spool of activeInOrder(shop.spools)) {
    const filament = shop.filaments.get(spool.filament);
    if (filament)
      spools.set(spool.id, {
        id: spool.id,
        filament,
        tag: spool.tag,
        trayColour: trayColour(shop.printers.get(spool.printer), { spool, filament }),
        leftMg: Math.max(0, freeOn(spool)),
        holder: null,
      });
  }
  const staffed = periodsOf(
    settings.staffedHours,
    settings.timeZone,
    now - PAST_DAYS * DAY_MS,
    PAST_DAYS + CALENDAR_DAYS,
  );
  const printers = groupPrinters(shop, facts, spools, { shop, statuses, now, halt, settings, staffed });
  const groups = new Set(printers.map(({ group }) => group));
  markLikelyLoaded(spools, printers);
  yield;

  const needsOf = needResolver(spools, printers);
  const queue = [...shop.jobs.values()].filter((job) => holdsStock(job) && !job.held).sort(inQueueOrder);
  const orderOf = orderResolver(shop.jobs.values(), queue);
  const jobs = new Map<Id, JobState>();
  const jobsByPart = new Map<Id | null, JobState[]>();
  for (const job of queue) {
    const samePartJobs = isOwned(job) ? getOrAdd(jobsByPart, job.part, () => []) : [];
    const waitingSince = shop.prints.get(job.print)?.startedAt ?? job.createdAt;
    const jobState: JobState = {
      job,
      position: jobs.size / queue.length,
      priority: job.priority,
      orderDueAt: job.orderDueAt,
      order: orderOf(job),
      isStock: job.stockKey !== null && job.priority < 0 && job.orderDueAt === null,
      fits: [],
      samePartJobs,
      unbookedParts: waitingParts(facts.view(job)),
      waitingSince,
    };
    for (const group of groups) {
      const { sample } = group;
      if (sample.id !== (job.printer ?? sample.id)) continue;
      const { requirements, blockers } = facts.compatibility(job, sample);
      if (blockers.some((blocker) => severityOf(blocker) !== 'manual')) continue;
      const automatic =
        isAutomatic(sample) && jobBlock(job) === null && requirements.isSent && blockers.length === 0;
      const choices = facts.choices(job, sample);
      const { jobPlate, ms, ejects, needs } = nextPlate({ facts, needsOf }, job, { group, automatic });
      jobState.fits.push({
        jobState,
        group,
        automatic,
        choices,
        jobPlate,
        ms,
        ejects,
        needs,
        claim: null,
        isChanged: true,
        lacksFilament: null,
      });
    }
    enqueue(jobState);
    jobs.set(job.id, jobState);
    if (job.order !== null) samePartJobs.push(jobState);
    yield;
  }
  for (const jobState of jobs.values())
    if (jobState.job.stockKey !== null) jobsByPart.get(jobState.job.part)?.push(jobState);
  return { shop, statuses, now, halt, isOnline, settings, staffed, printers, jobs, facts, needsOf };
}

/**
 * Returns a function that finds the shared state of a job's order.
 * @param queue in queue order
 */
function orderResolver(jobs: Iterable<Job>, queue: readonly Job[]): (job: Job) => OrderState {
  const orders = new Map<Id | Job, OrderState>();
  const orderOf = (job: Job) => {
    const order = orders.get(job.order ?? job) ?? { isStarted: false, isMoved: false };
    orders.set(job.order ?? job, order);
    return order;
  };
  for (const job of jobs)
    if (job.order !== null && job.running + job.done + job.coveredParts > 0) orderOf(job).isStarted = true;
  // Moves are not recorded, so they are inferred. A person must have moved a job that is ahead of an older
  // job with the same priority and date, or whose `orderDueAt` differs from its `dueAt`.
  let oldest: Job | undefined;
  for (const job of queue.toReversed()) {
    if (
      oldest?.priority !== job.priority ||
      oldest.orderDueAt !== job.orderDueAt ||
      job.createdAt < oldest.createdAt
    )
      oldest = job;
    if (job.createdAt > oldest.createdAt || (job.orderDueAt ?? job.dueAt) !== job.dueAt)
      orderOf(job).isMoved = true;
  }
  return orderOf;
}

function snapshotOf(input: PlanInput) {
  const shop = copyRecords(input.shop);
  const statuses = new Map(input.statuses);
  return { shop, statuses, facts: new ShopFacts(shop, statuses) };
}

const copyRecords = (shop: Records): Records => ({
  settings: new Map(shop.settings),
  printers: new Map(shop.printers),
  jobs: new Map(shop.jobs),
  orders: new Map(shop.orders),
  prints: new Map(shop.prints),
  spools: new Map(shop.spools),
  filaments: new Map(shop.filaments),
  files: new Map(shop.files),
  parts: new Map(shop.parts),
  slicings: new Map(shop.slicings),
  slicers: new Map(shop.slicers),
});

const activeInOrder = <T extends Readonly<{ id: Id; retired: boolean }>>(table: ReadonlyMap<Id, T>) =>
  [...table.values()].filter(({ retired }) => !retired).sort(inIdOrder);

/** Everything that decides which jobs fit a printer. Printers with the same key form a group. */
const groupKey = (printer: Printer, facts: ShopFacts): string =>
  JSON.stringify([
    facts.about(printer).profile,
    [printer.materials, isAutomatic(printer), printer.state === 'maintenance'],
    printer.selfClearing && [
      printer.maxEjectHeightMm,
      printer.ejectSnippet,
      snippetFault(printer),
      reachKey(printer),
    ],
    printer.openJobs > 0 && printer.id,
  ]);

/**
 * The job to print again on the same printer after its last print stopped early, or null. If nobody has yet
 * said what to do about a failure, a retry is assumed, since that is the usual answer. Planning the job
 * elsewhere would shift every printer's next job as soon as the answer came.
 */
function jobToRetry(print: Print | undefined, isOnPlate: boolean): Id | null {
  if (print?.resolution) return print.resolution.retry ? print.job : null;
  return print?.outcome === 'failed' && (isOnPlate || !isUnresolved(print)) ? print.job : null;
}

/**
 * Returns the printers' states, each with its group. The printer that has been idle longest comes first, so it wins a
 * tie.
 */
function groupPrinters(
  shop: Records,
  facts: ShopFacts,
  spools: Table<SpoolState>,
  input: AvailabilityInput,
): PrinterState[] {
  const groups = new Map<string, Group>();
  const lastPrint = ({ print, connection }: Printer) => shop.prints.get(print ?? connection?.lastPrint);
  return activeInOrder(shop.printers)
    .sort((a, b) => (lastPrint(a)?.endedAt ?? 0) - (lastPrint(b)?.endedAt ?? 0))
    .map((printer) => {
      const key = groupKey(printer, facts);
      const initialSlots = facts.about(printer).slots;
      const group: Group = groups.get(key) ?? {
        sample: printer,
        printers: [],
        fits: new Map(),
        demand: new Map(),
        measured: { at: -Infinity, changes: 0, ownSlackMs: Infinity, sharedSlackMs: Infinity },
        ejectMs: { file: 0, snippet: 0 },
      };
      const last = lastPrint(printer);
      const state: PrinterState = {
        ...availabilityOf(input, printer),
        printer,
        group,
        slots: initialSlots.map((slot) =>
          slot.inDoubt
            ? undefined
            : (spools.get(slot.linked?.spool.id) ?? unrecordedFilament(facts, slot, initialSlots)),
        ),
        initialSlots,
        busyUntil: hasPrint(printer) ? Infinity : -Infinity,
        tookOldestJob: last?.decision === 'waited',
        retryJob: jobToRetry(last, printer.state === NEEDS_CLEARING),
        sharedWith: [],
        mix: NO_MIX,
        lastJob: last && input.now - (last.endedAt ?? Infinity) < JUST_PRINTED_MS ? last.job : null,
      };
      for (const spool of state.slots) if (spool) spool.holder = state;
      groups.set(key, group);
      group.printers.push(state);
      for (const source of ['file', 'snippet'] as const)
        group.ejectMs[source] = Math.max(group.ejectMs[source], ejectionMs(printer, source));
      return state;
    });
}

/**
 * The filament in a slot that has no spool on record. In a shop that keeps no spools, an undescribed slot counts as
 * holding whatever a job needs.
 */
function unrecordedFilament(
  facts: ShopFacts,
  slot: SlotState,
  slots: readonly SlotState[],
): SpoolState | undefined {
  const { unrecorded, tray } = slot;
  const filament =
    unrecorded ?? (!facts.keepsSpools && isBlank(slot, slots) ? describedAs('', '') : undefined);
  if (filament === undefined) return undefined;
  const trayColour = contradicts(tray, filament) ? null : (tray?.colourHex ?? null);
  return { id: null, filament, tag: '', trayColour, leftMg: Infinity, holder: null };
}

function markLikelyLoaded(spools: ReadonlyMap<Id, SpoolState>, printers: readonly PrinterState[]): void {
  const shelved = [...spools.values()].filter(({ holder }) => holder === null);
  for (const slot of printers.flatMap(({ initialSlots }) => initialSlots)) {
    if (!slot.unrecorded || slot.isStated) continue;
    const spool = shelved.find(
      (candidate) => !candidate.mayBeLoaded && mayAlreadyHold(slot, candidate.filament, candidate.tag),
    );
    if (spool) spool.mayBeLoaded = true;
  }
}

function needResolver(spools: Table<SpoolState>, printers: readonly PrinterState[]) {
  const allSpools = new Set([
    ...spools.values(),
    ...printers.flatMap(({ slots }) => slots.flatMap((spool) => spool ?? [])),
  ]);
  const byKey = new Map<string, SuitableSpools>();
  const byFilament = Map.groupBy(allSpools, ({ filament }) => filament);
  const inTrays = [...allSpools].filter((spool) => spool.trayColour !== null);

  function resolve(entry: JobMaterial): SuitableSpools {
    const assigned = spools.get(entry.spool);
    if (entry.spool !== null) return new Map(assigned && [[assigned, true]]);
    const suitableSpools = new Map<SpoolState, boolean>();
    for (const [filament, ofFilament] of byFilament) {
      const isUndescribed = filament.material === '';
      if (!isUndescribed && !filamentSuits(entry, filament)) continue;
      const hasColour = isUndescribed || entry.colour === null || colourMatches(entry.colour, filament);
      for (const spool of ofFilament) suitableSpools.set(spool, hasColour);
    }
    for (const spool of inTrays)
      if (suitsByTray(entry, spool.filament, spool.trayColour)) suitableSpools.set(spool, true);
    return suitableSpools;
  }

  const byEntry = new WeakMap<JobMaterial, SuitableSpools>();
  function spoolsFor(entry: JobMaterial): SuitableSpools {
    const key = entry.spool === null ? wantedKey(entry) : JSON.stringify(entry.spool);
    const suitableSpools = byKey.get(key) ?? resolve(entry);
    byKey.set(key, suitableSpools);
    byEntry.set(entry, suitableSpools);
    return suitableSpools;
  }

  /**
   * Tools that can use the same spool get one need: two tools with 30 g and 20 g of red PLA need 50 g. The need with
   * the fewest suitable spools comes first, so that no other need takes its only spool.
   */
  return (tools: readonly ToolNeed[]): Need[] => {
    const needs: Need[] = [];
    for (const sample of tools) {
      // A person loads this tool's filament during the print, so it need not be loaded before the start.
      if (sample.byHand) continue;
      const { entry, slots } = sample;
      const suitableSpools = byEntry.get(entry) ?? spoolsFor(entry);
      const index = needs.findIndex(
        (need) => need.suitableSpools === suitableSpools && String(need.slots) === String(slots),
      );
      const { mg = 0, tools: earlier = [] } = needs[index] ?? {};
      needs[index < 0 ? needs.length : index] = {
        suitableSpools,
        mg: entry.spool === null ? mg + entry.weightMg : 0,
        tools: [...earlier, entry.tool],
        sample,
        slots,
      };
    }
    return needs.sort((a, b) => a.suitableSpools.size - b.suitableSpools.size);
  };
}

/** The planner's working copy of the shop. Booking a print changes only this copy, never the records. */
import { ejectionObstacle } from '../domain/ejection/rules.ts';
import type { JobPlate } from '../domain/jobs/plates.ts';
import type { Filament, Job, Printer, Shop } from '../domain/model.ts';
import type { ShopFacts } from '../domain/preflight/facts.ts';
import type { ToolNeed } from '../domain/preflight/requirements.ts';
import type { SlotState } from '../domain/machines/slot-states.ts';
import type { Settings } from '../domain/settings/schema.ts';
import type { Id } from '../domain/text.ts';
import { type Availability, DEFAULT_PRINT_MS } from './availability.ts';
import type { Period } from './hours.ts';
import type { LiveStatus, WaitInput } from './waits.ts';
import type { MixRequest } from '../domain/slicing/schema.ts';

export type { LiveStatus };

export const PLANNED_TABLES = [
  'settings',
  'printers',
  'orders',
  'jobs',
  'prints',
  'spools',
  'filaments',
  'files',
  'parts',
  'slicings',
  'slicers',
] as const;

export type Records = Pick<Shop, (typeof PLANNED_TABLES)[number]>;

/** What the planner reads. It copies the tables in its first step, so the caller may change them afterwards. */
export type PlanInput = Omit<WaitInput, 'shop'> &
  Readonly<{
    shop: Records;
    /** Whether a workstation can be reached. By default, all can. */
    isOnline?: ((id: Id) => boolean) | undefined;
  }>;

/**
 * A spool, or filament in a slot that has no spool on record. Such filament has no id, never runs out and cannot be
 * moved.
 */
export type SpoolState = {
  readonly id: Id | null;
  /** If nobody has described the filament, its material is empty, and it suits any job that a person starts. */
  readonly filament: Filament;
  /** The spool's RFID tag, or empty. */
  readonly tag: string;
  readonly trayColour: string | null;
  leftMg: number;
  holder: PrinterState | null;
  /** The spool is on the shelf according to the records, but a slot without a spool reports filament just like it. */
  mayBeLoaded?: true;
};

/** The spools that suit a material, each mapped to whether it has the wanted colour. Equal materials share a map. */
export type SuitableSpools = ReadonlyMap<SpoolState, boolean>;

/** One filament that a plate needs. */
export type Need = Readonly<{
  suitableSpools: SuitableSpools;
  /** The weight that one copy needs. It is 0 if the job has an assigned spool, on which that weight is already reserved. */
  mg: number;
  tools: readonly number[];
  /** Any one of `tools`. They all want the same filament. */
  sample: ToolNeed;
  /** The slots that can feed those tools, counted from 1. Null means any. */
  slots: readonly number[] | null;
}>;

/** The state that an order's jobs share. A job without an order gets one of its own. */
export type OrderState = {
  /**
   * Whether any of the order's copies is printed, printing or booked. Always false for a job without an
   * order.
   */
  isStarted: boolean;
  /** Whether a person has moved one of the order's jobs ahead in the queue. */
  isMoved: boolean;
};

export type JobState = {
  /**
   * The job's record, updated with the colours and counts of its booked prints, so that preflight chooses the right
   * next plate.
   */
  job: Job;
  /** The job's relative place in the queue, from 0 (first) up to 1. */
  readonly position: number;
  /** Copied from `job`, like `orderDueAt`, because every round reads them and this is faster. */
  readonly priority: number;
  readonly orderDueAt: number | null;
  readonly order: OrderState;
  /** Whether the job makes parts that nobody has ordered, and nobody has raised its priority. */
  readonly isStock: boolean;
  readonly fits: Fit[];
  /**
   * The jobs for orders and for stock that make the same part, in the sequence in which they get spares.
   * Empty if this job is for neither.
   */
  readonly samePartJobs: readonly JobState[];
  /** The parts that no print has been booked for. */
  unbookedParts: number;
  /** When the job was created, or its last copy started, in epoch ms. */
  waitingSince: number;
};

/**
 * The printer time that a job needs from one group, and by when. It is valid until one of the job's plates is
 * booked. Times are in working time (see `workingTime`): staffed hours, plus the part of each night that a
 * printer spends printing on average.
 */
export type TimeClaim = Readonly<{
  order: OrderState;
  priority: number;
  /** The time that the job takes on each printer: 8 copies of 1 h on 4 printers take 2 h, plus pauses between them. */
  ms: number;
  /** When its first round of copies must start. Like `dueAt`, it is Infinity for a job without a date. */
  startBy: number;
  dueAt: number;
}> &
  Urgency;

/** How long a job can wait and still be on time, as it was last measured. */
type Urgency = {
  /**
   * The job's order will be late, either because it `isMissed` or because it gives way so that smaller orders
   * are on time. The job then has no slack.
   */
  isLate: boolean;
  /** The job's order would be late even if it had the printers to itself. */
  isMissed: boolean;
  /** The time that each printer has until the job is due. */
  availableMs: number;
  /** The slack if the job had its printers to itself. */
  ownSlackMs: number;
  /** The slack if all jobs of the same priority are to be on time. */
  sharedSlackMs: number;
};

/** The plate that a job's next copy would use on a group's printers. */
type NextPlate = {
  jobPlate: JobPlate;
  /** The print time, including the ejection. */
  ms: number;
  /**
   * Whether the print ejects its parts, provided that the printer has ejections left. Only automatic starts
   * do.
   */
  ejects: boolean;
  needs: readonly Need[];
};

/** How a job would print on a group's printers. */
export type Fit = Readonly<{
  jobState: JobState;
  group: Group;
  /** Whether dispatch may start the job on these printers. Otherwise, a person has to. */
  automatic: boolean;
  /** All of the job's plates that these printers can print. */
  choices: readonly JobPlate[];
}> &
  NextPlate & {
    /**
     * The printer time that the job needs, and its slack. Null until `measureSlack` first runs for the group.
     */
    claim: TimeClaim | null;
    /** Whether the waiting parts have changed since `claim` was made. */
    isChanged: boolean;
    /**
     * Whether too little filament is left for the plate once other jobs have had theirs. Null until a round
     * needs to know.
     */
    lacksFilament: boolean | null;
  };

/** The plates that the job still needs on this group's printers: 10 parts at 4 to a plate need 3. */
export const copiesOn = ({ jobState, jobPlate }: Fit) =>
  Math.ceil(jobState.unbookedParts / jobPlate.partsPerPlate);

export type Workload = { ms: number; mg: number; copies: number };
export const noWorkload = (): Workload => ({ ms: 0, mg: 0, copies: 0 });

/** Printers that fit the same jobs. */
export type Group = Readonly<{
  /** Any one of the printers. A compatibility check on it holds for them all. */
  sample: Printer;
  printers: PrinterState[];
  /** The jobs that have copies waiting, in queue order. */
  fits: Map<JobState, Fit>;
  /** The total workload of those copies for each kind of filament. Jobs for stock are left out. */
  demand: Map<SuitableSpools, Workload & { ejecting: Workload }>;
  /** The slowest printer's ejection time, for a file that ejects and for the shop's snippet. */
  ejectMs: { file: number; snippet: number };
}> & { measured: Measurement };

/**
 * The last run of `measureSlack` for a group: the start time that it assumed, how many jobs have changed
 * since, and the least slack among the jobs that can be on time.
 */
export type Measurement = { readonly at: number; changes: number } & Pick<
  Urgency,
  'ownSlackMs' | 'sharedSlackMs'
>;

export type WantedMix = Pick<MixRequest, 'profile' | 'members'>;

/** The parts of other jobs that share a print's plate. */
export type Mix = Readonly<{
  others: readonly Readonly<{ jobState: JobState; parts: number }>[];
  /** The time and the filament that they add to the job's own plate. */
  ms: number;
  mg: number;
  /** The mixed plate that the leader should request from a slicer, if any. */
  wanted: WantedMix | null;
  /** Whether the printer should wait, because the plate is not sliced yet or more models are about to arrive for it. */
  isAwaited: boolean;
}>;

export type PrinterState = Availability & {
  readonly printer: Printer;
  readonly group: Group;
  /** The spool in each slot. Undefined if the slot is empty, or it is not certain what it holds. */
  readonly slots: (SpoolState | undefined)[];
  /** The slots as they are before anything is booked. */
  readonly initialSlots: readonly SlotState[];
  busyUntil: number;
  /** Whether the printer's last print was chosen because its job had waited too long. */
  tookOldestJob: boolean;
  /** The job to print again because the printer's last print of it stopped early. See `jobToRetry`. */
  retryJob: Id | null;
  /** The job that the printer is printing, or has just printed. */
  lastJob: Id | null;
  /** The other jobs that get parts from the printer's most recently booked print. */
  sharedWith: readonly Id[];
  /** The other jobs' parts on that print's plate, if it is a mixed plate. */
  mix: Mix;
};

export type Model = PlanInput &
  Readonly<{
    settings: Settings;
    staffed: readonly Period[];
    printers: readonly PrinterState[];
    /** Approved jobs that have waiting copies and are not on hold. */
    jobs: ReadonlyMap<Id, JobState>;
    facts: ShopFacts;
    needsOf: (tools: readonly ToolNeed[]) => Need[];
  }>;

const NO_LIMITS = { cycles: Infinity, plates: Infinity };

export function nextPlate(
  { facts, needsOf }: Pick<Model, 'facts' | 'needsOf'>,
  job: Job,
  { group, automatic }: Pick<Fit, 'group' | 'automatic'>,
): NextPlate {
  const { requirements } = facts.compatibility(job, group.sample);
  const { jobPlate, file, tools } = requirements;
  const ejects = ejectionObstacle(group.sample, requirements, NO_LIMITS) === null;
  const ejectMs = file?.ejects ? group.ejectMs.file : ejects ? group.ejectMs.snippet : 0;
  const printMs = jobPlate.estimateSeconds ? jobPlate.estimateSeconds * 1_000 : DEFAULT_PRINT_MS;
  return { jobPlate, ms: printMs + ejectMs, ejects: automatic && ejects, needs: needsOf(tools) };
}

/**
 * Takes `parts` off a job's unbooked parts, as starting their print will do in the records.
 * @param job the job's record, with any open colour set to the one that this print uses
 */
export function takeParts(model: Model, jobState: JobState, parts: number, job: Job): void {
  for (const fit of jobState.fits) addDemand(fit, -copiesOn(fit));
  jobState.unbookedParts = Math.max(0, jobState.unbookedParts - parts);
  const countsCopies = job.parts === null && parts === model.facts.view(job).partsPerPlate;
  const counted = countsCopies
    ? { running: job.running + 1 }
    : { parts: job.goodParts + job.runningParts + job.coveredParts + jobState.unbookedParts };
  // A new record makes preflight run again, which is slow. So the counts are updated only if they can change the choice
  // of plate.
  const next = jobState.fits.some(({ choices }) => choices.length > 1) ? { ...job, ...counted } : job;
  if (next !== jobState.job && jobState.unbookedParts > 0) {
    jobState.job = next;
    for (const fit of jobState.fits) Object.assign(fit, nextPlate(model, next, fit));
  }
  enqueue(jobState);
}

/** Adds a job's waiting parts to the queue and the demand of each of its groups. */
export function enqueue(jobState: JobState): void {
  for (const fit of jobState.fits) {
    if (jobState.unbookedParts > 0) fit.group.fits.set(jobState, fit);
    else fit.group.fits.delete(jobState);
    fit.isChanged = true;
    fit.lacksFilament = null;
    fit.group.measured.changes += 1;
    addDemand(fit, copiesOn(fit));
  }
}

function addDemand({ group: { demand }, jobState, needs, ms, ejects }: Fit, copies: number): void {
  if (jobState.isStock) return;
  for (const { suitableSpools, mg } of needs) {
    const total = demand.get(suitableSpools) ?? { ...noWorkload(), ejecting: noWorkload() };
    demand.set(suitableSpools, total);
    addWorkload(total, { ms, mg, copies: 1 }, copies);
    if (ejects) addWorkload(total.ejecting, { ms, mg, copies: 1 }, copies);
  }
}

export function addWorkload(total: Workload, { ms, mg, copies }: Workload, times = 1): void {
  total.ms += times * ms;
  total.mg += times * mg;
  total.copies += times * copies;
}

/** A working copy of the shop, in which the planner books prints. */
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

/** The tables are copied in a generator's first step, and may change afterwards. */
export type PlanInput = Omit<WaitInput, 'shop'> &
  Readonly<{
    shop: Records;
    /** Whether a workstation can be reached. By default, all can. */
    isOnline?: ((id: Id) => boolean) | undefined;
  }>;

/** A spool, or the filament in a slot that has none. That has no id, never runs out, and cannot be moved. */
export type SpoolState = {
  readonly id: Id | null;
  /** Its material is empty if nobody has described it. It then suits every job that a person starts. */
  readonly filament: Filament;
  /** The spool's RFID tag, or empty. */
  readonly tag: string;
  readonly trayColour: string | null;
  leftMg: number;
  holder: PrinterState | null;
  /** The records have it on the shelf, but it may well be the filament that a slot without a spool reports. */
  mayBeLoaded?: true;
};

/** The spools that suit a material, each mapped to whether it has the wanted colour. Equal materials share a map. */
export type Requirement = ReadonlyMap<SpoolState, boolean>;
export type Need = Readonly<{
  requirement: Requirement;
  /** The filament that one copy needs. 0 for an assigned spool, where it is already reserved. */
  mg: number;
  tools: readonly number[];
  /** One of `tools`, which stands for them all. */
  sample: ToolNeed;
  /** The slots that can feed those tools, counted from 1. Null means any. */
  slots: readonly number[] | null;
}>;

/** What the jobs of an order share. A job without an order has its own. */
export type OrderState = {
  /** Whether a copy is printed, printing or booked. Always false for a job without an order. */
  isStarted: boolean;
  /** Whether a person has moved one of the order's jobs ahead in the queue. */
  isMoved: boolean;
};

export type JobState = {
  /** The job's record, changed so that preflight chooses the colours and the plate that follow its booked prints. */
  job: Job;
  /** The job's relative place in the queue, from 0 (first) up to 1. */
  readonly position: number;
  /** The job's own. A round reads them for every print, and the record is slow to reach. */
  readonly priority: number;
  readonly orderDueAt: number | null;
  readonly order: OrderState;
  /** Whether the job makes parts that nobody has ordered, and nobody has raised its priority. */
  readonly isStock: boolean;
  readonly fits: Fit[];
  /** The jobs for orders and stock that make the same part, in the order in which they get spares. Empty for any other job. */
  readonly peers: readonly JobState[];
  /** The parts that no print has been booked for. */
  waiting: number;
  /** When the job was created, or its last copy started, in epoch ms. */
  waitingSince: number;
};

/**
 * What a job asks of a group's printers, which holds until one of its plates is booked. It is in working time: staffed
 * hours, plus the part of each night that a printer fills on average.
 */
export type Claim = Readonly<{
  order: OrderState;
  priority: number;
  /** The job's share of each printer's time. */
  ms: number;
  /** When its first round of copies must start. Like `dueAt`, it is Infinity for a job without a date. */
  startBy: number;
  dueAt: number;
}> &
  Urgency;

/** How long a job can wait and still be on time, as it was last measured. */
type Urgency = {
  /** Whether its order cannot be on time, or would then make smaller orders late. If so, it has no slack. */
  isLate: boolean;
  /** Whether its order cannot be on time, whatever the others do. */
  isMissed: boolean;
  /** The time that each printer has until the job is due. */
  supplyMs: number;
  /** The slack if the job had its printers to itself. */
  ownMs: number;
  /** The slack if all jobs of the same priority are to be on time. */
  sharedMs: number;
};

/** The plate that a job's next copy would use on a group's printers. */
type NextPlate = {
  jobPlate: JobPlate;
  /** The time that it takes, with its ejection. */
  ms: number;
  /** Whether the print clears its own plate, within the printer's limits. Only automatic starts do. */
  ejects: boolean;
  needs: readonly Need[];
};

/** How a job would print on a group's printers. */
export type Fit = Readonly<{
  work: JobState;
  group: Group;
  automatic: boolean;
  /** The plates that the printers choose among. */
  choices: readonly JobPlate[];
}> &
  NextPlate & {
    /** Null until the group is first measured. */
    claim: Claim | null;
    /** Whether the waiting parts have changed since `claim` was made. */
    isChanged: boolean;
    /** Whether other jobs leave too little filament for the plate. Null until someone asks. */
    isShort: boolean | null;
  };

/** The copies that are waiting, if the group's printers made them all. */
export const copiesOn = ({ work, jobPlate }: Fit) => Math.ceil(work.waiting / jobPlate.partsPerPlate);

export type Work = { ms: number; mg: number; copies: number };
export const noWork = (): Work => ({ ms: 0, mg: 0, copies: 0 });

/** Printers that fit the same jobs. */
export type Group = Readonly<{
  /** One of the printers, which stands for the group in checks. */
  sample: Printer;
  printers: PrinterState[];
  /** The jobs that have copies waiting, in queue order. */
  fits: Map<JobState, Fit>;
  /** The total work of those copies for each material requirement, leaving out jobs for stock. */
  demand: Map<Requirement, Work & { ejecting: Work }>;
  /** The longest that one of the printers takes to eject a part, by what ejects it. */
  ejectMs: { file: number; snippet: number };
}> & { measured: Measurement };

/**
 * The start time for which a group's claims were measured, how many of its jobs have changed since, and the least slack
 * among the jobs that can be on time.
 */
export type Measurement = { readonly at: number; changes: number } & Pick<Urgency, 'ownMs' | 'sharedMs'>;

export type WantedMix = Pick<MixRequest, 'profile' | 'members'>;

/** The other jobs whose parts a print makes too. */
export type Mix = Readonly<{
  others: readonly Readonly<{ work: JobState; parts: number }>[];
  /** The time and the filament that they add to the job's own plate. */
  ms: number;
  mg: number;
  /** What the leader has yet to ask for. */
  wanted: WantedMix | null;
  /** Whether the printer should wait for the plate, or for the models that are to go on it. */
  isComing: boolean;
}>;

export type PrinterState = Availability & {
  readonly printer: Printer;
  readonly group: Group;
  /** The spools that can be trusted to be in their slots. */
  readonly slots: (SpoolState | undefined)[];
  /** The slots as they are before anything is booked. */
  readonly present: readonly SlotState[];
  busyUntil: number;
  /** Whether the printer's last print was chosen because its job had waited too long. */
  servedOldest: boolean;
  /** The job of the printer's last print, if that stopped early and a person has asked for a retry. */
  again: Id | null;
  /** The job that the printer is printing, or has just printed. */
  lastJob: Id | null;
  /** The other jobs that get parts from the print that was booked last. */
  sharedWith: readonly Id[];
  /** What else is on the plate of that print. */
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
 * Takes parts off a job's waiting ones, as starting their print will in the records.
 * @param job with the colours that the print decides
 */
export function takeParts(model: Model, work: JobState, parts: number, job: Job): void {
  for (const fit of work.fits) addDemand(fit, -copiesOn(fit));
  work.waiting = Math.max(0, work.waiting - parts);
  const countsCopies = job.parts === null && parts === model.facts.view(job).partsPerPlate;
  const counted = countsCopies
    ? { running: job.running + 1 }
    : { parts: job.goodParts + job.runningParts + job.coveredParts + work.waiting };
  // Preflight checks a changed record afresh, which is slow, and the counts matter only to a choice of plates.
  const next = work.fits.some(({ choices }) => choices.length > 1) ? { ...job, ...counted } : job;
  if (next !== work.job && work.waiting > 0) {
    work.job = next;
    for (const fit of work.fits) Object.assign(fit, nextPlate(model, next, fit));
  }
  enqueue(work);
}

/** Adds a job's waiting parts to the queue and the demand of each of its groups. */
export function enqueue(work: JobState): void {
  for (const fit of work.fits) {
    if (work.waiting > 0) fit.group.fits.set(work, fit);
    else fit.group.fits.delete(work);
    fit.isChanged = true;
    fit.isShort = null;
    fit.group.measured.changes += 1;
    addDemand(fit, copiesOn(fit));
  }
}

function addDemand({ group: { demand }, work, needs, ms, ejects }: Fit, copies: number): void {
  if (work.isStock) return;
  for (const { requirement, mg } of needs) {
    const total = demand.get(requirement) ?? { ...noWork(), ejecting: noWork() };
    demand.set(requirement, total);
    addWork(total, { ms, mg, copies: 1 }, copies);
    if (ejects) addWork(total.ejecting, { ms, mg, copies: 1 }, copies);
  }
}

export function addWork(total: Work, { ms, mg, copies }: Work, times = 1): void {
  total.ms += times * ms;
  total.mg += times * mg;
  total.copies += times * copies;
}

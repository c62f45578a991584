/** A working copy of the shop, in which the planner books prints. */
import type { Filament, Job, Printer, Shop } from '../domain/model.ts';
import type { ShopFacts } from '../domain/preflight/facts.ts';
import type { ToolNeed } from '../domain/preflight/requirements.ts';
import type { SlotState } from '../domain/printers/slot-states.ts';
import type { Settings } from '../domain/settings/schema.ts';
import type { Id } from '../domain/text.ts';
import type { Availability, LiveStatus } from './availability.ts';
import type { Period } from './hours.ts';

export type { LiveStatus };

export type Records = Pick<
  Shop,
  'settings' | 'printers' | 'jobs' | 'prints' | 'spools' | 'filaments' | 'files'
>;

/** `now` is in epoch milliseconds. The tables are copied in a generator's first step, and may change afterwards. */
export type PlanInput = Readonly<{
  shop: Records;
  statuses: ReadonlyMap<Id, LiveStatus>;
  now: number;
  /** Why the shop's workstations dispatch nothing at present. */
  halt?: 'superseded' | 'clock' | null | undefined;
}>;

export type SpoolState = {
  readonly id: Id;
  readonly filament: Filament;
  /** Its RFID tag, or empty. */
  readonly tag: string;
  readonly trayColour: string | null;
  leftMg: number;
  holder: PrinterState | null;
};

/** The spools that suit a material, and whether each has the wanted colour. Equal materials share one. */
export type Requirement = ReadonlyMap<SpoolState, boolean>;
export type Need = Readonly<{
  requirement: Requirement;
  /** 0 for an assigned spool, where the filament is already reserved. */
  mg: number;
  tools: readonly number[];
  /** One of those tools. */
  sample: ToolNeed;
  /** The slots that can feed those tools, counted from 1. Null means any. */
  slots: readonly number[] | null;
}>;

/** What the jobs of an order share. A job without an order has its own. */
export type OrderState = {
  /** A copy is printed, printing or booked. False without an order. */
  isStarted: boolean;
  /** A person has moved one of its jobs ahead in the queue. */
  isMoved: boolean;
};

export type JobState = {
  /** With the colours of the copies that are booked. */
  job: Job;
  /** In the queue, from 0 up to 1. */
  readonly position: number;
  readonly order: OrderState;
  /** It makes parts that nobody has ordered, and nobody has raised its priority. */
  readonly isStock: boolean;
  readonly fits: Fit[];
  /** The number of printers that it fits. */
  printers: number;
  waiting: number;
  /** When it was created, or its last copy started. */
  waitingSince: number;
};

/** In working time: staffed hours, and the part of each night that a printer fills on average. */
type Slack = Readonly<{
  /** If the job had its printers to itself. */
  ownMs: number;
  /** If all jobs of its priority are to be on time. */
  sharedMs: number;
}>;

/** `missed` if its order cannot be on time, and `sacrificed` if that would make smaller orders late. */
type Urgency = Slack | 'missed' | 'sacrificed';

/** A job's dates in working time, which hold while it has `copies` waiting. */
export type Dates = Readonly<{ copies: number; startBy: number; dueAt: number }>;

/** How a job would print on a group's printers. */
export type Fit = Readonly<{
  work: JobState;
  group: Group;
  ms: number;
  estimated: boolean;
  automatic: boolean;
  /** It clears the plate, within the printer's limits. Only for automatic starts. */
  ejects: boolean;
}> & { needs: readonly Need[]; urgency: Urgency | null; dates: Dates | null };

export type Work = { ms: number; mg: number; copies: number };
export const noWork = (): Work => ({ ms: 0, mg: 0, copies: 0 });

/** Printers that fit the same jobs. */
export type Group = Readonly<{
  /** One of them. */
  sample: Printer;
  printers: PrinterState[];
  /** The jobs that have copies waiting, in queue order. */
  fits: Map<JobState, Fit>;
  /** What those copies add up to, apart from stock. */
  demand: Map<Requirement, Work & { ejecting: Work }>;
}> & {
  /** The time for which the `urgency` of its fits holds. */
  measuredAt: number | null;
};

export type PrinterState = Availability & {
  readonly printer: Printer;
  readonly group: Group;
  /** The spools that can be trusted to be in their slots. */
  readonly slots: (SpoolState | undefined)[];
  /** The slots as they are before anything is booked. */
  readonly present: readonly SlotState[];
  busyUntil: number;
  /** Its last print was chosen for having waited. */
  servedOldest: boolean;
  /** The job of its last print, if that stopped early and a person has asked for it again. */
  again: Id | null;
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

/** Changes the number of waiting copies. */
export function addCopies(work: JobState, copies: number): void {
  work.waiting += copies;
  for (const fit of work.fits) {
    if (work.waiting > 0) fit.group.fits.set(work, fit);
    else fit.group.fits.delete(work);
    fit.group.measuredAt = null;
    addDemand(fit, copies);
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

/** Replaces a job with one that differs only in its colours. */
export function recolour({ facts, needsOf }: Model, work: JobState, job: Job): void {
  if (job === work.job) return;
  work.job = job;
  for (const fit of work.fits) {
    addDemand(fit, -work.waiting);
    fit.needs = needsOf(facts.compatibility(job, fit.group.sample).requirements.tools);
    addDemand(fit, work.waiting);
  }
}

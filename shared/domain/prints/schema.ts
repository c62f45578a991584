import { z } from 'zod';
import { Decision } from '../dispatch/schema.ts';
import { Ejection } from '../ejection/schema.ts';
import { managed, type RecordOf } from '../fields.ts';
import { ChargedTo } from '../parts/lot-schema.ts';
import { MadeOf, Member, StockEntry } from '../parts/schema.ts';
import { Count } from '../quantities.ts';
import { AttemptReason } from '../printers/connection-schema.ts';
import { PrintAlarm } from './alarm-schema.ts';
import { BookedFigure, Duration, Rates, Reading } from './usage-schema.ts';

const SpoolUsage = z
  .strictObject({
    spool: z.string(),
    usedMg: Count,
    isMetered: z
      .literal(true)
      .optional()
      .meta({ description: "The printer's own count replaces this amount when the print ends." }),
  })
  .readonly();
export type SpoolUsage = z.output<typeof SpoolUsage>;

const SpoolReservation = z.strictObject({ spool: z.string(), plannedMg: Count }).readonly();
export type SpoolReservation = z.output<typeof SpoolReservation>;

export const PrintFilament = z.strictObject({
  material: z.string(),
  colour: z.string().nullable().meta({ description: 'A name or `#rrggbb`.' }),
});
export type PrintFilament = Readonly<z.output<typeof PrintFilament>>;

const SlotFilament = PrintFilament.extend({
  slot: Count,
  isChosen: z
    .literal(true)
    .optional()
    .meta({ description: 'A person put this filament in during the print.' }),
});

/** One material of a print, and the spools that supply it. */
const PrintMaterial = z.strictObject({
  tool: Count,
  spool: z.string().meta({
    description: 'The current spool, or the last one if the print has ended. Empty if it is not known.',
  }),
  slot: Count.nullable().meta({ description: 'The slot that the spool was mapped to, counted from 1.' }),
  weightMg: Count.meta({ description: 'Planned for the whole print.' }),
  plannedMg: Count.meta({ description: 'Still reserved on `spool`.' }),
  usedMg: Count.meta({ description: 'Deducted so far from `spool` and the earlier spools.' }),
  earlier: z.array(SpoolUsage).readonly().meta({ description: 'Spools that were replaced or ran out.' }),
  next: z.array(SpoolReservation).readonly().meta({ description: 'Reserved for when `spool` runs out.' }),
  byHand: z
    .literal(true)
    .optional()
    .meta({ description: 'A person loads this material when the print pauses.' }),
  sliced: PrintFilament.optional().meta({
    description:
      'For a running print that was started outside PrintRaft: the filament that its file was sliced for.',
  }),
});
export type PrintMaterial = Readonly<z.output<typeof PrintMaterial>>;

export const ATTEMPT_STATES = ['uploading', 'starting', 'printing', 'unknown', 'ended'] as const;

/** How far a print on a connected printer has got. */
const Attempt = z.strictObject({
  /** Never returns to `uploading`, and only `uploading` leads to `starting`, so at most one start is sent. */
  state: z.enum(ATTEMPT_STATES),
  /**
   * It changes only if the printer gets a new owner during `uploading`. No other attempt has the same name.
   * Its extension is the format that is uploaded.
   */
  fileName: z.string().meta({ description: 'The unique name of the upload.' }),
  /** Null until the printer has reported the print with an id. Never null again. */
  runId: z.string().nullable().meta({ description: "The printer's own id for the print." }),
  /** Set once, before the start may be sent. While it is null, no start has been sent. */
  sentAt: z
    .number()
    .nullable()
    .meta({ description: 'When the attempt entered `starting`, in epoch milliseconds.' }),
  /** Never reset. Once this is true, the owner cannot release the attempt. False does not prove that nothing ran. */
  began: z.boolean().meta({ description: 'The printer has reported the print.' }),
  /** Never changes. Empty for an automatic start. */
  accepted: z
    .array(z.string())
    .readonly()
    .meta({ description: 'Opaque keys of the blockers that a person accepted.' }),
  /**
   * Whether a person has asked to stop. Never reset. An owner that sees it sends no start, and cancels until the
   * printer has stopped.
   */
  cancelRequested: z.boolean(),
  cancelRequestedAt: z
    .number()
    .optional()
    .meta({ description: 'When cancelling was first requested, in epoch milliseconds.' }),
  /** Never reset. Implies `cancelRequested`. */
  cancelsJob: z.boolean().meta({ description: 'The job is cancelled once its prints have stopped.' }),
  /** Set on entering `unknown` or on release. Cleared when the printer reports the print or its ending. */
  reason: AttemptReason.nullable().meta({
    description: 'Why the print did not start, or why its outcome is unknown.',
  }),
  /** Set on entering `unknown`, and dropped on leaving it for `printing`. */
  overAt: z.number().optional().meta({
    description: 'When the printer was found to have left the print without a result, in epoch milliseconds.',
  }),
  ejection: Ejection.optional().meta({
    description: 'Present on a self-clearing printer, or for a file with `ejects`.',
  }),
});
export type Attempt = Readonly<z.output<typeof Attempt>>;

/** A run that was started in a slicer, on the printer's own web page or at its panel. */
const Outside = z.strictObject({
  file: z.string().nullable().meta({ description: "The printer's name for the file, if it gave one." }),
  imported: z
    .literal(true)
    .optional()
    .meta({ description: 'The print ran before the printer was connected.' }),
});

/**
 * How much is known about when a run took place: `end` if its end was seen, `start` if it was only seen under
 * way, and `result` if only its result was found.
 */
export const Seen = z.enum(['result', 'start', 'end']);

/** What tells a print's run from the printer's others. */
const RunIdentity = z.strictObject({
  file: z.string().nullable(),
  runId: z.string().nullable(),
  historyKey: z.string().nullable(),
  seen: Seen,
  /**
   * When the run's end was recorded, in epoch ms, by the later of the reporting workstation's clock and the leader's.
   */
  recordedAt: z.number().nullable(),
});

const Resolution = z.strictObject({
  outcome: z.enum(['failed', 'cancelled']),
  reason: z.string(),
  retry: z.boolean(),
});
export type Resolution = Readonly<z.output<typeof Resolution>>;

/** `from` is null if the old spool was not known. */
const SpoolChange = z.strictObject({ slot: Count.nullable(), from: z.string().nullable(), to: z.string() });

/**
 * The journal positions between which a run took place, and the spools that were in its printer meanwhile.
 */
const Span = z.strictObject({ from: z.number(), to: z.number(), spools: z.array(z.string()).readonly() });

/**
 * A spool that a Spoolman client named during a print. `mayFill` says that it may be in a slot without a
 * recorded spool. It is false if the records had the spool somewhere else, or in this printer already.
 */
const ReportedSpool = z.strictObject({ spool: z.string(), mayFill: z.boolean() });

/** What a cleared print has added to orders and stock, for one part. */
const Output = z.strictObject({
  member: Count.optional().meta({ description: "For a mixed plate, a position in the print's `members`." }),
  part: z.string().nullable(),
  job: z
    .string()
    .nullable()
    .meta({ description: 'The job whose order got the parts first. Null if the print is a `substitute`.' }),
  booked: StockEntry.meta({ description: "The print's good parts, after all corrections." }),
  gone: Count.meta({
    description: 'Further parts, which a correction could not take back because they had left the shop.',
  }),
  received: z.strictObject({ at: z.number(), quantity: Count, chargedTo: ChargedTo }).meta({
    description:
      'The good parts when the plate was first cleared. The cost of the other parts is written off.',
  }),
});
export type Output = Readonly<z.output<typeof Output>>;

/** One of the parts on a mixed plate. */
const PrintMember = Member.pick({ objects: true, share: true }).extend({
  part: z.string(),
  job: z
    .string()
    .nullable()
    .meta({ description: 'The job whose order gets these parts first, and is charged if they fail.' }),
});

const Reject = z.strictObject({
  parts: Count,
  reason: z.string(),
  object: z.string().optional().meta({ description: "The rejected object's name, on a mixed plate." }),
});

export const printFields = {
  id: managed(z.string()),
  job: managed(z.string().nullable(), {
    description: 'Null for a print that was started outside PrintRaft and is not assigned to a job.',
  }),
  printer: managed(z.string()),
  materials: managed(z.array(PrintMaterial).default([]), {
    description:
      'In tool order. `plannedMg` and `usedMg` are totals; `spool` and `earlier` repeat the first.',
  }),
  spool: managed(z.string()),
  /** The filament that is still reserved, on all the print's spools. */
  plannedMg: managed(Count.default(0), { derived: true }),
  earlier: managed(z.array(SpoolUsage).default([])),
  startedAt: managed(z.number(), { unit: 'epochMs' }),
  endedAt: managed(z.number().nullable().default(null), { unit: 'epochMs' }),
  outcome: managed(z.enum(['running', 'done', 'failed', 'cancelled', 'unknown']).default('running'), {
    description: 'Only a print that was started outside PrintRaft can end as `unknown`.',
  }),
  failureReason: managed(z.string().default(''), {
    description:
      'From the operator or the printer, if given. For a print that is done, what went wrong after its last layer.',
  }),
  stoppedAtEnd: managed(z.boolean().default(false), {
    description: 'The print failed or was cancelled after its last layer, so its parts count.',
  }),
  resolution: managed(Resolution.nullable().default(null), {
    description:
      "A person's answer with `print.fail` or `print.cancel`. It takes effect when the print ends.",
  }),
  spoolChanges: managed(z.array(SpoolChange).default([]), {
    description: 'The spools that were replaced with `printer.changeSpool` during the print, oldest first.',
  }),
  slotFilaments: managed(z.array(SlotFilament).default([]), {
    description: "What the printer's slots held when the print began, followed by what people chose instead.",
  }),
  /** The total deducted from all the print's spools so far. */
  usedMg: managed(Count.default(0)),
  usage: managed(z.array(BookedFigure).default([]), {
    description:
      'What each spool was charged, and the source of that figure. Empty until the print has ended.',
  }),
  duration: managed(Duration.nullable().default(null), {
    description: 'How long the printer worked. Null until the print has ended.',
  }),
  energyWh: managed(Count.nullable().default(null), {
    description: "The energy measured by the printer's plug. If null, the cost uses `rates.powerWatts`.",
    derived: true,
  }),
  rates: managed(Rates.nullable().default(null), { description: 'The cost rates when the print ended.' }),
  timeZone: managed(z.string().nullable().default(null), {
    description: "The shop's time zone when the print ended, which decides its day in reports.",
  }),
  reading: managed(Reading.nullable().default(null), {
    description:
      'The last figures from the workstation that is connected to the printer. They may differ from `usage`.',
    derived: true,
  }),
  span: managed(Span.nullable().default(null), {
    description:
      "The print's position in the journal, among loads and weighings. Null if the print was imported, or is from an earlier release.",
    derived: true,
  }),
  reportedSpools: managed(z.array(ReportedSpool).default([]), {
    description: "The spools that the printer's Spoolman client named during the print.",
    derived: true,
  }),
  chargedByReports: managed(z.boolean().default(false), {
    description: "The spools were charged by the printer's Spoolman reports instead of this print's figures.",
    derived: true,
  }),
  withoutSpool: managed(z.array(Count.nullable()).default([]), {
    description:
      'The slots that deliberately have no spool record, so nobody is asked for one. Null stands for a slot that is not known.',
    derived: true,
  }),
  reviewed: managed(z.boolean().default(false), { description: "A person has checked the print's figures." }),
  photoAt: managed(z.number().nullable().default(null), {
    description:
      "When the print's photo was taken, or null. The photo may since have been deleted to make room.",
    unit: 'epochMs',
    derived: true,
  }),
  watched: managed(z.boolean().default(false), {
    description: 'The failure detector has scored at least one picture of the print.',
    derived: true,
  }),
  alarm: managed(PrintAlarm.nullable().default(null), {
    description: 'Set once the failure detector or the printer has seen signs of a failure.',
    derived: true,
  }),
  outside: managed(Outside.nullable().default(null), {
    description: 'Null if the print was started in PrintRaft.',
  }),
  run: managed(RunIdentity.nullable().default(null), {
    description: 'How the printer identifies the print. Null until that is recorded.',
    derived: true,
  }),
  // The operator and workstation that started the print; empty if unknown.
  operator: managed(z.string().default('')),
  workstation: managed(z.string().default('')),
  // The library file that was printed, which may since have been deleted, and its estimate.
  fileId: managed(z.string().nullable().default(null)),
  plateIndex: managed(Count.nullable().default(null)),
  recordOnly: managed(z.boolean().default(false), {
    description:
      'The print was recorded without a library file. Starting or ending it never commands a printer.',
  }),
  attempt: managed(Attempt.nullable().default(null), {
    description: 'Null if the print is recorded by hand.',
  }),
  decision: managed(Decision.nullable().default(null), {
    description: 'Why automatic dispatch chose the job. Null if a person started it.',
  }),
  /** The estimated print time. Null means that the job's estimate applies. */
  estimateSeconds: managed(Count.nullable().default(null)),
  /** The number of parts on the plate, good or bad. */
  parts: managed(Count.default(1)),
  members: managed(z.array(PrintMember.readonly()).default([]), {
    description:
      'The different parts on a mixed plate, or else empty. `parts`, `rejects` and the filament are totals for the whole plate.',
  }),
  madeOf: managed(MadeOf.nullable().default(null), {
    description: 'The material and colours of the parts. Null unless the print is for an order or for stock.',
  }),
  collectedAt: managed(z.number().nullable().default(null), {
    description:
      'When the parts left the printer and began to count as on hand. Null unless the print is for an order or for stock.',
    unit: 'epochMs',
    derived: true,
  }),
  outputs: managed(z.array(Output).default([]), {
    description:
      'What the print added to orders and stock. Empty until the plate is cleared, and for a print that is for neither.',
    derived: true,
  }),
  substitute: managed(z.boolean().default(false), {
    description:
      'The material, colour or plate is not what was asked for, so the parts go to stock and the job prints them again.',
  }),
  /** Parts found to be bad. Rejecting all of them turns a finished print into a failed one. */
  rejects: managed(z.array(Reject.readonly()).default([])),
};

/** One attempt to print one copy of a job, or a run that a connected printer has reported. */
export type Print = RecordOf<typeof printFields>;

/** The first value of a price or rate that had been left empty. */
export const firstPriceFields = {
  id: managed(z.string()),
  value: managed(z.number()),
  /** The weight of filament that a price is for. Null means a whole spool. */
  perMg: managed(Count.nullable()),
};

const PriceCorrection = z.strictObject({
  at: z.number(),
  wrong: z.number(),
  right: z.number(),
  /** For a store's fee: whether its percentage or its fee per order was wrong, and the value of the other. */
  fee: z.strictObject({ name: z.enum(['percent', 'perOrderCents']), otherTerm: z.number() }).optional(),
});
export type PriceCorrection = Readonly<z.output<typeof PriceCorrection>>;

/** The corrections of one price, oldest first. See corrected-prices.ts. */
export const priceCorrectionFields = {
  id: managed(z.string()),
  corrections: managed(z.array(PriceCorrection).readonly()),
};

export type AttemptedPrint = Print & Readonly<{ job: string; attempt: Attempt }>;

export const hasLiveAttempt = (print: Print | undefined): print is AttemptedPrint =>
  print?.outcome === 'running' && print.attempt !== null;

/** The spools that a person loads in turn during a print, including the first. Empty for any other print. */
export const spoolsInTurn = ({ materials }: Pick<Print, 'materials'>): readonly string[] =>
  materials.some(({ byHand }) => byHand) ? materials.map(({ spool }) => spool) : [];

/** What a running print reserves. A spool can appear more than once. */
export const reservationsOf = ({ materials }: Pick<Print, 'materials'>): readonly SpoolReservation[] =>
  materials.flatMap(({ spool, plannedMg, next }) => [{ spool, plannedMg }, ...next]);

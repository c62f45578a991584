import { z } from 'zod';
import { fieldNames, input, managed, newRecord, type RecordOf, storedShape } from '../fields.ts';
import { MaterialName } from '../filaments/schema.ts';
import { FilePlate, type PlateRef } from '../parts/schema.ts';
import { AttemptReason } from '../printers/connection-schema.ts';
import {
  Copies,
  Parts,
  PlateIndex,
  Count,
  Length,
  Timestamp,
  Nozzle,
  PositiveMg,
  Priority,
  Seconds,
} from '../quantities.ts';
import { Id, line, Note, requiredLine, Tags } from '../text.ts';

export const JOB_STATUSES = ['Queued', 'Running', 'Done', 'Cancelled'] as const;
export type JobStatus = (typeof JOB_STATUSES)[number];

/** One filament that a job needs. It names a material, a spool or both. */
export const JobMaterial = z.strictObject({
  tool: Count.meta({ description: "The slicer's extruder or filament number, counted from 0." }),
  material: z.string().nullable(),
  colour: z.string().nullable().meta({ description: 'A name or #rrggbb.' }),
  colourRequired: z.boolean().meta({ description: 'If false, the colour is only a preference.' }),
  otherColours: z.array(z.string()).readonly().optional().meta({
    description: 'Similar colours that will not do, because the part is also sold in them.',
  }),
  position: Count.optional().meta({
    description:
      'For an order or for stock in several colours: which of those colours this material prints, from 0.',
  }),
  weightMg: Count.meta({ description: 'Needed for one copy.' }),
  spool: z.string().nullable().meta({ description: 'The assigned spool. Null accepts any that matches.' }),
});
export type JobMaterial = Readonly<z.output<typeof JobMaterial>>;

/** What a material asked for before `print` decided its colour. */
const AskedColour = JobMaterial.pick({ tool: true, colour: true, colourRequired: true })
  .extend({ print: z.string() })
  .readonly();

/** A failed start or print. `print` is set if the print failed after it had started. */
const Failure = AttemptReason.extend({ printer: z.string(), print: z.string().optional() });

/** A job's name and the figures of one copy. `viewJob` takes them from the library, unless `figures` has them. */
const figureFields = {
  name: managed(z.string().default(''), {
    description: 'What to call the job: the name of its part, or else `file`.',
    csv: ['Name'],
    exportOnly: true,
    derived: true,
  }),
  file: input(requiredLine(1024), { csv: ['File', 'filepath', 'path', 'file name'] }),
  fileId: input(Id.nullable().default(null), {
    description: "The library file that the job's figures are from. `file` is only its name.",
    lockedWhen: 'printing',
    csv: ['File ID'],
  }),
  plateIndex: input(PlateIndex.nullable().default(null), {
    description: "The file's plate, counted from 1.",
    lockedWhen: 'printing',
    csv: ['File plate'],
  }),
  printerModel: input(requiredLine(80).nullable().default(null), {
    description: 'The printer model that the file was sliced for. Null accepts any.',
    lockedWhen: 'finished',
    csv: ['Sliced for', 'printer model'],
  }),
  nozzleUm: input(Nozzle.nullable().default(null), {
    unit: 'um',
    lockedWhen: 'printing',
    csv: ['Nozzle (mm)', 'nozzle', 'nozzle_mm'],
  }),
  /** Estimated print time of one copy. */
  estimateSeconds: input(Seconds.nullable().default(null), {
    unit: 'seconds',
    lockedWhen: 'archived',
    csv: ['Estimate (s)', 'estimate', 'estimate_s', 'estimate_seconds'],
  }),
  partsPerPlate: input(Parts.default(1), {
    description: "For a job with a `part`, this repeats the quantity of the job's plate.",
    lockedWhen: 'printing',
    csv: ['Parts per plate'],
  }),
  widthMm: input(Length.nullable().default(null), {
    lockedWhen: 'printing',
    csv: ['Width (mm)', 'width', 'width_mm'],
  }),
  depthMm: input(Length.nullable().default(null), {
    lockedWhen: 'printing',
    csv: ['Depth (mm)', 'depth', 'depth_mm'],
  }),
  heightMm: input(Length.nullable().default(null), {
    lockedWhen: 'printing',
    csv: ['Height (mm)', 'height', 'height_mm'],
  }),
};

export type Figures = RecordOf<typeof figureFields>;
export const FIGURES = fieldNames(figureFields);

/** These fields summarise `materials`, and commands accept them instead of a list with one entry. */
const shorthandFields = {
  weightMg: input(PositiveMg, {
    description: 'Filament needed for one copy.',
    unit: 'mg',
    lockedWhen: 'printing',
    csv: ['Weight (g)', 'weight', 'weight_g', 'print_weight_in_grams'],
  }),
  material: input(MaterialName.nullable().default(null), { lockedWhen: 'printing', csv: ['Material'] }),
  colour: input(requiredLine(80).nullable().default(null), {
    lockedWhen: 'printing',
    csv: ['Colour', 'color'],
  }),
  spool: input(Id.nullable().default(null), {
    lockedWhen: 'printing',
    csv: ['Spool', 'spool id', 'spool_id', 'filament_id'],
  }),
};

export const jobFields = {
  id: managed(z.string(), { csv: ['ID', 'job', 'job id', 'job_id'] }),
  copies: input(Copies.default(1), { lockedWhen: 'finished', csv: ['Copies', 'quantity'] }),
  /** Jobs with a higher priority print first. */
  priority: input(Priority.default(0), { lockedWhen: 'archived', csv: ['Priority'] }),
  dueAt: input(Timestamp.nullable().default(null), {
    unit: 'epochMs',
    deadline: true,
    lockedWhen: 'archived',
    csv: ['Due (UTC)', 'due', 'due date', 'due_at'],
  }),

  // Requirements for the printer and spool. Null or an empty list accepts any.
  printer: input(Id.nullable().default(null), {
    lockedWhen: 'printing',
    csv: ['Printer', 'printer id', 'printer_id'],
  }),
  materials: managed(z.array(JobMaterial).default([]), {
    description:
      'In tool order. `weightMg` is their total; `material`, `colour` and `spool` repeat the first.',
    csv: ['Materials'],
    lockedWhen: 'printing',
  }),
  // Commands set these three through `colours.ts`.
  anyColour: managed(z.boolean().default(false), {
    description:
      "The colours of the job's files are only preferences. `materials` says what is required now.",
  }),
  ownColourRule: managed(z.boolean().default(false), {
    description: "A person has decided `anyColour` for this job, so the shop's setting does not change it.",
  }),
  askedColours: managed(z.array(AskedColour).default([]), {
    description:
      'The colours that were originally asked for, for each material that must now match the first copy.',
  }),
  /** The bed surface. Read it with `bedSurfaceOf`. */
  plate: input(requiredLine(40).nullable().default(null), { lockedWhen: 'printing', csv: ['Plate'] }),
  tags: input(Tags.default([]), { lockedWhen: 'printing', csv: ['Tags'] }),

  customer: input(line(80).default(''), { csv: ['Customer'] }),
  note: input(Note.default(''), { csv: ['Note', 'comment', 'notes'] }),

  parts: input(Parts.nullable().default(null), {
    description: 'Good parts wanted. If set, `copies` (the number of plates) follows from it.',
    lockedWhen: 'finished',
    csv: ['Parts', 'parts wanted'],
  }),
  part: input(Id.nullable().default(null), {
    description:
      "The part that the job makes. Each printer uses its own plate of the part. A `fileId` selects that plate's part.",
    lockedWhen: 'printing',
  }),
  figures: managed(z.strictObject(storedShape(figureFields)).partial().default({}), {
    description:
      "The plate that `materials` are for, and the job's figures that differ from that plate's. An ended job has all its figures here.",
    derived: true,
  }),
  namedPlate: managed(FilePlate.readonly().nullable().default(null), {
    description:
      'The plate that was given to select the part, if any. If that plate moves to another part, so does the job.',
    derived: true,
  }),

  order: managed(z.string().nullable().default(null), {
    description: 'The order that the job prints for, if any.',
  }),
  stockKey: managed(z.string().nullable().default(null), {
    description: 'The material and colour whose minimum stock the job refills, if any.',
  }),

  submittedBy: managed(z.string().nullable().default(null), {
    description: 'The ID of the person or API token that created the job, if any.',
  }),
  approval: managed(z.enum(['pending', 'approved', 'declined']).nullable().default(null), {
    description: 'Null if none is needed. A pending job cannot start and reserves no filament.',
    csv: ['Approval'],
  }),
  declineReason: managed(z.string().default('')),
  recordOnly: managed(z.boolean().default(false), {
    description:
      'The job came from /api/v1. It can never have a library file, so it is never sent to a printer.',
    csv: ['Record only'],
  }),
  unreserved: managed(z.boolean().default(false), {
    description: 'A job from /api/v1 reserves nothing once its spool has been in a connected printer.',
    derived: true,
  }),

  held: managed(z.boolean().default(false), { csv: ['On hold', 'held', 'hold'] }),
  heldBy: managed(z.string().nullable().default(null), {
    description: 'The stopped print that a person did not want repeated, if that is why the job is on hold.',
  }),
  status: managed(z.enum(JOB_STATUSES).default('Queued'), { csv: ['Status'] }),
  /** Number of finished copies. */
  done: managed(Count.default(0), { csv: ['Copies done', 'done'] }),
  /** Number of copies printing now. */
  running: managed(Count.default(0), { derived: true, csv: ['Copies printing'], exportOnly: true }),
  /** Number of failed prints. */
  failed: managed(Count.default(0), { csv: ['Failed prints'], exportOnly: true }),
  failedStarts: managed(z.array(Failure).default([]), {
    description:
      'The last failed automatic start or failed print on each printer, oldest first. A copy that starts removes the failed starts, and one that finishes removes all.',
  }),
  /** Parts on the printers now. Like `goodParts`, it leaves out substitutes. */
  runningParts: managed(Count.default(0), { derived: true }),
  /** Parts that were printed and not rejected. */
  goodParts: managed(Count.default(0), { derived: true, csv: ['Good parts'] }),
  coveredParts: managed(Count.default(0), {
    description:
      "For an order or for stock: how many of `parts` come from other jobs' plates, so that this job does not print them.",
    derived: true,
  }),
  coveredBy: managed(z.array(z.string()).default([]), {
    description:
      "The prints that the job waits for, besides its own running ones: other jobs' prints, and prints whose plates are not cleared yet.",
    derived: true,
  }),
  rejectedParts: managed(Count.default(0), { csv: ['Rejected parts'], exportOnly: true }),
  /** The most recently started print. */
  print: managed(z.string().nullable().default(null), { derived: true }),
  /**
   * Jobs of equal priority are sorted by `orderDueAt`, and then by `rank`. `orderDueAt` equals `dueAt` until
   * the job is moved.
   */
  orderDueAt: managed(z.number().nullable().default(null), { unit: 'epochMs' }),
  rank: managed(z.number()),
  createdAt: managed(z.number(), {
    unit: 'epochMs',
    csv: ['Created (UTC)', 'created', 'created_at'],
    exportOnly: true,
  }),
  /** When the job became Done or Cancelled. */
  completedAt: managed(z.number().nullable().default(null), {
    unit: 'epochMs',
    csv: ['Completed (UTC)', 'completed', 'completed_at'],
    exportOnly: true,
  }),
  handedOverAt: managed(z.number().nullable().default(null), {
    unit: 'epochMs',
    description: "When the job's parts were last collected, in epoch milliseconds. Null for an order's job.",
  }),
};

/** A request to print one or more copies of a file. */
export type Job = RecordOf<typeof jobFields>;

/** The fields of a job in commands, reads, exports and the activity log. */
export const jobViewFields = { ...figureFields, ...shorthandFields, ...jobFields };

/** A job as people and programs see it, from `viewJob`. */
export type JobView = RecordOf<typeof jobViewFields>;

/**
 * The job without the fields that `viewJob` or `withMaterials` adds. A snapshot with any of them would not
 * load.
 */
export const storedJob = (job: Job): Job =>
  'name' in job || 'weightMg' in job ? newRecord(jobFields, job) : job;

/** The plate that the job's materials are for. */
export const plateOf = ({ figures }: Pick<Job, 'figures'>): PlateRef => ({
  fileId: figures.fileId ?? null,
  plateIndex: figures.plateIndex ?? null,
});

/** For a job that counts parts: those that are not made, printing or covered by another job's plate. */
const toPrint = ({ parts, goodParts, runningParts, coveredParts }: Job) =>
  Math.max(0, (parts ?? 0) - goodParts - runningParts - coveredParts);

/**
 * The copies that have yet to start. That is 0 if other jobs' plates make all the parts, although `copies` is never
 * below 1.
 */
export const waitingCopies = (job: Job) =>
  job.coveredParts > 0 && toPrint(job) === 0 ? 0 : job.copies - job.done - job.running;

/** Whether an open job has nothing to print, and only waits for plates to finish or to be cleared. */
export const isCovered = (job: Job) => job.coveredBy.length > 0 && waitingCopies(job) === 0;

/** The parts that the job has yet to start. */
export const waitingParts = (job: JobView) =>
  job.parts === null ? waitingCopies(job) * job.partsPerPlate : toPrint(job);

/** A job's good parts. Once it is done, they include those from other jobs' plates. */
export const suppliedParts = (job: Pick<Job, 'goodParts' | 'coveredParts' | 'status'>) =>
  job.goodParts + (job.status === 'Done' ? job.coveredParts : 0);

/** Whether an order or a minimum stock decides how many parts the job prints. */
export const isOwned = ({ order, stockKey }: Job) => order !== null || stockKey !== null;

/**
 * Whether the job stays open after its last plate has printed. A job for an order or for stock ends only once
 * its parts have been cleared and booked.
 */
export const staysOpen = (job: Job) => isOwned(job) && job.completedAt === null;

/**
 * Whether the job's parts have been collected. If the job prints more parts afterwards, it counts as
 * uncollected again.
 */
export const isHandedOver = ({ status, completedAt, handedOverAt }: Job) =>
  status === 'Done' && handedOverAt !== null && handedOverAt >= (completedAt ?? 0);

export const awaitsApproval = (job: Job) => job.approval === 'pending' && job.completedAt === null;

/** Whether a job has waiting copies that filament is set aside for. */
export const holdsStock = (job: Job) =>
  job.completedAt === null && waitingCopies(job) > 0 && !awaitsApproval(job);

/** Whether a job has waiting copies that need a material without an assigned spool. */
export const needsAllocation = (job: Job) =>
  holdsStock(job) && job.materials.some(({ spool }) => spool === null);

/**
 * The fields to set when a person holds or releases a job. Their decision replaces any earlier reason for the
 * hold.
 */
export const holdFields = (held: boolean) => ({ held, heldBy: null, failedStarts: [] });

export const isOnHold = ({ held, completedAt }: Pick<Job, 'held' | 'completedAt'>): boolean =>
  held && completedAt === null;

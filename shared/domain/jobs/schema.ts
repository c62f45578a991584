import { z } from 'zod';
import { input, managed, type RecordOf } from '../fields.ts';
import { MaterialName } from '../filaments/schema.ts';
import { Copies, Count, Length, Timestamp, Nozzle, PositiveMg, Priority, Seconds } from '../quantities.ts';
import { Id, line, Note, requiredLine, Tags } from '../text.ts';

export const JOB_STATUSES = ['Queued', 'Running', 'Done', 'Cancelled'] as const;
export type JobStatus = (typeof JOB_STATUSES)[number];

export const jobFields = {
  id: managed(z.string(), { csv: ['ID', 'job', 'job id', 'job_id'] }),
  file: input(requiredLine(1024), { csv: ['File', 'filepath', 'path', 'file name'] }),
  weightMg: input(PositiveMg, {
    description: 'Filament needed for one copy.',
    unit: 'mg',
    lockedWhen: 'printing',
    csv: ['Weight (g)', 'weight', 'weight_g', 'print_weight_in_grams'],
  }),
  copies: input(Copies.default(1), { lockedWhen: 'finished', csv: ['Copies', 'quantity'] }),
  /** Jobs with a higher priority print first. */
  priority: input(Priority.default(0), { lockedWhen: 'archived', csv: ['Priority'] }),
  dueAt: input(Timestamp.nullable().default(null), {
    unit: 'epochMs',
    lockedWhen: 'archived',
    csv: ['Due (UTC)', 'due', 'due date', 'due_at'],
  }),

  // Requirements for the printer and spool. Null or an empty list accepts any.
  printer: input(Id.nullable().default(null), {
    lockedWhen: 'printing',
    csv: ['Printer', 'printer id', 'printer_id'],
  }),
  spool: input(Id.nullable().default(null), {
    lockedWhen: 'printing',
    csv: ['Spool', 'spool id', 'spool_id', 'filament_id'],
  }),
  material: input(MaterialName.nullable().default(null), { lockedWhen: 'printing', csv: ['Material'] }),
  colour: input(requiredLine(80).nullable().default(null), {
    lockedWhen: 'printing',
    csv: ['Colour', 'color'],
  }),
  nozzleUm: input(Nozzle.nullable().default(null), {
    unit: 'um',
    lockedWhen: 'printing',
    csv: ['Nozzle (mm)', 'nozzle', 'nozzle_mm'],
  }),
  plate: input(requiredLine(40).nullable().default(null), { lockedWhen: 'printing', csv: ['Plate'] }),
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
  tags: input(Tags.default([]), { lockedWhen: 'printing', csv: ['Tags'] }),

  /** Estimated print time of one copy. */
  estimateSeconds: input(Seconds.nullable().default(null), {
    unit: 'seconds',
    lockedWhen: 'archived',
    csv: ['Estimate (s)', 'estimate', 'estimate_s', 'estimate_seconds'],
  }),
  customer: input(line(80).default(''), { csv: ['Customer'] }),
  note: input(Note.default(''), { csv: ['Note', 'comment', 'notes'] }),

  held: managed(z.boolean().default(false), { csv: ['On hold', 'held', 'hold'] }),
  status: managed(z.enum(JOB_STATUSES).default('Queued'), { csv: ['Status'] }),
  /** Number of finished copies. */
  done: managed(Count.default(0), { csv: ['Copies done', 'done'] }),
  /** Number of copies printing now. */
  running: managed(Count.default(0), { derived: true, csv: ['Copies printing'], exportOnly: true }),
  /** Number of failed prints. */
  failed: managed(Count.default(0), { csv: ['Failed prints'], exportOnly: true }),
  /** The most recently started print. */
  print: managed(z.string().nullable().default(null), { derived: true }),
  /** Jobs of equal priority are sorted by `orderDueAt`, then `rank`. It equals `dueAt` until the job is moved. */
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
};

/** An order to print one or more copies of a file. */
export type Job = RecordOf<typeof jobFields>;

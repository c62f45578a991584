/**
 * What happened to a printer (its journal) and to a spool (its ledger), in physical order. A row that names both is in
 * both. See docs/development/filament.md.
 */
import { z } from 'zod';
import { managed, type RecordOf } from '../fields.ts';
import { reportedText } from '../machines/schema.ts';
import { Count } from '../quantities.ts';

/** The most rows that a journal or a ledger keeps. */
export const MAX_ROWS = 100;

const Base = z.strictObject({
  id: z.string(),
  /** Orders the rows of the whole shop. It counts milliseconds like a clock, but never goes back. */
  position: z.number(),
  /** Epoch ms. */
  at: z.number(),
  printer: z.string().nullable(),
  spool: z.string().nullable(),
  /** The activity whose undo reverses the last change that a person made to the row. */
  activity: z.string().optional(),
});

/** The print with this `id`, placed where it ended. It is last while it runs. A ledger's row has what it took from that spool. */
const Run = Base.extend({
  kind: z.literal('run'),
  mg: Count,
  isRunning: z.boolean(),
  /** The position at which it began. Only in a journal. */
  start: z.number().optional(),
  /** The position by which it is known to have been over. Only in a journal. */
  latest: z.number().optional(),
});

const Move = Base.extend({
  kind: z.enum(['load', 'unload']),
  slot: Count,
  /** False if the printer had already shown a change, so that the spool may have moved at any earlier time. */
  isTimed: z.boolean(),
  /** For a row that a person has dated: the place that an undo restores. */
  recorded: Base.pick({ position: true, at: true }).optional(),
});

/** How much of a later row a weighing includes: `mg`, or this `fraction` of its final figure if that is more. */
const Share = z.strictObject({
  /** The id of a `run` or a `use`. */
  print: z.string(),
  mg: Count,
  fraction: z.number(),
  /** Nothing but the scale tells the order, so the weighing also includes as much as it found missing. */
  byScale: z.literal(true).optional(),
  /** The printer's owner has yet to say where the print was. */
  isOpen: z.boolean(),
});
export type Share = Readonly<z.output<typeof Share>>;

const Weighing = Base.extend({
  kind: z.literal('weigh'),
  /** The filament that was left. A Spoolman client may say that more was used than the spool held. */
  mg: z.int(),
  includes: z.array(Share).readonly(),
  isVoid: z.boolean(),
});

/** The sum of a Spoolman client's consecutive reports about one spool of a printer. */
const Report = z.strictObject({
  mg: Count,
  firstMg: Count,
  /** From the first to the last. */
  spanMs: Count,
  /** They are from a printer, and may be any part of a print. */
  isCount: z.boolean(),
  /** The spool was retired when they came. */
  isRetired: z.boolean(),
  claims: z.array(z.strictObject({ print: z.string(), mg: Count })).readonly(),
});
export type Report = Readonly<z.output<typeof Report>>;

/** `mg` is what Spoolman clients have deducted, and no print accounts for. It is negative if they have put some back. */
const Use = Base.extend({ kind: z.literal('use'), mg: z.int(), report: Report.optional() });

/** A time up to `at` in which the printer was not watched, and may have printed without a record. */
const Gap = Base.extend({ kind: z.literal('gap'), seconds: Count });

export const Row = z.discriminatedUnion('kind', [Run, Move, Weighing, Use, Gap]);
export type Row = Readonly<z.output<typeof Row>>;
export type RunRow = Readonly<z.output<typeof Run>>;
export type MoveRow = Readonly<z.output<typeof Move>>;
export type WeighingRow = Readonly<z.output<typeof Weighing>>;
export type UseRow = Readonly<z.output<typeof Use>>;

/** The most files whose count a journal keeps. */
export const MAX_COUNTED_FILES = 200;

/** How often a printer has finished a file, by its own count. */
export const FileCount = z.strictObject({ file: reportedText(), successes: Count });
export type FileCount = Readonly<z.output<typeof FileCount>>;

/** `id` is the printer's. */
export const journalFields = {
  id: managed(z.string()),
  rows: managed(z.array(Row).readonly()),
  /** The owner has recorded every run that ended before this position. */
  readUpTo: managed(z.number()),
  /** As of the recorded entries, newest first. Unless the list is full, any other file has a count of 0. */
  counts: managed(z.array(FileCount).readonly().nullable()),
};
export type Journal = RecordOf<typeof journalFields>;

/** `id` is the spool's. A spool gets its ledger with its first row. */
export const ledgerFields = {
  id: managed(z.string()),
  /** The balance before the first row, and the last weighing that led to it. */
  openingMg: managed(z.int()),
  openingWeighing: managed(Weighing.pick({ position: true, at: true, includes: true }).nullable()),
  rows: managed(z.array(Row).readonly()),
};
export type Ledger = RecordOf<typeof ledgerFields>;

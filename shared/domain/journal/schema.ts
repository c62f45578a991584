/**
 * What happened to a printer (its journal) and to a spool (its ledger), in the order of the log. A row that names both is in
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
  /** Orders the rows of the whole shop. It is a counter, so no clock has a say in it. */
  position: z.number(),
  /** Epoch ms. */
  at: z.number(),
  printer: z.string().nullable(),
  spool: z.string().nullable(),
  /** The activity whose undo reverses the last change that a person made to the row. */
  activity: z.string().optional(),
});

/** Why a spool's weight is only "about" right. */
export const WeightDoubt = z.enum(['unwatched', 'estimated', 'spool', 'reported', 'order', 'imported']);
export type WeightDoubt = z.output<typeof WeightDoubt>;

/**
 * The print with this `id`. Its position is where it ended, and while it runs it is the last row. In a ledger, `mg` is
 * what it took from that spool.
 */
const Run = Base.extend({
  kind: z.literal('run'),
  mg: Count,
  isRunning: z.boolean(),
  /** A position after which it is known to have begun. */
  from: z.number(),
  /** Orders a printer's runs. Only in a journal. */
  start: z.number().optional(),
  /** Only in a ledger. */
  doubt: WeightDoubt.optional(),
});

const Move = Base.extend({
  kind: z.enum(['load', 'unload']),
  slot: Count,
  /** False if the printer had already shown a change, so that the spool may have moved at any earlier time. */
  isTimed: z.boolean(),
  /** For a row that a person has dated: the place that an undo restores. */
  recorded: Base.pick({ position: true, at: true }).optional(),
});

/** A guess at how much of a running print a weighing includes. */
const Share = z.strictObject({ print: z.string(), mg: Count });
export type Share = Readonly<z.output<typeof Share>>;

const Weighing = Base.extend({
  kind: z.literal('weigh'),
  /** The filament that was left. A Spoolman client may say that more was used than the spool held. */
  mg: z.int(),
  includes: z.array(Share).readonly(),
  isVoid: z.boolean(),
});

/** `mg` is what Spoolman clients have deducted. It is negative if they have put some back, and 0 for a mere `doubt`. */
const Use = Base.extend({ kind: z.literal('use'), mg: z.int(), doubt: WeightDoubt.optional() });

/** A time after the position `from` in which the printer was not watched, and may have printed without a record. */
const Gap = Base.extend({ kind: z.literal('gap'), from: z.number(), seconds: Count });

export const Row = z.discriminatedUnion('kind', [Run, Move, Weighing, Use, Gap]);
export type Row = Readonly<z.output<typeof Row>>;
export type RunRow = Readonly<z.output<typeof Run>>;
export type MoveRow = Readonly<z.output<typeof Move>>;

/** The most files whose count a journal keeps. */
export const MAX_COUNTED_FILES = 200;

/** How often a printer has finished a file, by its own count. */
export const FileCount = z.strictObject({ file: reportedText(), successes: Count });
export type FileCount = Readonly<z.output<typeof FileCount>>;

/** `id` is the printer's. */
export const journalFields = {
  id: managed(z.string()),
  rows: managed(z.array(Row).readonly()),
  /** The owner has recorded every run and gap that began before this position. */
  readUpTo: managed(z.number()),
  /** As of the recorded entries, newest first. Unless the list is full, any other file has a count of 0. */
  counts: managed(z.array(FileCount).readonly().nullable()),
};
export type Journal = RecordOf<typeof journalFields>;

/** `id` is the spool's. A spool gets its ledger with its first row. */
export const ledgerFields = {
  id: managed(z.string()),
  /** The balance before the first row, its doubts, and the last weighing that led to it. */
  openingMg: managed(z.int()),
  openingDoubts: managed(z.array(WeightDoubt).readonly()),
  openingWeighing: managed(Weighing.pick({ position: true, at: true, includes: true }).nullable()),
  rows: managed(z.array(Row).readonly()),
};
export type Ledger = RecordOf<typeof ledgerFields>;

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
  /**
   * The row's place among all rows of the shop. It comes from a counter, so it does not depend on any clock.
   */
  position: z.number(),
  /** Epoch ms. */
  at: z.number(),
  printer: z.string().nullable(),
  spool: z.string().nullable(),
  /** The activity of the last change that a person made to the row, so that an undo can find the row. */
  activity: z.string().optional(),
});

/** Why a spool's weight is only "about" right. */
export const WeightDoubt = z.enum(['unwatched', 'estimated', 'spool', 'reported', 'order', 'imported']);
export type WeightDoubt = z.output<typeof WeightDoubt>;

/**
 * A row for the print with this `id`. Its position is that of the print's end, and while the print runs it is
 * the last row. In a ledger, `mg` is what the print took from that spool.
 */
const Run = Base.extend({
  kind: z.literal('run'),
  mg: Count,
  isRunning: z.boolean(),
  /** A position after which the run is known to have begun. */
  from: z.number(),
  /** Sorts a printer's runs by their start. Only in a journal. */
  start: z.number().optional(),
  /** Only in a ledger. */
  doubt: WeightDoubt.optional(),
});

const Move = Base.extend({
  kind: z.enum(['load', 'unload']),
  slot: Count,
  /** False if the printer had already shown a change, so that the spool may have moved at any earlier time. */
  isTimed: z.boolean(),
  /** If a person has backdated the row: its original position and time, which an undo restores. */
  recorded: Base.pick({ position: true, at: true }).optional(),
});

/** An estimate of how much a running print had already used when its spool was weighed. */
const Share = z.strictObject({ print: z.string(), mg: Count });
export type Share = Readonly<z.output<typeof Share>>;

const Weighing = Base.extend({
  kind: z.literal('weigh'),
  /**
   * The filament that was left. It can be negative, since a Spoolman client may say that more was used than
   * the spool held.
   */
  mg: z.int(),
  includes: z.array(Share).readonly(),
  isVoid: z.boolean(),
});

/**
 * Use that Spoolman clients have reported. `mg` is negative if they have put some back, and 0 if the row only
 * records a `doubt`.
 */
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

/** A printer's journal. `id` is the printer's. */
export const journalFields = {
  id: managed(z.string()),
  rows: managed(z.array(Row).readonly()),
  /** The owner has recorded every run and gap that began before this position. */
  readUpTo: managed(z.number()),
  /**
   * The printer's counts as of the last recorded history entry, newest first. Unless the list is full, any
   * other file has a count of 0.
   */
  counts: managed(z.array(FileCount).readonly().nullable()),
};
export type Journal = RecordOf<typeof journalFields>;

/** A spool's ledger, which is created with its first row. `id` is the spool's. */
export const ledgerFields = {
  id: managed(z.string()),
  /** The balance before the first row, its doubts, and the last weighing that led to it. */
  openingMg: managed(z.int()),
  openingDoubts: managed(z.array(WeightDoubt).readonly()),
  openingWeighing: managed(Weighing.pick({ position: true, at: true, includes: true }).nullable()),
  rows: managed(z.array(Row).readonly()),
};
export type Ledger = RecordOf<typeof ledgerFields>;

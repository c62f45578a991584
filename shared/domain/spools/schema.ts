import { z } from 'zod';
import { input, managed, omitFields, type RecordOf } from '../fields.ts';
import { WeightDoubt } from '../journal/schema.ts';
import { Count, Mg, Timestamp, PositiveMg, Price } from '../quantities.ts';
import { NEW_SPOOL, SpoolExtras } from '../spoolman/schema.ts';
import { line, Note } from '../text.ts';

const Link = z.strictObject({
  expected: z
    .boolean()
    .meta({ description: 'The load was recorded, and the printer has yet to see the spool arrive.' }),
  setsTray: z.boolean().meta({ description: 'The printer has yet to be told the filament.' }),
  accepted: z
    .string()
    .nullable()
    .meta({ description: 'An opaque key of the report that a person has overruled.' }),
});

export const NO_LINK: Readonly<z.output<typeof Link>> = { expected: false, setsTray: false, accepted: null };

export const spoolFields = {
  id: managed(z.string(), { csv: ['ID', 'spool', 'spool id', 'spool_id'] }),
  filament: managed(z.string(), { csv: ['Filament', 'filament id', 'filament_id', 'product'] }),
  totalMg: input(PositiveMg, {
    unit: 'mg',
    csv: ['Total (g)', 'total', 'total_g', 'initial_weight', 'total_weight_in_grams'],
  }),
  /** The filament that is left. It may exceed `totalMg`: makers often wind on more than the label says. */
  remainingMg: input(Mg, {
    unit: 'mg',
    csv: ['Remaining (g)', 'remaining', 'remaining_g', 'remaining_weight', 'left_g'],
  }),
  printer: managed(z.string().nullable().default(null), { csv: ['Printer', 'printer id', 'printer_id'] }),
  /** The slot in `printer`, counted from 1. Null exactly when `printer` is null. */
  slot: managed(Count.nullable().default(null), { csv: ['Slot'] }),
  location: input(line(80).default(''), { csv: ['Location', 'place', 'shelf'] }),
  lot: input(line(80).default(''), { csv: ['Lot', 'lot_nr', 'lot number', 'batch'] }),
  /** Overrides the filament's value. */
  emptyReelMg: input(Mg.nullable().default(null), {
    unit: 'mg',
    csv: ['Empty reel (g)', 'spool weight', 'spool_weight', 'empty_reel_g'],
  }),
  priceCents: input(Price.nullable().default(null), { unit: 'cents', csv: ['Price'] }),
  openedAt: input(Timestamp.nullable().default(null), {
    unit: 'epochMs',
    csv: ['Opened (UTC)', 'opened', 'opened_at', 'first_used'],
  }),
  driedAt: input(Timestamp.nullable().default(null), {
    unit: 'epochMs',
    csv: ['Dried (UTC)', 'dried', 'dried_at'],
  }),
  note: input(Note.default(''), { csv: ['Note', 'comment', 'notes'] }),

  /** Whether the spool was used up, sold or thrown away. */
  retired: managed(z.boolean().default(false), { csv: ['Retired', 'archived'] }),
  reservedMg: managed(Count.default(0), {
    description: 'Reserved for jobs assigned to this spool and for prints running from it.',
    unit: 'mg',
    derived: true,
    csv: ['Reserved (g)', 'reserved'],
    exportOnly: true,
  }),
  printingMg: managed(Count.default(0), {
    description: 'The part of reservedMg that is being printed.',
    derived: true,
  }),
  weighedAt: managed(z.number().nullable().default(null), {
    description:
      'When the spool was last weighed, in epoch milliseconds. Earlier prints no longer change its weight.',
  }),
  weightDoubts: managed(z.array(WeightDoubt).readonly().default([]), {
    description:
      "Why `remainingMg` is only approximate, until the next weighing between prints. `unwatched`: PrintRaft was out of contact with the spool's printer. `estimated`: a print's use was only estimated. `spool`: filament was charged to no spool. `reported`: a Spoolman report disagrees with the records. `order`: the spool may have been weighed during a print. `imported`: the imported list did not give its weight.",
    derived: true,
  }),
  loadedAt: managed(z.number().nullable().default(null), {
    description: 'When the spool was loaded, if it is in a connected printer, in epoch milliseconds.',
    derived: true,
  }),
  tag: input(line(300).default(''), {
    description:
      "The id of the spool's RFID tag, learnt when the spool is linked to a slot that reports one. Any other spool with that tag loses it.",
    csv: ['RFID tag', 'rfid'],
  }),
  link: managed(Link.readonly().default(NO_LINK), {
    description: "How the spool's record relates to what the printer reports about its slot.",
    derived: true,
  }),
  doubt: managed(z.enum(['changed', 'edited']).nullable().default(null), {
    description:
      'Why the spool may not be what its slot holds: the printer has reported a change, or a bookkeeping client has edited its filament.',
    derived: true,
  }),
  spoolman: managed(SpoolExtras.default(NEW_SPOOL), {
    description: 'Fields that only Spoolman clients use.',
    derived: true,
  }),
  createdAt: managed(z.number(), {
    unit: 'epochMs',
    csv: ['Created (UTC)', 'created', 'registered'],
    exportOnly: true,
  }),
};

/** One physical reel of a filament, either in a printer's slot or at `location`. */
export type Spool = RecordOf<typeof spoolFields>;

/** The fields of `spool.edit`. The weight and the location are changed by `spool.weigh` and `spool.move` instead. */
export const editableSpoolFields = omitFields(spoolFields, 'remainingMg', 'location');

/**
 * Whether a spool is full and has never been weighed. If its size is then corrected from 1,000 g to 750 g, it has 750 g
 * left.
 */
export const isAsLabelled = ({ remainingMg, totalMg, weighedAt, retired }: Spool): boolean =>
  remainingMg === totalMg && weighedAt === null && !retired;

/** Unreserved milligrams on a spool. Negative if a weighing found less than is reserved. */
export const freeOn = ({ remainingMg, reservedMg }: Pick<Spool, 'remainingMg' | 'reservedMg'>) =>
  remainingMg - reservedMg;

/** The remaining milligrams. Negative if more was used than the spool held. */
export const balanceOf = ({ remainingMg, spoolman }: Spool): number =>
  remainingMg > 0 ? remainingMg : -spoolman.overdrawnMg;

/**
 * What a printer's owner has seen of a run. It does not depend on the file, which may be read only later, and it is
 * enough for another owner to go on from. See docs/development/usage.md.
 */
import { z } from 'zod';
import { MAX_TOOLS } from '../files/metadata.ts';
import { reportedText } from '../printers/machine.ts';
import { Count } from '../quantities.ts';

const Amount = z.number().nonnegative();
const list = <T extends z.ZodType>(item: T, maximum: number) => z.array(item).max(maximum).readonly();

/** A position as the printer told it. One without any value stands for wherever the run ended. */
const Mark = z.strictObject({
  fileShare: Amount.nullable(),
  layer: Amount.nullable(),
  progress: Amount.nullable(),
});
export type Mark = Readonly<z.output<typeof Mark>>;

/** A part of the file in which nothing changed. Nobody saw where the next one began, between `to` and its `from`. */
const Stretch = z.strictObject({
  from: Mark,
  to: Mark,
  /** The file began again from its start. */
  restart: z.boolean(),
  flow: Amount.nullable(),
  /** Indexes into the track's `skipped`. */
  skipped: list(Count, 200),
  toolSlots: list(Count.nullable(), MAX_TOOLS),
  /** The latest slot to feed for the first time. With only one tool, simply the slot that feeds. */
  feeding: Count.nullable(),
  /** By slot. Null is an unknown spool, and an empty string is no filament. */
  spools: list(z.string().nullable(), 64),
});
export type Stretch = Readonly<z.output<typeof Stretch>>;

export const MAX_STRETCHES = 40;

const Counter = z.strictObject({
  mm: Amount,
  /** What it had counted before any resets. */
  earlierMm: Amount,
  /** Its largest step between two reports in a row. */
  leap: z.strictObject({ mm: Amount, from: Mark, to: Mark }).nullable(),
});

const End = z.strictObject({
  /** `lost` means that the run has vanished without a result. */
  kind: z.enum(['done', 'stopped', 'lost']),
  /** The track's `mark` is where it ended. Otherwise, the next three are the clues. */
  isPlaced: z.boolean(),
  layer: Amount.nullable(),
  /** The time between the last sight of it and its end, or else an upper limit. */
  unseenSeconds: Amount.nullable(),
  isLimit: z.boolean(),
  /** The track's `seconds` reach to the end. */
  isClocked: z.boolean(),
});

export const Track = z.strictObject({
  stretches: list(Stretch, MAX_STRETCHES),
  skipped: list(reportedText(), 200),
  plateIndex: Count.nullable(),
  /** The last known position, and `seconds` at that point. */
  mark: Mark.nullable(),
  markSeconds: Amount,
  counter: Counter.nullable(),
  /** The printing time that is known, and how much of it came before the printer's clock restarted. */
  seconds: Amount,
  earlierSeconds: Amount,
  /** The share of the file whose printing time is not in `seconds`. */
  untimedShare: Amount,
  /** When it was last seen running, in epoch milliseconds. */
  seenAt: z.number().nullable(),
  /** Nobody watched some of it. */
  hasGap: z.boolean(),
  /** Something changed in a gap, and the printer does not tell how. */
  inDoubt: z.boolean(),
  /** The number of checkpoints so far. */
  checkpoints: Count,
  end: End.nullable(),
});
export type Track = Readonly<z.output<typeof Track>>;

/**
 * What a printer's owner has seen of a run. A track does not depend on the file, which may be read only later, and it
 * is enough for another owner to continue from. See docs/development/usage.md.
 */
import { z } from 'zod';
import { MAX_TOOLS } from '../files/metadata.ts';
import { reportedText } from '../printers/machine.ts';
import { Count } from '../quantities.ts';

const Amount = z.number().nonnegative();
const list = <T extends z.ZodType>(item: T, maximum: number) => z.array(item).max(maximum).readonly();

/** A position in the file as the printer reported it. A mark with only nulls stands for wherever the run ended. */
const Mark = z.strictObject({
  fileShare: Amount.nullable(),
  layer: Amount.nullable(),
  progress: Amount.nullable(),
});
export type Mark = Readonly<z.output<typeof Mark>>;

/**
 * A part of the file that was printed with the same flow, skipped objects, slots and spools. The change to the next
 * stretch happened unobserved, between this one's `to` and that one's `from`.
 */
const Stretch = z.strictObject({
  from: Mark,
  to: Mark,
  /** Whether the file began again from its start with this stretch. */
  restart: z.boolean(),
  flow: Amount.nullable(),
  /** The skipped objects, as indexes into the track's `skipped`. */
  skipped: list(Count, 200),
  toolSlots: list(Count.nullable(), MAX_TOOLS),
  /** The slot that most recently fed for the first time in this run. With only one tool, simply the slot that feeds. */
  feeding: Count.nullable(),
  /** The spool id in each slot, from slot 1. Null is an unknown spool, and an empty string is no filament. */
  spools: list(z.string().nullable(), 64),
});
export type Stretch = Readonly<z.output<typeof Stretch>>;

export const MAX_STRETCHES = 40;

const Counter = z.strictObject({
  mm: Amount,
  /** The length that the counter had counted before it was reset, summed over all resets. */
  earlierMm: Amount,
  /** The counter's largest step between two consecutive reports, and where in the file it happened. */
  leap: z.strictObject({ mm: Amount, from: Mark, to: Mark }).nullable(),
});

const End = z.strictObject({
  /** `lost` means that the run has vanished without a result. */
  kind: z.enum(['done', 'stopped', 'lost']),
  /** Whether the track's `mark` is where the run ended. If not, the next three fields help to estimate that. */
  isPlaced: z.boolean(),
  layer: Amount.nullable(),
  /**
   * The time from the run's last report to its end, or an upper limit if `isLimit`. Null if it was never seen running.
   */
  unseenSeconds: Amount.nullable(),
  isLimit: z.boolean(),
  /** Whether the track's `seconds` cover the run up to its end. */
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
  /** When the run was last seen running, in epoch ms. Null if it never was. */
  seenAt: z.number().nullable(),
  /** Whether part of the run went unobserved. */
  hasGap: z.boolean(),
  /** Whether something that affects usage changed during a gap, and the printer does not say how. */
  inDoubt: z.boolean(),
  /** The number of checkpoints so far. */
  checkpoints: Count,
  end: End.nullable(),
});
export type Track = Readonly<z.output<typeof Track>>;

/** What a print used and how well that is known. See docs/development/filament.md. */
import { z } from 'zod';
import { MAX_TOOLS } from '../files/schema.ts';
import { Count, Mg } from '../quantities.ts';
import { Complaint, MAX_COMPLAINTS, reportedText } from '../machines/schema.ts';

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
 * A section of the file that was printed with the same flow, skipped objects, slots and spools. The change to
 * the next stretch happened somewhere between this stretch's `to` and the next one's `from`.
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
  /**
   * The slot that was the latest to start feeding in this run. With only one tool, it is simply the slot that
   * feeds.
   */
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
  /**
   * The last position in the file at which the run was seen running, and the counter's total at that point.
   */
  placed: z.strictObject({ fileShare: Amount, mm: Amount }).optional(),
});

/**
 * A console error, with its place in the file. `before` is the first position that was reported after it, or
 * null until there is one.
 */
const PlacedComplaint = Complaint.extend({ before: Amount.nullable() }).strict();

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

/**
 * What a printer's owner has seen of a run. It does not depend on the file, which may be read only later. If
 * another workstation takes the printer over, it can continue from this.
 */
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
  /** When the run was first seen past its last layer, in epoch ms. Only this field depends on the file. */
  madeAt: z.number().optional(),
  /** How long the run has been printing with its nozzles off. */
  coldSeconds: Amount.optional(),
  /** The console's errors. They are kept only for a print that ejects its part. */
  complaints: list(PlacedComplaint, MAX_COMPLAINTS).optional(),
  /** Whether part of the run went unobserved. */
  hasGap: z.boolean(),
  /** Whether something that affects usage changed during a gap, and the printer does not say how. */
  inDoubt: z.boolean(),
  /** The number of checkpoints so far. */
  checkpoints: Count,
  end: End.nullable(),
});
export type Track = Readonly<z.output<typeof Track>>;

/**
 * Where a figure comes from, the most reliable first. `entered` is a person's figure, and `weighed` one that
 * an earlier release took from a weighing. `measured` is the printer's count, `computed` follows from the
 * position in the file, and `estimated` from progress or time. An `unknown` figure is a guess.
 */
export const SOURCES = ['entered', 'weighed', 'measured', 'computed', 'estimated', 'unknown'] as const;
export const Source = z.enum(SOURCES);
export type Source = z.output<typeof Source>;

/** What one of a print's tools took from one spool. */
export const Figure = z.strictObject({
  tool: Count.max(MAX_TOOLS - 1),
  slot: Count.nullable().meta({ description: 'The slot that fed, counted from 1.' }),
  spool: z.string().nullable().meta({ description: 'Null if the spool is not known, so none was charged.' }),
  usedMg: Mg,
  source: Source,
});
export type Figure = Readonly<z.output<typeof Figure>>;

export const MAX_FIGURES = 100;
const Figures = z.array(Figure).max(MAX_FIGURES).readonly();

export const BookedFigure = Figure.extend({
  centsPerKg: z
    .number()
    .nullable()
    .meta({ description: "The spool's price when it was charged, if it had one." }),
  material: z.string().meta({ description: "The spool's material at that time. Empty without a spool." }),
  spoolChosen: z.literal(true).optional().meta({ description: 'A person has named the spool.' }),
});
export type BookedFigure = Readonly<z.output<typeof BookedFigure>>;

export const Duration = z.strictObject({ seconds: Count, source: Source });
export type Duration = Readonly<z.output<typeof Duration>>;

/** The usage and duration that a printer's owner has computed for a run so far. */
export const Reading = z.strictObject({
  usage: Figures,
  duration: Duration.nullable(),
  skippedParts: Count.meta({ description: 'The parts that the printer was told to leave out.' }),
  skipped: list(reportedText(), 200)
    .optional()
    .meta({ description: 'The labels of the objects left out, if there is no `track`.' }),
  isWhole: z
    .literal(true)
    .optional()
    .meta({ description: 'The run stopped, but only after its last layer.' }),
  ifDone: z
    .strictObject({ usage: Figures, duration: Duration.nullable() })
    .optional()
    .meta({ description: 'Only while the print runs: the figures if it goes on to its end.' }),
  provisional: z
    .literal(true)
    .optional()
    .meta({ description: "The figures are provisional, because the print's file has yet to be read." }),
  track: Track.optional().meta({
    description: 'What was observed of the run. The format of this field may change.',
  }),
});
export type Reading = Readonly<z.output<typeof Reading>>;

/** The rates when a print ended. Null means that none was set. */
export const Rates = z.strictObject({
  hourlyRateCents: z.number().nullable(),
  powerWatts: z.number().nullable(),
  electricityCentsPerMwh: z.number().nullable(),
});
export type Rates = Readonly<z.output<typeof Rates>>;

/**
 * What a person may have to check about a print. `amount`: the grams were guessed or estimated. `spool`: some
 * filament was charged to no spool. `reportedSpool`: a Spoolman client named another spool than the records.
 * `outcome`: nobody knows how it ended.
 */
export const USAGE_QUESTIONS = ['amount', 'spool', 'reportedSpool', 'outcome'] as const;
export type UsageQuestion = (typeof USAGE_QUESTIONS)[number];

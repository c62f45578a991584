/** What a print used and how well that is known. See docs/development/usage.md. */
import { z } from 'zod';
import { MAX_TOOLS } from '../files/metadata.ts';
import { Count, Mg } from '../quantities.ts';
import { Track } from './track.ts';

/**
 * Best first. `entered` is a person's figure, and `weighed` follows from weighing the spool. `measured` is the printer's
 * count, `computed` follows from the position in the file, and `estimated` from progress or time. An `unknown` figure is a
 * guess.
 */
export const SOURCES = ['entered', 'weighed', 'measured', 'computed', 'estimated', 'unknown'] as const;
export const Source = z.enum(SOURCES);
export type Source = z.output<typeof Source>;

export const isBetter = (one: Source, other: Source): boolean =>
  SOURCES.indexOf(one) < SOURCES.indexOf(other);

/** Whether a person should check a figure from this source. */
export const isUncertain = (source: Source): boolean => isBetter('computed', source);

/** The least reliable source among the figures, or `unknown` if there are none. */
export const worstSource = (figures: readonly Readonly<{ source: Source }>[]): Source =>
  SOURCES.findLast((source) => figures.some((figure) => figure.source === source)) ?? 'unknown';

/** What one of a print's tools took from one spool. */
export const Figure = z.strictObject({
  tool: Count.max(MAX_TOOLS - 1),
  slot: Count.nullable().meta({ description: 'The slot that fed, counted from 1.' }),
  spool: z.string().nullable().meta({ description: 'Null if it is not known, and nothing was charged.' }),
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
  ifDone: z
    .strictObject({ usage: Figures, duration: Duration.nullable() })
    .optional()
    .meta({ description: 'Only in a checkpoint: the figures if the run goes on to its end.' }),
  provisional: z.literal(true).optional().meta({ description: 'The file has yet to be read.' }),
  track: Track.optional().meta({ description: 'What was seen of the run. Its shape may change.' }),
});
export type Reading = Readonly<z.output<typeof Reading>>;

/** The rates when a print ended. Null means that none was set. */
export const Rates = z.strictObject({
  hourlyRateCents: z.number().nullable(),
  powerWatts: z.number().nullable(),
  electricityCentsPerMwh: z.number().nullable(),
});
export type Rates = Readonly<z.output<typeof Rates>>;

/** The sum of a Spoolman client's reports for one spool. */
export const SpoolReport = z.strictObject({
  spool: z.string(),
  usedMg: Count,
  deductedMg: Count.meta({ description: 'The part that is off the spool, but not yet charged to a print.' }),
  at: z.number().meta({ description: 'When the last one arrived, in epoch milliseconds.' }),
});
export type SpoolReport = Readonly<z.output<typeof SpoolReport>>;

/** Reports that belong to no known print. */
export const UnclaimedReport = SpoolReport.extend({
  isRunningCount: z
    .boolean()
    .meta({ description: 'They are from a printer, and may be any part of a print.' }),
});
export type UnclaimedReport = Readonly<z.output<typeof UnclaimedReport>>;

export const Reports = z.strictObject({
  spools: z.array(SpoolReport).readonly(),
  own: z.array(BookedFigure).readonly().meta({
    description: 'What would have been booked without the reports. Empty if there are none.',
  }),
  cameWhileRunning: z
    .literal(true)
    .optional()
    .meta({ description: 'Some came while the print was running.' }),
  last: SpoolReport.pick({ spool: true, usedMg: true })
    .nullable()
    .meta({ description: 'The late report that settled the print, to recognise a repeat.' }),
  closesAt: z
    .number()
    .nullable()
    .meta({ description: 'Later reports are not about this print. Epoch milliseconds.' }),
});
export const NO_REPORTS = { spools: [], own: [], last: null, closesAt: null };

/** A cost that can be added and taken away again without rounding. */
export const BookedCost = z.strictObject({
  millicents: z.int().meta({ description: 'The known share, in thousandths of a cent.' }),
  gaps: z.int().meta({ description: 'Above 0 if a price or an amount is missing.' }),
});
export type BookedCost = Readonly<z.output<typeof BookedCost>>;
export const NO_COST: BookedCost = { millicents: 0, gaps: 0 };

/**
 * A sighting is one report of a run. The same run may be reported live, late by a workstation that was cut
 * off, and by the printer's history.
 */
import { z } from 'zod';
import { MAX_TOOLS } from '../files/schema.ts';
import { reportedText } from '../machines/schema.ts';
import { RunIdentity } from '../printers/connection-schema.ts';
import { Count, Mg, Parts, Seconds } from '../quantities.ts';
import { Id } from '../text.ts';
import { Reading } from './usage-schema.ts';
import { PrintFilament, Seen } from './schema.ts';

/** What an outside print's file says about it. */
export const FileDetails = z.object({
  weights: z
    .array(z.object({ tool: Count.max(MAX_TOOLS - 1), weightMg: Mg, sliced: PrintFilament.optional() }))
    .max(MAX_TOOLS)
    .readonly(),
  estimateSeconds: Seconds.nullable(),
  parts: Parts,
  fileId: z.string().nullable(),
  plateIndex: Count.nullable(),
});
export type FileDetails = Readonly<z.output<typeof FileDetails>>;

/** An account of a run from one witness: a workstation that saw its reports, or the printer's history. */
export const Sighting = z.object({
  /** The id of the run's print, if the witness knew it. */
  print: Id.nullish(),
  file: reportedText().nullable(),
  runId: reportedText().nullish(),
  /** The entry's key, if the witness is the printer's history. */
  historyKey: reportedText(2_000).nullish(),
  /**
   * Where the run stands in the witness's own order: it is run number `index` of its file, from 0, since the
   * print `after`, which is the last that the witness knew to have ended. A witness that was cut off or
   * asleep may be wrong about the time, but not about this.
   */
  order: z.object({ after: z.string(), index: Count }).optional(),
  /**
   * `previous` is the print of the run that the witness saw before this one. `next` is the run that it saw next, or for
   * a history, the next one that is on record.
   */
  previous: Id.nullish(),
  next: RunIdentity.nullish(),
  /** Whether the history lists no later run. */
  newest: z.boolean().optional(),
  seen: Seen.optional(),
  /** When the run started and ended, in epoch ms. Both default to the time of the command. */
  startedAt: z.number().optional(),
  endedAt: z.number().optional(),
  /** How the run ended, if it is over. Null if the printer does not say. */
  outcome: z.enum(['done', 'cancelled', 'failed']).nullish(),
  fault: reportedText().optional(),
  reading: Reading.nullish(),
  details: FileDetails.nullish(),
});
export type Sighting = Readonly<z.output<typeof Sighting>>;

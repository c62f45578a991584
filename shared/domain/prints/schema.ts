import { z } from 'zod';
import { managed, type RecordOf } from '../fields.ts';
import { Count } from '../quantities.ts';

export const printFields = {
  id: managed(z.string()),
  job: managed(z.string()),
  printer: managed(z.string()),
  /** The current spool, or the last one if the print has ended. */
  spool: managed(z.string()),
  /** Still reserved on `spool`, or the amount that was when the print ended. Null means the job's weight. */
  plannedMg: managed(Count.nullable().default(null), { derived: true }),
  /** Spools that were replaced during the print, with the amount used from each. */
  earlier: managed(z.array(z.strictObject({ spool: z.string(), usedMg: Count }).readonly()).default([])),
  startedAt: managed(z.number(), { unit: 'epochMs' }),
  endedAt: managed(z.number().nullable().default(null), { unit: 'epochMs' }),
  outcome: managed(z.enum(['running', 'done', 'failed', 'cancelled']).default('running')),
  /** Total deducted from all its spools so far. */
  usedMg: managed(Count.default(0)),
  // The operator and workstation that started the print; empty if unknown.
  operator: managed(z.string().default('')),
  workstation: managed(z.string().default('')),
  // The library file that was printed, which may since have been deleted, and its estimate.
  fileId: managed(z.string().nullable().default(null)),
  plateIndex: managed(Count.nullable().default(null)),
  /** Null means the job's estimate. */
  estimateSeconds: managed(Count.nullable().default(null)),
  /** The number of parts on the plate, good or bad. */
  parts: managed(Count.default(1)),
  /** Parts found to be bad. Rejecting all of them turns a finished print into a failed one. */
  rejects: managed(z.array(z.strictObject({ parts: Count, reason: z.string() }).readonly()).default([])),
};

/** One attempt to print one copy of a job. */
export type Print = RecordOf<typeof printFields>;

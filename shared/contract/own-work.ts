/** All that a submitter's page shows. The workstation works it out, because the page does not have the shop's tables. */
import type { Job } from '../domain/model.ts';
import type { FilePlate } from '../domain/parts/schema.ts';
import type { DisplayedState } from '../domain/printers/state.ts';
import type { ModelWarning } from '../domain/slicing/models.ts';
import type { SliceProblem } from '../domain/slicing/schema.ts';

export type Stage =
  | 'toSlice'
  | 'pending'
  | 'held'
  | 'queued'
  | 'printing'
  | 'onPrinter'
  | 'ready'
  | 'collected'
  | 'declined'
  | 'cancelled';

/** A job, or an order that has none. */
export type OwnPrint = Readonly<{
  kind: 'job' | 'order';
  id: string;
  name: string;
  stage: Stage;
  picture: FilePlate | null;
  /** When it is expected to end, or else when it ended. Null if that is not known. */
  endsAt: number | null;
  declineReason: string;
  /** Null for an order. */
  progress: Pick<Job, 'copies' | 'done' | 'failed' | 'parts' | 'goodParts' | 'rejectedParts'> | null;
  /** For a model that waits. Only the person who drew it knows how large it should be, and can draw it again. */
  model: Readonly<{
    sizeMm: readonly number[] | null;
    warnings: readonly ModelWarning[];
    problem: SliceProblem | null;
  }> | null;
  /** The command that withdraws it, or null if only an operator can now. */
  withdrawal: Readonly<{ type: 'job.cancel' | 'order.cancel'; id: string }> | null;
}>;

export type PrinterUse = Extract<DisplayedState, 'free' | 'printing'> | 'unavailable';

export type OwnWork = Readonly<{
  /** Newest first, so that each appears next to the button that sent it. */
  prints: readonly OwnPrint[];
  /** How many more there are. Finished ones are left out first. */
  morePrints: number;
  /** `names` lists at most `count`. */
  printers: Readonly<Record<PrinterUse, Readonly<{ count: number; names: readonly string[] }>>>;
}>;

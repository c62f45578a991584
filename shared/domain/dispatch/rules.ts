/** What may start without a person. The planner, `apply` and the printer's owner all ask these functions. */
import type { SpoolPlan } from '../jobs/spool-plan.ts';
import type { Job, JobMaterial, LibraryFile, Printer } from '../model.ts';
import { uploadFormat } from '../printers/connection.ts';
import { isGenericModel, isSameModel, matchModel } from '../printers/models.ts';
import type { Settings } from '../settings/schema.ts';
import type { Id } from '../text.ts';
import type { Confirmation } from './schema.ts';

const MAX_UNOBSERVED_MS = 60_000;

/** A clock that was set back also counts, since the length of the gap is then unknown. */
export const hasLapsed = ({ observedAt }: Confirmation, now: number): boolean =>
  Math.abs(now - observedAt) > MAX_UNOBSERVED_MS;

export const isAutomatic = ({ autoDispatch, connection }: Printer): boolean =>
  autoDispatch && connection !== null;

export const isHeld = ({ connection }: Printer, { failureLimit }: Settings): boolean =>
  failureLimit > 0 && (connection?.failures ?? 0) >= failureLimit;

/** Whether a job has failed to start on so many printers that it is probably at fault. */
export const failsToStart = ({ failedStarts }: Job, { failureLimit }: Settings): boolean =>
  failureLimit > 0 && failedStarts.length >= failureLimit;

export type Unconfirmed = NonNullable<Confirmation['voided']> | 'missing';

/** Returns null if the printer has a valid confirmation that is unused, or was used for `print`. */
export function unconfirmedReason(
  printer: Printer,
  now: number,
  print: Id | null = null,
): Unconfirmed | null {
  const confirmation = printer.connection?.confirmation;
  if (printer.state !== 'ready' || confirmation?.usedBy !== print) return 'missing';
  return confirmation.voided ?? (hasLapsed(confirmation, now) ? 'unobserved' : null);
}

export type PrinterBlock = Readonly<
  | { code: 'manual' | 'notConnected' | 'controlOff' | 'paused' | 'busy' | 'maintenance' | 'plate' }
  | { code: 'failures'; count: number }
  | { code: 'unconfirmed'; reason: Unconfirmed }
>;

/**
 * Returns why the records forbid an automatic start on a printer, or null.
 * @param print the automatic print that already holds the printer, to check it again
 */
export function printerBlock(
  printer: Printer,
  settings: Settings,
  now: number,
  print: Id | null = null,
): PrinterBlock | null {
  const { connection, state } = printer;
  if (!printer.autoDispatch) return { code: 'manual' };
  if (connection === null) return { code: 'notConnected' };
  if (!settings.printerControl) return { code: 'controlOff' };
  if (settings.dispatchPaused) return { code: 'paused' };
  if (printer.print !== print || connection.external !== null) return { code: 'busy' };
  if (state === 'maintenance') return { code: state };
  if (isHeld(printer, settings)) return { code: 'failures', count: connection.failures };
  if (state === 'plate') return { code: state };
  const reason = unconfirmedReason(printer, now, print);
  return reason === null ? null : { code: 'unconfirmed', reason };
}

/** Returns why a job cannot start automatically on any printer, or null. */
export function jobBlock(job: Job): 'unapproved' | 'held' | 'recordOnly' | 'noFile' | null {
  if (job.approval === 'pending') return 'unapproved';
  if (job.held) return 'held';
  if (job.recordOnly) return 'recordOnly';
  return job.fileId === null ? 'noFile' : null;
}

/**
 * Whether the file itself says that it was sliced for this printer. A generic profile, which a manual start accepts
 * anywhere, counts only if the printer lists it.
 */
export function isSlicedFor({ printerModel, format }: LibraryFile, printer: Printer): boolean {
  const { connection, slicerModels } = printer;
  if (printerModel === null || connection === null || uploadFormat(connection.traits, format) === null)
    return false;
  return isGenericModel(printerModel)
    ? slicerModels.some((model) => isSameModel(model, printerModel))
    : matchModel(printerModel, printer) !== 'other';
}

/** Whether the print needs no spool change, and has a separate spool for each of its colours. */
export const isLoaded = ({ changes, mismatches, spools }: SpoolPlan, materials: readonly JobMaterial[]) =>
  changes === 0 &&
  mismatches.length === 0 &&
  spools.every(
    ({ spool }, n) =>
      materials[spools.findIndex((one) => one.spool === spool)]?.colour === materials[n]?.colour,
  );

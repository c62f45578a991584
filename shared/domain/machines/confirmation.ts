/** Whether a printer starts jobs by itself, and how long the confirmation of its plate lasts. */
import type { Printer } from '../model.ts';
import type { Id } from '../text.ts';
import type { Confirmation } from '../dispatch/schema.ts';

export const MAX_UNOBSERVED_MS = 60_000;

/** Whether a confirmation is too old. A clock that was set back also counts, since the gap's length is then unknown. */
export const hasLapsed = ({ observedAt }: Confirmation, now: number): boolean =>
  Math.abs(now - observedAt) > MAX_UNOBSERVED_MS;

/**
 * Whether a printer's driver is experimental, and no print has succeeded on it yet. Automatic dispatch is then
 * unavailable, whatever `autoDispatch` says.
 */
export function needsTrialPrint({ connection }: Pick<Printer, 'connection'>): boolean {
  if (!connection?.traits.experimental) return false;
  const { trial, identity } = connection;
  return !trial?.passed || trial.identity !== identity;
}

export const isAutomatic = (printer: Printer): boolean =>
  printer.autoDispatch && printer.connection !== null && !needsTrialPrint(printer);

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

export const newConfirmation = (at: number, usedBy: string | null): Confirmation => ({
  observedAt: at,
  observedBy: null,
  usedBy,
  voided: null,
});

/** Whether a printer starts jobs by itself, and whether its plate is free. */
import type { Printer } from '../model.ts';
import type { Id } from '../text.ts';
import { NEEDS_CLEARING } from './schema.ts';
import type { Confirmation } from '../dispatch/schema.ts';

export const MAX_UNOBSERVED_MS = 60_000;

/**
 * Whether the printer has gone unseen for over 60 s since its plate was confirmed. A clock that was set back that far
 * also counts, since the gap's length is then unknown.
 */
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

/**
 * The state of a printer's plate, if it is not `free`:
 * - `occupied`: something has run since the plate was cleared.
 * - `inUse`: a print has been given the printer.
 * - `Unconfirmed`: nothing is known to have run, but a run could have gone unnoticed.
 */
export type PlateState = 'free' | 'occupied' | 'inUse' | Unconfirmed;

/**
 * Says whether a printer's plate is free.
 * @param now epoch ms by the leader's clock. Without it, a confirmation counts until the shop has voided it.
 * @param print a print that already holds the printer, to check it again
 */
export function plateState(printer: Printer, now?: number, print: Id | null = null): PlateState {
  const { confirmation, external } = printer.connection ?? {};
  if (printer.state === NEEDS_CLEARING) return 'occupied';
  if (printer.print !== print || external) return 'inUse';
  if (printer.state !== 'ready' || confirmation?.usedBy !== print) return 'missing';
  return confirmation.voided ?? (now !== undefined && hasLapsed(confirmation, now) ? 'unobserved' : 'free');
}

export const isUnconfirmed = (plate: PlateState): plate is Unconfirmed =>
  plate !== 'free' && plate !== 'occupied' && plate !== 'inUse';

export const newConfirmation = (at: number, usedBy: string | null): Confirmation => ({
  observedAt: at,
  observedBy: null,
  usedBy,
  voided: null,
});

/** A spool's stock warning as the screens, the API's filters and the CLI show it. */
import type { Spool } from './schema.ts';

/** A spool is low below this fraction of its full weight. */
const LOW_FRACTION = 0.1;

export function isLow({ remainingMg, totalMg }: Pick<Spool, 'remainingMg' | 'totalMg'>): boolean {
  return remainingMg < totalMg * LOW_FRACTION;
}

/** `short`: less remains than jobs have reserved. `unweighed`: a Spoolman client added it without a weight. */
export type SpoolWarning = 'unweighed' | 'short' | 'empty' | 'low' | null;

export function getSpoolWarning(spool: Spool): SpoolWarning {
  if (spool.spoolman.weightUnknown) return 'unweighed';
  if (spool.remainingMg < spool.reservedMg) return 'short';
  if (spool.remainingMg === 0) return 'empty';
  return isLow(spool) ? 'low' : null;
}

/** Whether the spool passes the "Low stock" filter. */
export const isLowStock = (spool: Spool): boolean =>
  !spool.retired && !spool.spoolman.weightUnknown && getSpoolWarning(spool) !== null;

export const SPOOL_STATES = ['ok', 'low', 'empty', 'short', 'unweighed', 'retired'] as const;

export function getSpoolState(spool: Spool): (typeof SPOOL_STATES)[number] {
  return spool.retired ? 'retired' : (getSpoolWarning(spool) ?? 'ok');
}

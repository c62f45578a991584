/**
 * A store reports only a line's quantity. If it refunds one of the tags "Emma", "Liam" and "Noah", it does not say
 * which. The three lines are then undecided: none is started or shipped until a person has cancelled one.
 */
import { sumBy } from '../../lib/arrays.ts';
import { edit } from '../handler.ts';
import { liveJobs } from '../inventory/owned-jobs.ts';
import { holdFields } from '../jobs/schema.ts';
import type { Draft } from '../state/draft.ts';
import { dueUnits, type Order, type OrderLine, soldUnits } from './schema.ts';

/** A store's line of which a person must still cancel `units`, choosing among our `lines`. */
type Undecided = Readonly<{ key: string; units: number; lines: readonly OrderLine[] }>;

export const undecidedOf = (order: Order): Undecided[] =>
  (order.source?.undecided ?? []).flatMap(({ key, keptUnits }) => {
    const storeLines = order.lines.filter(({ storeKey }) => storeKey === key);
    const lines = storeLines.filter((line) => dueUnits(order, line) > 0);
    const units = sumBy(storeLines, soldUnits) - keptUnits;
    return units > 0 && lines.length > 0 ? { key, units, lines } : [];
  });

export const isLineUndecided = (order: Order, line: OrderLine): boolean =>
  undecidedOf(order).some(({ key }) => key === line.storeKey);

/**
 * Keeps the jobs of undecided lines on hold, and resumes them once a person has cancelled the refunded units.
 */
export function holdUndecided(draft: Draft, order: Order, before: Order | undefined): void {
  const keysIn = (version?: Order) => (version ? undecidedOf(version).map(({ key }) => key) : []);
  const undecidedKeys = keysIn(order);
  const affectedKeys = new Set([...keysIn(before), ...undecidedKeys]);
  for (const { id, storeKey = '' } of order.lines.filter((line) => affectedKeys.has(line.storeKey ?? ''))) {
    const isOnHold = undecidedKeys.includes(storeKey);
    const jobs = order.items.flatMap((item) => (item.line === id ? liveJobs(draft, item.jobs) : []));
    for (const job of jobs) if (job.held !== isOnHold) edit(draft, 'jobs', job.id, holdFields(isOnHold));
  }
}

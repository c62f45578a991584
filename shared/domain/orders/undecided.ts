/**
 * A store knows only a line's quantity. If it refunds one of the tags "Emma", "Liam" and "Noah", all three are kept, and
 * none is started or shipped until a person has cancelled one.
 */
import { sumBy } from '../../lib/arrays.ts';
import { edit } from '../handler.ts';
import { liveJobs } from '../inventory/owned-jobs.ts';
import { holdFields } from '../jobs/schema.ts';
import type { Draft } from '../state/draft.ts';
import { dueUnits, type Order, type OrderLine, soldUnits } from './schema.ts';

/** How many `units` of the `lines` have to be cancelled. */
type Undecided = Readonly<{ key: string; units: number; lines: readonly OrderLine[] }>;

export const undecidedOf = (order: Order): Undecided[] =>
  (order.source?.undecided ?? []).flatMap(({ key, keptUnits }) => {
    const own = order.lines.filter(({ storeKey }) => storeKey === key);
    const lines = own.filter((line) => dueUnits(order, line) > 0);
    const units = sumBy(own, soldUnits) - keptUnits;
    return units > 0 && lines.length > 0 ? { key, units, lines } : [];
  });

export const isUndecided = (order: Order, line: OrderLine): boolean =>
  undecidedOf(order).some(({ key }) => key === line.storeKey);

/** Keeps the jobs of undecided lines on hold, and releases them with the answer. */
export function holdUndecided(draft: Draft, order: Order, before: Order | undefined): void {
  const keysIn = (version?: Order) => (version ? undecidedOf(version).map(({ key }) => key) : []);
  const open = keysIn(order);
  const concerned = new Set([...keysIn(before), ...open]);
  for (const { id, storeKey = '' } of order.lines.filter((line) => concerned.has(line.storeKey ?? ''))) {
    const held = open.includes(storeKey);
    const jobs = order.items.flatMap((item) => (item.line === id ? liveJobs(draft, item.jobs) : []));
    for (const job of jobs) if (job.held !== held) edit(draft, 'jobs', job.id, holdFields(held));
  }
}

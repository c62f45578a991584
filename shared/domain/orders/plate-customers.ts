import { compareNatural } from '../../lib/strings.ts';
import { isOwned } from '../jobs/schema.ts';
import type { Print, Shop } from '../model.ts';

/** Whose parts are on a plate that is printing or waits to be cleared. Orders share plates, so there may be several. */
export function customersOf({ jobs }: Pick<Shop, 'jobs'>, print: Print): string[] {
  const own = jobs.get(print.job);
  if (own === undefined) return [];
  const served = isOwned(own)
    ? [...jobs.values()].filter(({ coveredBy }) => coveredBy.includes(print.id))
    : [];
  const all = served.length === 0 || print.outcome === 'running' ? [own, ...served] : served;
  return [...new Set(all.map(({ customer }) => customer))].filter((name) => name !== '').sort(compareNatural);
}

import { compareNatural } from '../../lib/strings.ts';
import { isOwned } from '../jobs/schema.ts';
import type { Print, Shop } from '../model.ts';

/** Whose parts are on a plate that is printing or waits to be cleared. Orders share plates, so there may be several. */
export function customersOf({ jobs }: Pick<Shop, 'jobs'>, print: Print): string[] {
  const job = jobs.get(print.job);
  if (job === undefined) return [];
  const coveredJobs = isOwned(job)
    ? [...jobs.values()].filter(({ coveredBy }) => coveredBy.includes(print.id))
    : [];
  const all = coveredJobs.length === 0 || print.outcome === 'running' ? [job, ...coveredJobs] : coveredJobs;
  return [...new Set(all.map(({ customer }) => customer))].filter((name) => name !== '').sort(compareNatural);
}

import { compareNatural } from '../../lib/strings.ts';
import { isOwned } from '../jobs/schema.ts';
import type { Print, Shop } from '../model.ts';

/**
 * The customers whose parts are on a plate that is printing or waits to be cleared. Orders share plates, so
 * there may be several.
 */
export function customersOf({ jobs }: Pick<Shop, 'jobs'>, print: Print): string[] {
  const job = jobs.get(print.job);
  if (job === undefined) return [];
  const coveredJobs = isOwned(job)
    ? [...jobs.values()].filter(({ coveredBy }) => coveredBy.includes(print.id))
    : [];
  // No job counts on a failed plate. If it is a mixed plate, its members say whose parts are on it.
  const others =
    coveredJobs.length > 0 ? coveredJobs : print.members.flatMap((member) => jobs.get(member.job) ?? []);
  const all = coveredJobs.length === 0 || print.outcome === 'running' ? [job, ...others] : others;
  return [...new Set(all.map(({ customer }) => customer))].filter((name) => name !== '').sort(compareNatural);
}

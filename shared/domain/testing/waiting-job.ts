import type { Job, Shop } from '../model.ts';
import { type JobSuggestions, waitingJobs } from '../preflight/suggest.ts';

/** The suggestions for one job that has waiting copies. */
export function waitingJob(shop: Shop, job: Job): JobSuggestions {
  const [suggestions] = waitingJobs(shop, undefined, { includes: ({ id }) => id === job.id });
  if (suggestions === undefined) throw new Error(`${job.id} has no waiting copies`);
  return suggestions;
}

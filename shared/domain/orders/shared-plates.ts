import type { Job } from '../model.ts';
import type { Id } from '../text.ts';

/** Those of the jobs that count on a print for another order. While there are any, cancelling `order` does not stop it. */
export const othersWaitingFor = (jobs: readonly Job[], print: Id, order: Id): Job[] =>
  jobs.filter((job) => job.order !== null && job.order !== order && job.coveredBy.includes(print));

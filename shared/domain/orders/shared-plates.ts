import type { Job } from '../model.ts';
import type { Id } from '../text.ts';

/**
 * The jobs of other orders that count on a print. If there are any, cancelling `order` does not stop that
 * print.
 */
export const othersWaitingFor = (jobs: readonly Job[], print: Id, order: Id): Job[] =>
  jobs.filter((job) => job.order !== null && job.order !== order && job.coveredBy.includes(print));

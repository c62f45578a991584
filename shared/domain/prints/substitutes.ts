/** Prints whose parts are not what their order or their minimum stock asked for. `inventory/output.ts` finds them. */
import { accept, ById, command, notFound, refuse } from '../handler.ts';
import { isOwned, type Job } from '../jobs/schema.ts';
import type { Part, Print } from '../model.ts';
import { dueParts } from '../orders/schema.ts';
import { getPart, partOf } from '../parts/plates.ts';
import type { Blocker } from '../preflight/schema.ts';
import { viewIn } from '../jobs/figures.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { recountJobs } from './assignment.ts';

/** Whether a start despite these blockers may make parts that the job's order or minimum stock did not ask for. */
export const isSubstitute = (job: Job, blockers: readonly Blocker[]): boolean =>
  isOwned(job) && blockers.some(({ code }) => code === 'colour' || code === 'material');

/**
 * The part that a print has made instead of its job's, if any. If an outside print's file reached the library only
 * later, the person who assigned the print is trusted.
 */
export function otherPartOf(draft: Draft, print: Print, job: Job): Part | undefined {
  const part = partOf(draft, print, job.part);
  const isLater = print.outside !== null && part !== undefined && part.createdAt > print.startedAt;
  return isLater || part?.id === getPart(draft, job.part)?.id ? undefined : part;
}

/** The part that a print for an order or for stock makes. */
export const partMadeBy = (draft: Draft, print: Print, job: Job): Id | null =>
  ((print.substitute ? otherPartOf(draft, print, job) : undefined) ?? getPart(draft, job.part))?.id ?? null;

/**
 * Whether the print has counted for an order item that has been shipped in full. Such a print can no longer
 * become a substitute.
 */
export function isFullyShipped(draft: Draft, { job, outcome, substitute }: Print): boolean {
  const order = draft.get('orders', draft.getLiveOrArchived('jobs', job)?.order);
  const item = order?.items.find(({ jobs }) => jobs.includes(job ?? ''));
  const hasLeft =
    item !== undefined && item.shipped.length > 0 && order !== undefined && dueParts(order, item) === 0;
  return outcome === 'done' && !substitute && hasLeft;
}

export const acceptPrint = command(
  {
    permission: 'jobs.manage',
    summary:
      'Accept a print in another material or colour for its order, instead of sending the parts to stock.',
    sets: ['prints.substitute'],
  },
  ById,
  (draft, { id }) => {
    const print = draft.getLiveOrArchived('prints', id);
    if (print === undefined) return notFound('prints', id);
    const job = draft.getLiveOrArchived('jobs', print.job);
    if (!job?.order) return refuse({ code: 'notForOrder', params: { print: id } });
    if (otherPartOf(draft, print, job))
      return refuse({ code: 'otherPart', params: { name: viewIn(draft, job).name } });
    if (print.substitute) recountJobs(draft, print, { ...print, substitute: false });
    return accept(id);
  },
);

/** Cancels an order, and stops those of its prints that no other order needs. */
import { z } from 'zod';
import { actorCan } from '../access/actor.ts';
import { accept, ById, command, edit, forbidden, notFound } from '../handler.ts';
import { cancelWithPrints } from '../prints/handlers.ts';
import { runningPrints } from '../prints/lookup.ts';
import type { Job } from '../jobs/schema.ts';
import type { Draft } from '../state/draft.ts';
import { type Id, Note } from '../text.ts';
import { byPart } from '../state/keys.ts';
import { isClosed, type Order } from './schema.ts';
import { asCancelled } from './refunds.ts';
import { othersWaitingFor } from './shared-plates.ts';
import { wrongState, jobsOf, isStarted } from './handlers.ts';

/** The job's running prints that other orders count on, which cancelling `order` must not stop. */
function sharedPrints(draft: Draft, job: Job, order: Id): Id[] {
  return runningPrints(draft, job).flatMap(({ id, members }) => {
    const parts = [job.part ?? '', ...members.map(({ part }) => part)];
    const jobs = parts.flatMap((part) => draft.find('jobs', byPart(part)));
    return othersWaitingFor(jobs, id, order).length > 0 ? id : [];
  });
}

/**
 * The running prints that an order counts on although they were started for another order, which has since
 * been cancelled.
 */
const inheritedPrints = (draft: Draft, order: Order) =>
  jobsOf(draft, order)
    .flatMap(({ coveredBy }) => coveredBy.flatMap((id) => draft.get('prints', id) ?? []))
    .filter(({ outcome, job }) => {
      const owner = draft.get('orders', draft.get('jobs', job)?.order);
      return outcome === 'running' && owner?.state === 'cancelled';
    });

export const cancelOrder = command(
  {
    permission: 'jobs.submit',
    summary:
      'Cancel the unshipped rest of an order. The parts set aside for it go to stock. A submitter can cancel their own order until it is printed.',
    sets: ['orders.state'],
  },
  ById.extend({
    stopPrints: z.boolean().default(false).meta({
      description: 'Also stops running prints, except those that another order needs. Otherwise they finish.',
    }),
    declineReason: Note.optional().meta({
      description: "Declines a submitter's order with this reason, which may be empty.",
    }),
  }),
  (draft, { id, stopPrints, declineReason = null }, meta) => {
    const order = draft.get('orders', id);
    if (order === undefined) return notFound('orders', id);
    if (isClosed(order)) return wrongState(order);
    const jobs = order.items.flatMap((item) =>
      item.jobs.flatMap((job) => draft.getLiveOrArchived('jobs', job) ?? []),
    );
    if ((isStarted(jobs) || order.shipments.length > 0) && !actorCan(draft, meta, 'jobs.manage'))
      return forbidden('jobs.manage');
    if (declineReason !== null && !actorCan(draft, meta, 'jobs.approve')) return forbidden('jobs.approve');
    const inherited = stopPrints && actorCan(draft, meta, 'jobs.manage') ? inheritedPrints(draft, order) : [];
    edit(draft, 'orders', id, { ...asCancelled(order, meta.at), declineReason });
    for (const job of stopPrints ? jobsOf(draft, order).filter(({ running }) => running > 0) : []) {
      const result = cancelWithPrints(draft, job, [], meta, sharedPrints(draft, job, id));
      if (!result.ok) return result;
    }
    for (const [jobId, prints] of Map.groupBy(inherited, ({ job }) => job)) {
      const job = draft.get('jobs', jobId);
      if (job === undefined) continue;
      const unrelated = runningPrints(draft, job).filter(
        (running) => !prints.some((print) => print.id === running.id),
      );
      const kept = [...sharedPrints(draft, job, id), ...unrelated.map((print) => print.id)];
      const result = cancelWithPrints(draft, job, [], meta, kept);
      if (!result.ok) return result;
    }
    return accept(id);
  },
);

/**
 * Carries a job's place in the queue over to the item's next job, when the first has lost its plate. This
 * works even if a model has to be sliced in between.
 */
import { isSameValue } from '../canonical.ts';
import { withCurrentPlate } from '../jobs/files.ts';
import { viewIn } from '../jobs/figures.ts';
import { adjustOpenJobs } from '../jobs/handlers.ts';
import type { Job } from '../model.ts';
import { changePlate } from '../prints/follow-plates.ts';
import type { Draft } from '../state/draft.ts';
import type { OrderItem } from '../orders/schema.ts';

type Place = NonNullable<OrderItem['place']> & Partial<Pick<Job, 'priority' | 'orderDueAt'>>;

/**
 * Makes an item that waits for a plate remember its job's rank, hold and printer, if the job was on hold or had a
 * printer.
 */
export function withPlaceOf(given: OrderItem, job: Job | undefined): OrderItem {
  if (job === undefined || given.toSlice === undefined) return given;
  const { place: old, ...item } = given;
  const { rank, held, heldBy, printer } = job;
  const place = held || printer !== null ? { rank, held, heldBy, printer } : null;
  return isSameValue(place, old ?? null) ? given : { ...item, ...(place && { place }) };
}

/** Gives a new job an old one's place in the queue, its hold and its printer. */
export function takePlace(draft: Draft, job: Job, place: Place): void {
  const { priority = job.priority, orderDueAt = job.orderDueAt, rank, held, heldBy } = place;
  const printer = draft.get('printers', place.printer)?.retired === false ? place.printer : null;
  adjustOpenJobs(draft, printer, 1);
  changePlate(
    draft,
    job,
    withCurrentPlate(draft, { ...viewIn(draft, job), priority, orderDueAt, rank, held, heldBy, printer }),
  );
}

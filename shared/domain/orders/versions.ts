/**
 * Moves an order to a part's new version when the old parts are scrapped. If they are still good, the two parts are
 * merged instead, and `follow-parts.ts` moves the order.
 */
import { withCurrentPlate } from '../jobs/files.ts';
import { changePlate } from '../prints/follow-plates.ts';
import type { Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { viewIn } from '../jobs/figures.ts';
import { libraryBefore } from '../parts/plates.ts';
import { inLatestVersion } from '../catalogue/choices.ts';
import { withSameColours } from './follow-parts.ts';
import { liveJobs } from '../inventory/owned-jobs.ts';
import { takePlace, withPlaceOf } from '../inventory/place.ts';
import { isActive, isClosed, neededParts, type Order, type OrderItem } from './schema.ts';
import { addStock } from '../inventory/stock.ts';
import { NO_PROGRESS } from './lines.ts';
import { trySupplyItem } from './supply.ts';

/** No line has this id, so an item that points to it wants nothing. */
const NO_LINE = 0;

/**
 * Moves each item to the latest version. An item with 4 of its 10 old clips set aside releases those 4 to be
 * scrapped, and wants 10 new ones. Jobs that have not printed move with it. Those that have printed stay
 * behind in an item that wants nothing, so that their parts and rejects still count for the old version.
 */
export function withLatestVersions(draft: Draft, order: Order, meta: Meta): Order {
  const isOld = (item: OrderItem) => item.wanted > 0 && inLatestVersion(draft, item) !== item;
  if (isClosed(order) || !order.items.some(isOld)) return order;
  const leftBehind: OrderItem[] = [];
  const items = order.items.map((item) => {
    if (!isOld(item)) return item;
    const live = liveJobs(draft, item.jobs);
    const unprinted = live.filter(({ id }) => draft.printsOf(id).next().done);
    const jobs = item.jobs.filter((id) => !unprinted.some((job) => job.id === id));
    const { toSlice, ...rest } = item;
    if (jobs.length > 0) leftBehind.push({ ...rest, ...NO_PROGRESS, line: NO_LINE, jobs });
    addStock(draft, item.part, item.allocated);
    const moved = {
      ...withSameColours(draft, libraryBefore(draft), rest, inLatestVersion(draft, rest)),
      jobs: unprinted.map(({ id }) => id),
      allocated: [],
    };
    for (const job of unprinted)
      changePlate(draft, job, withCurrentPlate(draft, { ...viewIn(draft, job), part: moved.part }));
    const wasCancelled = live.length === 0 && toSlice === undefined && neededParts(order, item) > 0;
    if (wasCancelled || !isActive(order)) return moved;
    const supplied = trySupplyItem(draft, order, moved, meta, order.needsApproval);
    const [job] = liveJobs(draft, supplied.jobs);
    if (job && live[0] && unprinted.length === 0) takePlace(draft, job, live[0]);
    return withPlaceOf(supplied, live[0]);
  });
  const lines = order.lines.map((line) => inLatestVersion(draft, line));
  return { ...order, lines, items: [...items, ...leftBehind] };
}

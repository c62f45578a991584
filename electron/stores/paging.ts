/** Gives a store's paging an end, whatever the store answers. */
import type { StoreOrder } from '#shared/domain/stores/schema.ts';
import { DeliveryError } from '../notifications/sender.ts';

/** The most open orders. They are held in memory, and compared every hour. */
export const MAX_WAITING_ORDERS = 10_000;
/** The most changed orders in one poll. A bulk edit can change every order that a store ever had. */
export const MAX_CHANGED_ORDERS = 100_000;
/** Pages are read again when an edit shifts them, but not this often. */
const MAX_STALE_PAGES = 100;

export type Pages = AsyncIterable<readonly StoreOrder[]>;

/** @throws DeliveryError once there are more than `max` orders, or the pages keep bringing nothing new */
export async function* bounded(pages: Pages, max: number): Pages {
  const seen = new Set<string>();
  let stale = 0;
  for await (const page of pages) {
    const before = seen.size;
    for (const { ref } of page) seen.add(ref);
    if (seen.size > max) throw new DeliveryError('tooManyOrders', String(max));
    stale = seen.size === before ? stale + 1 : 0;
    if (stale > MAX_STALE_PAGES) throw new DeliveryError('badResponse');
    yield page;
  }
}

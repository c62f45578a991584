/** What online stores need. */
import type { Shop } from '../domain/model.ts';
import { hostOf, NoticeReason, type Store } from '../domain/stores/schema.ts';
import { MINUTE_MS } from '../lib/time.ts';
import { about, type AttentionItem, type Subject } from './item.ts';

/** Nothing is lost while a store is away, so a short outage needs nobody. */
const GRACE_MS = 10 * MINUTE_MS;
/** These do not pass by themselves. */
const LASTING: readonly string[] = ['unauthorized', 'rejected', 'secretMissing', 'tooManyOrders'];

function itemsOf(store: Store, now: number): AttentionItem[] {
  const { id, problem, preexistingOrderRefs, orderRefsToImport, notices } = store;
  const subject: Subject = { type: 'store', id, name: hostOf(store) };
  const items: AttentionItem[] = [];
  if (problem !== null && (LASTING.includes(problem.code) || now - problem.since >= GRACE_MS))
    items.push({ ...about('store', 'task', subject), action: 'openSettings', failure: problem });
  if (orderRefsToImport === null && preexistingOrderRefs?.length)
    items.push({
      ...about('earlierOrders', 'task', subject),
      action: 'chooseOrders',
      count: preexistingOrderRefs.length,
    });
  for (const reason of NoticeReason.options) {
    const orders = notices
      .filter((notice) => notice.reason === reason && !notice.dismissed)
      .map(({ order, number }) => ({ id: order, name: number }));
    if (orders.length > 0)
      items.push({
        ...about('storeOrders', 'task', subject),
        id: `storeOrders/${id}/${reason}`,
        action: 'dismiss',
        reason,
        orders,
      });
  }
  return items;
}

export const storeItems = ({ stores }: Shop, now: number): AttentionItem[] =>
  [...stores.values()].flatMap((store) => itemsOf(store, now));

/** The items about online stores. */
import type { Shop } from '../domain/model.ts';
import { type Settings, settingsOf } from '../domain/settings/schema.ts';
import { printsUnpaid } from '../domain/stores/payment.ts';
import { hostOf, NoticeReason, type Store } from '../domain/stores/schema.ts';
import { MINUTE_MS } from '../lib/time.ts';
import { itemBase, type AttentionItem, type Subject } from './item.ts';

/**
 * A problem that may pass by itself is listed only after this long, since no order is lost during an outage.
 */
const GRACE_MS = 10 * MINUTE_MS;
/** The problems that do not go away by themselves, and so are listed at once. */
const LASTING: readonly string[] = ['unauthorized', 'rejected', 'secretMissing', 'tooManyOrders'];

const named = ({ order, number }: Store['notices'][number]) => ({ id: order, name: number });

function itemsOf(store: Store, settings: Settings, now: number): AttentionItem[] {
  const { id, problem, preexistingOrderRefs, orderRefsToImport, notices, missed } = store;
  const subject: Subject = { type: 'store', id, name: hostOf(store) };
  const items: AttentionItem[] = [];
  if (problem !== null && (LASTING.includes(problem.code) || now - problem.since >= GRACE_MS))
    items.push({ ...itemBase('store', 'task', subject), action: 'openSettings', failure: problem });
  if (orderRefsToImport === null && preexistingOrderRefs?.length)
    items.push({
      ...itemBase('earlierOrders', 'task', subject),
      action: 'chooseOrders',
      count: preexistingOrderRefs.length,
    });
  if (missed !== null)
    items.push({ ...itemBase('missedOrders', 'task', subject), action: 'dismiss', ...missed });
  const open = notices.filter(({ dismissed }) => !dismissed);
  for (const [method, waiting] of Map.groupBy(open, (notice) => notice.method))
    if (method !== undefined && printsUnpaid(settings, method) === undefined)
      items.push({
        ...itemBase('paymentMethod', 'task', subject),
        id: `paymentMethod/${id}/${method}`,
        action: 'answerPayment',
        method,
        orders: waiting.map(named),
      });
  for (const reason of NoticeReason.exclude(['paymentMethod']).options) {
    const orders = open.filter((notice) => notice.reason === reason).map(named);
    if (orders.length > 0)
      items.push({
        ...itemBase('storeOrders', 'task', subject),
        id: `storeOrders/${id}/${reason}`,
        action: 'dismiss',
        reason,
        orders,
      });
  }
  return items;
}

export const storeItems = (shop: Shop, now: number): AttentionItem[] =>
  [...shop.stores.values()].flatMap((store) => itemsOf(store, settingsOf(shop), now));

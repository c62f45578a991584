import type { Order, State } from '../model.ts';
import { Draft } from '../state/draft.ts';
import { byExternalId } from '../state/keys.ts';
import type { Id } from '../text.ts';

/** The order with this external id, live or archived, without a scan. */
export function findByExternalId(shop: Draft | State, externalId: string | null): Order | undefined {
  const draft = shop instanceof Draft ? shop : new Draft(shop);
  return externalId === null ? undefined : draft.find('orders', byExternalId(externalId))[0];
}

/**
 * Brings an order into the live table, as any other write to it does: `draft.get` and `edit` reach archived orders too.
 * If the command leaves it closed, it may be archived again.
 */
export function unarchiveOrder(draft: Draft, id: Id): Order | undefined {
  const order = draft.get('orders', id);
  if (order !== undefined) draft.put('orders', order);
  return order;
}

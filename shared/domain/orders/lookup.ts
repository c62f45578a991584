import type { Order, State } from '../model.ts';
import { Draft } from '../state/draft.ts';
import { byExternalId, bySku } from '../state/keys.ts';
import { sameText } from '../text.ts';

/** The order with this external id, live or archived, without a scan. */
export function findByExternalId(shop: Draft | State, externalId: string | null): Order | undefined {
  const draft = shop instanceof Draft ? shop : new Draft(shop);
  return externalId === null ? undefined : draft.find('orders', byExternalId(externalId))[0];
}

/**
 * Whether a sender with this role is a submitter. If the sender has been removed, an order that needed approval counts
 * as a submitter's.
 */
export const isSubmitterRole = (role: string | undefined, { needsApproval }: Order): boolean =>
  role === undefined ? needsApproval : role === 'submitter';

export function isFromSubmitter(draft: Draft, order: Order): boolean {
  const { submittedBy } = order;
  return isSubmitterRole(
    draft.get('users', submittedBy)?.role ?? draft.get('tokens', submittedBy)?.scope,
    order,
  );
}

/**
 * The external id for an order from a store or a file. Earlier releases let submitters set an external id,
 * and such an order must not be mistaken for a buyer's: if a submitter's order has `etsy:42`, the buyer's
 * gets `etsy:42+`.
 */
export function shopsExternalId(shop: Draft | State, externalId: string): string {
  const draft = shop instanceof Draft ? shop : new Draft(shop);
  const order = findByExternalId(draft, externalId);
  return order && isFromSubmitter(draft, order) ? shopsExternalId(draft, `${externalId}+`) : externalId;
}

/**
 * The orders that came with one number from different stores, and the external id for the next. The first is
 * `shopify:#1001`, and the second `shopify:#1001@2`.
 */
export function ordersWithSameNumber(draft: Draft, externalId: string) {
  const orders: Order[] = [];
  for (;;) {
    const freeId = shopsExternalId(
      draft,
      orders.length === 0 ? externalId : `${externalId}@${orders.length + 1}`,
    );
    const order = findByExternalId(draft, freeId);
    if (order === undefined) return { orders, freeId };
    orders.push(order);
  }
}

/** Whether the shop has said that it does not print this SKU, and has not made a product of it since. */
export const isIgnoredSku = (draft: Draft, sku: string): boolean =>
  draft.settings.ignoredSkus.some((ignored) => sameText(ignored, sku)) &&
  draft.find('products', bySku(sku)).length === 0;

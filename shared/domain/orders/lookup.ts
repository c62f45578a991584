import type { Order, State } from '../model.ts';
import { Draft } from '../state/draft.ts';
import { byExternalId, bySku } from '../state/keys.ts';
import { sameText } from '../text.ts';

/** The order with this external id, live or archived, without a scan. */
export function findByExternalId(shop: Draft | State, externalId: string | null): Order | undefined {
  const draft = shop instanceof Draft ? shop : new Draft(shop);
  return externalId === null ? undefined : draft.find('orders', byExternalId(externalId))[0];
}

/** A submitter who has been removed is known by the approval that their order needed. */
export const isSubmittersBy = (role: string | undefined, { needsApproval }: Order): boolean =>
  role === undefined ? needsApproval : role === 'submitter';

export function isSubmitters(draft: Draft, order: Order): boolean {
  const { submittedBy } = order;
  return isSubmittersBy(
    draft.get('users', submittedBy)?.role ?? draft.get('tokens', submittedBy)?.scope,
    order,
  );
}

/**
 * The external id for an order from a store or a file. Earlier versions let submitters set one, and their orders must not
 * be taken for a buyer's.
 */
export function shopsExternalId(shop: Draft | State, externalId: string): string {
  const draft = shop instanceof Draft ? shop : new Draft(shop);
  const order = findByExternalId(draft, externalId);
  return order && isSubmitters(draft, order) ? shopsExternalId(draft, `${externalId}+`) : externalId;
}

/**
 * The orders that came with one number from different stores, and the external id for the next. The first is
 * `shopify:#1001`, and the second `shopify:#1001@2`.
 */
export function namesakesOf(draft: Draft, externalId: string) {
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

/** Whether the shop has said that it does not print this, and has not made a product of it since. */
export const isIgnored = (draft: Draft, sku: string): boolean =>
  draft.settings.ignoredSkus.some((ignored) => sameText(ignored, sku)) &&
  draft.find('products', bySku(sku)).length === 0;

/** Makes an order's price what the buyer has paid in its store, even after delivery, when its lines no longer change. */
import { edit } from '../handler.ts';
import { setRefunded } from '../orders/refunds.ts';
import type { Order } from '../orders/schema.ts';
import type { Draft } from '../state/draft.ts';
import { fnv1a } from '../state/fnv.ts';
import type { Payment } from './schema.ts';

/** A person's own amounts stay until the store's change. Lines that are not on the order do not count. */
export function followPayment(
  draft: Draft,
  { id, state, source, lines }: Order,
  payment: Payment,
  modifiedAt: number,
): void {
  const paymentChecksum = fnv1a(JSON.stringify(payment)).toString(36);
  if (source === null || state === 'cancelled' || source.paymentChecksum === paymentChecksum) return;
  const paidByKey = new Map(payment.lines.map((line) => [line.key, line]));
  let discountCents = 0;
  let { refundedCents } = payment;
  for (const { storeKey, priceCents, quantity } of lines) {
    if (storeKey === undefined || priceCents === null) continue;
    const paid = paidByKey.get(storeKey);
    const kept = Math.min(quantity, paid?.quantity ?? 0);
    if (paid && kept > 0)
      discountCents += kept * priceCents - Math.round((paid.cents * kept) / paid.quantity);
    refundedCents += (quantity - kept) * priceCents;
  }
  const { currency } = payment;
  edit(draft, 'orders', id, {
    currency,
    discountCents,
    source: { ...source, paymentChecksum, modifiedAt: Math.min(modifiedAt, draft.at) },
  });
  setRefunded(draft, draft.get('orders', id) as Order, refundedCents);
}

/** Applies the shop's own answers to what a connector has read, before any of it enters the log. */
import { isActive } from '../orders/schema.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { awaitedValues } from './changes.ts';
import { askedBy, withKeptValues } from './lines.ts';
import { printsUnpaid } from './payment.ts';
import type { StoreOrder } from './schema.ts';
import { bySku } from '../state/keys.ts';

/** An order keeps its `pendingMethod` only while nobody has said whether that is printed before its payment. */
export function admitted(draft: Draft, { pendingMethod, ...order }: StoreOrder): StoreOrder {
  const isDue = pendingMethod === undefined || printsUnpaid(draft.settings, pendingMethod);
  if (isDue) return { ...order, lines: order.lines.map((line) => withKeptValues(draft, line)) };
  const unpaid: StoreOrder = { ...order, status: 'unpaid', lines: [], payment: undefined };
  return isDue === undefined ? { ...unpaid, pendingMethod } : unpaid;
}

/**
 * Names each answer by which `admitted` now lets through more than it may have: a payment method that is printed unpaid,
 * and a withheld value that its product has come to ask for. A new one is a reason to read the store's orders again.
 */
export function admissionsFor(draft: Draft, store: Id): string[] {
  const values = [...draft.all('orders')]
    .filter((order) => order.source?.store === store && isActive(order))
    .flatMap((order) =>
      order.lines.flatMap((line) => {
        const awaited = awaitedValues(draft, order, line);
        if (awaited.length === 0) return [];
        const asked = askedBy(draft, draft.find('products', bySku(line.sku ?? ''))[0])(line.values);
        return awaited.flatMap((given) => (asked.has(given) ? `${order.id}/${line.id}/${given.option}` : []));
      }),
    );
  return [...draft.settings.methodsPrintedUnpaid, ...values];
}

/**
 * Applies the shop's decisions about fields and payment methods to an order that was read from a store,
 * before any of it enters the log.
 */
import { nameKey } from '../catalogue/option-names.ts';
import { isActive } from '../orders/schema.ts';
import type { Draft } from '../state/draft.ts';
import { type Id, sameText } from '../text.ts';
import { awaitedValues } from './changes.ts';
import { askedBy, productOf, withKeptValues } from './lines.ts';
import { printsUnpaid } from './payment.ts';
import type { StoreLine, StoreOrder } from './schema.ts';
import { isHidden } from './values.ts';
import { bySku } from '../state/keys.ts';

/**
 * Drops the line's hidden fields and withholds its private values. A hidden field is kept only if the product names it
 * with its `_`, since an app's `_name` need not be the buyer's "Name".
 */
function admittedLine(draft: Draft, line: StoreLine): StoreLine {
  const isNamed = (field: string) =>
    productOf(draft, line)?.options.some(({ name, aliases }) =>
      [name, ...aliases].some((spelling) => sameText(spelling, field)),
    );
  const values = line.values.filter(({ option }) => !isHidden(option) || isNamed(option));
  return withKeptValues(draft, { ...line, values });
}

/**
 * The store's order as it may enter the log. An order whose payment is pending has no lines, unless the shop
 * prints orders with that payment method before they are paid. It keeps its `pendingMethod` only until a
 * person has decided that.
 */
export function admitted(draft: Draft, { pendingMethod, cartFields = [], ...given }: StoreOrder): StoreOrder {
  const ignored = new Set(draft.settings.ignoredOptions.map(nameKey));
  const hasCartNote = cartFields.some((name) => !isHidden(name) && !ignored.has(nameKey(name)));
  const order = { ...given, ...(hasCartNote && { hasNote: true }) };
  const isPrinted = pendingMethod === undefined || printsUnpaid(draft.settings, pendingMethod);
  if (isPrinted) return { ...order, lines: order.lines.map((line) => admittedLine(draft, line)) };
  const unpaid: StoreOrder = { ...order, status: 'unpaid', lines: [], payment: undefined };
  return isPrinted === undefined ? { ...unpaid, pendingMethod } : unpaid;
}

/**
 * A key for each answer that makes `admitted` keep more than before: a payment method that is printed unpaid, or a
 * withheld value that its product now asks for. When a new key appears, the store's orders are read again.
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

/** Reads an order as its quote showed it to the customer. */
import { isPriced } from './price.ts';
import { AcceptedQuote, type Order } from './schema.ts';

const FIELDS = AcceptedQuote.keyof().options;

/** Whether a quote still lacks a price or its lead time. */
export const hasOpenTerms = (quote: Order): boolean =>
  !isPriced(quote) || (quote.dueAt === null && quote.leadDays === null);

export const quotedFieldsOf = (quote: Order) =>
  Object.fromEntries(FIELDS.map((name) => [name, quote[name]])) as NonNullable<Order['acceptedQuote']>;

/**
 * The order as its quote showed it, or null if it never was a quote. If 4 brackets were accepted at 12.52, the quote
 * still says so after the order is raised to 6. A quote that was declined, or accepted in an earlier release, has no
 * stored copy, so the order's own fields are used.
 */
export function quoteOf(order: Order): Order | null {
  const { state, acceptedQuote, expiresAt, taxPercent } = order;
  if (state === 'quote') return order;
  if (acceptedQuote === null && (expiresAt === null || taxPercent === null)) return null;
  const quote = { ...order, ...acceptedQuote };
  const lines = quote.lines.map((line) => ({ ...line, cancelled: 0 }));
  const quantities = new Map(lines.map(({ id, quantity }) => [id, quantity]));
  const items = order.items.map((item) => ({
    ...item,
    wanted: item.perUnit * (quantities.get(item.line) ?? 0),
  }));
  return { ...quote, state: 'quote', lines, items, shipments: [], returns: [], refunds: [] };
}

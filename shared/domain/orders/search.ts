/** Order search, shared by the UI and the workstation's archive. */
import { customerKey, normaliseQuery } from '../jobs/search.ts';
import type { Order } from './schema.ts';

/** The texts that a search matches, besides the order's id and customer. */
export const keywordsOf = ({ externalId, note, lines }: Order): readonly string[] => [
  externalId ?? '',
  note,
  ...lines.flatMap(({ name, sku, values }) => [name, sku ?? '', ...values.map(({ value }) => value)]),
];

/** Whether the order contains every lower-case term. The customer's name may be punctuated differently. */
export function orderMatches(order: Order, terms: readonly string[]): boolean {
  const text = normaliseQuery([order.id, order.customer, ...keywordsOf(order)].join('\n'));
  return terms.every(
    (term) => text.includes(term) || customerKey(order.customer).includes(customerKey(term)),
  );
}

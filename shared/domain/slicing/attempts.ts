/**
 * Reads and saves a part's slicing record, which exists only while it has requests, attempts or a mixed plate to slice.
 */
import { sumBy } from '../../lib/arrays.ts';
import { newRecord } from '../fields.ts';
import { accept } from '../handler.ts';
import type { Order } from '../orders/schema.ts';
import type { Product } from '../catalogue/schema.ts';
import type { CommandResult } from '../results.ts';
import type { Draft, Touched } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { isCircumstantial, type Slicing, slicingFields } from './schema.ts';

export const slicingOf = (draft: Draft, id: Id): Slicing =>
  draft.get('slicings', id) ?? newRecord(slicingFields, { id });

export function saveSlicing(draft: Draft, id: Id, fields: Partial<Slicing>): CommandResult {
  const slicing = { ...slicingOf(draft, id), ...fields };
  if (slicing.requests.length + slicing.attempts.length > 0 || slicing.mix) draft.put('slicings', slicing);
  else if (draft.get('slicings', id)) draft.remove('slicings', id);
  return accept(id);
}

const orderedIn = (order: Order | undefined, id: Id) =>
  sumBy(order?.items ?? [], ({ part, wanted }) => (part === id ? wanted : 0));

const stockedIn = (product: Product | undefined, id: Id) =>
  product?.parts.some(({ part }) => part === id)
    ? product.minimumStock + sumBy(product.variants, ({ minimumStock }) => minimumStock ?? 0)
    : 0;

function wantsMore(draft: Draft, { table, id, before }: Touched, part: Id): boolean {
  if (table === 'orders') return orderedIn(draft.get(table, id), part) > orderedIn(before, part);
  return table === 'products' && stockedIn(draft.get(table, id), part) > stockedIn(before, part);
}

/**
 * Retries slicing that was cancelled, timed out or ran out of memory, if the current command orders more of the part or
 * raises its minimum stock.
 */
export function resumeSlicing(draft: Draft): void {
  for (const { id, attempts } of [...draft.all('slicings')]) {
    const kept = attempts.filter(({ problem }) => !isCircumstantial(problem));
    if (kept.length < attempts.length && draft.touched().some((change) => wantsMore(draft, change, id)))
      saveSlicing(draft, id, { attempts: kept });
  }
}

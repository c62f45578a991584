/** The bought parts that go into a product, such as magnets. */
import { z } from 'zod';
import { addTo } from '../../lib/maps.ts';
import type { BoughtQuantity } from '../parts/bought-schema.ts';
import type { Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { Id } from '../text.ts';
import { MAX_PRODUCT_PARTS, PartsPerProduct } from './schema.ts';

export const BoughtParts = z
  .array(
    z.object({ part: Id, quantity: PartsPerProduct.meta({ description: 'How many one product takes.' }) }),
  )
  .max(MAX_PRODUCT_PARTS, `must be at most ${MAX_PRODUCT_PARTS} parts`);

function totalsOf(entries: Iterable<BoughtQuantity>): BoughtQuantity[] {
  const totals = new Map<Id, number>();
  for (const { part, quantity } of entries) addTo(totals, part, quantity);
  return [...totals].map(([part, quantity]) => ({ part, quantity }));
}

/**
 * Checks that each part exists and is a bought one. A part that is listed twice gets the sum of its
 * quantities.
 */
export function resolveBoughtParts(
  draft: Draft,
  given: readonly BoughtQuantity[],
): BoughtQuantity[] | Refusal {
  for (const { part: id } of given) {
    const part = draft.get('parts', id);
    if (part === undefined) return { code: 'notFound', params: { kind: 'part', id } };
    if (part.bought === null) return { code: 'printedPart', params: { name: part.name } };
  }
  return totalsOf(given);
}

/** Follows a store's lower quantity where a line cannot simply shrink: after a shipment, or if its units differ. */
import { distinctBy, sumBy } from '../../lib/arrays.ts';
import { textThatMayBeList } from '../catalogue/listed-texts.ts';
import { edit } from '../handler.ts';
import { type NewRefund, withRefunds } from '../orders/refunds.ts';
import { unitsGivenBack, unitsToReplace, withoutReplacements } from '../orders/replacements.ts';
import { dueUnits, hasUnknownSku, type Order, type OrderLine, soldUnits } from '../orders/schema.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';

/** A store's line has gone `from` one quantity `to` another. `unshipped` is given if the store has shipped some of it. */
export type QuantityChange = Readonly<{ key: string; from: number; to: number; unshipped?: number }>;

/** Whether the line waits to be split, like 3 tags with the text "Emma, Liam, Noah". */
export const listsTexts = (line: OrderLine): boolean =>
  hasUnknownSku(line) && !line.sameOnAll && textThatMayBeList(line)?.entries.length === line.quantity;

const haveOwnTexts = (lines: readonly OrderLine[]) =>
  lines.some(listsTexts) || distinctBy(lines, ({ values }) => JSON.stringify(values)).length > 1;

/**
 * Calls off the replacements for refunded units, while the buyer would get more than the `paidUnits`. Ship 8 and take 2
 * back to be replaced: after a refund of 1, only 1 is. If the units have their own texts, the store does not say which
 * one it has refunded, so they are called off only all together.
 */
function withoutRefundedReplacements(
  order: Order,
  key: string,
  refundedUnits: number,
  paidUnits: number,
): Order {
  const ourLines = order.lines.filter(({ storeKey }) => storeKey === key);
  const waiting = ourLines.filter((line) => unitsToReplace(order, line) > 0);
  const promisedUnits = sumBy(ourLines, (line) => soldUnits(line) - unitsGivenBack(order, line));
  let left = Math.min(refundedUnits, promisedUnits - paidUnits);
  if (haveOwnTexts(waiting) && left < sumBy(waiting, (line) => unitsToReplace(order, line))) return order;
  let reduced = order;
  for (const line of waiting) {
    if (left > 0) reduced = withoutReplacements(reduced, line, left);
    left -= unitsToReplace(order, line);
  }
  return reduced;
}

/**
 * Cancels refunded units that have not been shipped. With 4 of 10 shipped, a refund of 7 cancels 6. Units that a person
 * has cancelled already are not cancelled twice, and a refund for units that the buyer sent back cancels only their
 * replacements.
 */
export function cancelRefundedUnits(draft: Draft, id: Id, changes: readonly QuantityChange[]): void {
  const order = draft.get('orders', id) as Order;
  const { source } = order;
  if (source === null || changes.length === 0) return;
  const undecided = new Map(source.undecided?.map(({ key, keptUnits }) => [key, keptUnits]));
  const refunds: NewRefund[] = [];
  const afterShipping: Readonly<{ key: string; refundedUnits: number; paidUnits: number }>[] = [];
  for (const { key, from, to, unshipped } of changes) {
    const ourLines = order.lines.filter(({ storeKey }) => storeKey === key);
    const due = ourLines.filter((line) => dueUnits(order, line) > 0);
    const sold = sumBy(ourLines, soldUnits);
    const shipped = sold - sumBy(due, (line) => dueUnits(order, line));
    const keptUnits = Math.max(to, (undecided.get(key) ?? sold) - (from - to), shipped + (unshipped ?? 0));
    let left = Math.max(0, sold - keptUnits);
    afterShipping.push({ key, refundedUnits: from - to - left, paidUnits: to });
    undecided.delete(key);
    if (left > 0 && keptUnits > shipped && haveOwnTexts(due)) undecided.set(key, keptUnits);
    else
      for (const line of due.toReversed()) {
        const units = Math.min(left, dueUnits(order, line));
        if (units > 0) refunds.push({ line: line.id, units, cents: 0 });
        left -= units;
      }
  }
  let reduced = withRefunds(order, refunds, draft.at);
  for (const { key, refundedUnits, paidUnits } of afterShipping)
    reduced = withoutRefundedReplacements(reduced, key, refundedUnits, paidUnits);
  edit(draft, 'orders', id, {
    ...reduced,
    source: { ...source, undecided: Array.from(undecided, ([key, keptUnits]) => ({ key, keptUnits })) },
  });
}

/** Follows a store's lower quantity where a line cannot simply shrink: after a shipment, or if its units differ. */
import { distinctBy, sumBy } from '../../lib/arrays.ts';
import { textThatMayBeList } from '../catalogue/listed-texts.ts';
import { edit } from '../handler.ts';
import { type NewRefund, withRefunds } from '../orders/refunds.ts';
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
 * Cancels refunded units that have not been shipped. With 4 of 10 shipped, a refund of 7 cancels 6. Units that a person
 * has cancelled already are not cancelled twice, and a refund for units that the buyer sent back cancels nothing.
 */
export function cancelRefundedUnits(draft: Draft, id: Id, changes: readonly QuantityChange[]): void {
  const order = draft.get('orders', id) as Order;
  const { source } = order;
  if (source === null || changes.length === 0) return;
  const undecided = new Map(source.undecided?.map(({ key, keptUnits }) => [key, keptUnits]));
  const refunds: NewRefund[] = [];
  for (const { key, from, to, unshipped } of changes) {
    const ourLines = order.lines.filter(({ storeKey }) => storeKey === key);
    const due = ourLines.filter((line) => dueUnits(order, line) > 0);
    const sold = sumBy(ourLines, soldUnits);
    const shipped = sold - sumBy(due, (line) => dueUnits(order, line));
    const keptUnits = Math.max(to, (undecided.get(key) ?? sold) - (from - to), shipped + (unshipped ?? 0));
    let left = Math.max(0, sold - keptUnits);
    undecided.delete(key);
    if (left > 0 && keptUnits > shipped && haveOwnTexts(due)) undecided.set(key, keptUnits);
    else
      for (const line of due.toReversed()) {
        const units = Math.min(left, dueUnits(order, line));
        if (units > 0) refunds.push({ line: line.id, units, cents: 0 });
        left -= units;
      }
  }
  edit(draft, 'orders', id, {
    ...withRefunds(order, refunds, draft.at),
    source: { ...source, undecided: Array.from(undecided, ([key, keptUnits]) => ({ key, keptUnits })) },
  });
}

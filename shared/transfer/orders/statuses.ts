/** Decides from its statuses whether a row of an order still needs printing. */
import type { SkipReason } from '../../contract/file-issues.ts';
import type { OrderPreset } from '../../contract/import-export.ts';
import type { OrderRow } from './layouts.ts';

/** The first value in an order's rows. Shopify fills in what concerns the whole order only in its first row. */
export const firstOf = <F extends keyof OrderRow>(rows: readonly OrderRow[], field: F): OrderRow[F] =>
  rows.find((row) => row[field] !== undefined)?.[field];

/** Shopify's file has no flag for these, and says of a custom item too that it needs no shipping. */
const TIP_OR_GIFT_CARD = /^(?:tip|trinkgeld)$|(?:gift ?card|gutschein|geschenkkarte)(?: - .*)?$/i;

/**
 * Returns a function that says why a row needs no printing, or null if it does.
 * @param rows all rows of the order
 */
export function skipReasons(
  rows: readonly OrderRow[],
  preset?: OrderPreset,
): (row: OrderRow) => SkipReason | null {
  const status = firstOf(rows, 'status');
  const payment = firstOf(rows, 'payment');
  const isCancelled = rows.some(({ cancelled }) => cancelled);
  const isOutstanding = payment === 'pending' || rows.every((row) => 'paid' in row && row.paid === undefined);
  const isUnpaid = isOutstanding && !firstOf(rows, 'onDelivery');
  // A payment that is "completed" has shipped nothing.
  const paymentOf = (row: OrderRow) => [row.payment ?? payment].find((value) => value !== 'shipped');
  return (row) => {
    const statuses = [row.status ?? status, row.lineStatus, paymentOf(row)];
    const applies: Record<Exclude<SkipReason, 'ignored'>, boolean> = {
      cancelled: isCancelled,
      refunded: preset === 'woocommerce' && row.quantity === 0,
      shipped: row.shipped === true,
      unpaid: isUnpaid,
      held: false,
      otherStatus: false,
      notPhysical: row.physical === false && (preset !== 'shopify' || TIP_OR_GIFT_CARD.test(row.item ?? '')),
    };
    return REASONS.find((reason) => applies[reason] || statuses.includes(reason)) ?? null;
  };
}

/** The most final one first. */
const REASONS = ['cancelled', 'refunded', 'shipped', 'unpaid', 'held', 'otherStatus', 'notPhysical'] as const;

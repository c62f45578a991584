/** An order's price, and what it costs besides its parts: labour and its store's fees. */
import { sumBy } from '../../lib/arrays.ts';
import { edit } from '../handler.ts';
import { FEE_STORES, type Settings } from '../settings/schema.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { NO_FIXED_CHARGES, type Order, type OrderLine } from './schema.ts';
import type { Product } from '../catalogue/schema.ts';

/** What was paid, after discounts and refunds. If a line has no price, `cents` is what is known. */
export function priceOf({ lines, setupCents, discountCents, refundedCents }: Order) {
  const total = sumBy(lines, ({ priceCents, quantity }) => (priceCents ?? 0) * quantity);
  const cents = Math.max(0, total + setupCents - discountCents - refundedCents);
  const complete = lines.every(({ priceCents }) => priceCents !== null);
  return { cents: complete || cents > 0 ? cents : null, complete };
}

/** What a quote adds to its price, in cents. */
export const taxOf = (order: Order): number =>
  Math.round(((priceOf(order).cents ?? 0) * (order.taxPercent ?? 0)) / 100);

/** Whether its prices are in another currency than the shop's costs. */
export const isForeign = (settings: Settings, { currency }: Order): boolean =>
  currency !== null && currency !== settings.currency;

/** In cents. Null if the line takes labour, and that has no rate. */
export function labourOf(settings: Settings, order: Order, line: OrderLine, product: Product | undefined) {
  const fixed = order.fixedCharges.labour.find((one) => one.line === line.id);
  const minutes = order.state === 'cancelled' ? 0 : (product?.labourMinutes ?? 0) * line.quantity;
  if (fixed !== undefined || minutes === 0) return fixed?.cents ?? 0;
  return settings.labourRateCents === null ? null : Math.round((minutes * settings.labourRateCents) / 60);
}

export const storeOf = ({ externalId }: Pick<Order, 'externalId'>) =>
  FEE_STORES.find((store) => externalId?.startsWith(`${store}:`));

/** In cents, or null if it is not known. A store keeps its fees after a refund. */
export function feeOf(settings: Settings, order: Order): number | null {
  if (order.state === 'cancelled') return 0;
  const known = order.feeCents ?? order.fixedCharges.feeCents;
  const store = storeOf(order);
  if (known === null && store === undefined) return 0;
  if (isForeign(settings, order)) return known === 0 ? 0 : null;
  const fee = settings.storeFees.find((one) => one.store === store);
  const { cents, complete } = priceOf({ ...order, refundedCents: 0 });
  if (known !== null || fee === undefined || !complete) return known;
  return Math.round(((cents ?? 0) * fee.percent) / 100) + fee.perOrderCents;
}

/** Stops a delivered order's labour and fees from following the settings. What is lacking goes on following them. */
export function fixCharges(draft: Draft, id: Id): void {
  const order = draft.get('orders', id) as Order;
  if (order.deliveredAt === null) edit(draft, 'orders', id, { fixedCharges: NO_FIXED_CHARGES });
  if (order.state !== 'delivered') return;
  const labour = order.lines.flatMap((line) => {
    const cents = labourOf(draft.settings, order, line, draft.get('products', line.product));
    return cents ? { line: line.id, cents } : [];
  });
  const feeCents = storeOf(order) ? feeOf(draft.settings, { ...order, feeCents: null }) : null;
  edit(draft, 'orders', id, { fixedCharges: { labour, feeCents } });
}

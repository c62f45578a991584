/** Uses a quote's estimate to fill in the prices and the lead time that a person left empty. */
import type { Order } from '../domain/orders/schema.ts';
import { DAY_MS } from '../lib/time.ts';
import type { TimedEstimate } from './answers.ts';
import type { OrderEstimate } from './order-estimate.ts';

/**
 * When the order would be ready, once any missing filament has arrived. Null while a part is not sliced, or no printer
 * can make it.
 */
export const finishOf = ({ outlook, onceSupplied }: OrderEstimate): number | null =>
  (onceSupplied ?? outlook).finishAt;

/**
 * Gives each line without a price the suggested one, and a quote without a date a lead time. If the shop
 * usually takes 7 days, work of 4 days gets a lead time of 7, and work of 10 days gets 10.
 * @param now epoch milliseconds
 */
export function offerOf(quote: Order, estimate: OrderEstimate, now: number, usualDays: number): Order {
  const suggested = new Map(
    estimate.summary.lines.map(({ line, suggestedCents }) => [line.id, line.priceCents ?? suggestedCents]),
  );
  const days = Math.max(1, usualDays, Math.ceil(((finishOf(estimate) ?? now) - now) / DAY_MS));
  return {
    ...quote,
    leadDays: quote.leadDays ?? (quote.dueAt === null ? days : null),
    lines: quote.lines.map((line) => ({
      ...line,
      priceCents: line.priceCents ?? suggested.get(line.id) ?? null,
    })),
  };
}

type NewQuote = Pick<Order, 'dueAt' | 'leadDays'> &
  Readonly<{ lines: readonly Readonly<{ priceCents: number | null }>[] }>;

/**
 * Like `offerOf`, but fills in the lead time only if the finish is known, and the prices only if every cost
 * is known.
 */
export function withFirmOffer<Q extends NewQuote>(
  quote: Q,
  timed: TimedEstimate | null,
  usualDays: number,
): Q {
  if (!timed?.estimated.ok) return quote;
  const { estimated, now } = timed;
  const offer = offerOf(estimated.order, estimated, now, usualDays);
  const lines = quote.lines.map((line, position) => ({
    ...line,
    priceCents: offer.lines[position]?.priceCents ?? null,
  }));
  return {
    ...quote,
    ...(finishOf(estimated) !== null && { leadDays: offer.leadDays }),
    ...(estimated.summary.suggestedPrice.complete && { lines }),
  };
}

/** Fills in what a quote leaves open, from its estimate. */
import type { Order } from '../domain/orders/schema.ts';
import { DAY_MS } from '../lib/time.ts';
import type { OrderEstimate } from './order-estimate.ts';

/**
 * Gives lines without a price the suggested one, and a quote without a date the days that it would take, but at least the
 * shop's usual ones.
 * @param now epoch milliseconds
 */
export function offerOf(
  quote: Order,
  { summary, outlook, onceSupplied }: OrderEstimate,
  now: number,
  usualDays: number,
): Order {
  const suggested = new Map(
    summary.lines.map(({ line, suggestedCents }) => [line.id, line.priceCents ?? suggestedCents]),
  );
  const { finishAt } = onceSupplied ?? outlook;
  const days =
    finishAt === null || quote.dueAt !== null
      ? null
      : Math.max(1, usualDays, Math.ceil((finishAt - now) / DAY_MS));
  return {
    ...quote,
    leadDays: quote.leadDays ?? days,
    lines: quote.lines.map((line) => ({
      ...line,
      priceCents: line.priceCents ?? suggested.get(line.id) ?? null,
    })),
  };
}

/** A shop's past income in cents, by order and day, such as `O-0001 on 2027-01-09`. Days without any are left out. */
import { z } from 'zod';
import type { State } from '#shared/domain/model.ts';
import { MILLICENTS_PER_CENT } from '#shared/domain/prints/prices.ts';
import { readLedger } from '#shared/domain/testing/ledger-invariants.ts';
import { addTo } from '#shared/lib/maps.ts';
import type { Fields } from './fixtures.ts';

type Sale = Readonly<{ order: string | undefined; at: number; cents: number }>;

function totalsOf(sales: readonly Sale[]): Record<string, number> {
  const totals = new Map<string, number>();
  for (const { order, at, cents } of sales)
    addTo(totals, `${order} on ${new Date(at).toISOString().split('T')[0]}`, cents);
  return Object.fromEntries(totals.entries().filter(([, cents]) => cents !== 0));
}

const Orders = z
  .array(
    z.object({
      id: z.string(),
      state: z.string(),
      deliveredAt: z.number().nullable(),
      price: z.object({ cents: z.number().nullable() }),
    }),
  )
  .default([]);

/** Up to format 13, an order's price counted on the day of its delivery, unless it was cancelled. */
export const answeredIncome = (answers: Fields) =>
  totalsOf(
    Orders.parse(answers['/orders']).flatMap(({ id, state, deliveredAt: at, price }) =>
      at === null || state === 'cancelled' ? [] : { order: id, at, cents: price.cents ?? 0 },
    ),
  );

export const ledgerIncome = (shop: State) =>
  totalsOf(
    readLedger(shop).entries.flatMap(({ kind, chargedTo, at, millicents }) =>
      kind === 'sales' ? { order: chargedTo?.order, at, cents: millicents / MILLICENTS_PER_CENT } : [],
    ),
  );

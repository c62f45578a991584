/** `GET /api/v2/pick-list` adds up what to fetch for several orders. */
import { z } from 'zod';
import type { State } from '#shared/domain/model.ts';
import { byUrgency } from '#shared/domain/inventory/booking.ts';
import { LineValue } from '#shared/domain/catalogue/option-schema.ts';
import { MAX_PACKED_ORDERS, pickList } from '#shared/domain/orders/pick-list.ts';
import { StockEntry } from '#shared/domain/parts/schema.ts';
import { countOf } from '#shared/domain/parts/stock.ts';
import { liveOrArchived } from '#shared/domain/state/archives.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { refusalToHttpError } from './errors.ts';
import { ReadQuery } from './schemas.ts';

export const PickListQuery = ReadQuery.extend({
  orders: z
    .string()
    .refine(
      (ids) => ids.split(',').length <= MAX_PACKED_ORDERS,
      `must be at most ${MAX_PACKED_ORDERS} orders`,
    )
    .optional()
    .meta({
      description: `Order IDs, separated by commas. By default, the ${MAX_PACKED_ORDERS} most urgent ready orders.`,
    }),
});

const ids = z.array(z.string());
const part = { part: z.string(), name: z.string(), quantity: z.int() };

export const PickListResponse = z
  .object({
    orders: ids,
    lines: z.array(
      z.object({
        name: z.string(),
        sku: z.string().nullable(),
        values: z.array(LineValue).readonly(),
        quantity: z.int().meta({
          description: 'The number of units. 0 if `parts` are only replacements for returned parts.',
        }),
        orders: ids,
        parts: z.array(z.object({ ...part, held: z.array(StockEntry).readonly() })),
      }),
    ),
    boughtParts: z
      .array(
        z.object({
          ...part,
          short: z.int().meta({ description: 'How many pieces are missing from stock.' }),
        }),
      )
      .readonly(),
  })
  .meta({ id: 'PickList' });

function ordersIn(shop: State, listed: string | undefined) {
  if (listed === undefined)
    return [...shop.orders.values()]
      .filter(({ state }) => state === 'ready')
      .sort(byUrgency)
      .slice(0, MAX_PACKED_ORDERS);
  return distinct(listed.split(',')).map((id) => {
    const order = liveOrArchived(shop, 'orders', id);
    if (order === undefined) throw refusalToHttpError({ code: 'notFound', params: { kind: 'order', id } });
    return order;
  });
}

/** @throws HttpError 404 for an unknown order */
export function readPickList(shop: State, _index: number, query: z.output<typeof PickListQuery>): string {
  const chosen = ordersIn(shop, query.orders);
  const { rows, boughtParts } = pickList(shop, chosen);
  return JSON.stringify({
    orders: chosen.map(({ id }) => id),
    lines: rows.map(({ line: { name, sku, values }, units, items, orders }) => ({
      name,
      sku,
      values,
      quantity: units,
      orders: orders.map(({ id }) => id),
      parts: items.map(({ item, parts }) => ({
        part: item.part,
        name: item.name,
        quantity: countOf(parts),
        held: parts,
      })),
    })),
    boughtParts,
  } satisfies z.input<typeof PickListResponse>);
}

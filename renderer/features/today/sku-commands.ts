/** The commands that settle the order lines that wait for a SKU. */
import type { CommandInput, SingleInput } from '#shared/domain/commands.ts';
import type { Order, Product, Shop } from '#shared/domain/model.ts';
import { hasUnknownSku, isActive, type OrderLine } from '#shared/domain/orders/schema.ts';
import { sameText } from '#shared/domain/text.ts';
import { allOf } from './direct-start.ts';

const waitsFor = (line: OrderLine, sku: string) => hasUnknownSku(line) && sameText(line.sku, sku);
const unchanged = ({ id, quantity }: OrderLine) => ({ id, quantity });

export const ordersWaitingFor = (orders: Shop['orders'], sku: string): Order[] =>
  [...orders.values()].filter((order) => isActive(order) && order.lines.some((line) => waitsFor(line, sku)));

export const hasOnly = ({ lines }: Order, sku: string): boolean => lines.every((line) => waitsFor(line, sku));

/** What the first order calls the item. Its SKU may be made up, from a listing's id or for a personalised line. */
export const nameOf = ([first]: readonly Order[], sku: string): string =>
  first?.lines.find((line) => waitsFor(line, sku))?.name ?? sku;

/** False for a colour that was not understood, which is part of the SKU instead. */
export const namesColour = ({ lines }: Order, sku: string): boolean =>
  lines.some((line) => waitsFor(line, sku) && line.colour !== null);

/** Later orders with this SKU get the product too, and the colour unless they name one. */
export const addAlias = ({ id }: Product, sku: string, colour: string | null = null): CommandInput => ({
  type: 'product.answer',
  id,
  ...(colour === null
    ? { skus: [sku] }
    : { options: [{ name: 'Colour', values: [{ value: colour, skus: [sku] }] }] }),
});

/**
 * Gives only these orders the product. Their lines keep the name and price that they were sold with.
 * @param colour null keeps each line's own
 */
export function replaceSku(
  orders: readonly Order[],
  sku: string,
  product: Product,
  colour: string | null = null,
): CommandInput {
  const replace = (line: OrderLine) => ({
    ...unchanged(line),
    ...(line.name !== line.sku && { name: line.name }),
    sku: product.sku,
    colour: colour ?? line.colour,
    priceCents: line.priceCents,
  });
  return allOf(
    ...orders.map(({ id, lines }): SingleInput => ({
      type: 'order.edit',
      id,
      lines: lines.map((line) => (waitsFor(line, sku) ? replace(line) : unchanged(line))),
    })),
  );
}

/**
 * An order cannot be empty, so one without other lines is cancelled.
 * @param forGood whether connected stores' later orders leave it out too
 */
export function removeSku(orders: readonly Order[], sku: string, forGood = false): CommandInput {
  return allOf(
    ...orders.map((order): SingleInput => {
      const { id, lines } = order;
      if (hasOnly(order, sku)) return { type: 'order.cancel', id };
      return { type: 'order.edit', id, lines: lines.filter((line) => !waitsFor(line, sku)).map(unchanged) };
    }),
    ...(forGood ? [{ type: 'store.ignore', sku } as const] : []),
  );
}

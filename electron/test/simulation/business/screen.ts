/** What people read on the screen before they act. */
import type { Order as ShownOrder, State } from '#shared/domain/model.ts';
import { countOf, type Stock } from '#shared/domain/parts/stock.ts';
import { liveOrArchived } from '#shared/domain/state/archives.ts';
import type { Colour } from './piles.ts';
import { type Line, type Order, required, type Slot } from './world.ts';

export const shownOrder = (shop: State, { id }: Pick<Order, 'id'>): ShownOrder =>
  required(liveOrArchived(shop, 'orders', id));

/** The item that shows a line's part, and its position. */
export function shownItem(shop: State, order: Order, line: Line, slot: Slot) {
  const { items } = shownOrder(shop, order);
  const item = required(items.filter((listed) => listed.line === line.id)[line.slots.indexOf(slot)]);
  return { item, position: items.indexOf(item) };
}

export const countIn = (stock: Stock, colour: Colour): number =>
  countOf(stock, ({ colours }) => colours[0]?.colour === colour);

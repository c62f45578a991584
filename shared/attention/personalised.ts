/** The items for personalised order lines that have no file yet. */
import type { Health } from '../contract/health.ts';
import type { Shop } from '../domain/model.ts';
import { textsFor } from '../domain/orders/own-parts.ts';
import { fillState, unfilledIn } from '../domain/templates/tasks.ts';
import { itemBase, type ItemOf } from './item.ts';
import { onlineIn } from './parts.ts';

export function personalisedItems(shop: Shop, health: Health | null): ItemOf<'toFill'>[] {
  return [...shop.orders.values()]
    .flatMap((order) => unfilledIn(shop, order))
    .map((unfilled) => {
      const { order, line, part } = unfilled;
      const state = fillState(shop, unfilled, onlineIn(health));
      const subject = { type: 'order', id: order.id, name: order.customer } as const;
      return {
        ...itemBase('toFill', state.code === 'rendering' ? 'notice' : 'task', subject),
        id: `toFill/${part.id}`,
        action: 'addFile',
        line: line.id,
        product: line.product,
        part: { id: part.id, name: part.name },
        texts: textsFor(order, part.id),
        state,
      };
    });
}

/** The items about orders. Only active orders and those marked for a check are looked at. */
import type { Order, Shop } from '../domain/model.ts';
import { bySku } from '../domain/state/keys.ts';
import { hasUnknownSku, isActive, missingParts } from '../domain/orders/schema.ts';
import type { Return } from '../domain/orders/shipment-schema.ts';
import { countOf } from '../domain/parts/stock.ts';
import { undecidedOf } from '../domain/orders/undecided.ts';
import { buyersTexts, isWithheld } from '../domain/catalogue/option-schema.ts';
import { nameAt } from '../domain/catalogue/option-names.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { byId, sameText } from '../domain/text.ts';
import { distinct, distinctBy, sumBy } from '../lib/arrays.ts';
import { itemBase, type AttentionItem, type Named, SHOP, type Subject } from './item.ts';

const namedOrder = ({ id, customer }: Order): Named => ({ id, name: customer });
const subjectOf = (order: Order): Subject => ({ type: 'order', ...namedOrder(order) });

export function orderItems(shop: Shop): AttentionItem[] {
  const active: Order[] = [];
  const toCheck: Order[] = [];
  for (const order of shop.orders.values()) {
    if (isActive(order)) active.push(order);
    if (order.needsCheck) toCheck.push(order);
  }
  active.sort((a, b) => a.createdAt - b.createdAt || byId(a.id, b.id));
  const ready = active.filter(({ state }) => state === 'ready').map(namedOrder);
  return [
    ...unansweredItems(shop, active),
    ...active.flatMap(whichRefundedItems),
    ...active.flatMap((order) => missingPartsItems(shop, order)),
    ...toCheck.map(checkOrderItem),
    ...(ready.length === 0
      ? []
      : [{ ...itemBase('readyOrders', 'notice', SHOP), action: 'openOrders', orders: ready } as const]),
  ];
}

/** One item for all lines with an unknown SKU, option or value, since one dialog answers them all. */
function unansweredItems(shop: Shop, active: readonly Order[]): AttentionItem[] {
  const orders = active.filter(({ lines }) => lines.some(hasUnknownSku));
  const lines = orders.flatMap((order) => order.lines.filter(hasUnknownSku));
  const names = distinctBy(lines, ({ sku }) => bySku(sku)).map(({ name }) => name);
  const { ignoredOptions } = settingsOf(shop);
  const withheld = distinct(
    lines.flatMap(({ values }) =>
      values.flatMap((given, position) => (isWithheld(given) ? given.option || nameAt(position) : [])),
    ),
  ).filter((name) => !ignoredOptions.some((ignored) => sameText(ignored, name)));
  return orders.length === 0
    ? []
    : [
        {
          ...itemBase('unanswered', 'task', SHOP),
          action: 'answer',
          names,
          withheld,
          orders: orders.map(namedOrder),
        },
      ];
}

/**
 * Asks which units were refunded when each unit has its own text, such as 1 of 3 name tags. If the line's SKU
 * is unknown and the line is not yet split by text, the question about the SKU comes first.
 */
const whichRefundedItems = (order: Order): AttentionItem[] =>
  undecidedOf(order)
    .filter(({ lines }) => lines.length > 1 || !lines.some(hasUnknownSku))
    .map(({ key, units, lines }) => {
      const texts = lines.map((line) => {
        const typed = buyersTexts(line).map(({ value }) => value);
        return { id: line.id, text: typed.join(', ') || line.name };
      });
      return {
        ...itemBase('whichRefunded', 'task', subjectOf(order)),
        id: `whichRefunded/${order.id}/${key}`,
        action: 'cancelUnit',
        count: units,
        lines: distinctBy(texts, ({ text }) => text),
      };
    });

/**
 * Asks a person to check an order whose history was guessed during an update of PrintRaft. The update
 * recorded the order's first shipment and, if the order had been reopened, a return with the same time.
 */
function checkOrderItem(order: Order): AttentionItem {
  const partsIn = (record?: Pick<Return, 'items'>) =>
    sumBy(record?.items ?? [], ({ parts }) => countOf(parts));
  const returned = order.returns.find(({ at }) => at === order.shipments[0]?.at);
  return {
    ...itemBase('checkOrder', 'task', subjectOf(order)),
    action: 'confirmOrder',
    cancelled: order.state === 'cancelled' && returned === undefined,
    shipped: partsIn(order.shipments[0]),
    returned: partsIn(returned),
  };
}

function missingPartsItems(shop: Shop, order: Order): AttentionItem[] {
  const count = sumBy(order.items, (item) => missingParts(shop, order, item));
  return count === 0
    ? []
    : [{ ...itemBase('missingParts', 'task', subjectOf(order)), action: 'requeue', count }];
}

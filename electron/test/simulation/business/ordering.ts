/** Customers order, change their minds and cancel. */
import { missingParts } from '#shared/domain/orders/schema.ts';
import { fetchFromBin, reinstate } from './bin.ts';
import { drawDesign, PRODUCTS } from './catalogue.ts';
import { type Action, pickFrom, type Scene } from './deed.ts';
import { fixDiscounts, paidOf } from './money.ts';
import { COLOURS } from './piles.ts';
import { shownItem, shownOrder } from './screen.ts';
import {
  addDesign,
  dueUnits,
  isOwed,
  type Line,
  type Order,
  orderOf,
  required,
  slotsOf,
  type World,
} from './world.ts';

/** A line for a product, or if `part` is given for that part alone. Its `id` is set once PrintRaft has it. */
export function drawLine({ random }: Scene, part?: string): Line {
  // Names are ordered often enough to meet on a plate.
  const sku = part === undefined ? random.pick([...Object.keys(PRODUCTS), 'TAG', 'TAG']) : null;
  const { priceCents, parts } =
    sku === null ? { priceCents: 333, parts: { [required(part)]: 1 } } : required(PRODUCTS[sku]);
  return {
    id: 0,
    sku,
    colour: random.pick(COLOURS),
    text: sku === 'TAG' ? random.pick(['Emma', 'Liam', 'Noah']) : null,
    quantity: random.between(1, sku === 'HOOK' ? 8 : 3),
    priceCents,
    discountCents: random.chance(0.25) ? random.between(1, 100) : 0,
    shipped: 0,
    cancelled: 0,
    slots: Object.entries(parts).map(([design, perUnit]) => ({ design, perUnit, owed: 0, kept: {} })),
  };
}

export const valuesOf = ({ text }: Line) =>
  text === null ? [] : [{ option: 'Personalization', value: text }];

function inputOf(line: Line) {
  const { sku, slots, colour, quantity, priceCents, discountCents } = line;
  const what = sku === null ? { part: required(slots[0]).design } : { sku, values: valuesOf(line) };
  return { ...what, colour, quantity, priceCents, discountCents };
}

const unchanged = ({ lines }: Order) => lines.map(({ id, quantity }) => ({ id, quantity }));

/** Notes the ids that PrintRaft has given to an order's new lines, and to the parts for their texts. */
export function learnIds({ world, shop }: Scene, order: Order): void {
  for (const [position, line] of order.lines.entries()) {
    if (line.id !== 0) continue;
    line.id = required(shownOrder(shop, order).lines[position]).id;
    for (const slot of line.text === null ? [] : line.slots) {
      slot.design = shownItem(shop, order, line, slot).item.part;
      addDesign(world, { id: slot.design, fileId: '', perPlate: 0, grams: 0, minutes: 0, isPersonal: true });
    }
  }
}

export const newOrder = (lines: Line[], fields: Partial<Order>): Order => ({
  id: '',
  lines,
  isCancelled: false,
  discountCents: 0,
  shippingCents: 0,
  refundedCents: 0,
  parcels: [],
  store: null,
  ...fields,
});

/** The designs that can be ordered, counted or changed today. */
export const currentDesigns = ({ designs }: World) =>
  Object.values(designs).filter(({ id, next, isPersonal }) => next === null && !isPersonal && id !== 'tag');

/** Customers order less while they have to wait long. */
export const isBusy = ({ orders }: World): boolean => orders.filter(isOwed).length >= 6;

const place: Action = (scene) => {
  const { world, random } = scene;
  if (isBusy(world)) return null;
  const lines = Array.from({ length: random.pick([1, 1, 2, 3]) }, () =>
    drawLine(scene, random.chance(0.25) ? random.pick(currentDesigns(world)).id : undefined),
  );
  const amounts = { discountCents: random.pick([0, 0, 50, 101]), shippingCents: random.pick([0, 450]) };
  return {
    events: ['order'],
    command: {
      type: 'order.create',
      customer: 'Ada',
      lines: lines.map(inputOf),
      priority: random.int(2),
      ...amounts,
    },
    isFinal: true,
    happen(id) {
      const order = newOrder(lines, { id, ...amounts });
      world.orders.push(order);
      learnIds(scene, order);
    },
  };
};

/** Somebody slices the file for a buyer's text. Its plate may have a spare. */
export const personalise: Action = ({ world, random, step }) => {
  const waiting = world.orders
    .flatMap(slotsOf)
    .find(({ order, line, slot }) => dueUnits(order, line) > 0 && world.designs[slot.design]?.fileId === '');
  if (!waiting) return null;
  const { upload, design } = drawDesign(random, `text-${step}`, random.between(1, 2));
  return {
    events: ['personalised line'],
    preparation: [upload],
    command: { type: 'order.fill', id: waiting.order.id, line: waiting.line.id, fileId: design.fileId },
    isFinal: true,
    happen: () => addDesign(world, { ...design, id: waiting.slot.design, isPersonal: true }),
  };
};

/** An order that has nothing left and has shipped nothing is cancelled. */
export function cancelIfEmpty(order: Order): void {
  if (order.parcels.length === 0 && !isOwed(order)) order.isCancelled = true;
}

const ownOpenOrder = ({ world, random }: Scene) =>
  pickFrom(
    random,
    world.orders.filter((order) => isOwed(order) && !order.store),
  );

const changeQuantity: Action = (scene) => {
  const order = ownOpenOrder(scene);
  if (!order) return null;
  const line = scene.random.pick(order.lines);
  const quantity = line.cancelled + scene.random.between(1, 5);
  if (quantity === line.quantity) return null;
  const command = {
    type: 'order.edit',
    id: order.id,
    lines: unchanged(order).with(order.lines.indexOf(line), { id: line.id, quantity }),
  } as const;
  if (line.shipped > 0)
    return { events: ['refused: editing a shipped line'], command, mayBeRefused: ['lineShipped'] };
  return {
    events: ['quantity edited'],
    mayBeRefused: order.refundedCents > 0 ? ['belowRefunded'] : [],
    command,
    happen() {
      const added = quantity - line.quantity;
      fixDiscounts(order);
      line.quantity = quantity;
      fetchFromBin(scene.world, order, line, added);
    },
  };
};

const changeLines: Action = (scene) => {
  const order = ownOpenOrder(scene);
  if (!order) return null;
  const removed = pickFrom(
    scene.random,
    order.lines.filter(({ shipped }) => shipped === 0),
  );
  const kept = order.lines.filter((line) => line !== removed);
  const added = kept.length > 0 && removed && scene.random.chance(0.5) ? [] : [drawLine(scene)];
  return {
    events: ['lines edited'],
    mayBeRefused: order.refundedCents > 0 ? ['belowRefunded'] : [],
    command: {
      type: 'order.edit',
      id: order.id,
      lines: [...unchanged({ ...order, lines: kept }), ...added.map(inputOf)],
    },
    happen() {
      fixDiscounts(order);
      order.lines = [...kept, ...added];
      cancelIfEmpty(order);
      learnIds(scene, order);
    },
  };
};

const reprice: Action = ({ world, random }) => {
  const order = pickFrom(
    random,
    world.orders.filter(({ store }) => !store),
  );
  if (!order) return null;
  const line = random.pick(order.lines);
  const priceCents = line.priceCents + random.between(1, 100);
  const lines = unchanged(order).map((listed) =>
    listed.id === line.id ? { ...listed, priceCents } : listed,
  );
  return {
    events: ['line repriced'],
    command: { type: 'order.edit', id: order.id, lines },
    kind: 'correction',
    happen: () => (line.priceCents = priceCents),
  };
};

const cancel: Action = (scene) => {
  const order = ownOpenOrder(scene);
  if (!order) return null;
  const { id, parcels, refundedCents, lines } = order;
  const keptCents = paidOf({ ...order, isCancelled: true });
  const rounding = 2 * lines.length;
  // A refund above the price of what was shipped was for the rest. The account cannot follow one that rounding decides.
  const isForRest = parcels.length > 0 && refundedCents > 0 && refundedCents > keptCents - rounding;
  if (
    isForRest &&
    (refundedCents < keptCents + rounding || refundedCents > paidOf(order) - keptCents - rounding)
  )
    return null;
  const takenBackCents = isForRest ? refundedCents : 0;
  return {
    events: [order.parcels.length > 0 ? 'cancelled after shipping' : 'cancelled'],
    command: { type: 'order.cancel', id },
    happen() {
      order.isCancelled = true;
      order.refundedCents -= takenBackCents;
    },
    reverse(world) {
      orderOf(world, id).refundedCents += takenBackCents;
      reinstate(world, orderOf(world, id));
    },
  };
};

/** An undo may leave an order without a job for its parts. Today then offers to queue them. */
export const requeue: Action = ({ shop }) => {
  const order = shop.orders
    .values()
    .find((shown) => shown.items.some((item) => missingParts(shop, shown, item) > 0));
  if (!order) return null;
  return {
    events: ['parts queued again'],
    command: { type: 'order.requeue', id: order.id },
    happen: () => undefined,
  };
};

export const ORDER_ACTIONS = [
  [7, place],
  [2, personalise],
  [2, changeQuantity],
  [1, changeLines],
  [1, reprice],
  [2, cancel],
] as const;

/** People pack what the pick list says, from the real shelf. */
import { readyParcel } from '#shared/domain/orders/parcel.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { PRODUCTS } from './catalogue.ts';
import { type Action, type Deed, pickFrom, type Scene } from './deed.ts';
import { paidOf } from './money.ts';
import { move, pileOf, put, take } from './piles.ts';
import { shownItem, shownOrder } from './screen.ts';
import {
  dueUnits,
  homeOf,
  isOwed,
  latestOf,
  type Line,
  lineOf,
  type Order,
  orderOf,
  type Parcel,
  required,
  type Slot,
  slotsOf,
  type World,
} from './world.ts';

type Contents = Readonly<{
  units: (line: Line) => number;
  replacements: (line: Line, slot: Slot) => number;
}>;

/**
 * Takes a parcel's parts from the shelf, and gives them to the customer.
 * @returns a function that unpacks it again
 */
export function send(world: World, order: Order, contents: Contents, given: Partial<Parcel> = {}) {
  const lines = order.lines.map((line) => ({ line, units: contents.units(line) }));
  const rows = lines.flatMap(({ line, units }) =>
    line.slots.flatMap((slot, position) => {
      const replacements = contents.replacements(line, slot);
      if (units > dueUnits(order, line) || replacements > slot.owed)
        throw new Error(`not due: ${order.id} was sent more than it is owed`);
      if (units + replacements === 0) return [];
      const { id: design, shelf } = latestOf(world, slot.design);
      const pile = take(shelf, units * slot.perUnit + replacements, line.colour);
      put((slot.kept[design] ??= pileOf()), pile);
      slot.owed -= replacements;
      return { line: line.id, position, design, pile, replacements };
    }),
  );
  const perUnit = (name: 'labourMinutes' | 'magnets') =>
    sumBy(lines, ({ line, units }) => units * (PRODUCTS[line.sku ?? '']?.[name] ?? 0));
  const parcel: Parcel = {
    prices: world.prices,
    labourMinutes: perUnit('labourMinutes'),
    magnets: perUnit('magnets'),
    mailers: 1,
    postageCents: null,
    paidCents: paidOf(order),
    ...given,
  };
  order.parcels.push(parcel);
  const book = (to: World, sign: 1 | -1) => {
    for (const { line, units } of lines)
      if (units > 0) lineOf(orderOf(to, order.id), line.id).shipped += sign * units;
    to.bought.magnet -= sign * parcel.magnets;
    to.bought.mailer -= sign * parcel.mailers;
  };
  book(world, 1);
  return (later: World) => {
    const sent = orderOf(later, order.id);
    for (const { line, position, design, pile, replacements } of rows) {
      const slot = required(lineOf(sent, line).slots[position]);
      move(required(slot.kept[design]), homeOf(later, design).shelf, pile);
      slot.owed += replacements;
    }
    sent.parcels.pop();
    book(later, -1);
  };
}

function shipment(
  { world, random }: Scene,
  order: Order,
  contents: Contents,
  events: string[],
  body: object,
): Deed {
  const handedOver = random.chance(0.15);
  const postageCents = handedOver ? 0 : random.pick([null, null, 275]);
  let unpack: (later: World) => void;
  const isReplacement = slotsOf(order).some(({ line, slot }) => contents.replacements(line, slot) > 0);
  return {
    events: [...events, ...(isReplacement ? ['replacement shipped'] : [])],
    command: { type: 'order.deliver', id: order.id, handedOver, postageCents, ...body },
    kind: 'move',
    happen: () => (unpack = send(world, order, contents, { postageCents, mailers: handedOver ? 0 : 1 })),
    reverse: (later) => unpack(later),
  };
}

/** A Ready order gets all that it is owed, whatever PrintRaft has set aside. */
export const deliver: Action = (scene) => {
  const { world, shop, random } = scene;
  const order = pickFrom(
    random,
    world.orders.filter(({ id }) => shop.orders.get(id)?.state === 'ready'),
  );
  if (!order) return null;
  return shipment(
    scene,
    order,
    { units: (line) => dueUnits(order, line), replacements: (_, slot) => slot.owed },
    ['delivery'],
    {},
  );
};

const shipSome: Action = (scene) => {
  const { world, shop, random } = scene;
  const order = pickFrom(random, world.orders.filter(isOwed));
  if (!order) return null;
  const ready = readyParcel(shownOrder(shop, order));
  const lines = ready.lines
    .map(({ line, units }) => ({ line, units: random.between(0, units) }))
    .filter(({ units }) => units > 0);
  const replacements = ready.replacements.filter(() => random.chance(0.7));
  if (lines.length + replacements.length === 0) return null;
  const contents: Contents = {
    units: ({ id }) => lines.find(({ line }) => line === id)?.units ?? 0,
    replacements: (line, slot) =>
      replacements.find(({ item }) => item === shownItem(shop, order, line, slot).position)?.parts ?? 0,
  };
  return shipment(scene, order, contents, ['shipped in part'], { type: 'order.ship', lines, replacements });
};

const shipTooMany: Action = ({ world, random }) => {
  const order = pickFrom(random, world.orders.filter(isOwed));
  if (!order) return null;
  const line = random.pick(order.lines);
  const inShop = line.slots.map((slot) =>
    Math.floor(latestOf(world, slot.design).shelf.colours[line.colour] / slot.perUnit),
  );
  return {
    events: ['refused: shipping too many'],
    command: {
      type: 'order.ship',
      id: order.id,
      lines: [{ line: line.id, units: Math.min(dueUnits(order, line), ...inShop) + 1 }],
    },
    // A line that its store has refunded may have left the order.
    mayBeRefused: ['tooManyToShip', 'noSuchLine'],
  };
};

export const SHIPPING_ACTIONS = [
  [8, deliver],
  [7, shipSome],
  [1, shipTooMany],
] as const;

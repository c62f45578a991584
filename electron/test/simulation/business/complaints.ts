/** Parts turn out bad, customers send them back, and money is paid back. */
import { countOf } from '#shared/domain/parts/stock.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { fetchFromBin, reinstate } from './bin.ts';
import { type Action, pickFrom, type Scene } from './deed.ts';
import { paidOf } from './money.ts';
import { cancelIfEmpty } from './ordering.ts';
import { move, pileOf, put, sizeOf, take } from './piles.ts';
import { shownItem } from './screen.ts';
import {
  dueUnits,
  homeOf,
  isOwed,
  latestOf,
  type Line,
  lineOf,
  type Order,
  orderOf,
  required,
  type Slot,
  slotsOf,
  type World,
} from './world.ts';

export const countKept = ({ kept }: Slot): number => sumBy(Object.values(kept), sizeOf);

/** Whole cents that can surely be paid back, however prices were rounded. */
const refundable = (order: Order): number =>
  Math.floor(paidOf(order)) - order.refundedCents - order.lines.length;

/** The account does not know which line an earlier refund was for, so each may have been for this one. */
const refusalsOnLine = (order: Order, line: Line, cents: number) =>
  cents > 0 && cents > refundable({ ...order, lines: [line], discountCents: 0 })
    ? (['refundTooHigh'] as const)
    : [];

/** Most complaints are about recent orders. */
function shippedSlot({ world, random }: Scene) {
  const slots = world.orders.flatMap(slotsOf).filter(({ slot }) => countKept(slot) > 0);
  return pickFrom(random, random.chance(0.7) ? slots.slice(-8) : slots);
}

/** Takes the oldest parts from the customer, and returns them by design. */
function takeBack({ colour }: Line, { kept }: Slot, count: number) {
  let left = count;
  return Object.entries(kept).flatMap(([design, held]) => {
    const pile = take(held, Math.min(left, sizeOf(held)), colour);
    left -= sizeOf(pile);
    return sizeOf(pile) > 0 ? { design, pile } : [];
  });
}

const returnParts: Action = (scene) => {
  const { world, shop, random } = scene;
  const chosen = shippedSlot(scene);
  if (!chosen) return null;
  const { order, line, slot } = chosen;
  const parts = random.between(1, countKept(slot));
  const rows = takeBack(line, structuredClone(slot), parts);
  const isSellable = rows
    .map(({ design }) => homeOf(world, design))
    .every((home) => !home.isPersonal && !home.isCondemned);
  const restock = random.chance(0.4);
  const replace = !order.isCancelled && random.chance(0.6);
  const refundCents = replace || order.store ? 0 : Math.max(0, Math.min(random.int(600), refundable(order)));
  const items = [{ item: shownItem(shop, order, line, slot).position, parts }];
  const command = { type: 'order.return', id: order.id, items, restock, replace, refundCents } as const;
  if (restock && !isSellable)
    return { events: ['refused: restocking scrap'], command, mayBeRefused: ['notForStock'] };
  const position = line.slots.indexOf(slot);
  function book(to: World, sign: 1 | -1): void {
    const returning = orderOf(to, order.id);
    const own = required(lineOf(returning, line.id).slots[position]);
    for (const { design, pile } of rows) {
      const customer = required(own.kept[design]);
      const inShop = restock ? homeOf(to, design).shelf : to.returnedScrap;
      if (sign > 0) move(customer, inShop, pile);
      else move(inShop, customer, pile);
    }
    own.owed += replace ? sign * parts : 0;
    returning.refundedCents += sign * refundCents;
  }
  return {
    events: [
      restock ? 'return restocked' : 'return scrapped',
      ...(refundCents > 0 ? ['return refunded'] : []),
      ...(shop.orders.has(order.id) ? [] : ['archived order returned']),
    ],
    command,
    mayBeRefused: refusalsOnLine(order, line, refundCents),
    happen: () => book(world, 1),
    reverse: (later) => book(later, -1),
  };
};

/** Scraps the parts that are set aside for an order, and then those that its customer has. */
const reject: Action = ({ world, shop, random }) => {
  const chosen = pickFrom(
    random,
    world.orders
      .filter(({ isCancelled }) => !isCancelled)
      .slice(-8)
      .flatMap(slotsOf),
  );
  if (!chosen) return null;
  const { order, line, slot } = chosen;
  const { item, position } = shownItem(shop, order, line, slot);
  const setAside = countOf(item.allocated);
  if (setAside + countKept(slot) === 0) return null;
  const parts = random.between(1, setAside + countKept(slot));
  const returned = Math.max(0, parts - setAside);
  const { id: design, shelf } = latestOf(world, slot.design);
  let scrapped = pileOf();
  return {
    events: [returned > 0 ? 'shipped parts rejected' : 'parts of an order rejected'],
    command: { type: 'order.reject', id: order.id, item: position, parts, reason: 'Cracked' },
    happen() {
      scrapped = take(shelf, parts - returned, line.colour);
      for (const { pile } of takeBack(line, slot, returned)) put(world.returnedScrap, pile);
      slot.owed += returned;
    },
    ...(returned === 0 && { reverse: (later: World) => put(homeOf(later, design).shelf, scrapped) }),
  };
};

const returnTooMany: Action = (scene) => {
  const chosen = shippedSlot(scene);
  if (!chosen) return null;
  const { order, line, slot } = chosen;
  const items = [{ item: shownItem(scene.shop, order, line, slot).position, parts: countKept(slot) + 1 }];
  return {
    events: ['refused: returning too many'],
    command: { type: 'order.return', id: order.id, items, restock: true },
    mayBeRefused: ['tooManyToReturn'],
  };
};

const refundMoney: Action = ({ world, random }) => {
  const order = pickFrom(
    random,
    world.orders
      .filter((listed) => !listed.store && (listed.parcels.length > 0 || !listed.isCancelled))
      .slice(-10),
  );
  if (!order) return null;
  const { id } = order;
  const isTooMuch = random.chance(0.3);
  const cents = isTooMuch
    ? refundable(order) + 2 * order.lines.length + 1
    : Math.min(random.between(1, 500), refundable(order));
  if (cents <= 0) return null;
  const line = random.chance(0.5) ? random.pick(order.lines) : undefined;
  const command = { type: 'order.refund', id, cents, ...(line && { line: line.id }) } as const;
  if (isTooMuch) return { events: ['refused: refunding too much'], command, mayBeRefused: ['refundTooHigh'] };
  return {
    events: ['money refunded'],
    command,
    mayBeRefused: line ? refusalsOnLine(order, line, cents) : [],
    happen: () => (order.refundedCents += cents),
    reverse: (later) => (orderOf(later, id).refundedCents -= cents),
  };
};

const refundUnits: Action = ({ world, random }) => {
  const order = pickFrom(
    random,
    world.orders.filter((listed) => !listed.store && isOwed(listed)),
  );
  const line =
    order &&
    pickFrom(
      random,
      order.lines.filter((listed) => dueUnits(order, listed) > 0),
    );
  if (!order || !line) return null;
  const units = random.between(1, dueUnits(order, line));
  return {
    events: ['units refunded'],
    command: { type: 'order.refund', id: order.id, line: line.id, units },
    mayBeRefused: order.refundedCents > 0 ? ['refundTooHigh'] : [],
    happen() {
      line.cancelled += units;
      cancelIfEmpty(order);
    },
    reverse(later) {
      const refunded = orderOf(later, order.id);
      const wasWithdrawn =
        refunded.parcels.length === 0 &&
        refunded.lines.every(({ cancelled, quantity }) => cancelled === quantity);
      lineOf(refunded, line.id).cancelled -= units;
      if (wasWithdrawn) reinstate(later, refunded);
      else fetchFromBin(later, refunded, lineOf(refunded, line.id), units);
    },
  };
};

export const COMPLAINT_ACTIONS = [
  [4, returnParts],
  [3, reject],
  [1, returnTooMany],
  [2, refundMoney],
  [2, refundUnits],
] as const;

/** Compares PrintRaft's records with the world. Each checker describes what is wrong. */
import type { Entry } from '#shared/domain/costing/entries.ts';
import type { Order as ShownOrder, State } from '#shared/domain/model.ts';
import { countKept as countShownKept } from '#shared/domain/orders/returns.ts';
import type { Ledger } from '#shared/domain/testing/ledger-invariants.ts';
import { sum, sumBy } from '#shared/lib/arrays.ts';
import { addTo } from '#shared/lib/maps.ts';
import { countKept } from './complaints.ts';
import { chargesOf, MILLI, netSalesOf, printingOf } from './money.ts';
import { COLOURS } from './piles.ts';
import { countIn, shownItem, shownOrder } from './screen.ts';
import { dueParts, isOwed, latestOf, type Order, slotsOf, type World } from './world.ts';

/** The Ready orders could all be packed at once, and one that is closed is owed nothing. */
function* checkReady(world: World, shop: State): Generator<string> {
  const promised = new Map<string, number>();
  for (const order of world.orders) {
    const { state } = shownOrder(shop, order);
    const expected: ShownOrder['state'][] = order.isCancelled
      ? ['cancelled']
      : isOwed(order)
        ? ['open', 'ready']
        : ['delivered'];
    if (!expected.includes(state)) yield `wrong state: ${order.id} is ${state}, not ${expected.join(' or ')}`;
    for (const { line, slot } of state === 'ready' ? slotsOf(order) : []) {
      const { id, shelf } = latestOf(world, slot.design);
      const kind = `${id} in ${line.colour}`;
      addTo(promised, kind, dueParts(order, line, slot));
      if ((promised.get(kind) ?? 0) > shelf.colours[line.colour])
        yield `ready without parts: with ${order.id}, ${promised.get(kind)} of ${kind} are promised, and ${shelf.colours[line.colour]} exist`;
    }
  }
}

function* checkStock(world: World, shop: State, { orders }: Ledger): Generator<string> {
  const setAside = Map.groupBy(
    orders.flatMap(({ items }) => items.filter(({ allocated }) => allocated.length > 0)),
    ({ part }) => part,
  );
  for (const { id, stock, bought } of shop.parts.values()) {
    const onHand = [...stock, ...(setAside.get(id) ?? []).flatMap(({ allocated }) => allocated)];
    for (const colour of COLOURS) {
      const real = world.designs[id]?.shelf.colours[colour] ?? 0;
      if (countIn(onHand, colour) !== real)
        yield `wrong stock: ${countIn(onHand, colour)} of ${id} in ${colour}, and the shelf has ${real}`;
    }
    if ((id === 'magnet' || id === 'mailer') && bought?.stock !== world.bought[id])
      yield `wrong stock: ${bought?.stock} of ${id}, and the shelf has ${world.bought[id]}`;
  }
}

function* checkCustomers(world: World, shop: State): Generator<string> {
  for (const { order, line, slot } of world.orders
    .filter(({ parcels }) => parcels.length > 0)
    .flatMap(slotsOf)) {
    const shown = countShownKept(shownOrder(shop, order), shownItem(shop, order, line, slot).position);
    if (shown !== countKept(slot))
      yield `never sent: ${order.id} shows ${shown} of ${slot.design}, and its customer has ${countKept(slot)}`;
  }
}

/** PrintRaft rounds to whole cents what some units of a line are worth, and a line's share of the order's discount. */
export const roundingOf = ({ lines, parcels }: Order): number =>
  1e-6 +
  (parcels.length === 0 ||
  lines.every(
    ({ shipped, quantity, discountCents }) => shipped === quantity && Number.isInteger(discountCents),
  )
    ? 0
    : 1.5 * lines.length);

function* checkSales({ orders }: World, { entries }: Ledger): Generator<string> {
  const sales = new Map<string | undefined, number>();
  for (const { kind, chargedTo, millicents } of entries)
    if (kind === 'sales') addTo(sales, chargedTo?.order, millicents / MILLI);
  for (const order of orders)
    if (Math.abs((sales.get(order.id) ?? 0) - netSalesOf(order)) > roundingOf(order))
      yield `wrong sales: ${order.id} shows ${sales.get(order.id) ?? 0} cents, and has earned ${netSalesOf(order)}`;
}

/** What profit is less than net sales, in millicents: the money spent, less the cost of stock and work in progress. */
export function costOf(world: World, { spent, stock, inProgress } = printingOf(world)): number {
  return spent + sum(Object.values(chargesOf(world))) - stock - inProgress;
}

function* checkCosts(world: World, { entries }: Ledger): Generator<string> {
  const shown = (...kinds: readonly Entry['kind'][]) =>
    sumBy(entries, ({ kind, millicents }) => (kinds.includes(kind) ? millicents : 0));
  const printing = printingOf(world);
  const comparisons: (readonly [string, number, number])[] = [
    ...Object.entries(chargesOf(world)).map(
      ([kind, real]) => [kind, shown(kind as Entry['kind']), real] as const,
    ),
    ['the parts sold', shown('filament', 'machine', 'energy'), printing.sold],
    ['everything', sumBy(entries, 'millicents') - shown('sales'), costOf(world, printing)],
  ];
  for (const [what, amount, real] of comparisons)
    if (amount !== real) yield `wrong cost: ${amount} millicents for ${what}, not ${real}`;
}

export const differences = (world: World, shop: State, ledger: Ledger): string[] => [
  ...checkReady(world, shop),
  ...checkStock(world, shop, ledger),
  ...checkCustomers(world, shop),
  ...checkSales(world, ledger),
  ...checkCosts(world, ledger),
];

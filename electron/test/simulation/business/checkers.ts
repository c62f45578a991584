/** Compares PrintRaft's records with the world. Each checker describes what is wrong. */
import type { ProfitScope } from '#shared/contract/profit.ts';
import { COST_KINDS, type Entry } from '#shared/domain/costing/entries.ts';
import type { Order as ShownOrder, State } from '#shared/domain/model.ts';
import { countKept as countShownKept } from '#shared/domain/orders/returns.ts';
import { drain } from '#shared/domain/steps.ts';
import type { Ledger } from '#shared/domain/testing/ledger-invariants.ts';
import { sum, sumBy } from '#shared/lib/arrays.ts';
import { addTo } from '#shared/lib/maps.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { profitReport } from '#shared/reports/profit.ts';
import { OPENED_AT } from './catalogue.ts';
import { countKept } from './complaints.ts';
import { chargesOf, MILLI, netSalesOf, printingOf } from './money.ts';
import { COLOURS } from './piles.ts';
import { countIn, shownItem, shownOrder } from './screen.ts';
import { dueParts, isOwed, latestOf, type Order, slotsOf, type World } from './world.ts';
import { checkMixed } from './mixed.ts';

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
  for (const { id, stock, lots, bought } of shop.parts.values()) {
    const onHand = [...stock, ...(setAside.get(id) ?? []).flatMap(({ allocated }) => allocated)];
    for (const colour of COLOURS) {
      const real = world.designs[id]?.shelf.colours[colour] ?? 0;
      if (countIn(onHand, colour) !== real)
        yield `wrong stock: ${countIn(onHand, colour)} of ${id} in ${colour}, and the shelf has ${real}`;
    }
    const shown = lots
      .flatMap(({ print, quantity }) => Array.from({ length: quantity }, () => print ?? 'found'))
      .join();
    const made = (world.designs[id]?.shelf.prints ?? [])
      .map((number) => world.prints[number - 1]?.id ?? 'found')
      .join();
    if (shown !== made) yield `wrong lots: ${id} has parts of [${shown}], not of [${made}]`;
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
const roundingOf = ({ lines, parcels }: Order): number =>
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
function costOf(world: World, { spent, stock, inProgress }: ReturnType<typeof printingOf>): number {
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

/** The report takes too long for every step. It rounds each kind of cost to whole cents. */
export function* checkReport(
  world: World,
  shop: State,
  now: number,
  by: ProfitScope['by'],
): Generator<string> {
  const from = new Date(OPENED_AT - DAY_MS).toISOString().slice(0, 10);
  const { total, stock, workInProgress } = drain(profitReport(shop, { from, by }, now));
  const printing = printingOf(world);
  const profit = sumBy(world.orders, netSalesOf) - costOf(world, printing) / MILLI;
  const comparisons = [
    [
      'profit',
      total.profit.cents ?? (total.income.cents ?? 0) - (total.cost.cents ?? 0),
      profit,
      sumBy(world.orders, roundingOf) + COST_KINDS.length / 2,
    ],
    ['stock', stock.cents ?? 0, printing.stock / MILLI, 0.5],
    ['work in progress', workInProgress.cents ?? 0, printing.inProgress / MILLI, 0.5],
  ] as const;
  for (const [what, cents, real, rounding] of comparisons)
    if (Math.abs(cents - real) > rounding) yield `wrong report: ${cents} cents of ${what}, not ${real}`;
}

export const differences = (world: World, shop: State, ledger: Ledger): string[] => [
  ...checkReady(world, shop),
  ...checkStock(world, shop, ledger),
  ...checkMixed(world, shop),
  ...checkCustomers(world, shop),
  ...checkSales(world, ledger),
  ...checkCosts(world, ledger),
];

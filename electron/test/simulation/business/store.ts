/** An online store, whose buyers order, cancel and come back, and whose owner completes and refunds orders there. */
import { NOTHING_PAID } from '#shared/domain/stores/payment.ts';
import type { StoreOrder } from '#shared/domain/stores/schema.ts';
import type { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { reinstate } from './bin.ts';
import { type Action, type Deed, pickFrom, type Scene } from './deed.ts';
import { paidOf } from './money.ts';
import { drawLine, isBusy, learnIds, newOrder, valuesOf } from './ordering.ts';
import { shownOrder } from './screen.ts';
import { send } from './shipping.ts';
import { dueUnits, isOwed, type Line, type Order, required, type World } from './world.ts';

export function connectStore(shop: ShopFixture): void {
  const secret = { id: 'store.key', keyId: '0'.repeat(64), ciphertext: 'A'.repeat(64) };
  const connection = { kind: 'woocommerce', url: 'https://shop.example', secret } as const;
  shop.do(
    { type: 'store.save', id: 'store', settings: {}, connection },
    { type: 'store.report', id: 'store', secretName: secret.id, preexistingOrderRefs: [] },
  );
}

/** What a unit was sold for in the store, where a discount is the same for each. */
const unitCentsOf = ({ priceCents, quantity, discountCents }: Line) => priceCents - discountCents / quantity;

function asInStore(order: Order, now: number): StoreOrder {
  const { ref, paidAt, status, sold } = required(order.store);
  const rows = sold.map((line, position) => ({
    line,
    key: String(position),
    refundedUnits: required(order.lines[position]).cancelled,
  }));
  const lines = rows.map(({ line, key, refundedUnits }) => ({
    key,
    sku: line.sku,
    listing: null,
    title: required(line.sku),
    values: [{ option: 'Colour', value: line.colour }, ...valuesOf(line)],
    quantity: line.quantity - refundedUnits,
    shipped: 0,
    priceCents: line.priceCents,
  }));
  const payment = {
    ...NOTHING_PAID,
    lines: rows.map(({ line, key, refundedUnits }) => ({
      key,
      quantity: line.quantity,
      refundedUnits,
      cents: unitCentsOf(line) * line.quantity,
      refundedCents: unitCentsOf(line) * refundedUnits,
    })),
    shippingCents: order.shippingCents,
    refundedCents: order.refundedCents,
  };
  const common = { ref, number: ref, modifiedAt: now, paidAt, customer: 'Bo' };
  return status === 'refunded'
    ? { ...common, status: 'cancelled', lines: [], payment: NOTHING_PAID }
    : { ...common, status, lines: status === 'paid' ? lines : [], payment };
}

/** PrintRaft reads the order as it is after `change`. */
function sync(
  { world, now }: Scene,
  order: Order,
  event: string,
  change: (order: Order, world: World) => void,
): Deed {
  const changed = structuredClone(order);
  change(changed, structuredClone(world));
  return {
    events: [event],
    command: { type: 'order.sync', store: 'store', order: asInStore(changed, now) },
    isFinal: true,
    happen: () => change(order, world),
  };
}

const place: Action = (scene) => {
  const { world, shop, random, now, step } = scene;
  if (isBusy(world)) return null;
  const ref = String(step);
  const lines = Array.from({ length: random.between(1, 2) }, () => drawLine(scene));
  for (const line of lines) line.discountCents *= line.quantity;
  const order = newOrder(lines, {
    shippingCents: random.pick([0, 390]),
    store: { ref, paidAt: now, status: 'paid', sold: structuredClone(lines) },
  });
  return {
    ...sync(scene, order, 'store order', () => undefined),
    happen() {
      order.id = required(shop.orders.values().find(({ source }) => source?.ref === ref)).id;
      world.orders.push(order);
      learnIds(scene, order);
    },
  };
};

const storeOrder = ({ world, random }: Scene, isFit: (order: Order) => boolean) =>
  pickFrom(random, world.orders.filter((order) => order.store && isFit(order)).slice(-5));

const changing =
  (event: string, isFit: (order: Order) => boolean, change: (order: Order, world: World) => void): Action =>
  (scene) => {
    const order = storeOrder(scene, isFit);
    return order ? sync(scene, order, event, change) : null;
  };

const isPaid = ({ store }: Order) => store?.status === 'paid';
const isSold = (order: Order) => isPaid(order) || order.store?.status === 'shipped';
const setStatus = ({ store }: Order, status: NonNullable<Order['store']>['status']) =>
  (required(store).status = status);

const complete = changing('completed in the store', isPaid, (order) => setStatus(order, 'shipped'));
const poll = changing('store polled', isOwed, () => undefined);

const cancel = changing(
  'cancelled in the store',
  (order) => isPaid(order) && order.parcels.length === 0,
  (order) => {
    setStatus(order, 'cancelled');
    order.isCancelled = true;
  },
);

const comeBack = changing(
  'reinstated in the store',
  ({ store }) => store?.status === 'cancelled',
  (order, world) => {
    setStatus(order, 'paid');
    reinstate(world, order);
  },
);

const refundAll = changing(
  'refunded in full by the store',
  (order) => isSold(order) && order.parcels.length > 0,
  (order) => {
    setStatus(order, 'refunded');
    order.isCancelled = isOwed(order);
    order.refundedCents = paidOf(order);
  },
);

const refundMoney = changing(
  'money refunded by the store',
  (order) => isSold(order) && order.refundedCents === 0,
  (order) => (order.refundedCents = 150),
);

/** An unshipped unit that the buyer has paid for, of an order that has others. */
const refundableLine = (order: Order) =>
  order.lines.find(
    (line, position) =>
      dueUnits(order, line) > 0 &&
      line.quantity === order.store?.sold[position]?.quantity &&
      sumBy(order.lines, ({ quantity, cancelled }) => quantity - cancelled) > 1,
  );

const refundUnit = changing(
  'unit refunded by the store',
  (order) => isSold(order) && refundableLine(order) !== undefined,
  (order) => (required(refundableLine(order)).cancelled += 1),
);

/** The shop adds a unit, and the buyer pays no more. */
const giveUnit: Action = (scene) => {
  const order = storeOrder(
    scene,
    (listed) => isOwed(listed) && listed.lines.every(({ cancelled }) => cancelled === 0),
  );
  const line = order?.lines.find(({ shipped, text }) => shipped === 0 && text === null);
  if (!order || !line) return null;
  const lines = order.lines.map(({ id, quantity }) => ({ id, quantity: quantity + Number(id === line.id) }));
  return {
    events: ['free unit'],
    command: { type: 'order.edit', id: order.id, lines },
    happen() {
      line.quantity += 1;
      line.discountCents += line.priceCents;
    },
  };
};

/** An order that is completed in the store leaves as soon as all its units are there. The store knows of no replacement. */
export function sendCompleted(world: World, shop: ShopFixture): boolean {
  const gone = world.orders.filter(
    (order) =>
      order.store?.status === 'shipped' &&
      order.lines.some((line) => dueUnits(order, line) > 0) &&
      shownOrder(shop, order).shipments.length > order.parcels.length,
  );
  // Of two parcels that leave at once, either may get the older parts, so their slips say which was packed first.
  const slipOf = (order: Order) => shownOrder(shop, order).shipments.at(-1)?.items ?? [];
  const isOlder = (own: Order, other: Order) =>
    slipOf(own).some(({ part, lots }) =>
      slipOf(other).some(
        (row) => row.part === part && (lots[0]?.print ?? '') < (row.lots.at(-1)?.print ?? ''),
      ),
    );
  for (const order of gone.sort((a, b) => Number(isOlder(b, a)) - Number(isOlder(a, b))))
    send(world, order, { units: (line) => dueUnits(order, line), replacements: () => 0 });
  return gone.length > 0;
}

export const STORE_ACTIONS = [
  [4, place],
  [3, complete],
  [4, poll],
  [0.7, cancel],
  [1, comeBack],
  [0.7, refundAll],
  [1, refundMoney],
  [1, refundUnit],
  [0.7, giveUnit],
] as const;

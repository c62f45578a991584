/** An online store, whose buyers order, cancel and come back, and whose owner completes orders there. */
import type { StoreOrder } from '#shared/domain/stores/schema.ts';
import type { ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { reinstate } from './bin.ts';
import { type Action, type Deed, pickFrom, type Scene } from './deed.ts';
import { drawLine, isBusy, learnIds, newOrder, valuesOf } from './ordering.ts';
import { shownOrder } from './screen.ts';
import { send } from './shipping.ts';
import { dueUnits, isOwed, type Order, required, type World } from './world.ts';

export function connectStore(shop: ShopFixture): void {
  const secret = { id: 'store.key', keyId: '0'.repeat(64), ciphertext: 'A'.repeat(64) };
  const connection = { kind: 'woocommerce', url: 'https://shop.example', secret } as const;
  shop.do(
    { type: 'store.save', id: 'store', settings: {}, connection },
    { type: 'store.report', id: 'store', secretName: secret.id, preexistingOrderRefs: [] },
  );
}

function asInStore(order: Order, now: number): StoreOrder {
  const { ref, paidAt, isCompleted } = required(order.store);
  const status = order.isCancelled ? 'cancelled' : isCompleted ? 'shipped' : 'paid';
  const lines = order.lines.map((line, position) => ({
    key: String(position),
    sku: line.sku,
    listing: null,
    title: required(line.sku),
    values: [{ option: 'Colour', value: line.colour }, ...valuesOf(line)],
    quantity: line.quantity - line.cancelled,
    shipped: 0,
    priceCents: line.priceCents,
  }));
  return {
    ref,
    number: ref,
    status,
    modifiedAt: now,
    paidAt,
    customer: 'Bo',
    lines: status === 'paid' ? lines : [],
  };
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
  const lines = Array.from({ length: random.between(1, 2) }, () => ({
    ...drawLine(scene),
    discountCents: 0,
  }));
  const order = newOrder(lines, { store: { ref, paidAt: now, isCompleted: false } });
  return {
    ...sync(scene, order, 'store order', () => undefined),
    happen() {
      order.id = required(shop.orders.values().find(({ source }) => source?.ref === ref)).id;
      world.orders.push(order);
      learnIds(scene, order);
    },
  };
};

const changing =
  (event: string, isFit: (order: Order) => boolean, change: (order: Order, world: World) => void): Action =>
  (scene) => {
    const order = pickFrom(
      scene.random,
      scene.world.orders.filter((listed) => listed.store && isFit(listed)).slice(-5),
    );
    return order ? sync(scene, order, event, change) : null;
  };

const isWaiting = ({ isCancelled, store }: Order) => !isCancelled && !store?.isCompleted;

/** An order that is completed in the store leaves as soon as all its units are there. The store knows of no replacement. */
export function sendCompleted(world: World, shop: ShopFixture): boolean {
  const gone = world.orders.filter(
    (order) =>
      order.store?.isCompleted &&
      order.lines.some((line) => dueUnits(order, line) > 0) &&
      shownOrder(shop, order).shipments.length > order.parcels.length,
  );
  for (const order of gone)
    send(world, order, { units: (line) => dueUnits(order, line), replacements: () => 0 });
  return gone.length > 0;
}

export const STORE_ACTIONS = [
  [4, place],
  [3, changing('completed in the store', isWaiting, ({ store }) => (required(store).isCompleted = true))],
  [
    3,
    changing(
      'store polled',
      () => true,
      () => undefined,
    ),
  ],
  [
    1,
    changing(
      'cancelled in the store',
      (order) => isOwed(order) && order.parcels.length === 0 && isWaiting(order),
      (order) => (order.isCancelled = true),
    ),
  ],
  [
    1,
    changing(
      'reinstated in the store',
      ({ isCancelled }) => isCancelled,
      (order, world) => reinstate(world, order),
    ),
  ],
] as const;

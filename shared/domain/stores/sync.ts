/**
 * Makes our order follow the store's. One rule covers a new order, an edit, a refund, a cancellation, a reinstatement and an
 * order that came from a file. Applying it again changes nothing, so an order may be read any number of times.
 */
import { z } from 'zod';
import { sumBy } from '../../lib/arrays.ts';
import { clamp } from '../../lib/numbers.ts';
import { DAY_MS } from '../../lib/time.ts';
import { isSameValue } from '../canonical.ts';
import { newRecord } from '../fields.ts';
import { accept, command, edit, refuse } from '../handler.ts';
import { resolveSkusOf, updateOrder } from '../orders/handlers.ts';
import { asCancelled } from '../orders/refunds.ts';
import { resolveLines } from '../orders/lines.ts';
import { findByExternalId, ordersWithSameNumber, shopsExternalId } from '../orders/lookup.ts';
import { liveJobs } from '../inventory/owned-jobs.ts';
import { readyParcel, readyUnits } from '../orders/parcel.ts';
import { ship } from '../orders/shipping.ts';
import {
  dueUnits,
  isActive,
  neededParts,
  type Order,
  orderFields,
  type OrderSource,
} from '../orders/schema.ts';
import type { Meta, Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { drain } from '../steps.ts';
import { bySource } from '../state/keys.ts';
import { Id, sameText } from '../text.ts';
import { adoptLines, followLines } from './changes.ts';
import { noSuchStore } from './handlers.ts';
import { followPayment } from './price.ts';
import { cancelRefundedUnits } from './refunded-units.ts';
import { isLasting, type NoticeReason, type Store, StoreOrder } from './schema.ts';

/** What a person should know about the order, if anything, or why the store's version cannot be applied. */
type Outcome = NoticeReason | null | Refusal;

/**
 * Finds our order for the store's, and the external id that it has or would get. That is the id which an import of the
 * store's export would give it, such as `shopify:#1001`, unless another order has the same number.
 */
export function findOrder(
  draft: Draft,
  store: Pick<Store, 'id' | 'kind'>,
  { ref, number, customer, paidAt, placedAt = 0 }: StoreOrder,
) {
  const plainId = shopsExternalId(draft, `${store.kind}:${number}`);
  // Every Shopify store starts at #1001, so the number alone does not identify an order. An order from a file
  // is not this one if it was imported more than a day before this one was placed. An order from a removed
  // store may be this one, since that may have been the same store at a former address.
  const isSame = ({ source, storeRef, createdAt }: Order) =>
    source === null
      ? storeRef === ref || (storeRef === null && placedAt <= createdAt + DAY_MS)
      : source.ref === ref && source.paidAt === paidAt && !draft.get('stores', source.store);
  const { orders } = ordersWithSameNumber(draft, `${store.kind}:${number}`);
  const candidates = orders.filter(isSame);
  const match =
    candidates.find((order) => order.storeRef === ref) ??
    candidates.find((order) => sameText(order.customer, customer)) ??
    candidates[0];
  const externalId =
    match?.externalId ??
    (orders.length === 0 ? plainId : shopsExternalId(draft, `${plainId}@${store.id}/${ref}`));
  const [linked] = draft.find('orders', bySource(store.id, ref));
  return { externalId, order: linked ?? findByExternalId(draft, externalId) };
}

const dueAfter = ({ settings }: Store, start: number) => start + settings.leadDays * DAY_MS;

/** Whether an order has parts that it no longer needs, on the shelf or on a printer. */
const hasSurplus = (draft: Draft, order: Order) =>
  order.items.some((item) => neededParts(order, item) < sumBy(liveJobs(draft, item.jobs), 'runningParts'));

/**
 * Whether the order's last known status in the store is not `paid`, for example because all of it was
 * refunded.
 */
const isWithdrawn = ({ source }: Order) => source !== null && source.status !== 'paid';

function cancel(draft: Draft, order: Order, at: number): NoticeReason | null {
  if (isActive(order))
    edit(draft, 'orders', order.id, asCancelled(draft.get('orders', order.id) ?? order, at));
  return order.state !== 'cancelled' && hasSurplus(draft, { ...order, state: 'cancelled' })
    ? 'printed'
    : null;
}

/**
 * Ships an order that its store has shipped, if all its due units are ready. Otherwise it returns a notice, and
 * `settle` ships the order later. The store knows nothing of replacements, so those wait to be packed.
 */
function followShipped(draft: Draft, id: Id): NoticeReason | null {
  const order = draft.get('orders', id) as Order;
  const parcel = { ...readyParcel(order), replacements: [] };
  const isAllReady = order.lines.every((line) => readyUnits(order, line) === dueUnits(order, line));
  if (isAllReady && parcel.lines.length > 0) ship(draft, order, parcel);
  return isAllReady ? null : 'shipped';
}

/**
 * Cancels units that the store refunded before they were made. A shipped order comes without its lines, so
 * the units are read from its payment.
 */
function followRefundedUnits(draft: Draft, { id, source }: Order, { payment }: StoreOrder): void {
  if (source === null || payment === undefined) return;
  const kept = new Map(
    payment.lines.map(({ key, quantity, refundedUnits }) => [key, quantity - refundedUnits]),
  );
  const changes = source.lines.map(({ key, quantity, shipped }) => ({
    key,
    from: quantity,
    to: clamp((kept.get(key) ?? 0) - shipped, 0, quantity),
  }));
  const lines = source.lines.map((line, position) => ({ ...line, quantity: changes[position]?.to ?? 0 }));
  edit(draft, 'orders', id, { source: { ...source, lines } });
  cancelRefundedUnits(
    draft,
    id,
    changes.filter(({ from, to }) => to < from),
  );
}

/**
 * Records the store's version in the order's `source`. A newer `modifiedAt` alone is not worth a write. It is capped at
 * now, since a time in the future would hide later changes.
 */
function updateSource(
  draft: Draft,
  store: Store,
  order: Order,
  given: StoreOrder,
  facts: Partial<OrderSource>,
): void {
  const { ref, number, status, paidAt, modifiedAt } = given;
  const known = order.source ?? { paidAt, modifiedAt, customer: '', lines: [], readyWrittenBack: false };
  const source = { ...known, store: store.id, ref, number, status, ...facts };
  if (!isSameValue(source, order.source))
    edit(draft, 'orders', order.id, { source: { ...source, modifiedAt: Math.min(modifiedAt, draft.at) } });
}

function createFromStore(
  draft: Draft,
  store: Store,
  given: StoreOrder,
  externalId: string,
  meta: Meta,
): Outcome {
  if (given.lines.length === 0 && given.payment?.lines.length === 0) return 'noItems';
  if (followLines(draft, { lines: [], items: [], shipments: [] }, [], given.lines).lines.length === 0)
    return null;
  const order = newRecord(orderFields, {
    id: draft.newId('orders'),
    customer: given.customer || given.number,
    dueAt: dueAfter(store, given.paidAt),
    externalId,
    lines: [],
    createdAt: meta.at,
  });
  draft.put('orders', order);
  return followPaid(draft, store, order, given, meta) ?? (given.hasNote ? 'note' : null);
}

function followPaid(draft: Draft, store: Store, stored: Order, given: StoreOrder, meta: Meta): Outcome {
  const { source } = stored;
  const adopted = source?.lines.length ? undefined : adoptLines(draft, stored, given.lines);
  const order = { ...stored, lines: adopted?.lines ?? stored.lines };
  const before = adopted?.seen ?? source?.lines ?? [];
  const { lines, quantityChanges, seen, isChanged, hasConflict } = followLines(
    draft,
    order,
    before,
    given.lines,
  );
  const wasWithdrawn = isWithdrawn(stored);
  const isReinstated = order.state === 'cancelled' && wasWithdrawn && lines.length > 0;
  const facts = { customer: given.customer, lines: seen };
  if (lines.length === 0) {
    // The cancelled order keeps its lines, so `source.lines`, which they are compared with, is kept too.
    updateSource(draft, store, stored, given, { status: 'cancelled' });
    return wasWithdrawn ? null : cancel(draft, stored, meta.at);
  }
  if (!isActive(order) && !isReinstated) {
    edit(draft, 'orders', order.id, { lines: order.lines });
    updateSource(draft, store, order, given, facts);
    const differs = order.shipments.length > 0 ? hasConflict : isChanged;
    return differs || source === null ? 'conflict' : null;
  }
  const contents = drain(resolveLines(draft, lines, order));
  if ('code' in contents) return contents;
  const isRenamed = source !== null && given.customer !== '' && given.customer !== source.customer;
  const edited: Order = {
    ...order,
    ...contents,
    customer: isRenamed ? given.customer : order.customer,
    ...(source === null && { dueAt: order.dueAt ?? dueAfter(store, given.paidAt) }),
    ...(isReinstated && {
      state: 'open',
      cancelledAt: null,
      declineReason: null,
      dueAt: dueAfter(store, meta.at),
    }),
  };
  if (!isSameValue(edited, stored)) {
    const from: Order = isReinstated ? { ...order, state: 'open', items: [] } : order;
    const result = drain(updateOrder(draft, from, edited, meta));
    if (!result.ok) return result.refusal;
    // A product may have been added while it was cancelled.
    if (isReinstated) resolveSkusOf(draft, draft.get('orders', order.id) ?? edited, meta);
  }
  // A line that has changed needs its discount again, and a reinstated order its refunds, even if the payment is the same.
  const isEdited = isReinstated || !isSameValue(edited.lines, stored.lines);
  updateSource(draft, store, stored, given, { ...facts, ...(isEdited && { paymentChecksum: '' }) });
  cancelRefundedUnits(draft, order.id, quantityChanges);
  if (hasConflict || adopted?.hasOthers) return 'conflict';
  const after = draft.get('orders', order.id) ?? edited;
  return isChanged && hasSurplus(draft, after) && wantsFewerParts(order, after) ? 'printed' : null;
}

const wantsFewerParts = (before: Order, after: Order) =>
  before.items.some(({ wanted }, position) => (after.items[position]?.wanted ?? 0) < wanted);

function followOrder(draft: Draft, store: Store, given: StoreOrder, meta: Meta): Outcome {
  const { status, ref, modifiedAt, limit = 'unreadable' } = given;
  const { order, externalId } = findOrder(draft, store, given);
  if (order === undefined) {
    if (store.preexistingOrderRefs?.includes(ref) !== false) return null;
    if (status === 'other') return given.paidAt >= store.connectedAt ? 'otherStatus' : null;
    if (status === 'paid') return createFromStore(draft, store, given, externalId, meta);
    if (given.pendingMethod !== undefined) return 'paymentMethod';
    return status === 'unreadable' ? limit : null;
  }
  const { source, state } = order;
  if (status === 'unreadable') return isActive(order) || isWithdrawn(order) ? limit : null;
  if (status === 'hidden') return isActive(order) ? status : null;
  // A former leader's report may arrive after a newer one from its successor.
  if (status === 'other' || modifiedAt < (source?.modifiedAt ?? 0)) return null;
  if (state === 'delivered' && (source === null || status === 'shipped')) {
    // A refund that was not recorded now would later call off a replacement that was promised after it.
    followRefundedUnits(draft, order, given);
    return null;
  }
  if (status === 'paid') return followPaid(draft, store, order, given, meta);
  if (status === source?.status && status !== 'shipped') return null;
  updateSource(draft, store, order, given, {});
  if (status === 'shipped') {
    if (isActive(order)) followRefundedUnits(draft, draft.get('orders', order.id) ?? order, given);
    return status === source?.status ? null : 'shipped';
  }
  // An order that a person imported from a file may be unpaid on purpose, so it is not cancelled.
  return source === null && status === 'unpaid' ? null : cancel(draft, order, meta.at);
}

/** Adds the order's notice, and removes a lasting one whose cause has gone. */
function updateNotices(draft: Draft, store: Store, given: StoreOrder, reason: NoticeReason | null): void {
  const { ref, number, pendingMethod: method } = given;
  const notices = store.notices.filter(
    (notice) =>
      notice.ref !== ref || !isLasting(notice) || (notice.reason === reason && notice.method === method),
  );
  if (reason !== null && !notices.some((notice) => notice.ref === ref && notice.reason === reason)) {
    const order = findOrder(draft, store, given).order?.id ?? null;
    notices.push({ ref, number, order, reason, ...(method && { method }), dismissed: false });
  }
  if (!isSameValue(notices, store.notices)) draft.put('stores', { ...store, notices });
}

/**
 * Brings one order in line with the store's. It writes nothing if the order is up to date, so a dry run tells whether
 * the command needs to be sent.
 */
export const syncOrder = command(
  { permission: null },
  z.object({ store: Id, order: StoreOrder }),
  (draft, { store: id, order }, meta) => {
    const store = draft.get('stores', id);
    if (store === undefined) return noSuchStore(id);
    const outcome = followOrder(draft, store, order, meta);
    if (outcome !== null && typeof outcome === 'object') return refuse(outcome);
    const ourOrder = findOrder(draft, store, order).order;
    if (ourOrder && order.payment && order.modifiedAt >= (ourOrder.source?.modifiedAt ?? 0))
      followPayment(draft, ourOrder, order.payment, order.modifiedAt);
    // The payment is followed first, because shipping the order freezes its prices.
    updateNotices(
      draft,
      store,
      order,
      ourOrder && outcome === 'shipped' ? followShipped(draft, ourOrder.id) : outcome,
    );
    return accept(id);
  },
);

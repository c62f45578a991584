/**
 * Brings orders and stock up to date after a command. It runs after the command has been logged and looks only at the
 * records that changed, so no handler for jobs or prints, and no undo, needs to know about orders.
 */
import { isSameValue } from '../canonical.ts';
import { edit } from '../handler.ts';
import { goodPartsOn } from '../jobs/parts.ts';
import type { Job, Part, Print } from '../model.ts';
import { getPart, hasOtherPlates, latestVersion, libraryBefore, libraryOf } from '../parts/plates.ts';
import { countOf, sameAs, take } from '../parts/stock.ts';
import { collectPrints } from '../prints/collection.ts';
import type { Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byPart, byQuotedPart } from '../state/keys.ts';
import type { Steps } from '../steps.ts';
import { type Id } from '../text.ts';
import { bookArchivedRejects, bookPrint, byUrgency } from '../inventory/booking.ts';
import { withCurrentPart } from '../catalogue/choices.ts';
import { findOwnedJob, yieldsOf } from '../inventory/owned-jobs.ts';
import { coverPart, type ItemEdits, type PartChange, startedPlates } from '../inventory/cover.ts';
import {
  goodPartsOf,
  hasUnknownSku,
  isOrdered,
  neededParts,
  dueUnits,
  isOwed,
  reopenedIfOwed,
  type Order,
  type OrderItem,
} from './schema.ts';
import { addStock, restock } from '../inventory/stock.ts';
import { followSlicing, replaceLoss } from './supply.ts';
import { matchLots } from '../inventory/adjustments.ts';
import { rememberMerges, separateParts } from '../inventory/unmerge.ts';
import { reviveScrapped, scrapUnusable } from '../inventory/scrap.ts';
import { readyParcel } from './parcel.ts';
import { ship } from './shipping.ts';
import { holdUndecided, undecidedOf } from './undecided.ts';
import { withLatestVersions } from './versions.ts';
import { getOrAdd } from '../../lib/maps.ts';

/**
 * Books the parts that the command has cleared or rejected, and then allocates each affected part again. If a plate of
 * 12 clips for an order of 10 is cleared, the order is ready, and the 2 spares go to the next order that waits for
 * clips, or to stock.
 * @param changedParts the parts whose plates the command has changed
 * @param isUndo whether the command was an undo
 */
export function* settle(draft: Draft, changedParts: ReadonlySet<Id>, meta: Meta, isUndo: boolean): Steps {
  const library = changedParts.size > 0 ? libraryBefore(draft) : undefined;
  for (const part of changedParts)
    if (hasOtherPlates(library?.parts.get(part), draft.get('parts', part)))
      restock(draft, latestVersion(libraryOf(draft), part)?.id ?? part, meta);
  collectPrints(draft, isUndo);
  rememberMerges(draft);
  separateParts(draft, isUndo);
  reviveScrapped(draft, isUndo);
  bookPrints(draft);

  const orders = touchedOrders(draft);
  for (const order of ordersToFollow(draft, changedParts)) getOrAdd(orders, order.id, () => order);
  for (const [id, before] of orders) balanceOrder(draft, id, before, meta, isUndo);
  scrapUnusable(draft);
  yield;

  const parts = affectedParts(draft);
  const platesByPart = parts.size > 0 ? startedPlates(draft) : undefined;
  const edits: ItemEdits = new Map();
  for (const [id, change] of parts) {
    coverPart(draft, id, platesByPart?.get(id) ?? [], change, edits, meta);
    yield;
  }
  for (const [id, edited] of edits) {
    const order = draft.get('orders', id) as Order;
    getOrAdd(orders, id, () => order);
    draft.put('orders', { ...order, items: order.items.map((item) => edited.get(item) ?? item) });
  }
  for (const [id, before] of orders) {
    holdUndecided(draft, draft.get('orders', id) as Order, before);
    updateState(draft, id, before);
  }
  matchLots(draft);
  for (const [id, before] of isUndo ? [] : orders) shipIfStoreHasShipped(draft, id, before);
  for (const id of orders.keys()) endShippedNotice(draft, draft.get('orders', id) as Order);
}

/** The orders that the command has changed, each as it was before. */
const touchedOrders = (draft: Draft) =>
  new Map(
    draft
      .touched()
      .flatMap((change) => (change.table === 'orders' ? [[change.id, change.before] as const] : [])),
  );

function bookPrints(draft: Draft): void {
  const touched = [...draft.touched()];
  const jobs = new Set<Id | null | undefined>();
  for (const { table, id, before } of touched) {
    const print = table === 'prints' ? draft.getLiveOrArchived(table, id) : undefined;
    if (table !== 'prints' || print === undefined) continue;
    jobs.add(print.job).add(before?.job);
    bookPrint(draft, print);
  }
  for (const { table, id, before } of touched) {
    if (table !== 'jobs' || before === undefined || jobs.has(id) || draft.get(table, id)) continue;
    const job = findOwnedJob(draft, id);
    if (job && job.goodParts !== before.goodParts)
      bookArchivedRejects(draft, job, before.goodParts - job.goodParts);
  }
}

/** The orders that may be waiting for a plate or have a new version to move to, the most urgent first. */
const ordersToFollow = (draft: Draft, parts: ReadonlySet<Id>): Order[] =>
  [...parts]
    .filter(
      (id) =>
        draft.get('parts', id)?.model ??
        draft.original('parts', id)?.model ??
        draft.get('parts', id)?.supersededBy,
    )
    .flatMap((id) => [byPart(id), byQuotedPart(id)].flatMap((key) => draft.find('orders', key)))
    .sort(byUrgency);

/** Moves an order's surplus parts to stock, and queues replacements for parts that it has lost. */
function balanceOrder(draft: Draft, id: Id, before: Order | undefined, meta: Meta, isUndo: boolean): void {
  const stored = draft.get('orders', id) as Order;
  const order = withLatestVersions(draft, reopenedIfOwed(stored), meta);
  const items = order.items.map((given, position) => {
    // The order's parts may have been merged while it was closed.
    const item = followSlicing(draft, order, withCurrentPart(draft, given), meta);
    const needed = neededParts(order, item);
    if (needed < 0) return withoutSurplus(draft, item, -needed);
    const old = before?.items[position];
    const hasLost = before && old && neededParts(before, old) <= 0 && goodPartsOf(item) < goodPartsOf(old);
    // An undo returns the item to how it was. If its job had been cancelled, no new one is queued.
    const wasCancelled = isUndo && findOwnedJob(draft, item.jobs.at(-1) ?? null)?.status === 'Cancelled';
    return hasLost && needed > 0 && !wasCancelled ? replaceLoss(draft, order, item, meta) : item;
  });
  const lines = order.lines.map((line) => withCurrentPart(draft, line));
  edit(draft, 'orders', id, { items, lines, state: order.state });
}

function withoutSurplus(draft: Draft, item: OrderItem, surplus: number): OrderItem {
  const { taken, rest } = take(item.allocated, surplus);
  addStock(draft, item.part, taken);
  return { ...item, allocated: rest };
}

/**
 * The fields of a print that `allocate` depends on. `print.meter` changes none of them, so it causes no
 * new allocation.
 */
const allocationInputsOf = (print: Print | undefined) =>
  print && [
    [print.job, print.outcome, print.parts, goodPartsOn(print), print.madeOf, print.substitute],
    [print.collectedAt, print.attempt?.cancelRequested ?? false, print.attempt?.cancelsJob ?? false],
  ];

/** The parts whose claims, stock or plates have changed. */
function affectedParts(draft: Draft): Map<Id, PartChange> {
  const parts = new Map<Id, { hasFallen: boolean; added: Job[] | null }>();
  const changeOf = (id: Id) => getOrAdd(parts, id, () => ({ hasFallen: false, added: [] }));
  const add = (part: Id | null | undefined, isNew = false, job?: Job) => {
    const id = getPart(draft, part ?? null)?.id;
    if (id === undefined) return;
    const change = changeOf(id);
    if (!isNew) change.added = null;
    else if (job) change.added?.push(job);
  };
  for (const { table, id, before } of draft.touched()) {
    if (table === 'parts') parts.set(id, { hasFallen: hasFallen(before, draft.get(table, id)), added: null });
    else if (table === 'jobs') {
      const job = findOwnedJob(draft, id);
      add(job?.part, before === undefined, job);
    } else if (table === 'products')
      for (const product of [before, draft.get(table, id)])
        for (const { part } of product?.parts ?? []) add(part);
    else if (table === 'orders') {
      const { state, items = [] } = draft.get(table, id) ?? {};
      for (const [position, item] of items.entries())
        if (state !== before?.state || !isSameValue(item, before?.items[position]))
          add(item.part, before === undefined);
    } else if (table === 'prints') {
      const print = draft.getLiveOrArchived(table, id);
      const job = findOwnedJob(draft, print?.job ?? null);
      if (!print || !job || isSameValue(allocationInputsOf(before), allocationInputsOf(print))) continue;
      add(job.part);
      for (const { part } of yieldsOf(draft, print)) add(part);
      for (const { part } of before?.members ?? []) add(part);
    }
  }
  return parts;
}

const hasFallen = (before: Part | undefined, part: Part | undefined) =>
  before?.stock.some((entry) => countOf(part?.stock ?? [], sameAs(entry)) < entry.quantity) === true;

const lacksParts = (order: Order) =>
  undecidedOf(order).length > 0 ||
  order.lines.some((line) => hasUnknownSku(line) && dueUnits(order, line) > 0) ||
  order.items.some((item) => neededParts(order, item) > 0);

/** An order is ready once all that is due is set aside for it, and delivered once nothing is due. */
function updateState(draft: Draft, id: Id, before: Order | undefined): void {
  const order = draft.get('orders', id) as Order;
  const shippedAt = order.shipments.at(-1)?.at ?? null;
  const isUnshipped = order.shipments.length < (before?.shipments.length ?? 0);
  // If the shipment of a replacement is undone, the order keeps the date of its earlier delivery.
  const earlierDelivery = order.returns.length > 0 ? shippedAt : null;
  const deliveredAt = isUnshipped && order.deliveredAt !== null ? earlierDelivery : order.deliveredAt;
  if (!isOrdered(order)) edit(draft, 'orders', id, { readyAt: null, deliveredAt });
  else if (lacksParts(order)) edit(draft, 'orders', id, { state: 'open', readyAt: null, deliveredAt });
  else if (shippedAt !== null && !isOwed(order))
    edit(draft, 'orders', id, {
      state: 'delivered',
      readyAt: order.readyAt ?? shippedAt,
      deliveredAt: shippedAt,
    });
  else {
    const isReopened = before?.state === 'delivered' && !isUnshipped;
    const readyAt = isReopened ? draft.at : (order.readyAt ?? draft.at);
    edit(draft, 'orders', id, { state: 'ready', readyAt, deliveredAt });
  }
}

/**
 * If the store already calls an order shipped, it is shipped here as soon as its last part arrives. Replacements still
 * wait for a person to pack them.
 */
function shipIfStoreHasShipped(draft: Draft, id: Id, before: Order | undefined): void {
  const order = draft.get('orders', id) as Order;
  if (order.source?.status !== 'shipped' || order.state !== 'ready' || before?.state !== 'open') return;
  if (ship(draft, order, { ...readyParcel(order), replacements: [] }).ok) updateState(draft, id, order);
}

/** Removes the notice that the store has shipped an unfinished order, once no unit of that order is due. */
function endShippedNotice(draft: Draft, order: Order): void {
  const store = draft.get('stores', order.source?.store);
  if (store === undefined || order.lines.some((line) => dueUnits(order, line) > 0)) return;
  const notices = store.notices.filter((notice) => notice.order !== order.id || notice.reason !== 'shipped');
  if (notices.length < store.notices.length) draft.put('stores', { ...store, notices });
}

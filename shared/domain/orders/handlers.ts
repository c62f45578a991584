/**
 * Command handlers for orders. They set what an order wants. `settle.ts` then releases any surplus parts and
 * sets the order's state.
 */
import { z } from 'zod';
import { DAY_MS } from '../../lib/time.ts';
import { actorCan, needsApproval } from '../access/actor.ts';
import { createSchema, editSchema, newRecord, omitUndefined } from '../fields.ts';
import {
  accept,
  ById,
  command,
  duplicateId,
  edit,
  forbidden,
  isResult,
  notFound,
  refuse,
  steppedCommand,
} from '../handler.ts';
import { holdFields, type Job } from '../jobs/schema.ts';
import type { CommandResult, Meta } from '../results.ts';
import { isSameValue } from '../canonical.ts';
import type { Draft } from '../state/draft.ts';
import { drain, type Steps } from '../steps.ts';
import type { Id } from '../text.ts';
import { withCurrentPart } from '../catalogue/choices.ts';
import { supplyItem, trySupplyItem } from './supply.ts';
import { findByExternalId } from './lookup.ts';
import { liveJobs } from '../inventory/owned-jobs.ts';
import { EditedLines, expandSku, NewLines, resolveLines, withLines } from './lines.ts';
import {
  hasNothingLeft,
  isActive,
  isClosed,
  isExpired,
  neededParts,
  type Order,
  orderFields,
  type OrderItem,
  QUOTE_DAYS,
  reopenedIfOwed,
  shippedUnits,
  WorkLines,
} from './schema.ts';
import { withScrapped } from '../inventory/scrap.ts';
import { Price } from '../quantities.ts';
import { Attachments } from '../files/attachment-schema.ts';
import { releaseAttachments, resolveAttachments } from './attachments.ts';
import { quotedFieldsOf } from './quote.ts';
import { storeOf } from './charges.ts';
import { checkDiscounts } from './discounts.ts';
import { withDiscountOnLines, withSamePayment } from './price.ts';
import { setRefunded, unlessBelowRefunded } from './refunds.ts';
import { withLatestVersions } from './versions.ts';

export const wrongState = ({ id, state }: Order) =>
  refuse({ code: 'orderState', params: { order: id, state } });

export const jobsOf = (draft: Draft, { items }: Order) => items.flatMap(({ jobs }) => liveJobs(draft, jobs));

/**
 * Stores an order, and takes the parts that it lacks from stock or queues them.
 * @param before the order's items before an edit. Only an item that wants more than before is supplied, so
 * changing the due date does not queue a cancelled job again.
 */
export function* supplyOrder(
  draft: Draft,
  given: Order,
  meta: Meta,
  before: readonly OrderItem[] = [],
): Steps<CommandResult> {
  // An undo can bring back a line whose part has since got a new version.
  const order = withLatestVersions(draft, reopenedIfOwed(given), meta);
  const items: OrderItem[] = [];
  for (const [position, item] of order.items.entries()) {
    const addedParts = isActive(order) ? item.wanted - (before[position]?.wanted ?? 0) : 0;
    const withScrapBack = () =>
      withScrapped(draft, order, item, Math.min(addedParts, neededParts(order, item)));
    const supplied = addedParts > 0 ? supplyItem(draft, order, withScrapBack(), meta) : item;
    if (isResult(supplied)) return supplied;
    items.push(supplied);
    yield;
  }
  // The parts of a closed order may have been merged meanwhile. Its lines are updated here, because a change
  // made in `settle` is not logged and would block an undo.
  const lines = order.lines.map((line) => withCurrentPart(draft, line));
  draft.put('orders', { ...order, lines, items });
  return accept(order.id);
}

const RefundedCents = Price.optional().meta({
  description: 'The total refunded so far. Any change is recorded as a refund today.',
});

/** After an accepted command, makes the order's refunds add up to `cents`, if that is given. */
function withRefunded(draft: Draft, result: CommandResult, cents: number | undefined): CommandResult {
  const order = result.ok ? draft.get('orders', result.id) : undefined;
  return order && cents !== undefined ? setRefunded(draft, order, cents) : result;
}

export const createOrder = steppedCommand(
  {
    permission: 'jobs.submit',
    summary:
      'Add an order, take its parts from stock and queue jobs for the rest. If an order with the same `externalId` exists, return that order and change nothing.',
  },
  createSchema(orderFields).extend({
    lines: NewLines,
    work: WorkLines.optional(),
    attachments: Attachments.optional(),
    refundedCents: RefundedCents,
    quote: z.boolean().optional().meta({
      description:
        'Saves the order as a quote, which takes no stock and queues nothing until it is accepted.',
    }),
  }),
  function* (draft, { id: requestedId, lines, quote, refundedCents, ...fields }, meta) {
    const { externalId, currency, setupCents, shippingCents, discountCents, feeCents, taxPercent } = fields;
    const prices = lines.map((line) => line.priceCents ?? (line.discountCents || null));
    const needsManager =
      Boolean(
        quote ||
        fields.work?.length ||
        setupCents ||
        shippingCents ||
        discountCents ||
        refundedCents ||
        fields.needsCheck,
      ) || [externalId, currency, feeCents, taxPercent, ...prices].some((value) => value !== null);
    if (needsManager && !actorCan(draft, meta, 'jobs.manage')) return forbidden('jobs.manage');
    const existing = findByExternalId(draft, fields.externalId);
    if (existing !== undefined) return accept(existing.id);
    if (requestedId !== undefined && draft.isTaken('orders', requestedId))
      return duplicateId('orders', requestedId);
    if (fields.priority > 0 && !actorCan(draft, meta, 'jobs.manage')) return forbidden('jobs.manage');
    const contents = yield* resolveLines(draft, lines, { lines: [], items: [] });
    if ('code' in contents) return refuse(contents);
    const attachments = resolveAttachments(draft, fields.attachments ?? []);
    if ('code' in attachments) return refuse(attachments);
    const { principal } = meta.actor;
    const order = newRecord(orderFields, {
      ...fields,
      ...contents,
      attachments,
      ...(quote && {
        state: 'quote' as const,
        expiresAt: fields.expiresAt ?? meta.at + QUOTE_DAYS * DAY_MS,
        taxPercent: fields.taxPercent ?? draft.settings.taxPercent,
        terms: fields.terms ?? (draft.settings.quoteTerms || null),
      }),
      id: requestedId ?? draft.newId('orders'),
      submittedBy: principal && 'id' in principal ? principal.id : null,
      needsApproval: needsApproval(draft, meta),
      createdAt: meta.at,
    });
    // A store's discount is not checked, since its coupon may also cover the shipping.
    const tooHigh = storeOf(order) ? null : checkDiscounts(order);
    if (tooHigh) return refuse(tooHigh);
    draft.put('orders', order);
    return withRefunded(draft, yield* supplyOrder(draft, order, meta), refundedCents);
  },
);

export const editOrder = steppedCommand(
  {
    permission: 'jobs.manage',
    summary: 'Update an order. Its jobs are adjusted to match, and running prints finish.',
  },
  editSchema(orderFields).extend({
    lines: EditedLines.optional(),
    work: WorkLines.optional(),
    attachments: Attachments.optional(),
    refundedCents: RefundedCents,
  }),
  function* (draft, { id, lines, refundedCents, ...fields }, meta) {
    const order = draft.get('orders', id);
    if (order === undefined) return notFound('orders', id);
    const contents = lines === undefined ? { lines: order.lines } : yield* resolveLines(draft, lines, order);
    if ('code' in contents) return refuse(contents);
    const attachments = resolveAttachments(draft, fields.attachments ?? order.attachments, order.attachments);
    if ('code' in attachments) return refuse(attachments);
    const given = { ...order, ...omitUndefined(fields), ...contents, attachments };
    const isResized = order.shipments.length > 0 && !isSameValue(quantitiesOf(order), quantitiesOf(given));
    const [before, edited] = isResized
      ? [withDiscountOnLines(order, order), withDiscountOnLines(order, given)]
      : [order, given];
    const isPaidInStore =
      lines !== undefined && order.state !== 'quote' && (order.source !== null || storeOf(order));
    const next = isPaidInStore ? withSamePayment(before, edited) : edited;
    const result = yield* updateOrder(draft, order, next, meta);
    const tooHigh = result.ok && checkDiscounts(next, before);
    if (tooHigh) return refuse(tooHigh);
    return unlessBelowRefunded(draft, order, withRefunded(draft, result, refundedCents));
  },
);

const quantitiesOf = ({ lines }: Order) => lines.map(({ id, quantity }) => [id, quantity]);

/** The first line that the edit removes, replaces or resizes, although some of it has been shipped. */
function changedShippedLine(order: Order, edited: Order) {
  const quantities = new Map(edited.lines.map(({ id, quantity }) => [id, quantity]));
  return order.lines.find(
    (line) => shippedUnits(order, line) > 0 && quantities.get(line.id) !== line.quantity,
  );
}

/** Replaces an order with its edited version, and passes the changes on to its jobs. */
export function* updateOrder(draft: Draft, order: Order, given: Order, meta: Meta): Steps<CommandResult> {
  const edited: Order =
    isActive(given) && hasNothingLeft(given) ? { ...given, state: 'cancelled', cancelledAt: meta.at } : given;
  if (isClosed(order) && !isSameValue(quantitiesOf(order), quantitiesOf(edited))) return wrongState(order);
  const shipped = changedShippedLine(order, edited);
  if (shipped) return refuse({ code: 'lineShipped', params: { name: shipped.name } });
  const { id, customer, dueAt, priority, externalId } = edited;
  const other = findByExternalId(draft, externalId);
  if (other !== undefined && other.id !== id)
    return refuse({ code: 'duplicateExternalId', params: { order: other.id } });
  draft.put('orders', edited);
  releaseAttachments(draft, order.attachments, edited.attachments);
  for (const job of jobsOf(draft, order))
    edit(draft, 'jobs', job.id, {
      ...(dueAt !== order.dueAt && { dueAt, orderDueAt: dueAt }),
      ...(priority !== order.priority && { priority }),
    });
  if (customer !== order.customer) renameCustomer(draft, edited);
  return yield* supplyOrder(draft, edited, meta, order.items);
}

/**
 * Copies the order's customer to its jobs. That includes archived jobs, since reports group them by customer.
 */
function renameCustomer(draft: Draft, { items, customer }: Order): void {
  for (const id of items.flatMap(({ jobs }) => jobs)) {
    const archived = draft.get('jobs', id) ? undefined : draft.getArchived('jobs', id);
    if (archived === undefined) edit(draft, 'jobs', id, { customer });
    else if (archived.customer !== customer)
      draft.updateArchived('jobs', archived, { ...archived, customer });
  }
}

/** Returns the order if it is open or ready, otherwise a refusal. */
export function activeOrder(draft: Draft, id: Id): Order | CommandResult {
  const order = draft.get('orders', id);
  if (order === undefined) return notFound('orders', id);
  return isActive(order) ? order : wrongState(order);
}

/**
 * Whether any of an order's jobs has printed or is printing. Its submitter can then no longer cancel the
 * order.
 */
export const isStarted = (jobs: readonly Job[]): boolean =>
  jobs.some(({ running, done }) => running + done > 0);

export const acceptQuote = command(
  {
    permission: 'jobs.manage',
    summary:
      'Turn a quote into an order at the quoted prices. For one that has expired, edit `expiresAt` first.',
    sets: ['orders.state'],
  },
  ById,
  (draft, { id }, meta) => {
    const quote = draft.get('orders', id);
    if (quote === undefined) return notFound('orders', id);
    if (quote.state !== 'quote') return refuse({ code: 'notQuote', params: { order: id } });
    if (isExpired(quote, meta.at)) return refuse({ code: 'quoteExpired', params: { order: id } });
    const dueAt = quote.dueAt ?? (quote.leadDays === null ? null : meta.at + quote.leadDays * DAY_MS);
    // Since the quote was made, its parts may have been merged and its SKUs may have got products.
    const items = quote.items.map((item) => withCurrentPart(draft, item));
    const order: Order = { ...quote, state: 'open', dueAt, items, acceptedQuote: quotedFieldsOf(quote) };
    draft.put('orders', order);
    const result = drain(supplyOrder(draft, order, meta));
    if (result.ok) resolveSkusOf(draft, draft.get('orders', id) ?? order, meta);
    return result;
  },
);

export const requeueOrder = command(
  {
    permission: 'jobs.manage',
    summary: "Take an order's missing parts from stock or queue them, and resume its jobs that are on hold.",
  },
  ById,
  (draft, { id }, meta) => {
    const order = activeOrder(draft, id);
    if (isResult(order)) return order;
    for (const job of jobsOf(draft, order)) if (job.held) edit(draft, 'jobs', job.id, holdFields(false));
    // An item that lacks parts is treated as if they had just been ordered.
    const before = order.items.map((item) => ({ ...item, wanted: item.wanted - neededParts(order, item) }));
    return drain(supplyOrder(draft, order, meta, before));
  },
);

/**
 * Matches an order's waiting lines to products where that is now possible, and takes their parts from stock
 * or queues them.
 */
export function resolveSkusOf(draft: Draft, order: Order, meta: Meta): void {
  const expanded = order.lines.map((line) => expandSku(draft, line));
  const { lines, items } = withLines(
    [...order.items, ...expanded.flatMap((expansion) => expansion.items)],
    expanded.map(({ line }) => line),
  );
  const supplied = items.map((item, position) =>
    position < order.items.length ? item : trySupplyItem(draft, order, item, meta, order.needsApproval),
  );
  edit(draft, 'orders', order.id, { lines, items: supplied });
}

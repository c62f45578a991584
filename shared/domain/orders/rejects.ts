/** Writes off bad parts of one order, whichever prints made them. */
import { sumBy } from '../../lib/arrays.ts';
import { accept, ById, command, edit, notFound, refuse } from '../handler.ts';
import { writeBack, writeOff } from '../inventory/adjustments.ts';
import { itemOf } from '../inventory/booking.ts';
import { goodPartsOn, sharesOf } from '../jobs/parts.ts';
import { getPart } from '../parts/plates.ts';
import { countOf, negated, take, withEntries } from '../parts/stock.ts';
import { RejectReason } from '../prints/rejects.ts';
import { Count, Parts } from '../quantities.ts';
import type { CommandResult } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { countKept, returnParts } from './returns.ts';
import type { Order, OrderItem } from './schema.ts';
import type { Print } from '../model.ts';

type Rejection = Order['rejects'][number];

export const rejectOrderParts = command(
  {
    permission: 'prints.control',
    summary:
      'Scrap and replace bad parts of an order: those set aside for it first, and then shipped ones, as a return.',
    sets: ['orders.rejects'],
  },
  ById.extend({
    item: Count.default(0).meta({ description: "A position in the order's `items`, from 0." }),
    parts: Parts,
    reason: RejectReason,
  }),
  (draft, { id, item, parts, reason }) => {
    const order = draft.get('orders', id);
    if (order === undefined) return notFound('orders', id);
    const allocated = order.items[item]?.allocated ?? [];
    const rejectable = countOf(allocated) + countKept(order, item);
    if (parts > rejectable) return refuse({ code: 'notHeld', params: { order: id, held: rejectable } });
    const { taken } = take(allocated, parts);
    if (taken.length > 0) addRejection(draft, order, { item, parts: taken, reason });
    const shipped = parts - countOf(taken);
    if (shipped === 0) return accept(id);
    const choices = { restock: false, replace: true, reason };
    return returnParts(draft, draft.get('orders', id) ?? order, [{ item, parts: shipped }], choices);
  },
);

/**
 * The cause of a rejection's write-off, and the line that pays for it.
 * @param number counts the order's rejections, from 1
 */
const reasonFor = ({ id }: Order, { line }: OrderItem, number: number) => ({
  cause: `order/${id}/${number}`,
  chargedTo: { order: id, line },
});

/** Scraps parts that are set aside for the order, unless it no longer has them. */
export function addRejection(draft: Draft, order: Order, rejection: Rejection): CommandResult {
  const item = order.items[rejection.item];
  const count = countOf(rejection.parts);
  const allocated = withEntries(item?.allocated ?? [], negated(rejection.parts));
  if (item === undefined || countOf(allocated) !== countOf(item.allocated) - count)
    return refuse({ code: 'changedSince', params: { kind: 'order', id: order.id } });
  writeOff(draft, item.part, count, reasonFor(order, item, order.rejects.length + 1));
  const items = order.items.with(rejection.item, { ...item, allocated });
  return edit(draft, 'orders', order.id, { items, rejects: [...order.rejects, rejection] });
}

/** Removes an order's latest rejection. If its item has moved to a new version since, the parts stay scrapped. */
export function removeRejection(
  draft: Draft,
  order: Order,
  { item: position, parts }: Rejection,
): CommandResult {
  const item = order.items[position];
  const part = getPart(draft, item?.part);
  const reason = item && reasonFor(order, item, order.rejects.length);
  if (!item || !part || !reason || !part.adjustments.some(({ cause }) => cause === reason.cause))
    return refuse({ code: 'changedSince', params: { kind: 'order', id: order.id } });
  writeBack(draft, part.id, countOf(parts), reason);
  const items = order.items.with(position, { ...item, allocated: withEntries(item.allocated, parts) });
  return edit(draft, 'orders', order.id, { items, rejects: order.rejects.slice(0, -1) });
}

const goodPartsFor = (print: Print, job: Id) =>
  sumBy(sharesOf(print), (share) => (share.job === job ? goodPartsOn(share) : 0));

/** How many parts the current command has rejected of a job's cleared plates. */
function rejectedAfterClearing(draft: Draft, job: Id): number {
  return sumBy(draft.touched(), ({ table, id, before }) => {
    if (table === 'jobs' && id === job && before && !draft.get(table, id))
      return before.goodParts - (draft.getArchived(table, id)?.goodParts ?? 0);
    const print = table === 'prints' && before?.collectedAt ? draft.get(table, id) : undefined;
    return table === 'prints' && before && print ? goodPartsFor(before, job) - goodPartsFor(print, job) : 0;
  });
}

/**
 * Call after `job.reject`. Returns a refusal if the rejected parts have been shipped already. Those have to
 * be entered as a return, which says whether they are restocked or replaced.
 */
export function checkUnshipped(draft: Draft, job: Id): CommandResult | null {
  const members = draft
    .touched()
    .flatMap((touched) => (touched.table === 'prints' && touched.before?.members) || []);
  const jobs = [job, ...members.flatMap((member) => member.job ?? [])];
  return jobs.map((id) => checkItem(draft, id)).find(Boolean) ?? null;
}

function checkItem(draft: Draft, job: Id): CommandResult | null {
  const { order, item } = itemOf(draft, job) ?? {};
  if (order === undefined || item === undefined || item.shipped.length === 0) return null;
  const isShipped = rejectedAfterClearing(draft, job) > countOf(item.allocated);
  return isShipped ? refuse({ code: 'partsShipped', params: { order: order.id } }) : null;
}

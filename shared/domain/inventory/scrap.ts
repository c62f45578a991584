/**
 * Scraps the parts that no order can use: those of a version whose old parts are no longer good, and personalised ones
 * that their line no longer wants. The part remembers them, since undoing the revision or reinstating the order brings
 * them back.
 */
import { edit } from '../handler.ts';
import type { Order } from '../model.ts';
import type { OrderItem } from '../orders/schema.ts';
import type { ChargedTo, Lots } from '../parts/lot-schema.ts';
import { getPart } from '../parts/plates.ts';
import { canBeStocked, isScrappedVersion } from '../parts/schema.ts';
import { countOf, type Filter, type Stock, take, withEntries } from '../parts/stock.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { adjustedBy, type Reason, writeBack, writeOff } from './adjustments.ts';
import { countOfLots } from './lots.ts';

const reasonFor = (part: Id, chargedTo: ChargedTo): Reason => ({ cause: `scrap/${part}`, chargedTo });

/** The lines of the orders that the command has changed, by their part. */
function touchedLines(draft: Draft): Map<Id, ChargedTo> {
  const orders = draft
    .touched()
    .flatMap(({ table, id }) => (table === 'orders' ? (draft.get(table, id) ?? []) : []));
  return new Map(
    orders.flatMap(({ id, items }) => items.map(({ part, line }) => [part, { order: id, line }] as const)),
  );
}

/**
 * Scraps the unusable parts that the command has left on the shelf. A personalised part is charged to its
 * order.
 */
export function scrapUnusable(draft: Draft): void {
  let lines: Map<Id, ChargedTo> | undefined;
  for (const { table, id } of [...draft.touched()]) {
    const part = table === 'parts' ? draft.get(table, id) : undefined;
    if (part === undefined || part.stock.length === 0 || canBeStocked(part)) continue;
    const chargedTo = part.personal && ((lines ??= touchedLines(draft)).get(id) ?? null);
    edit(draft, 'parts', id, { stock: [], scrapped: withEntries(part.scrapped, part.stock) });
    writeOff(draft, id, countOf(part.stock), reasonFor(id, chargedTo));
  }
}

/**
 * Undoing a revision returns the old version's scrapped parts to stock. If a person goes back to that version with
 * another revision instead, they stay scrapped.
 */
export function reviveScrapped(draft: Draft, isUndo: boolean): void {
  for (const { table, id, before } of [...draft.touched()]) {
    const part = table === 'parts' && before && isScrappedVersion(before) ? draft.get(table, id) : undefined;
    if (part === undefined || isScrappedVersion(part)) continue;
    const revived = isUndo ? part.scrapped : [];
    edit(draft, 'parts', id, { stock: withEntries(part.stock, revived), scrapped: [] });
    writeBack(draft, id, countOf(revived), reasonFor(id, null));
  }
}

/** Takes up to `count` of a part's scrapped pieces off its record, and returns them. */
export function takeScrapped(draft: Draft, id: Id | null, count: number, filter?: Filter): Stock {
  const part = getPart(draft, id);
  const { taken, rest } = take(part?.scrapped ?? [], count, filter);
  if (part !== undefined && taken.length > 0) edit(draft, 'parts', part.id, { scrapped: rest });
  return taken;
}

/**
 * Like `takeScrapped`, for parts of one print. It takes that print's own scrap first. Another print's scrap is taken
 * only for parts that this print no longer has on hand.
 */
export function takeScrappedOf(draft: Draft, id: Id | null, print: Id, count: number, filter: Filter): Stock {
  const part = getPart(draft, id);
  if (part === undefined || part.scrapped.length === 0) return [];
  const countIn = (lots: Lots) => countOfLots(lots.filter((lot) => lot.print === print));
  const ownScrap = -countIn(adjustedBy(draft, part, reasonFor(part.id, null).cause));
  return takeScrapped(draft, id, Math.max(Math.min(count, ownScrap), count - countIn(part.lots)), filter);
}

/** Gives an item back up to `count` of its scrapped personalised parts, now that it wants them again. */
export function withScrapped(draft: Draft, order: Order, item: OrderItem, count: number): OrderItem {
  const taken = draft.get('parts', item.part)?.personal ? takeScrapped(draft, item.part, count) : [];
  if (taken.length === 0) return item;
  writeBack(draft, item.part, countOf(taken), reasonFor(item.part, { order: order.id, line: item.line }));
  return { ...item, allocated: withEntries(item.allocated, taken) };
}

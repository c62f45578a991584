/**
 * Carries a store's changes over to the lines of an order. Only what the store has changed since it was last read is
 * touched, so a person's own edits and answers stay.
 */
import { colourText } from '../parts/schema.ts';
import { isSameValue } from '../canonical.ts';
import { lowerCase } from '../letter-case.ts';
import type { LineInput } from '../orders/lines.ts';
import type { Order, OrderLine, SeenLine } from '../orders/schema.ts';
import type { Draft } from '../state/draft.ts';
import { bySku } from '../state/keys.ts';
import { sameText } from '../text.ts';
import { checksum, toOrderLine } from './lines.ts';
import type { Store, StoreLine } from './schema.ts';

/**
 * A store shows today's SKU and title in old orders too, so they do not say whether a line has changed. Null if the
 * store has deleted the product, and no longer knows.
 */
function fingerprintOf({ sku, listing, options, personalised }: StoreLine): string | null {
  const values = options.map(({ value }) => lowerCase(value));
  return sku === null && listing === null ? null : checksum([listing, personalised, ...values].join());
}

/** Units that were shipped before PrintRaft heard of a line are never made. Later ones are those that it has made. */
function see(line: StoreLine, before?: SeenLine): SeenLine {
  const { key, quantity, priceCents } = line;
  const shipped = before?.shipped ?? line.shipped;
  const item = fingerprintOf(line) ?? before?.item ?? null;
  return { key, item, quantity: Math.max(0, quantity - shipped), shipped, priceCents };
}

/**
 * Pairs the lines of an order that came from a file with the store's. Returns them with their keys, and as if the store had
 * said so before.
 */
export function adoptLines(draft: Draft, order: Order, given: readonly StoreLine[]) {
  type Wanted = ReturnType<typeof toOrderLine>;
  const hasItem = (line: OrderLine, { sku }: Wanted) =>
    sameText(line.sku ?? '', sku) || draft.find('products', bySku(sku)).some(({ id }) => id === line.product);
  // A person may have given a line another SKU since, or replaced a personalised one.
  const likenesses: ((line: OrderLine, wanted: Wanted, from: StoreLine) => boolean)[] = [
    (line, wanted) => hasItem(line, wanted) && sameText(colourText(line), colourText(wanted)),
    (line, { name }) => line.name === name,
    (line, wanted, { sku }) => hasItem(line, wanted) || sameText(line.sku ?? '', sku ?? wanted.sku),
    (line, _, { personalised }) => personalised || line.sku === null,
  ];
  const pairs = new Map<OrderLine, StoreLine>();
  let unpaired = given.map((from) => ({ from, wanted: toOrderLine(draft, from, order.externalId ?? '') }));
  for (const isLike of likenesses)
    unpaired = unpaired.filter(({ from, wanted }) => {
      const line = order.lines.find((one) => !pairs.has(one) && isLike(one, wanted, from));
      if (line !== undefined) pairs.set(line, from);
      return line === undefined;
    });
  const seen = [...pairs].map(([{ quantity }, from]) => ({
    ...see(from),
    quantity,
    shipped: Math.min(from.shipped, Math.max(0, from.quantity - quantity)),
  }));
  const lines = order.lines.map((line) => {
    const storeKey = pairs.get(line)?.key;
    return storeKey === undefined ? line : { ...line, storeKey };
  });
  return { lines, seen, hasOthers: pairs.size < lines.length };
}

/**
 * @param before the store's lines when they were last read
 * @returns the lines for `resolveLines`, what to remember as `before`, and whether the store has changed a line that a
 * person had removed
 */
export function followLines(
  draft: Draft,
  { settings }: Store,
  order: Pick<Order, 'externalId' | 'lines'>,
  before: readonly SeenLine[],
  given: readonly StoreLine[],
) {
  const lines = new Map<number | string, LineInput>(
    order.lines.map(({ id, quantity }) => [id, { id, quantity }]),
  );
  const seen: SeenLine[] = [];
  let isChanged = false;
  let hasConflict = false;
  for (const key of new Set([...before, ...given].map((one) => one.key))) {
    const old = before.find((one) => one.key === key);
    const line = given.find((one) => one.key === key);
    const now = line && see(line, old);
    const own = order.lines.find(({ storeKey }) => storeKey === key);
    const wanted = line && toOrderLine(draft, line, order.externalId ?? '');
    if (own === undefined && settings.ignoredSkus.some((sku) => sameText(sku, wanted?.sku ?? ''))) continue;
    if (now) seen.push(now);
    if (isSameValue(old, now)) continue;
    isChanged = true;
    const { quantity = 0, priceCents = null } = now ?? {};
    if (own === undefined && old?.quantity) hasConflict = true;
    else if (own !== undefined && quantity > 0 && old?.item === now?.item)
      lines.set(own.id, { id: own.id, quantity, priceCents });
    else {
      lines.delete(own?.id ?? key);
      if (wanted && quantity > 0) lines.set(key, { ...wanted, quantity, storeKey: key });
    }
  }
  return { lines: [...lines.values()], seen, isChanged, hasConflict };
}

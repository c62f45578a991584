/**
 * Carries a store's changes over to the lines of an order. Only what the store has changed since it was last read is
 * touched, so a person's own edits and answers stay.
 */
import { isSameValue } from '../canonical.ts';
import { lowerCase } from '../letter-case.ts';
import type { LineInput } from '../orders/lines.ts';
import { hasUnknownSku, type Order, type OrderLine, type SeenLine } from '../orders/schema.ts';
import type { Draft } from '../state/draft.ts';
import { bySku } from '../state/keys.ts';
import { sameText } from '../text.ts';
import { mayBeText } from '../catalogue/option-names.ts';
import { colourText } from '../parts/schema.ts';
import { buyersTexts, type OrderedValue } from '../catalogue/option-schema.ts';
import { fnv1a } from '../state/fnv.ts';
import { isIgnored } from '../orders/lookup.ts';
import { toOrderLine } from './lines.ts';
import type { StoreLine } from './schema.ts';

/**
 * A store shows today's SKU and title in old orders too, so they do not say whether a line has changed. Null if the
 * store has deleted the product, and no longer knows.
 */
function fingerprintOf({ sku, listing, values }: StoreLine): string | null {
  if (sku === null && listing === null) return null;
  return (fnv1a([listing, ...values.map(comparable)].join('\n')) >>> 0).toString(36);
}

/** A store may show a choice by its name or by its slug. */
const comparable = ({ option, value }: OrderedValue) => (mayBeText(option) ? value : lowerCase(value));

function hasValues(line: OrderLine, wanted: readonly OrderedValue[]): boolean {
  const own = [...line.values.map(({ value }) => value), colourText(line)];
  const has = ({ value }: OrderedValue) => own.some((one) => sameText(one, value));
  return wanted.length === 0 ? own.join('') === '' : wanted.every(has);
}

/** Shopify's file lacks the buyer's text, so its line has none. */
const lacksText = (line: OrderLine, { values }: StoreLine) =>
  line.sku !== null &&
  !line.values.some(({ option, value }) => value !== '' && mayBeText(option)) &&
  buyersTexts(line).every(({ value }) => value === '') &&
  values.some(({ option }) => mayBeText(option));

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
    (line, wanted) => hasItem(line, wanted) && hasValues(line, wanted.values),
    (line, { name, values }) => line.name === name && hasValues(line, values),
    (line, { name, values }) => line.name === `${name} - ${values.map(({ value }) => value).join(' / ')}`,
    (line, { name }) => line.name === name,
    (line, wanted, { sku }) => hasItem(line, wanted) || sameText(line.sku ?? '', sku ?? wanted.sku),
    (line, { values }) => line.sku === null || values.some(({ option }) => mayBeText(option)),
  ];
  const pairs = new Map<OrderLine, StoreLine>();
  let unpaired = given.map((from) => ({ from, wanted: toOrderLine(draft, from) }));
  for (const isLike of likenesses)
    unpaired = unpaired.filter(({ from, wanted }) => {
      const line = order.lines.find((one) => !pairs.has(one) && isLike(one, wanted, from));
      if (line !== undefined) pairs.set(line, from);
      return line === undefined;
    });
  const seen = [...pairs].map(([line, from]) => ({
    ...see(from),
    ...(lacksText(line, from) && { item: '' }),
    quantity: line.quantity,
    shipped: Math.min(from.shipped, Math.max(0, from.quantity - line.quantity)),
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
  ours: readonly OrderLine[],
  before: readonly SeenLine[],
  given: readonly StoreLine[],
) {
  const lines = new Map<number | string, LineInput>(ours.map(({ id, quantity }) => [id, { id, quantity }]));
  const seen: SeenLine[] = [];
  let isChanged = false;
  let hasConflict = false;
  for (const key of new Set([...before, ...given].map((one) => one.key))) {
    const last = before.find((one) => one.key === key);
    const line = given.find((one) => one.key === key);
    const now = line && see(line, last);
    // There are several if a person has given each unit its own text.
    const units = ours.filter(({ storeKey }) => storeKey === key);
    const [own] = units;
    const wanted = line && toOrderLine(draft, line, given);
    // A line without a fingerprint is taken to be unchanged, unless it still waits and so has nothing to lose.
    const isWaiting = own !== undefined && hasUnknownSku(own);
    const old = last?.item === null && now && !isWaiting ? { ...last, item: now.item } : last;
    if (now) seen.push(now);
    if (own === undefined && wanted && isIgnored(draft, wanted.sku)) continue;
    if (isSameValue(old, now)) continue;
    isChanged = true;
    const { quantity = 0, priceCents = null } = now ?? {};
    if (own === undefined && old?.quantity) hasConflict = true;
    else if (own !== undefined && units.length === 1 && quantity > 0 && old?.item === now?.item)
      lines.set(own.id, { id: own.id, quantity, priceCents });
    else if (units.length > 1 && old?.quantity === quantity && old.item === now?.item)
      for (const unit of units) lines.set(unit.id, { id: unit.id, quantity: unit.quantity, priceCents });
    else {
      for (const { id } of units) lines.delete(id);
      if (wanted && quantity > 0) lines.set(key, { ...wanted, quantity, storeKey: key });
    }
  }
  return { lines: [...lines.values()], seen, isChanged, hasConflict };
}

/**
 * Carries a store's changes over to the lines of an order. Only what the store has changed since it was last read is
 * touched, so a person's own edits and answers stay.
 */
import { sumBy } from '../../lib/arrays.ts';
import { lowerCase } from '../letter-case.ts';
import type { LineInput } from '../orders/lines.ts';
import { hasUnknownSku, type Order, type OrderLine, type SeenLine, soldUnits } from '../orders/schema.ts';
import type { Draft } from '../state/draft.ts';
import { bySku } from '../state/keys.ts';
import { sameText } from '../text.ts';
import { mayBeText, nameKey } from '../catalogue/option-names.ts';
import { awaitsFile, colourText } from '../parts/schema.ts';
import { buyersTexts, isWithheld, type OrderedValue } from '../catalogue/option-schema.ts';
import { fnv1a } from '../state/fnv.ts';
import { isIgnoredSku } from '../orders/lookup.ts';
import { ownItems } from '../orders/own-parts.ts';
import { libraryOf } from '../parts/plates.ts';
import { toOrderLine } from './lines.ts';
import { listsTexts, type QuantityChange } from './refunded-units.ts';
import type { StoreLine } from './schema.ts';
import { commonValues } from './values.ts';

const checksumOf = (texts: readonly (string | null)[]) => (fnv1a(texts.join('\n')) >>> 0).toString(36);

/**
 * A checksum of what a line orders: its listing and its values. SKU and title are left out, because a store shows
 * today's in old orders too. Null if the store has deleted the product.
 */
function fingerprintOf({ sku, listing, values }: StoreLine): string | null {
  if (sku === null && listing === null) return null;
  return checksumOf([listing, ...commonValues(values).map(comparable)]);
}

/**
 * Choices are compared in lower case, since a store may show one by its name (`Red`) or by its slug (`red`).
 */
const comparable = ({ option, value }: OrderedValue) => (mayBeText(option) ? value : lowerCase(value));

/**
 * Whether the store now spells a buyer's text differently. The fingerprint ignores case for an option such as
 * "Dog", since only the product knows that it is a text, for which `REX` differs from `rex`.
 */
const isRespelt = (line: OrderLine, { values }: StoreLine) =>
  line.values.some(
    ({ option, value, isText }) =>
      (isText ?? hasUnknownSku(line)) &&
      !values.some((given) => given.value.includes(value) || (isWithheld(given) && given.option === option)),
  );

/** The withheld values that a line still waits for. There are none once a person has made the line's file. */
export function awaitedValues(
  draft: Draft,
  { items }: Pick<Order, 'items'>,
  line: OrderLine,
): OrderedValue[] {
  const withheld = line.values.filter(isWithheld);
  const personalised = withheld.length > 0 ? ownItems(libraryOf(draft), items, line) : [];
  const isWaiting =
    hasUnknownSku(line) || (personalised.length > 0 && personalised.every(({ part }) => awaitsFile(part)));
  return isWaiting ? withheld : [];
}

/**
 * Whether the store's line now has a value that was withheld before. That happens once the product asks for
 * it.
 */
const givesAwaited = ({ values }: StoreLine, awaited: readonly OrderedValue[]) =>
  awaited.some(({ option }) =>
    values.some((given) => nameKey(given.option) === nameKey(option) && !isWithheld(given)),
  );

function hasValues(line: OrderLine, wanted: readonly OrderedValue[]): boolean {
  const lineValues = [...line.values.map(({ value }) => value), colourText(line)];
  const isInLine = ({ value }: OrderedValue) => lineValues.some((ownValue) => sameText(ownValue, value));
  return wanted.length === 0 ? lineValues.join('') === '' : wanted.every(isInLine);
}

/** Whether the store has a text that our line lacks, as it does after an import of Shopify's file. */
const lacksText = (line: OrderLine, { values }: StoreLine) =>
  line.sku !== null &&
  !line.values.some(({ option, value }) => value !== '' && mayBeText(option)) &&
  buyersTexts(line).every(({ value }) => value === '') &&
  values.some(({ option }) => mayBeText(option));

/**
 * What to remember of a store's line. Units that the store had shipped before PrintRaft first read the line are never
 * made: of 5 with 2 shipped, 3 count.
 */
function toSeenLine(line: StoreLine, before?: SeenLine): SeenLine {
  const { key, quantity, priceCents } = line;
  const shipped = before?.shipped ?? line.shipped;
  const item = fingerprintOf(line) ?? before?.item ?? null;
  const spelling = checksumOf(line.values.map(({ value }) => value));
  return { key, item, spelling, quantity: Math.max(0, quantity - shipped), shipped, priceCents };
}

/**
 * Pairs the lines of an order that came from a file with the store's. Returns them with their store keys, and a
 * `SeenLine` for each, as if the store had been read before.
 */
export function adoptLines(draft: Draft, order: Order, given: readonly StoreLine[]) {
  type Wanted = ReturnType<typeof toOrderLine>;
  const hasItem = (line: OrderLine, { sku }: Wanted) =>
    sameText(line.sku ?? '', sku) || draft.find('products', bySku(sku)).some(({ id }) => id === line.product);
  // The tests go from strict to loose, since a person may have given a line another SKU or replaced a
  // personalised line.
  const matchers: ((line: OrderLine, wanted: Wanted, from: StoreLine) => boolean)[] = [
    (line, wanted) => hasItem(line, wanted) && hasValues(line, wanted.values),
    (line, { name, values }) => line.name === name && hasValues(line, values),
    (line, { name, values }) => line.name === `${name} - ${values.map(({ value }) => value).join(' / ')}`,
    (line, { name }) => line.name === name,
    (line, wanted, { sku }) => hasItem(line, wanted) || sameText(line.sku ?? '', sku ?? wanted.sku),
    (line, { values }) => line.sku === null || values.some(({ option }) => mayBeText(option)),
  ];
  const pairs = new Map<OrderLine, StoreLine>();
  let unpaired = given.map((from) => ({ from, wanted: toOrderLine(draft, from) }));
  for (const isLike of matchers)
    unpaired = unpaired.filter(({ from, wanted }) => {
      const line = order.lines.find((candidate) => !pairs.has(candidate) && isLike(candidate, wanted, from));
      if (line !== undefined) pairs.set(line, from);
      return line === undefined;
    });
  const seen = [...pairs].map(([line, from]) => ({
    ...toSeenLine(from),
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
 * Whether the store's line now orders another item or text. If no fingerprint was stored, that is assumed only for a
 * line whose SKU is still unknown.
 */
function isOtherItem(
  ourLines: readonly OrderLine[],
  last: SeenLine,
  now: SeenLine,
  line: StoreLine,
): boolean {
  if (last.item !== now.item) return last.item !== null || ourLines.some(hasUnknownSku);
  return (last.spelling ?? now.spelling) !== now.spelling && ourLines.some((unit) => isRespelt(unit, line));
}

/**
 * Works out what the store's changes mean for an order's lines.
 * @param before the store's lines when they were last read
 * @returns the lines for `resolveLines`, the changes for `cancelRefundedUnits`, the next `before`, and whether the
 * store has made a change that the order cannot follow
 */
export function followLines(
  draft: Draft,
  order: Pick<Order, 'lines' | 'items' | 'shipments'>,
  before: readonly SeenLine[],
  given: readonly StoreLine[],
) {
  const lines = new Map<number | string, LineInput>(
    order.lines.map(({ id, quantity }) => [id, { id, quantity }]),
  );
  const hasShipped = order.shipments.length > 0;
  const seen: SeenLine[] = [];
  const quantityChanges: QuantityChange[] = [];
  let isChanged = false;
  let hasConflict = false;
  for (const key of new Set([...before, ...given].map((line) => line.key))) {
    const last = before.find((listed) => listed.key === key);
    const line = given.find((listed) => listed.key === key);
    // One line in the store is several lines here if a person has given each unit its own text.
    const ourLines = order.lines.filter(({ storeKey }) => storeKey === key);
    const [first] = ourLines;
    const wanted = line && toOrderLine(draft, line, given);
    if (first === undefined && wanted && isIgnoredSku(draft, wanted.sku)) continue;
    const now = line && toSeenLine(line, last);
    if (now) seen.push(now);
    const from = last?.quantity ?? 0;
    const to = now?.quantity ?? 0;
    const awaited = hasShipped ? [] : ourLines.flatMap((unit) => awaitedValues(draft, order, unit));
    const isReplaced =
      last && now ? to > 0 && (isOtherItem(ourLines, last, now, line) || givesAwaited(line, awaited)) : false;
    if (now && now.priceCents !== last?.priceCents && !hasShipped)
      for (const { id, quantity } of ourLines) lines.set(id, { id, quantity, priceCents: now.priceCents });
    if (from === to && !isReplaced) continue;
    isChanged = true;
    const hasOwnTexts = ourLines.length > 1 || (to < from && ourLines.some(listsTexts));
    if (hasShipped || (hasOwnTexts && to > 0 && !isReplaced)) {
      const isPartlyShipped = line !== undefined && line.shipped > (now?.shipped ?? 0);
      quantityChanges.push({
        key,
        from,
        to,
        ...(isPartlyShipped && { unshipped: line.quantity - line.shipped }),
      });
      hasConflict ||= isReplaced || to > Math.max(from, sumBy(ourLines, soldUnits));
    } else if (first === undefined && from > 0) hasConflict = true;
    else if (first !== undefined && to > 0 && !isReplaced)
      lines.set(first.id, { ...lines.get(first.id), quantity: to + first.cancelled });
    else {
      for (const { id } of ourLines) lines.delete(id);
      if (wanted && to > 0) lines.set(key, { ...wanted, quantity: to, storeKey: key });
    }
  }
  const isEmpty = hasShipped ? seen.every(({ quantity }) => quantity === 0) : lines.size === 0;
  return { lines: isEmpty ? [] : [...lines.values()], quantityChanges, seen, isChanged, hasConflict };
}

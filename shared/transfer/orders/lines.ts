/** Reads what a row of an order file orders, and when that is due. */
import { isPersonalColumn, OPTION_FIELD, type OrderPreset } from '../../contract/import-export.ts';
import { isCalled } from '../../domain/catalogue/option-names.ts';
import { type ProductOption, WITHHELD } from '../../domain/catalogue/option-schema.ts';
import { isPlainColour } from '../../domain/filaments/matching.ts';
import type { Settings } from '../../domain/settings/schema.ts';
import type { Draft } from '../../domain/state/draft.ts';
import { bySku } from '../../domain/state/keys.ts';
import { productOf, toOrderLine, withKeptValues } from '../../domain/stores/lines.ts';
import type { StoreLine } from '../../domain/stores/schema.ts';
import { withoutPrices } from '../../domain/stores/surcharges.ts';
import { decodeEntities, parseValues, splitName } from '../../domain/stores/values.ts';
import { dayOf, parseZonedTime } from '../../i18n/zoned-time.ts';
import { DAY_MS } from '../../lib/time.ts';
import type { OrderRow } from './layouts.ts';
import { readVariations } from './variations.ts';

/** The columns that are options by themselves. */
const OPTION_COLUMNS: Readonly<Record<string, string>> = {
  lineMaterial: 'Material',
  size: 'Size',
  finish: 'Finish',
  personalised: 'Personalisation',
};

/**
 * @param row has a SKU or an item name
 * @param options those of its product that mean something
 * @param isWholeTitle whether the item's name is a listing's, so that what follows its dash is no variant
 */
function toStoreLine(
  row: OrderRow,
  preset: OrderPreset | undefined,
  options: readonly ProductOption[] = [],
  isWholeTitle = false,
): StoreLine {
  const decode = preset === 'etsy' || preset === 'woocommerce' ? decodeEntities : String;
  const item = decode(row.item ?? '');
  const split = splitName(
    preset === undefined
      ? item.replace(/ (?:[–—] (.+)|\((.+)\))$/, ' - $1$2')
      : item.replace(/ [–—] (?!.* [-–—] )/, ' - '),
  );
  // Other sources have no rule for naming a variant, so only a colour after a SKU's name is taken for one.
  const hasVariant =
    preset === undefined ? row.sku !== undefined && isPlainColour(split.variant) : preset !== 'etsy';
  const named = hasVariant && !isWholeTitle ? split : { title: item, variant: '' };
  const kindOf = (name: string) => options.find((option) => isCalled(option, name))?.kind;
  const isText = (name: string) => kindOf(name) === 'text';
  const chosen =
    row.variations === undefined
      ? parseValues(named.variant)
      : readVariations(decode(row.variations), isText);
  const columns = Object.entries(row).flatMap(([field, value]) => {
    const option = field.startsWith(OPTION_FIELD) ? field.slice(OPTION_FIELD.length) : OPTION_COLUMNS[field];
    // For any other product, the column "Phone" is the buyer's own number.
    const isWanted = option !== undefined && (!isPersonalColumn(option) || kindOf(option) !== undefined);
    return isWanted && typeof value === 'string' && value.trim() !== '' ? { option, value } : [];
  });
  const values = [...chosen, ...columns].map((given) => (preset === 'etsy' ? given : withoutPrices(given)));
  return {
    key: '',
    sku: row.sku ?? null,
    listing: row.listing === undefined ? null : `${preset ?? 'listing'}:${row.listing}`,
    title: chosen.some(({ value }) => value !== '' && named.variant.includes(value)) ? named.title : item,
    values,
    quantity: row.quantity ?? 0,
    shipped: 0,
    priceCents: row.priceCents ?? null,
  };
}

/** Shopify's file lacks the buyer's text. An empty one makes the line wait, where it would be made without it. */
export function orderLineOf(draft: Draft, row: OrderRow, preset: OrderPreset | undefined) {
  const isWholeTitle = preset === 'shopify' && draft.find('products', bySku(row.item ?? '')).length > 0;
  const read = toStoreLine(row, preset, [], isWholeTitle);
  const options = productOf(draft, read)?.options.filter(({ kind }) => kind !== 'nothing') ?? [];
  const texts = options.filter(({ kind }) => kind === 'text');
  const line = toOrderLine(
    draft,
    withKeptValues(draft, options.length > 0 ? toStoreLine(row, preset, options, isWholeTitle) : read),
  );
  const lacking = preset === 'shopify' && row.personalised === undefined ? texts : [];
  return {
    ...line,
    values: [...line.values, ...lacking.map(({ name }) => ({ option: name, value: WITHHELD }))],
  };
}

/** The end of the last day of the shop's lead time. */
export function dueAfter(
  placedAt: number | null | undefined,
  { leadDays, timeZone }: Settings,
): number | undefined {
  if (placedAt === undefined || placedAt === null) return undefined;
  const day = Date.parse(dayOf(placedAt, timeZone)) + leadDays * DAY_MS;
  return parseZonedTime(dayOf(day, 'UTC'), timeZone, 'end') ?? undefined;
}

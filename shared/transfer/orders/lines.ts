/** Reads what a row of an order file orders, and when that is due. */
import { OPTION_FIELD, type OrderPreset } from '../../contract/import-export.ts';
import { isPlainColour } from '../../domain/filaments/matching.ts';
import type { Settings } from '../../domain/settings/schema.ts';
import type { Draft } from '../../domain/state/draft.ts';
import { bySku } from '../../domain/state/keys.ts';
import { toOrderLine } from '../../domain/stores/lines.ts';
import type { StoreLine } from '../../domain/stores/schema.ts';
import {
  decodeEntities,
  keptValues,
  parseValues,
  splitName,
  withoutPrices,
} from '../../domain/stores/values.ts';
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

/** @param row has a SKU or an item name */
function toStoreLine(row: OrderRow, preset: OrderPreset | undefined): StoreLine {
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
  const named = hasVariant ? split : { title: item, variant: '' };
  const chosen =
    row.variations === undefined ? parseValues(named.variant) : readVariations(decode(row.variations));
  const columns = Object.entries(row).flatMap(([field, value]) => {
    const option = field.startsWith(OPTION_FIELD) ? field.slice(OPTION_FIELD.length) : OPTION_COLUMNS[field];
    return option !== undefined && typeof value === 'string' && value.trim() !== '' ? { option, value } : [];
  });
  const values = keptValues([...(preset === 'etsy' ? chosen : chosen.map(withoutPrices)), ...columns]);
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
  const line = toOrderLine(draft, toStoreLine(row, preset));
  const [product] =
    preset === 'shopify' && row.personalised === undefined ? draft.find('products', bySku(line.sku)) : [];
  const texts = product?.options.flatMap(({ kind, name }) =>
    kind === 'text' ? { option: name, value: '' } : [],
  );
  return { ...line, values: [...line.values, ...(texts ?? [])] };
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

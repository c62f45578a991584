/** Reads a line's `meta_data`, which has its variation's attributes and whatever plugins have added. */
import { z } from 'zod';
import type { OrderedValue } from '#shared/domain/catalogue/option-schema.ts';
import { nameWithoutPrice, withoutPrice } from '#shared/domain/stores/surcharges.ts';
import { decodeEntities, isHidden } from '#shared/domain/stores/values.ts';

const Shown = z.string().optional().catch(undefined);
export const Meta = z.object({
  key: z.string(),
  value: z.unknown().optional(),
  display_key: Shown,
  display_value: Shown,
});
type Meta = z.output<typeof Meta>;

/** WooCommerce itself notes a backorder, in the store's language. */
const INTERNAL_KEY = /^(?:backordered|nachbestellt|lieferrückstand)$/i;

const Raw = z.object({ raw_value: Shown, raw: Shown });

/** The texts as they were typed, which Product Add-Ons and Advanced Product Fields keep in records of their own. */
function typedTexts(meta: readonly Meta[]): string[] {
  const entriesOf = (value: unknown): unknown[] =>
    typeof value === 'object' && value ? Object.values(value) : [];
  return meta
    .filter(({ key }) => key === '_pao_ids' || key === '_wapf_meta')
    .flatMap(({ value }) => entriesOf(value))
    .flatMap((entry) => [entry, ...entriesOf(entry)])
    .flatMap((entry) => {
      const { raw_value, raw } = Raw.safeParse(entry).data ?? {};
      return raw_value ?? raw ?? [];
    })
    .map(decodeEntities);
}

export function valuesIn(meta: readonly Meta[]): OrderedValue[] {
  const typed = typedTexts(meta).sort((a, b) => b.length - a.length);
  return meta.flatMap(({ key, value, display_key: name = key, display_value: shown }) => {
    // A value that is not a text is a plugin's own record.
    if (INTERNAL_KEY.test(key) || (typeof value !== 'string' && typeof value !== 'number')) return [];
    // An attribute is stored as a slug. What the buyer typed is shown without its line breaks.
    const text = decodeEntities(key.startsWith('pa_') ? (shown ?? String(value)) : String(value));
    const raw = typed.find((own) => text.startsWith(own) && withoutPrice(text.slice(own.length)) === '');
    return {
      option: isHidden(key) ? key : nameWithoutPrice(decodeEntities(name)),
      value: raw ?? withoutPrice(text),
    };
  });
}

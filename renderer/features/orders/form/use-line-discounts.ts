import { useWatch } from 'react-hook-form';
import type { Order } from '#shared/domain/orders/schema.ts';
import { findPart } from '#shared/domain/parts/plates.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useCatalogue } from '../line-name.tsx';
import { productWith } from './line-options.ts';
import { choiceIn, lineField, lineKeys, lineTexts, storedIdOf } from './lines.ts';

/** The name and label of each line's discount field in the surrounding form. */
export function useLineDiscounts(order: Order | undefined) {
  const { t } = useTranslator();
  const values = useWatch<Values>();
  const shop = useCatalogue();
  const stored = new Map<number | undefined, string>(order?.lines.map(({ id, name }) => [id, name]));
  return lineKeys(values).map((key) => {
    const texts = lineTexts(values, key);
    const named = texts.sku
      ? productWith(shop.products, texts.sku)
      : findPart(shop, choiceIn(shop, texts).part);
    const name = joinFacts(stored.get(storedIdOf(key)) ?? named?.name ?? texts.sku, texts.colour);
    return { name: lineField(key, 'discountCents'), label: t('orderScreens.form.lineDiscount', { name }) };
  });
}

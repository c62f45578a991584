/** The fields in which a person says how many of each thing leave or come back. */
import { z } from 'zod';
import { formatMadeOf } from '#shared/contract/blocker-messages.ts';
import type { Order, OrderItem, OrderLine } from '#shared/domain/orders/schema.ts';
import { colourText } from '#shared/domain/parts/schema.ts';
import { Count } from '#shared/domain/quantities.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { TextField } from '../../components/forms/fields.tsx';
import { amount, blankAsNull, type DecimalSeparator, WHOLE } from '../../components/forms/parse-input.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { formatBuyersText } from '../orders/format-order.ts';

export type QuantityRow = Readonly<{ field: string; label: string; most: number }>;

/** Enough to tell a line from the order's others: `Tag · Large · Emma`. */
export function formatLine(line: OrderLine): string {
  const values = line.values.map(({ value }) => value);
  return joinFacts(line.name, ...(values.length > 0 ? values : [colourText(line)]));
}

/** Enough to tell an item from the order's others: `Lid · Red · Emma`. */
export function formatItem(translator: Translator, { lines }: Order, item: OrderItem): string {
  const line = lines.find(({ id }) => id === item.line);
  const colours = (item.shipped[0] ?? item.allocated[0])?.colours ?? [];
  const isAlone = lines.length === 1;
  return joinFacts(
    item.name,
    !isAlone && formatMadeOf(translator, { material: null, colours }),
    line && formatBuyersText(line),
  );
}

/** Gives the numbers by field, with 0 for a blank one. At least one must be above 0. */
export function quantitiesSchema(rows: readonly QuantityRow[], decimal: DecimalSeparator) {
  const fields = rows.map(
    ({ field, most }) =>
      [field, blankAsNull(amount(Count.max(most), WHOLE, decimal)).transform((count) => count ?? 0)] as const,
  );
  return z
    .object(Object.fromEntries(fields))
    .refine((counts) => Object.values(counts).some((count) => count > 0), {
      path: rows.slice(0, 1).map(({ field }) => field),
      params: { reason: 'noQuantity' },
    })
    .transform((counts) => ({ counts }));
}

export function QuantityFields({ rows }: Readonly<{ rows: readonly QuantityRow[] }>) {
  const { t, number } = useTranslator();
  return (
    <div className="quantity-rows">
      {rows.map(({ field, label, most }) => (
        <TextField
          key={field}
          name={field}
          label={label}
          hint={t('shipping.outOf', { number: number(most) })}
          placeholder="0"
          numeric
        />
      ))}
    </div>
  );
}

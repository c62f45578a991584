import { useState } from 'react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import { countKept, keptByCustomer, suggestedRefund } from '#shared/domain/orders/returns.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { findPart } from '#shared/domain/parts/plates.ts';
import { canBeStocked } from '#shared/domain/parts/schema.ts';
import { RejectReason } from '#shared/domain/prints/rejects.ts';
import { Price } from '#shared/domain/quantities.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { ChoiceField, TextField } from '../../components/forms/fields.tsx';
import { formatPriceInput } from '../../components/forms/format-input.ts';
import { amount, blankAsNull, MONEY } from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useLibrary } from '../files/parts.ts';
import { ReasonField } from '../jobs/forms/parts-forms.tsx';
import { useMoney } from '../orders/figures.tsx';
import { formatItem, QuantityFields, type QuantityRow, quantitiesSchema } from './quantities.tsx';

const OUTCOMES = ['replace', 'refund', 'neither'] as const;
const FATES = ['scrap', 'restock'] as const;

type Row = QuantityRow & Readonly<{ item: number }>;
type Counts = Readonly<Record<string, number>>;

const itemsIn = (rows: readonly Row[], counts: Counts) =>
  rows.map(({ item, field }) => ({ item, parts: counts[field] ?? 0 })).filter(({ parts }) => parts > 0);

/** Takes shipped parts back, and says what the customer gets for them and what becomes of them. */
export function ReturnForm({ order }: Readonly<{ order: Order }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { decimal } = useSchemas();
  const library = useLibrary();
  const [rows] = useState(() =>
    order.items
      .map((item, position) => ({
        item: position,
        field: `item${position}`,
        label: formatItem(translator, order, item),
        most: countKept(order, position),
      }))
      .filter(({ most }) => most > 0),
  );
  const outcomes = OUTCOMES.filter((outcome) => outcome !== 'replace' || order.state !== 'cancelled');
  const canRestock = rows
    .flatMap(({ item }) => keptByCustomer(order, item))
    .flatMap(({ part }) => findPart(library, part) ?? [])
    .some(canBeStocked);
  const fields = z
    .object({
      outcome: z.enum(OUTCOMES),
      fate: z.enum(FATES),
      refundCents: blankAsNull(amount(Price, MONEY, decimal)),
      reason: blankAsNull(RejectReason),
    })
    .and(quantitiesSchema(rows, decimal))
    .transform((body) => ({
      ...body,
      refundCents:
        body.outcome === 'refund'
          ? (body.refundCents ?? suggestedRefund(order, itemsIn(rows, body.counts)))
          : 0,
    }))
    .refine(({ outcome, refundCents }) => outcome !== 'refund' || refundCents > 0, {
      path: ['refundCents'],
      params: { reason: 'empty' },
    });
  // A typo in a hidden field must not hold up the form.
  const schema = z.preprocess(
    (values: Values) => (values.outcome === 'refund' ? values : { ...values, refundCents: '' }),
    fields,
  );
  return (
    <CommandForm
      title={t('shipping.return.title', { name: order.customer })}
      description={t('shipping.return.description')}
      submit={t('shipping.return.submit')}
      isBlocked={() => rows.length === 0}
      schema={schema}
      defaults={{
        ...Object.fromEntries(rows.map(({ field }) => [field, rows.length === 1 ? '1' : ''])),
        outcome: outcomes[0] ?? 'neither',
        fate: 'scrap',
        refundCents: '',
        reason: '',
      }}
      command={({ counts, outcome, fate, refundCents, reason }) => ({
        type: 'order.return',
        id: order.id,
        items: itemsIn(rows, counts),
        replace: outcome === 'replace',
        restock: fate === 'restock',
        refundCents,
        ...(reason !== null && { reason }),
      })}
    >
      <QuantityFields rows={rows} />
      <ChoiceField
        name="outcome"
        label={t('shipping.return.outcome')}
        choices={outcomes.map((value) => ({ value, label: t(`shipping.return.outcomes.${value}`) }))}
      />
      <RefundField order={order} rows={rows} />
      {canRestock && (
        <ChoiceField
          name="fate"
          label={t('shipping.return.fate')}
          choices={FATES.map((value) => ({ value, label: t(`shipping.return.fates.${value}`) }))}
        />
      )}
      <ReasonField />
    </CommandForm>
  );
}

function RefundField({ order, rows }: Readonly<{ order: Order; rows: readonly Row[] }>) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const money = useMoney(order.currency);
  const values = useWatch<Values>();
  if (values.outcome !== 'refund') return null;
  const cents = suggestedRefund(
    order,
    itemsIn(rows, quantitiesSchema(rows, decimal).safeParse(values).data?.counts ?? {}),
  );
  return (
    <TextField
      name="refundCents"
      label={t('shipping.refund.amount')}
      {...(cents > 0 && {
        placeholder: formatPriceInput(cents, decimal),
        hint: t('shipping.return.suggested', { amount: money(cents) }),
      })}
      width={4}
      numeric
    />
  );
}

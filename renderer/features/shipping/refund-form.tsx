import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import { isPriced, priceOfUnits, refundableOf } from '#shared/domain/orders/price.ts';
import { dueUnits, type Order } from '#shared/domain/orders/schema.ts';
import { Parts, Price } from '#shared/domain/quantities.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { ChoiceField, SelectField, TextField } from '../../components/forms/fields.tsx';
import { amount, MONEY, WHOLE } from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useMoney } from '../orders/figures.tsx';
import { formatLine } from './quantities.tsx';

const KINDS = ['amount', 'units'] as const;

type OrderProps = Readonly<{ order: Order }>;

const dueLinesOf = (order: Order) => order.lines.filter((line) => dueUnits(order, line) > 0);

/** Records money that was paid back without any parts coming back. */
export function RefundForm({ order }: OrderProps) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const [firstDue] = dueLinesOf(order);
  const schema = z.discriminatedUnion('refund', [
    z.object({ refund: z.literal('amount'), line: z.string(), refundCents: amount(Price, MONEY, decimal) }),
    z.object({ refund: z.literal('units'), dueLine: z.string(), units: amount(Parts, WHOLE, decimal) }),
  ]);
  return (
    <CommandForm
      title={t('shipping.refund.title', { name: order.customer })}
      description={t('shipping.refund.description')}
      submit={t('shipping.refund.submit')}
      schema={schema}
      defaults={{
        refund: 'amount',
        line: '',
        refundCents: '',
        dueLine: String(firstDue?.id ?? ''),
        units: '1',
      }}
      command={(body) => ({
        type: 'order.refund',
        id: order.id,
        ...(body.refund === 'units'
          ? { line: Number(body.dueLine), units: body.units }
          : { cents: body.refundCents, ...(body.line !== '' && { line: Number(body.line) }) }),
      })}
    >
      {firstDue && (
        <ChoiceField
          name="refund"
          label={t('shipping.refund.kind')}
          choices={KINDS.map((value) => ({ value, label: t(`shipping.refund.kinds.${value}`) }))}
        />
      )}
      <Fields order={order} />
    </CommandForm>
  );
}

function Fields({ order }: OrderProps) {
  return useWatch({ name: 'refund' }) === 'units' ? (
    <UnitFields order={order} />
  ) : (
    <AmountFields order={order} />
  );
}

const optionsFor = (lines: Order['lines']) =>
  lines.map((line) => (
    <option key={line.id} value={line.id}>
      {formatLine(line)}
    </option>
  ));

function AmountFields({ order }: OrderProps) {
  const { t } = useTranslator();
  const money = useMoney(order.currency);
  const isWholeOrder = useWatch({ name: 'line' }) === '';
  return (
    <>
      {order.lines.length > 1 && (
        <SelectField name="line" label={t('orderScreens.item')}>
          <option value="">{t('shipping.refund.wholeOrder')}</option>
          {optionsFor(order.lines)}
        </SelectField>
      )}
      <TextField
        name="refundCents"
        label={t('shipping.refund.amount')}
        {...(isWholeOrder &&
          isPriced(order) && { hint: t('shipping.refund.most', { amount: money(refundableOf(order)) }) })}
        width={4}
        numeric
      />
    </>
  );
}

function UnitFields({ order }: OrderProps) {
  const { t, number } = useTranslator();
  const money = useMoney(order.currency);
  const values = useWatch<Values>();
  const lines = dueLinesOf(order);
  const line = lines.find(({ id }) => String(id) === values.dueLine);
  const due = line ? dueUnits(order, line) : 0;
  const units = Number(values.units);
  const kept = line ? line.quantity - line.cancelled : 0;
  const isKnown = line && line.priceCents !== null && Number.isInteger(units) && units > 0 && units <= due;
  return (
    <>
      <SelectField name="dueLine" label={t('orderScreens.item')}>
        {optionsFor(lines)}
      </SelectField>
      <TextField
        name="units"
        label={t('orderScreens.quantity')}
        hint={
          isKnown
            ? t('shipping.refund.unitsPrice', {
                number: number(due),
                amount: money(priceOfUnits(order, line, kept - units, kept)),
              })
            : t('shipping.refund.unitsHint', { number: number(due) })
        }
        numeric
      />
    </>
  );
}

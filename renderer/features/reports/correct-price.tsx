/** Replaces a mistyped price in the prints and shipments that were charged it. */
import { useState } from 'react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import { PRICES, type PriceName } from '#shared/domain/costing/correct-price.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { SelectField, TextField } from '../../components/forms/fields.tsx';
import { formatNumberInput, formatPriceInput } from '../../components/forms/format-input.ts';
import {
  amount,
  type DecimalSeparator,
  MONEY,
  type Unit,
  WHOLE,
} from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { decimalOf } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { PER_KWH } from './formats.ts';
import { type ListedPrice, listPrices } from './list-prices.ts';

const UNITS: Partial<Record<PriceName, Unit>> = {
  powerWatts: WHOLE,
  feePercent: WHOLE,
  electricityCentsPerMwh: PER_KWH,
};
const unitOf = ({ price }: ListedPrice) => UNITS[price] ?? MONEY;
const keyOf = ({ price, of = '' }: ListedPrice) => `${price}/${of}`;

const formatValue = (listed: ListedPrice, decimal: DecimalSeparator) =>
  unitOf(listed) === MONEY
    ? formatPriceInput(listed.value, decimal)
    : formatNumberInput(listed.value, decimal, unitOf(listed).factor);

export function CorrectPriceForm() {
  const translator = useTranslator();
  const { t, locale } = translator;
  const [prices] = useState(() => listPrices(translator, useReplica.getState().tables));
  const find = (key: string | undefined) => prices.find((listed) => keyOf(listed) === key);
  const schema = z
    .object({ price: z.string(), wrong: z.string(), right: z.string() })
    .transform((given, context) => {
      const listed = find(given.price);
      if (listed === undefined) {
        context.addIssue({ code: 'custom', path: ['price'], params: { reason: 'unchosen' } });
        return z.NEVER;
      }
      const value = amount(PRICES[listed.price], unitOf(listed), decimalOf(locale));
      const { data, error } = z.object({ wrong: value, right: value }).safeParse(given);
      for (const issue of error?.issues ?? []) context.addIssue({ ...issue });
      return data
        ? { price: listed.price, ...(listed.of !== undefined && { of: listed.of }), ...data }
        : z.NEVER;
    });
  return (
    <CommandForm
      title={t('reports.correct.title')}
      description={t('reports.correct.description')}
      submit={t('reports.correct.submit')}
      schema={schema.refine(({ wrong, right }) => wrong !== right, {
        path: ['right'],
        params: { reason: 'samePrice' },
      })}
      defaults={{ price: '', wrong: '', right: '' }}
      command={(body) => ({ type: 'settings.correctPrice', ...body })}
    >
      <PriceField prices={prices} find={find} />
      <TextField name="wrong" label={t('reports.correct.wrong')} width={3} numeric />
      <TextField name="right" label={t('reports.correct.right')} width={3} numeric />
    </CommandForm>
  );
}

type PriceFieldProps = Readonly<{
  prices: readonly ListedPrice[];
  find: (key: string | undefined) => ListedPrice | undefined;
}>;

function PriceField({ prices, find }: PriceFieldProps) {
  const { t, locale } = useTranslator();
  const chosen = find(useWatch<Values>({ name: 'price' }));
  const now = chosen && formatValue(chosen, decimalOf(locale));
  return (
    <SelectField
      name="price"
      label={t('reports.correct.price')}
      {...(now !== undefined && { hint: t('reports.correct.now', { value: now }) })}
    >
      <option value="">{t(prices.length > 0 ? 'reports.correct.choose' : 'reports.correct.none')}</option>
      {Array.from(
        Map.groupBy(prices, ({ group }) => group),
        ([group, members]) => (
          <optgroup key={group} label={t(`reports.correct.groups.${group}`)}>
            {members.map((listed) => (
              <option key={keyOf(listed)} value={keyOf(listed)}>
                {listed.name}
              </option>
            ))}
          </optgroup>
        ),
      )}
    </SelectField>
  );
}

/** The variants in the product form. A blank field shows what counts instead. */
import { useState } from 'react';
import { useController, useFormContext, useWatch } from 'react-hook-form';
import { variantName } from '#shared/domain/catalogue/variants.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { CheckBox } from '../../../components/check-box.tsx';
import { Field } from '../../../components/forms/fields.tsx';
import { MoreFields } from '../../../components/forms/more-fields.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { boughtField } from '../../buying/bought-field.ts';
import { useBoughtParts } from '../../buying/product-parts.tsx';
import { splitKeys } from '../../orders/form/lines.ts';
import { useSetValues } from '../../orders/form/use-set-values.ts';
import {
  combinationKeys,
  formOptions,
  type Row,
  rowOf,
  variantField,
  VARIANTS_FIELD,
} from './variant-values.ts';

const ROWS_AT_ONCE = 24;

/** @param hasMinimum false for a product that is never kept in stock */
export function VariantFields({ hasMinimum }: Readonly<{ hasMinimum: boolean }>) {
  const { t } = useTranslator();
  const values = useWatch<Values>();
  const invalid = Object.keys(useFormContext<Values>().formState.errors).filter((name) =>
    name.startsWith('variant'),
  );
  const allBought = useBoughtParts();
  const options = formOptions(values);
  const filled = splitKeys(values[VARIANTS_FIELD]);
  const [stored] = useState(filled);
  const [ticked, setTicked] = useState<readonly string[] | null>(null);
  const [shown, setShown] = useState(ROWS_AT_ONCE);
  if (options.length === 0) return null;
  const used = options.filter((option) =>
    option.values.some(({ key }) => stored[0]?.split('_').includes(key)),
  );
  const usual = used.length > 0 ? used : [options.find(({ kind }) => kind !== 'colour') ?? options[0]];
  const varying = ticked ?? usual.flatMap((option) => option?.key ?? []);
  const keys = distinct([...combinationKeys(options.filter(({ key }) => varying.includes(key))), ...filled]);
  const rows = keys
    .filter(
      (key, position) => position < shown || invalid.some((name) => name.startsWith(variantField(key, ''))),
    )
    .flatMap((key) => rowOf(options, key) ?? []);
  const bought = allBought.filter(({ id }) =>
    [boughtField(id), ...filled.map((key) => variantField(key, boughtField(id)))].some(
      (name) => values[name],
    ),
  );
  /** That of the most specific other row that stands for this one too, or else the product's. */
  const inherited = (row: Row, field: string) =>
    filled
      .filter((key) => key !== row.key && key.split('_').every((value) => row.key.split('_').includes(value)))
      .sort((a, b) => b.split('_').length - a.split('_').length)
      .map((key) => values[variantField(key, field)])
      .find(Boolean);
  const isUnstocked = (row: Row) =>
    row.factor > 1 || row.key.split('_').some((key) => values[`option${key}-isUnstocked`]);
  return (
    <MoreFields label={t('products.variants.title')} names={invalid} startsOpen={stored.length > 0}>
      <div className="variant-rows">
        {options.length > 1 && (
          <fieldset className="choices">
            <legend>{t('products.variants.rows')}</legend>
            {options.map(({ key, name }) => (
              <CheckBox
                key={key}
                label={name || t('optionScreens.unnamed')}
                checked={varying.includes(key)}
                onChange={(isOn) =>
                  setTicked(isOn ? [...varying, key] : varying.filter((other) => other !== key))
                }
              />
            ))}
          </fieldset>
        )}
        {rows.map((row) => {
          const name = variantName(row) || t('optionScreens.noValue');
          const input = (field: string, label: string, fallback?: string) => (
            <VariantInput
              key={field}
              row={row.key}
              field={field}
              label={label}
              placeholder={inherited(row, field) ?? fallback}
            />
          );
          return (
            <div
              key={row.key}
              role="group"
              aria-label={t('products.variants.row', { name })}
              className="variant-row"
            >
              <p>{name}</p>
              {input('sku', t('products.columns.sku'))}
              {input('priceCents', t('products.columns.price'), values.priceCents)}
              {hasMinimum &&
                input(
                  'minimumStock',
                  t('products.columns.minimum'),
                  isUnstocked(row) ? '0' : values.minimumStock,
                )}
              {bought.map(({ id, name: label }) =>
                input(boughtField(id), label, String(row.factor * (Number(values[boughtField(id)]) || 0))),
              )}
            </div>
          );
        })}
        {keys.length > shown && (
          <button type="button" className="button" onClick={() => setShown(2 * shown)}>
            {t('listings.more')}
          </button>
        )}
      </div>
    </MoreFields>
  );
}

type VariantInputProps = Readonly<{
  row: string;
  field: string;
  label: string;
  placeholder: string | undefined;
}>;

/** The form has no value for it until somebody types, so that an untouched row leaves no draft. */
function VariantInput({ row, field, label, placeholder }: VariantInputProps) {
  const name = variantField(row, field);
  const { value = '', ref } = useController<Partial<Values>>({ name }).field;
  const setValues = useSetValues();
  const change = (text: string) =>
    setValues((values) => ({
      [name]: text,
      [VARIANTS_FIELD]: distinct([...splitKeys(values[VARIANTS_FIELD]), row]).join(),
    }));
  return (
    <Field name={name} label={label}>
      {(control) => (
        <input
          {...control}
          {...(field !== 'sku' && { inputMode: 'decimal', className: 'numeric' })}
          ref={ref}
          name={name}
          type="text"
          autoComplete="off"
          spellCheck={false}
          value={value}
          placeholder={placeholder}
          onChange={({ target }) => change(target.value)}
        />
      )}
    </Field>
  );
}

/** The bought parts in the product form. Each has a field for its quantity, which is blank unless the product takes it. */
import { useId, useState } from 'react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import type { Part, Product } from '#shared/domain/model.ts';
import { PartsPerProduct } from '#shared/domain/catalogue/schema.ts';
import { compareNatural } from '#shared/lib/strings.ts';
import { TextField } from '../../components/forms/fields.tsx';
import { amount, blankAsNull, WHOLE } from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useSetValues } from '../orders/form/use-set-values.ts';
import { boughtField } from './bought-field.ts';

const fieldOf = ({ id }: Part) => boughtField(id);

/** Those that there were when the form opened. */
export function useBoughtParts(): readonly Part[] {
  const [parts] = useState(() =>
    [...useReplica.getState().tables.parts.values()]
      .filter(({ bought }) => bought !== null)
      .sort((a, b) => compareNatural(a.name, b.name)),
  );
  return parts;
}

export function useBoughtSchema() {
  const { decimal } = useSchemas();
  const parts = useBoughtParts();
  const quantity = blankAsNull(amount(PartsPerProduct, WHOLE, decimal));
  return z.object(Object.fromEntries(parts.map((part) => [fieldOf(part), quantity]))).transform((given) => ({
    boughtParts: parts.flatMap((part) => {
      const count = given[fieldOf(part)];
      return count ? { part: part.id, quantity: count } : [];
    }),
  }));
}

export const useBoughtValues = (listed: Product['boughtParts'] = []): Values =>
  Object.fromEntries(
    useBoughtParts().map((part) => [
      fieldOf(part),
      String(listed.find((entry) => entry.part === part.id)?.quantity ?? ''),
    ]),
  );

export function BoughtPartFields({ label, hint }: Readonly<{ label?: string; hint?: string }>) {
  const { t } = useTranslator();
  const id = useId();
  const parts = useBoughtParts();
  const values = useWatch<Values>();
  const setValues = useSetValues();
  const filled = parts.filter((part) => values[fieldOf(part)]);
  // A field stays while its number is being replaced.
  const [kept, keep] = useState(filled);
  const shown = [...new Set([...kept, ...filled])];
  const offered = parts.filter((part) => !shown.includes(part) && !part.bought?.retired);
  const add = (part: Part | undefined) => {
    if (part === undefined) return;
    keep([...shown, part]);
    setValues(() => ({ [fieldOf(part)]: '1' }));
  };
  if (parts.length === 0) return null;
  return (
    <>
      <div className="field" data-width={6}>
        <label htmlFor={id}>{label ?? t('buying.parts')}</label>
        <select
          id={id}
          value=""
          aria-describedby={`${id}-hint`}
          onChange={({ target }) => add(offered.find((part) => part.id === target.value))}
        >
          <option value="">{t('buying.pick')}</option>
          {offered.map((part) => (
            <option key={part.id} value={part.id}>
              {part.name}
            </option>
          ))}
        </select>
        <p id={`${id}-hint`} className="hint">
          {hint ?? t('buying.quantityHint')}
        </p>
      </div>
      {shown.map((part) => (
        <TextField key={part.id} name={fieldOf(part)} label={part.name} width={2} numeric />
      ))}
    </>
  );
}

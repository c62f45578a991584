import { useFormContext, useWatch } from 'react-hook-form';
import { useShallow } from 'zustand/react/shallow';
import { SuggestField } from '../../components/forms/fields.tsx';
import type { Values } from '../../components/forms/resolver.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { knownSpelling, suggestCustomers } from './customers.ts';

const MAX_SUGGESTIONS = 50;

/** Suggests the customers of earlier orders and jobs. Its form must pass its body through `withKnownCustomer`. */
export function CustomerField({ width = 6 }: Readonly<{ width?: 3 | 4 | 6 }>) {
  const { t } = useTranslator();
  const current = useFormContext<Values>().formState.defaultValues?.customer;
  const typed = (useWatch<Partial<Values>>({ name: 'customer' }) ?? '').trim();
  const suggestions = useReplica(
    useShallow(({ tables }) => suggestCustomers(tables, typed, MAX_SUGGESTIONS)),
  );
  const name = useReplica(({ tables }) => knownSpelling(tables, typed, current));
  return (
    <SuggestField
      name="customer"
      label={t('forms.fields.customer')}
      width={width}
      suggestions={suggestions}
      hint={name === typed ? undefined : t('orderScreens.form.knownCustomer', { name })}
    />
  );
}

/** See `knownSpelling`. */
export const withKnownCustomer = <B extends Readonly<{ customer: string }>>(
  body: B,
  current?: string,
): B => ({
  ...body,
  customer: knownSpelling(useReplica.getState().tables, body.customer, current),
});

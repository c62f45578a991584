import { useFormContext, useWatch } from 'react-hook-form';
import { SuggestField } from '../../components/forms/fields.tsx';
import type { Values } from '../../components/forms/resolver.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import { knownSpelling, suggestCustomers } from './customers.ts';
import { useFieldMatches, useFieldSearch, withOlder } from './older-orders.ts';

const MAX_SUGGESTIONS = 50;

/** Suggests the customers of earlier orders and jobs. Its form must pass its body through `withKnownCustomer`. */
export function CustomerField({ width = 6 }: Readonly<{ width?: 3 | 4 | 6 }>) {
  const { t } = useTranslator();
  const current = useFormContext<Values>().formState.defaultValues?.customer;
  const typed = (useWatch<Partial<Values>>({ name: 'customer' }) ?? '').trim();
  useFieldSearch('customer');
  const known = {
    orders: withOlder(
      useTable('orders'),
      useFieldMatches(({ customer }) => customer),
    ),
    jobs: useTable('jobs'),
  };
  const suggestions = suggestCustomers(known, typed, MAX_SUGGESTIONS);
  const name = knownSpelling(known, typed, current);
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
export function withKnownCustomer<B extends Readonly<{ customer: string }>>(body: B, current?: string): B {
  const { orders, jobs } = useReplica.getState().tables;
  const known = { orders: withOlder(orders, useFieldMatches.getState().customer), jobs };
  return { ...body, customer: knownSpelling(known, body.customer, current) };
}

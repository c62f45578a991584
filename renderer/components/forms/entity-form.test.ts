import { expect, it } from 'vitest';
import { z } from 'zod';
import { input, managed } from '#shared/domain/fields.ts';
import { Price } from '#shared/domain/quantities.ts';
import { formSchema, formValues } from './entity-form.ts';

const fields = {
  id: managed(z.string()),
  paid: input(z.boolean().default(false)),
  finish: input(z.enum(['raw', 'sanded']).default('raw')),
  quoteCents: input(Price.nullable().default(null), { unit: 'cents' }),
};

it('starts a new form with the defaults', () => {
  const values = formValues(fields, '.', null);
  expect(values).toEqual({ paid: '', finish: 'raw', quoteCents: '' });
  expect(formSchema(fields, '.').parse(values)).toEqual({ paid: false, finish: 'raw', quoteCents: null });
});

it('shows a record in display units and parses it back', () => {
  const inputs = { paid: true, finish: 'sanded', quoteCents: 1_250 } as const;
  const values = formValues(fields, ',', { id: 'A', ...inputs });
  expect(values).toEqual({ paid: 'yes', finish: 'sanded', quoteCents: '12,50' });
  expect(formSchema(fields, ',').parse(values)).toEqual(inputs);
});

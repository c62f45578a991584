/** An order's lines for work as form values. `work` lists their keys. */
import { z } from 'zod';
import { type Order, WorkLine } from '#shared/domain/orders/schema.ts';
import { Price } from '#shared/domain/quantities.ts';
import { formatPriceInput } from '../../../components/forms/format-input.ts';
import { amount, type DecimalSeparator, MONEY } from '../../../components/forms/parse-input.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { splitKeys } from './lines.ts';

export const workField = (key: string, field: PropertyKey) => `work${key}-${String(field)}`;

export const workFields = (keys: readonly string[]) => [
  'work',
  ...keys.flatMap((key) => [workField(key, 'name'), workField(key, 'priceCents')]),
];

const rowValues = (key: string, name: string, price: string): Values => ({
  [workField(key, 'name')]: name,
  [workField(key, 'priceCents')]: price,
});

export const workValues = (work: Order['work'], decimal: DecimalSeparator): Values => ({
  ...Object.fromEntries(
    work.flatMap(({ name, priceCents }, key) =>
      Object.entries(rowValues(String(key), name, formatPriceInput(priceCents, decimal))),
    ),
  ),
  work: [...work.keys()].join(),
});

export function addWork(values: Partial<Values>): Values {
  const keys = splitKeys(values.work);
  const key = String(Math.max(-1, ...keys.map(Number)) + 1);
  return { ...rowValues(key, '', ''), work: [...keys, key].join() };
}

export const removeWork = (values: Partial<Values>, key: string): Values => ({
  work: splitKeys(values.work)
    .filter((other) => other !== key)
    .join(),
});

/** A row that was left blank is no line. */
export function workSchema(decimal: DecimalSeparator) {
  const row = WorkLine.extend({ priceCents: amount(Price, MONEY, decimal) });
  return z.custom<Partial<Values>>().transform((values, context) => {
    const keys = splitKeys(values.work);
    const lines = keys.flatMap((key) => {
      const [name = '', priceCents = ''] = ['name', 'priceCents'].map(
        (field) => values[workField(key, field)],
      );
      if ((name + priceCents).trim() === '') return [];
      const { data, error } = row.safeParse({ name, priceCents });
      for (const issue of error?.issues ?? [])
        context.addIssue({ ...issue, path: [workField(key, issue.path[0] ?? 'name')] });
      return data ?? [];
    });
    return { work: { lines, fields: workFields(keys) } };
  });
}

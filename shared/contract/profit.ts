/** The query and response of `GET /api/v2/reports/profit` and the `profit` request. */
import { z } from 'zod';
import { Cost, Period } from './reports.ts';

export const PROFIT_GROUPINGS = ['product', 'customer', 'month'] as const;
export const PROFIT_FIGURES = ['income', 'cost', 'profit', 'profitPerHour'] as const;

export const ProfitScope = Period.safeExtend({ by: z.enum(PROFIT_GROUPINGS).default('product') });
export type ProfitScope = z.output<typeof ProfitScope>;

export const ProfitQuery = ProfitScope.safeExtend({
  limit: z.coerce.number().int().min(1).max(1_000).default(100),
});
export type ProfitQuery = z.output<typeof ProfitQuery>;

const ProfitFigures = z.object({
  orders: z.int().meta({ description: 'Orders that were delivered in the period.' }),
  units: z.int(),
  income: Cost.meta({ description: 'What was paid, after discounts and refunds.' }),
  cost: Cost.meta({ description: "Printed and bought parts, labour and the stores' fees." }),
  profit: Cost,
  printSeconds: z.int().nullable().meta({
    description: 'For the parts, at the average of their kind. Null if some were never printed here.',
  }),
  profitPerHour: Cost,
});
export type ProfitFigures = z.output<typeof ProfitFigures>;

const ProfitRow = ProfitFigures.extend({
  id: z.string().nullable().meta({ description: 'Of the product, or of a part that was ordered by itself.' }),
  name: z.string().meta({ description: 'For a month, such as 2031-03.' }),
});
export type ProfitRow = z.output<typeof ProfitRow>;

export const ProfitReport = z.object({
  from: z.string(),
  to: z.string(),
  by: z.enum(PROFIT_GROUPINGS),
  currency: z.string(),
  total: ProfitFigures,
  rows: z.array(ProfitRow).meta({ description: 'Months in their order, and others by profit.' }),
  rowCount: z.int().meta({ description: 'Includes the rows beyond `limit`.' }),
  missing: z
    .array(z.enum(['price', 'parts', 'labourRate', 'storeFees']))
    .meta({ description: 'What the figures that are not complete lack.' }),
  otherCurrencies: z
    .array(z.object({ currency: z.string(), orders: z.int(), income: Cost }))
    .meta({ description: 'The orders that are left out of all other figures.' }),
});
export type ProfitReport = z.output<typeof ProfitReport>;

export const profitFileName = ({ by, from, to }: ProfitScope) =>
  `${['profit', by, from, to].filter(Boolean).join('-')}.csv`;

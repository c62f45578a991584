/** The query and response of `GET /api/v2/reports/profit` and the `profit` request. */
import { z } from 'zod';
import { COST_KINDS } from '../domain/costing/entries.ts';
import { Cost, Period } from './reports.ts';

export const PROFIT_GROUPINGS = ['product', 'customer', 'month'] as const;
export const PROFIT_FIGURES = ['income', 'cost', 'profit', 'profitPerHour'] as const;

export const ProfitScope = Period.safeExtend({ by: z.enum(PROFIT_GROUPINGS).default('product') });
export type ProfitScope = z.output<typeof ProfitScope>;

export const ProfitQuery = ProfitScope.safeExtend({
  limit: z.coerce.number().int().min(1).max(1_000).default(100),
});
export type ProfitQuery = z.output<typeof ProfitQuery>;

const Gap = z.enum(['price', 'parts', 'boughtParts', 'labourRate', 'postage', 'storeFees']);
export type Gap = z.output<typeof Gap>;

const ProfitFigures = z.object({
  orders: z.int().meta({ description: 'Orders of which units were shipped in the period.' }),
  units: z.int(),
  income: Cost.meta({ description: 'Net sales: with shipping charged, without tax, discounts and refunds.' }),
  cost: Cost.meta({ description: 'The sum of `costs`.' }),
  costs: z.record(z.enum(COST_KINDS), Cost).meta({
    description:
      '`filament`, `machine` and `energy` are those of the parts that were shipped. `writeOffs` is failures and scrap.',
  }),
  profit: Cost,
  printSeconds: z.int().meta({ description: 'For the parts that were shipped or written off.' }),
  profitPerHour: Cost,
});
export type ProfitFigures = z.output<typeof ProfitFigures>;

const ProfitRow = ProfitFigures.extend({
  id: z.string().nullable().meta({ description: 'Of the product, or of a part that was ordered by itself.' }),
  name: z.string().meta({ description: 'For a month, such as 2031-03.' }),
  isStock: z.boolean().meta({ description: 'The row of the failures and scrap that no order bears.' }),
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
  missing: z.array(Gap).meta({ description: 'What the figures that are not complete lack.' }),
  missingIn: z
    .partialRecord(Gap, z.string())
    .meta({ description: 'For each of `missing`, the id of an order that lacks it, if any does.' }),
  otherCurrencies: z
    .array(z.object({ currency: z.string(), orders: z.int(), income: Cost, cost: Cost }))
    .meta({
      description:
        "The orders that are left out of all other figures. Their `cost` is in the shop's currency.",
    }),
  stock: Cost.meta({ description: 'What the printed parts on hand have cost, today and not in the period.' }),
  workInProgress: Cost.meta({
    description: 'What the ended prints for orders and stock have cost whose plates are not cleared yet.',
  }),
});
export type ProfitReport = z.output<typeof ProfitReport>;

export const profitFileName = ({ by, from, to }: ProfitScope) =>
  `${['profit', by, from, to].filter(Boolean).join('-')}.csv`;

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
  printSeconds: z
    .int()
    .meta({ description: 'The print time of the parts that were shipped or written off.' }),
  profitPerHour: Cost,
});
export type ProfitFigures = z.output<typeof ProfitFigures>;

const ProfitRow = ProfitFigures.extend({
  id: z
    .string()
    .nullable()
    .meta({ description: 'The ID of the product, or of a part that was ordered by itself.' }),
  name: z.string().meta({ description: 'A month is written like 2031-03.' }),
  isStock: z
    .boolean()
    .meta({ description: 'True for the row of failures and scrap that are charged to no order.' }),
});
export type ProfitRow = z.output<typeof ProfitRow>;

export const ProfitReport = z.object({
  from: z.string(),
  to: z.string(),
  by: z.enum(PROFIT_GROUPINGS),
  currency: z.string(),
  total: ProfitFigures,
  rows: z
    .array(ProfitRow)
    .meta({ description: 'Months are in date order, and other rows are sorted by profit.' }),
  rowCount: z.int().meta({ description: 'Includes the rows beyond `limit`.' }),
  missing: z.array(Gap).meta({ description: 'What is missing from the incomplete figures.' }),
  missingIn: z
    .partialRecord(Gap, z.string())
    .meta({ description: 'For each of `missing`, the id of an order that lacks it, if any does.' }),
  otherCurrencies: z
    .array(z.object({ currency: z.string(), orders: z.int(), income: Cost, cost: Cost }))
    .meta({
      description:
        "Orders in other currencies, which all other figures leave out. Their `cost` is in the shop's currency.",
    }),
  stock: Cost.meta({ description: 'The cost of the printed parts on hand today, whatever the period.' }),
  workInProgress: Cost.meta({
    description: 'The cost of ended prints, for orders and stock, whose plates are not cleared yet.',
  }),
});
export type ProfitReport = z.output<typeof ProfitReport>;

export const profitFileName = ({ by, from, to }: ProfitScope) =>
  `${['profit', by, from, to].filter(Boolean).join('-')}.csv`;

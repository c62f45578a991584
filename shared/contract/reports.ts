/** The query and response of `GET /api/v2/reports` and the `report` request. */
import { z } from 'zod';

export const GROUPINGS = ['printer', 'job', 'person', 'customer'] as const;
const COSTS = ['materialCost', 'machineCost', 'energyCost', 'totalCost'] as const;
export const FIGURES = ['prints', 'successRate', 'printSeconds', 'utilisation', 'usedMg', ...COSTS] as const;
export type Figure = (typeof FIGURES)[number];

const Day = z.iso
  .date('must be a date like 2031-03-18')
  .refine((day) => day >= '1970' && day < '2200', 'must be from 1970 to 2199');

export const Period = z
  .strictObject({
    from: Day.optional().meta({
      description: "First day, in the shop's time zone. Defaults to 29 days before `to`.",
    }),
    to: Day.optional().meta({ description: 'Last day, inclusive. Defaults to today.' }),
  })
  .refine(({ from, to }) => from === undefined || to === undefined || from <= to, {
    path: ['to'],
    error: 'must not be before from',
  });

/** Which prints a report covers, and how it groups them. */
export const ReportScope = Period.safeExtend({
  by: z.enum(GROUPINGS).default('printer'),
  job: z.string().max(200).optional().meta({ description: 'Counts only the prints of this job.' }),
});
export type ReportScope = z.output<typeof ReportScope>;

export const ReportQuery = ReportScope.safeExtend({
  sort: z.enum(['name', ...FIGURES]).default('printSeconds'),
  order: z.enum(['asc', 'desc']).default('desc'),
  limit: z.coerce.number().int().min(1).max(1_000).default(100),
});
export type ReportQuery = z.output<typeof ReportQuery>;

export const Cost = z.object({
  cents: z.number().nullable().meta({ description: 'Hundredths of the currency. Null if unknown.' }),
  complete: z.boolean().meta({
    description: 'If false, a price or an amount is unknown. `cents` has what is known or guessed.',
  }),
});
export type Cost = z.output<typeof Cost>;

const Outcomes = z.object({ done: z.int(), failed: z.int(), cancelled: z.int() });

const Figures = Outcomes.extend({
  unknown: z.int().meta({ description: 'Prints whose outcome the printer did not tell.' }),
  prints: z.int().meta({ description: 'Prints that ended in the period.' }),
  successRate: z.number().nullable().meta({ description: 'done / (done + failed).' }),
  printSeconds: z.int(),
  utilisation: z.number().nullable().meta({
    description: 'The share of the period spent printing, from 0 to 1. Only for printers and the total.',
  }),
  usedMg: z.int(),
  wastedMg: z.int().meta({ description: 'Used by failed and cancelled prints, and by rejected parts.' }),
  estimatedMg: z.int().meta({ description: 'The part of `usedMg` that is estimated or guessed.' }),
  unknownAmounts: z.int().meta({ description: 'Prints that used an unknown amount of filament.' }),
  materialCost: Cost,
  machineCost: Cost,
  energyCost: Cost,
  totalCost: Cost,
});
export type Figures = z.output<typeof Figures>;

/** The id of the row, in a report by customer, for what was printed for orders and stock, less what customers were charged. */
export const STOCK_ROW = 'stock';

const ReportRow = Figures.extend({
  id: z.string().nullable().meta({
    description:
      'The ID of the job or printer. Prints without a job are grouped by name. By customer, prints for stock have the ID `stock`.',
  }),
  name: z.string().meta({ description: 'Empty for prints without a person or customer.' }),
});
export type ReportRow = z.output<typeof ReportRow>;

const Verdicts = z.object({
  right: z.int().meta({ description: 'Alarms for prints that had really failed.' }),
  wrong: z.int().meta({ description: 'Alarms that a person found to be false.' }),
  unanswered: z.int(),
});

const AlarmFigures = z.object({
  watched: z.int().meta({ description: 'Prints of which the failure detector scored at least one picture.' }),
  missed: z.int().meta({ description: 'Watched prints that failed, for any reason, without an alarm.' }),
  detector: Verdicts.meta({ description: "The detector's alarms." }),
  printer: Verdicts.meta({ description: "The alarms from printers' own cameras." }),
});
export type AlarmFigures = z.output<typeof AlarmFigures>;

export const Report = z.object({
  from: z.string(),
  to: z.string(),
  by: z.enum(GROUPINGS),
  currency: z.string(),
  total: Figures,
  rows: z.array(ReportRow),
  rowCount: z.int().meta({ description: 'Includes the rows beyond `limit`.' }),
  interval: z.enum(['day', 'month']),
  series: z.array(Figures.extend({ from: z.string() })).meta({ description: 'One item per `interval`.' }),
  materials: z.array(z.object({ material: z.string(), usedMg: z.int() })),
  reasons: z.array(z.object({ reason: z.string(), prints: z.int() })).meta({
    description: 'The ten most common reasons for failed prints and rejected parts. Empty if none was given.',
  }),
  alarms: AlarmFigures.nullable().meta({ description: 'Null if no print was watched or had an alarm.' }),
});
export type Report = z.output<typeof Report>;

export const reportFileName = ({ by, from, to }: ReportScope) =>
  `${['report', by, from, to].filter(Boolean).join('-')}.csv`;

/** What `/api/v2` computes for an order, and the response of `POST /api/v2/orders/estimate`. */
import { z } from 'zod';
import type { OrderSummary } from '../domain/costing/summary.ts';
import { Reason } from './preflight.ts';
import { Cost } from './reports.ts';

/** The most orders whose costs one request can ask for. */
export const MAX_COSTED_ORDERS = 500;

/** What a window cannot work out about an order, because it has no archived prints. */
export type OrderCost = Pick<
  OrderSummary,
  'cost' | 'expectedCost' | 'margin' | 'arePrintsPriced' | 'unpriced'
> &
  Readonly<{ id: string }>;

const outlook = {
  expectedAt: z.number().nullable().meta({
    description:
      'When the last part will be done or, once the order is ready, when it was. Null if there is an obstacle, or the order is cancelled.',
  }),
  approximate: z
    .boolean()
    .meta({ description: 'The forecast depends on a print whose end is a guess, such as a paused one.' }),
  late: z
    .boolean()
    .meta({ description: 'The order misses its due date, or is due within three days and blocked.' }),
  lateSeconds: z.int().nullable().meta({
    description:
      'How late the order is. A lower bound if `expectedAt` is null. Null if the order could still be on time.',
  }),
  obstacle: z
    .object({ code: z.string(), message: z.string(), job: z.string().nullable(), blockers: z.array(Reason) })
    .nullable()
    .meta({
      description:
        "Why an open order has no `expectedAt`: `unknownSku`, `missing` parts, `toFill`, `toSlice`, `toReview`, `noPrintTime`, `noForecast` if that has failed or is not ready, or a job's obstacle in `/forecast`.",
    }),
};

const MissingPlates = z.object({
  models: z
    .array(z.string())
    .meta({ description: 'The idle printer models that lack a plate of `parts`, the most useful first.' }),
  parts: z.array(z.object({ id: z.string(), name: z.string() })),
  expectedAt: z.number().meta({ description: 'When the order would finish if those models had a plate.' }),
});
export type MissingPlates = z.output<typeof MissingPlates>;

export const OrderFigures = z.object({
  ...outlook,
  missingPlates: MissingPlates.nullish().meta({
    description:
      'Null if no plate would help. Only in an estimate, and in a late or blocked order that is read by its ID.',
  }),
  wantedParts: z.int(),
  goodParts: z.int().meta({ description: 'Set aside or shipped, less those that are to be replaced.' }),
  missingParts: z
    .int()
    .meta({ description: 'Parts that are neither made nor in a job. `requeue` queues them.' }),
  unknownSkus: z.array(z.string()).readonly(),
  cost: Cost.meta({
    description:
      "The cost of the order's parts, failed prints, bought parts, labour, store fees, packaging and postage.",
  }),
  expectedCost: Cost.meta({ description: "`cost`, and the remaining plates at today's prices." }),
  price: Cost.meta({
    description:
      "The lines, the set-up fee and shipping, less discounts and refunds, in the order's currency.",
  }),
  suggestedPrice: Cost.meta({ description: "`expectedCost` with the shop's markup." }),
  margin: Cost.meta({ description: '`price` less `expectedCost`. If not `complete`, an upper bound.' }),
});
export type OrderFigures = z.output<typeof OrderFigures>;

export const EstimateResponse = OrderFigures.extend({
  toBuy: z
    .array(z.object({ material: z.string(), colour: z.string().nullable(), shortMg: z.int() }))
    .readonly()
    .meta({ description: 'The filament that the shop would lack only because of this order.' }),
  onceSupplied: z.object(outlook).nullable().meta({
    description:
      'The outlook if the filament that the order waits for arrived now. Null if it waits for none.',
  }),
  makesLate: z
    .array(
      z.object({
        kind: z.enum(['order', 'job']),
        id: z.string(),
        dueAt: z.number(),
        expectedAt: z.number().nullable(),
        lateSeconds: outlook.lateSeconds,
      }),
    )
    .meta({ description: 'The orders, and the jobs without an order, that are not late now but would be.' }),
});
export type EstimateResponse = z.output<typeof EstimateResponse>;

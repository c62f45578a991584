/** The inputs of `attentionItems` that are slow to compute. They seldom change, so callers keep them between calls. */
import type { Forecast } from '../dispatch/forecast.ts';
import type { Agenda } from '../dispatch/agenda.ts';
import type { PlanInput } from '../dispatch/model.ts';
import type { JobOutlooks } from '../dispatch/order-outlook.ts';
import { productName } from '../contract/refusal-messages.ts';
import { isOnOrder, spoolsOnOrder } from '../domain/buying/to-buy.ts';
import { shortagesOf, stockOf } from '../domain/spools/stock.ts';
import { colourItems } from './colours.ts';
import type { ItemOf } from './item.ts';

type LowStock = Pick<ItemOf<'stock'>, 'filaments' | 'shortages'> &
  Readonly<{ colours: readonly ItemOf<'colour'>[] }>;

/** The results that are computed again after every change to the shop. */
export type NextSteps = Readonly<{ agenda: Agenda; stock: LowStock }>;

/** The part of a forecast that says which jobs and orders are late. */
export type Lateness = JobOutlooks & Pick<Forecast, 'late'>;

/** The results of planning. If one is missing, the items that follow from it are left out. */
export type AttentionPlan = Readonly<{
  agenda?: Agenda | null | undefined;
  lateness?: Lateness | null | undefined;
  stock?: LowStock | null | undefined;
  /** Whether planning has failed, so that a result is missing. */
  hasFailed?: boolean;
}>;

export function lowStock(shop: PlanInput['shop']): LowStock {
  const colours = colourItems(shop);
  const awaitingColour = new Set(colours.flatMap(({ jobs }) => jobs.map(({ id }) => id)));
  return {
    colours,
    filaments: stockOf(shop)
      .filter(({ filament, missingMg, shortMg }) => !filament.retired && shortMg === 0 && missingMg > 0)
      .filter(({ filament }) => spoolsOnOrder(shop, filament) === 0)
      .map(({ filament }) => ({ id: filament.id, name: productName(filament) })),
    shortages: shortagesOf(shop)
      .filter(({ filament, jobs }) => filament !== null || !jobs.every((id) => awaitingColour.has(id)))
      .map(({ material, colour, shortMg, filament }) => ({
        material,
        colour,
        shortMg,
        isOnOrder: isOnOrder(shop, shop.filaments.get(filament), shortMg),
      })),
  };
}

/** Whether any open job has a due date. If none has, no job can be late and the forecast can be skipped. */
export const hasDueJobs = ({ jobs }: Pick<PlanInput['shop'], 'jobs'>): boolean =>
  [...jobs.values()].some(({ dueAt, completedAt }) => dueAt !== null && completedAt === null);

/** Used instead of a forecast while no job has a due date. */
export const nothingLate = (now: number): Lateness => ({ jobs: new Map(), late: [], now });

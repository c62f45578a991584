/** The slow part of what needs a person. It changes seldom, so callers keep it between calls of `attentionItems`. */
import { type Agenda, agenda, type Forecast, forecast } from '../dispatch/forecast.ts';
import type { PlanInput } from '../dispatch/model.ts';
import { productName } from '../contract/refusal-messages.ts';
import { shortagesOf, stockOf } from '../domain/filaments/stock.ts';
import type { ItemOf } from './item.ts';

type LowStock = Pick<ItemOf<'stock'>, 'filaments' | 'shortages'>;

/** Items that follow from a missing part are left out. */
export type AttentionPlan = Readonly<{
  agenda?: Agenda | null | undefined;
  late?: Forecast['late'] | null | undefined;
  stock?: LowStock | null | undefined;
}>;

export function lowStock(shop: PlanInput['shop']): LowStock {
  return {
    filaments: stockOf(shop)
      .filter(({ filament, missingMg, shortMg }) => !filament.retired && shortMg === 0 && missingMg > 0)
      .map(({ filament }) => ({ id: filament.id, name: productName(filament) })),
    shortages: shortagesOf(shop).map(({ material, colour }) => ({ material, colour })),
  };
}

/** Without a due date no job can be late, which saves the forecast. */
export const hasDueJobs = ({ jobs }: Pick<PlanInput['shop'], 'jobs'>): boolean =>
  [...jobs.values()].some(({ dueAt, completedAt }) => dueAt !== null && completedAt === null);

/** Takes most of a plan's time. */
export function* lateJobs(input: PlanInput): Generator<undefined, Forecast['late']> {
  return hasDueJobs(input.shop) ? (yield* forecast(input)).late : [];
}

/**
 * Yields often, so that the caller can run it in time slices.
 * @param late a recent result of `lateJobs`
 */
export function* attentionPlan(
  input: PlanInput,
  late?: Forecast['late'],
): Generator<undefined, AttentionPlan> {
  return {
    late: late ?? (yield* lateJobs(input)),
    agenda: yield* agenda(input),
    stock: lowStock(input.shop),
  };
}

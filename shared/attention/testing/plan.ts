import { agenda, forecast } from '../../dispatch/forecast.ts';
import type { PlanInput } from '../../dispatch/model.ts';
import { type AttentionPlan, hasDueJobs, lowStock, nothingLate } from '../plan.ts';

/** Computes the whole plan in one place. */
export function* attentionPlan(input: PlanInput): Generator<undefined, AttentionPlan> {
  const { shop, now } = input;
  return {
    lateness: hasDueJobs(shop) ? { ...(yield* forecast(input)), now } : nothingLate(now),
    agenda: yield* agenda(input),
    stock: lowStock(shop),
  };
}

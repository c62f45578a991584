import { firstStage, secondStage } from '../../dispatch/simulation.ts';
import type { PlanInput } from '../../dispatch/model.ts';
import { type AttentionPlan, hasDueJobs, lowStock, nothingLate } from '../plan.ts';

/** Computes every input of `attentionItems` that comes from the planner. */
export function* attentionPlan(input: PlanInput): Generator<undefined, AttentionPlan> {
  const { shop, now } = input;
  const { agenda, schedule } = yield* firstStage(input);
  return {
    lateness: hasDueJobs(shop) ? { ...(yield* secondStage(schedule)), now } : nothingLate(now),
    agenda,
    stock: lowStock(shop),
  };
}

/** A copy of the shop's records, and the questions that it answers by planning. */
import { type AttentionPlan, lowStock } from '#shared/attention/plan.ts';
import type { MissingPlates } from '#shared/contract/orders.ts';
import type { TimedForecast } from '#shared/dispatch/answers.ts';
import { agenda, forecast } from '#shared/dispatch/forecast.ts';
import { missingPlates } from '#shared/dispatch/missing-plates.ts';
import type { PlanInput } from '#shared/dispatch/model.ts';
import { estimateOrder, type OrderChange, type Trial } from '#shared/dispatch/order-estimate.ts';
import type { Principal } from '#shared/domain/access/permissions.ts';
import type { ArchiveAppend, Change } from '#shared/domain/model.ts';
import { ShopOverlay } from '#shared/domain/state/overlay.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import type { Id } from '#shared/domain/text.ts';

/** What planning needs besides the records. `offline` has the workstations with a slicer that cannot be reached. */
export type Surroundings = Pick<PlanInput, 'statuses' | 'now' | 'halt'> &
  Readonly<{ offline: readonly Id[] }>;

/** `advice` and `estimate` compare with the last forecast, so nothing that it depends on may have changed since. */
export type Question = Readonly<
  | { ask: 'forecast' | 'agenda'; around: Surroundings }
  | { ask: 'advice'; order: Id }
  /** The copy has no archives, so `archived` brings the records that the change concerns. */
  | { ask: 'estimate'; change: OrderChange; principal: Principal; archived: readonly ArchiveAppend[] }
>;

export type Answers = Readonly<{
  forecast: TimedForecast;
  agenda: Pick<AttentionPlan, 'agenda' | 'stock'>;
  advice: MissingPlates | null;
  estimate: Trial;
}>;

export class ShopCopy {
  readonly #shop = new Tables();
  #last: Readonly<{ input: PlanInput; result: TimedForecast }> | undefined;

  update(changes: readonly Change[]): void {
    this.#shop.commit(changes);
  }

  *answer(question: Question): Generator<undefined, Answers[Question['ask']]> {
    if ('around' in question) {
      const { offline, ...around } = question.around;
      const input = { ...around, shop: this.#shop, isOnline: (id: Id) => !offline.includes(id) };
      if (question.ask === 'agenda') return { agenda: yield* agenda(input), stock: lowStock(input.shop) };
      this.#last = { input, result: { ...(yield* forecast(input)), now: input.now } };
      return this.#last.result;
    }
    if (this.#last === undefined) throw new TypeError('there is no forecast to compare with');
    const { input, result } = this.#last;
    if (question.ask === 'advice') {
      const order = this.#shop.orders.get(question.order);
      return order?.state === 'open' ? yield* missingPlates(input, order, result) : null;
    }
    const { change, principal, archived } = question;
    const shop = new ShopOverlay(this.#shop);
    shop.commit([], archived);
    return yield* estimateOrder({ ...input, shop, principal, baseline: result.jobs }, change);
  }
}

/** A copy of the shop's records, and the questions that it answers by planning. */
import { lowStock, type NextSteps } from '#shared/attention/plan.ts';
import type { MissingPlates } from '#shared/contract/orders.ts';
import type { TimedForecast } from '#shared/dispatch/answers.ts';
import { firstStage, secondStage } from '#shared/dispatch/simulation.ts';
import { missingPlates } from '#shared/dispatch/missing-plates.ts';
import { PLANNED_TABLES, type PlanInput, type Records } from '#shared/dispatch/model.ts';
import type { Agenda } from '#shared/dispatch/agenda.ts';
import type { Schedule } from '#shared/dispatch/schedule.ts';
import { estimateOrder, type OrderChange, type Trial } from '#shared/dispatch/order-estimate.ts';
import type { Principal } from '#shared/domain/access/permissions.ts';
import type { ArchiveAppend, Change } from '#shared/domain/model.ts';
import { ShopOverlay } from '#shared/domain/state/overlay.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import type { Id } from '#shared/domain/text.ts';
import { drain } from '#shared/domain/steps.ts';
import { runInSlices } from '../clients/time-slices.ts';

/** What planning needs besides the records. `offline` has the workstations with a slicer that cannot be reached. */
export type Surroundings = Pick<PlanInput, 'statuses' | 'now' | 'halt'> &
  Readonly<{ offline: readonly Id[] }>;

/**
 * `agenda` and `forecast` are the two stages of the simulation with the number `run`. `advice` and `estimate` compare
 * with the last forecast, so the records must be those that it was made from.
 */
export type Question = Readonly<
  | { ask: 'forecast' | 'agenda'; run: number; around: Surroundings }
  | { ask: 'advice'; order: Id }
  /** The copy has no archives, so `archived` brings the records that the change concerns. */
  | { ask: 'estimate'; change: OrderChange; principal: Principal; archived: readonly ArchiveAppend[] }
>;

export type Answers = Readonly<{
  forecast: TimedForecast;
  agenda: NextSteps;
  advice: MissingPlates | null;
  estimate: Trial;
}>;

/** A simulation whose first stage is done. */
type Run = {
  readonly number: number;
  readonly input: PlanInput;
  readonly agenda: Agenda;
  readonly schedule: Schedule;
  forecast?: Promise<TimedForecast>;
};

/** An `agenda` may be asked for, and the records may change, while one other question is being answered. */
export class ShopCopy {
  /** What the simulation reads, which it copies in its first step. */
  readonly #records = Object.fromEntries(PLANNED_TABLES.map((name) => [name, new Map<Id, object>()]));
  /** The whole shop, as of the last comparison. It lacks `#pending`, because it must not change during one. */
  readonly #shop = new Tables();
  readonly #pending = new Map<string, Change>();
  #run: Run | undefined;
  #last: Readonly<{ input: PlanInput; result: TimedForecast }> | undefined;

  update(changes: readonly Change[]): void {
    for (const change of changes) {
      const { table, id, entity } = change;
      if (entity === null) this.#records[table]?.delete(id);
      else this.#records[table]?.set(id, entity);
      const key = `${table}/${id}`;
      if (entity === null && !this.#shop[table].has(id)) this.#pending.delete(key);
      else this.#pending.set(key, change);
    }
  }

  /** An agenda is computed at once, and everything else in slices, so that an agenda never waits for a forecast. */
  async answer(question: Question): Promise<Answers[Question['ask']]> {
    if ('around' in question) {
      const run = this.#runOf(question.run, question.around);
      const { input, agenda, schedule } = run;
      if (question.ask === 'agenda') return { agenda, stock: lowStock(schedule.model.shop) };
      run.forecast ??= runInSlices(secondStage(schedule)).then((forecast) => ({
        ...forecast,
        now: input.now,
      }));
      this.#last = { input, result: await run.forecast };
      return this.#last.result;
    }
    if (this.#last === undefined) throw new TypeError('there is no forecast to compare with');
    this.#shop.commit([...this.#pending.values()]);
    this.#pending.clear();
    const { result } = this.#last;
    const input = { ...this.#last.input, shop: this.#shop };
    if (question.ask === 'advice') {
      const order = this.#shop.orders.get(question.order);
      return order?.state === 'open' ? runInSlices(missingPlates(input, order, result)) : null;
    }
    const { change, principal, archived } = question;
    const shop = new ShopOverlay(this.#shop);
    shop.commit([], archived);
    return runInSlices(estimateOrder({ ...input, shop, principal, baseline: result.jobs }, change));
  }

  #runOf(number: number, { offline, ...around }: Surroundings): Run {
    if (this.#run?.number === number) return this.#run;
    // Each table has only its own records, which TypeScript cannot correlate across the union.
    const shop = this.#records as unknown as Records;
    const input = { ...around, shop, isOnline: (id: Id) => !offline.includes(id) };
    return (this.#run = { number, input, ...drain(firstStage(input)) });
  }
}

/** Plays a workload through the real rules. Only the policy differs between runs: the operator is always the same. */
import { clearPlate, reportsOf } from '../../../shared/domain/testing/connected.ts';
import { apply } from '../../../shared/domain/apply.ts';
import { CommandSchema, InternalCommand, isInternalCommand } from '../../../shared/domain/commands.ts';
import type { Printer } from '../../../shared/domain/model.ts';
import { Tables } from '../../../shared/domain/state/tables.ts';
import { metaOf } from '../../../shared/domain/testing/meta.ts';
import { CLOSES, DAY, HOUR, type Input, MONDAY, OPENS, type Order, type Workload } from './workload.ts';

/** In staffed hours, the operator visits every idle printer this often. */
const ROUND_MS = HOUR / 2;
const END = MONDAY + 7 * DAY;

/** `printHours` leaves out failed prints. `lateJobs` includes those that were due and are not finished. */
export type Result = Readonly<{ printHours: number; spoolChanges: number; lateJobs: number }>;

/** Simulates one operator visit: clears plates, changes spools and starts jobs on idle printers. */
export type Policy = (farm: Farm) => void;

export class Farm {
  readonly shop = new Tables();
  now = MONDAY;
  spoolChanges = 0;
  #index = 0;

  /** @throws if a command is refused */
  do(...inputs: readonly Input[]): void {
    for (const input of inputs) {
      const command = (isInternalCommand(input) ? InternalCommand : CommandSchema).parse(input);
      const { answer, changes, appends } = apply(this.shop, command, {
        ...metaOf(++this.#index),
        at: this.now,
      });
      if (!answer.ok) throw new Error(`${input.type} was refused: ${JSON.stringify(answer.refusal)}`);
      this.shop.commit(changes, appends);
      // A P1S has an AMS, which its owner reports on connecting.
      if (input.type === 'printer.connect' && this.shop.printers.get(input.id)?.model === 'P1S')
        this.do(reportsOf(this.shop, input.id).machine({ toolMapping: 'mapped' }));
    }
  }

  idle(): Printer[] {
    return [...this.shop.printers.values()].filter(({ print }) => print === null);
  }

  clearPlates(): void {
    for (const { id } of this.idle()) this.do({ ...clearPlate(this.shop, id), resume: true });
  }

  load(spool: string, printer: string, slot: number): void {
    const old = this.shop.printers.get(printer)?.loaded[slot - 1];
    if (old) this.do({ type: 'spool.move', id: old });
    this.do({ type: 'spool.move', id: spool, printer, slot });
    this.spoolChanges += 1;
  }
}

export function playWeek({ setup, orders }: Workload, policy: Policy): Result {
  const farm = new Farm();
  const { shop } = farm;
  const expected = new Set(orders);
  const running = new Map<string, ReturnType<Order['run']> & { job: string; endedAt: number }>();
  const starts = new Map<string, number>();
  const finishedAt = new Map<string, number>();
  let printedMs = 0;

  function endPrints() {
    for (const [printer, { job, ms, progress, endedAt }] of running) {
      if (endedAt > farm.now) continue;
      running.delete(printer);
      farm.do(reportsOf(shop, printer).end(progress === 1 ? 'done' : 'failed', { progress, endedAt }));
      if (progress === 1) printedMs += ms;
      else farm.do({ type: 'job.hold', id: job, held: false });
      finishedAt.set(job, Math.max(endedAt, finishedAt.get(job) ?? 0));
    }
  }

  function beginPrints() {
    for (const { id, print } of shop.printers.values()) {
      const job = shop.prints.get(print ?? '')?.job;
      const order = orders.find((one) => one.id === job);
      if (order === undefined || running.has(id)) continue;
      const count = starts.get(order.id) ?? 0;
      starts.set(order.id, count + 1);
      const run = order.run(count);
      running.set(id, { ...run, job: order.id, endedAt: farm.now + run.ms });
      farm.do(reportsOf(shop, id).advance('starting'));
    }
  }

  farm.do(...setup);
  for (let day = MONDAY; day < MONDAY + 5 * DAY; day += DAY)
    for (farm.now = day + OPENS; farm.now < day + CLOSES; farm.now += ROUND_MS) {
      for (const order of expected)
        if (order.at <= farm.now && expected.delete(order)) farm.do(...order.commands);
      endPrints();
      policy(farm);
      beginPrints();
    }
  farm.now = END;
  endPrints();
  const late = [...shop.jobs.values()].filter(
    ({ id, status, dueAt }) =>
      dueAt !== null && dueAt < (status === 'Done' ? (finishedAt.get(id) ?? 0) : END),
  );
  return { printHours: Math.round(printedMs / HOUR), spoolChanges: farm.spoolChanges, lateJobs: late.length };
}

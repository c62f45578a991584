/** Measures the delivery estimate of a three-part order, with 500 jobs queued on 40 printers. */
import { simulate } from '#shared/dispatch/simulation.ts';
import { estimateOrder, type OrderChange } from '#shared/dispatch/order-estimate.ts';
import { CommandSchema } from '#shared/domain/commands.ts';
import { drain } from '#shared/domain/steps.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { Farm } from '../farm/farm.ts';
import { planInput } from '../farm/planner.ts';
import { createWorkload, OPENS } from '../farm/workload.ts';

/** Does what a workstation does. A colour that the shop lacks takes a second forecast. */
export function estimate(): Promise<Record<string, number>> {
  const { setup, orders } = createWorkload(1, { scale: 2, jobs: 500 });
  const farm = new Farm();
  farm.now += OPENS;
  farm.do(...setup, ...orders.flatMap(({ commands }) => commands));
  farm.clearPlates();
  const fileIds = [...farm.shop.files.keys()].slice(0, 3);
  const results: Record<string, number> = {};
  function measure<T>(name: string, steps: () => Generator<undefined, T>): T {
    const start = performance.now();
    const cpu = process.cpuUsage();
    const result = drain(steps());
    const { user, system } = process.cpuUsage(cpu);
    results[`${name} (ms, target ≤ 1,000)`] = performance.now() - start;
    results[`${name}, CPU (ms)`] = (user + system) / 1_000;
    return result;
  }
  const input = planInput(farm);
  const { jobs: baseline } = measure('Forecast when the form opens', () => simulate(input));
  for (const [name, colour] of Object.entries({
    Estimate: null,
    'Estimate with filament to buy': 'Magenta',
  })) {
    const lines = fileIds.map((fileId) => ({ fileId, colour, quantity: 10 }));
    const order = CommandSchema.parse({
      type: 'order.create',
      customer: 'Ada',
      dueAt: farm.now + 4 * DAY_MS,
      lines,
    });
    const result = measure(name, function* () {
      return yield* estimateOrder({ ...input, shop: farm.shop, baseline }, order as OrderChange);
    });
    if (!result.ok) throw new Error(`The order was refused: ${result.refusal.code}.`);
  }
  return Promise.resolve(results);
}

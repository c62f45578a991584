/** Runs the planner on the leader, and submits the starts and wake-ups that it proposes. */
import type { PlanInput } from '#shared/dispatch/model.ts';
import { planStarts, shopWait } from '#shared/dispatch/planner.ts';
import { canWake, printerWait } from '#shared/dispatch/waits.ts';
import { emptyToolsOf } from '#shared/domain/machines/status.ts';
import { isBeingSliced } from '#shared/domain/slicing/tasks.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import type { ShopAccess } from '../outbox/outbox.ts';

/** The longest that a start waits for a plate with the right number of copies. Any longer, and Today would have to say so. */
const SLICE_WAIT_MS = 55_000;

export type DispatcherPorts = ShopAccess &
  Readonly<{
    isLeader: () => boolean;
    statuses: PlanInput['statuses'];
    /** Epoch ms. */
    now: () => number;
    halt?: () => PlanInput['halt'];
    onError: (cause: unknown) => void;
  }>;

export class Dispatcher {
  readonly #ports: DispatcherPorts;
  /** The printers that were ready for the last plan and their sensors, as JSON. Null if the records have changed since. */
  #plannedFor: string | null = null;
  #isDispatching = false;
  /** Since when each job's starts have waited for a slice, in epoch ms. */
  #deferred = new Map<string, number>();

  constructor(ports: DispatcherPorts) {
    this.#ports = ports;
  }

  /** Call when records change. */
  invalidate(): void {
    this.#plannedFor = null;
  }

  /** Call each second, and soon after a change of the records or an event. Calls may overlap, and never reject. */
  async tick(): Promise<void> {
    if (this.#ports.isLeader()) await this.#dispatch().catch(this.#ports.onError);
  }

  #input(): PlanInput {
    const { shop, statuses, now, halt } = this.#ports;
    return { shop: shop(), statuses, now: now(), halt: halt?.() };
  }

  /** An order for one must not start the plate of a hundred that was sliced for the order before it. */
  #awaitsSlice(job: string, printer: string): boolean {
    const now = this.#ports.now();
    if (!isBeingSliced(this.#ports.shop(), job, printer)) {
      this.#deferred.delete(job);
      return false;
    }
    const since = this.#deferred.get(job) ?? now;
    this.#deferred.set(job, since);
    return Math.abs(now - since) < SLICE_WAIT_MS;
  }

  async #dispatch(): Promise<void> {
    if (this.#isDispatching) return;
    const { barrier, submit, isLeader } = this.#ports;
    const input = this.#input();
    const ready = [...input.shop.printers.values()].filter(
      (printer) => printerWait(input, printer) === null || canWake(input, printer),
    );
    const key = JSON.stringify(ready.map(({ id }) => [id, emptyToolsOf(input.statuses.get(id))]));
    if (ready.length === 0 || key === this.#plannedFor || shopWait(input) !== null) return;
    this.#isDispatching = true;
    try {
      // A new leader may not have applied its predecessor's last start.
      await barrier();
      this.#plannedFor = key;
      const { starts, wakes } = await runInSlices(planStarts(this.#input()));
      this.#deferred = new Map([...this.#deferred].filter(([id]) => starts.some(({ job }) => job === id)));
      for (const { job, ...start } of starts) {
        if (this.#awaitsSlice(job, start.printer)) this.invalidate();
        // A refusal means that the records have changed, which leads to a new plan.
        else if (isLeader()) await submit({ type: 'job.dispatch', id: job, ...start });
      }
      for (const wake of wakes) if (isLeader()) await submit({ type: 'printer.wake', ...wake });
    } finally {
      this.#isDispatching = false;
    }
  }
}

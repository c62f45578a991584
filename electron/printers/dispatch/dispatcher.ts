/** Runs the planner on the leader, and submits the starts and wake-ups that it proposes. */
import type { PlanInput } from '#shared/dispatch/model.ts';
import { shopWait } from '#shared/dispatch/planner.ts';
import { firstRound } from '#shared/dispatch/simulation.ts';
import { canWake, printerWait } from '#shared/dispatch/waits.ts';
import { emptyToolsOf } from '#shared/domain/machines/status.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import type { ShopAccess } from '../outbox/outbox.ts';

export type DispatcherPorts = ShopAccess &
  Readonly<{
    isLeader: () => boolean;
    statuses: PlanInput['statuses'];
    /** Epoch ms. */
    now: () => number;
    halt?: () => PlanInput['halt'];
    isOnline?: PlanInput['isOnline'];
    onError: (cause: unknown) => void;
  }>;

const WAIT_CHECK_MS = 5_000;

export class Dispatcher {
  readonly #ports: DispatcherPorts;
  /** The printers that were ready for the last plan, their sensors and the slicers, as JSON. Null if the records have changed since. */
  #plannedFor: string | null = null;
  /** When that plan is too old, in epoch ms. Only a wait for a plate runs out by itself. */
  #expiresAt = Infinity;
  #isDispatching = false;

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
    const { shop, statuses, now, halt, isOnline } = this.#ports;
    return { shop: shop(), statuses, now: now(), halt: halt?.(), isOnline };
  }

  async #dispatch(): Promise<void> {
    if (this.#isDispatching) return;
    const { barrier, submit, isLeader } = this.#ports;
    const input = this.#input();
    const ready = [...input.shop.printers.values()].filter(
      (printer) => printerWait(input, printer) === null || canWake(input, printer),
    );
    const sensors = ready.map(({ id }) => [id, emptyToolsOf(input.statuses.get(id))]);
    const slicers = [...input.shop.slicers.keys()].map((id) => input.isOnline?.(id));
    const key = JSON.stringify([sensors, slicers]);
    const isPlanned = key === this.#plannedFor && input.now < this.#expiresAt;
    if (ready.length === 0 || isPlanned || shopWait(input) !== null) return;
    this.#isDispatching = true;
    try {
      // A new leader may not have applied its predecessor's last start.
      await barrier();
      this.#plannedFor = key;
      const { starts, wakes, mixes, awaitsPlate } = await runInSlices(firstRound(this.#input()));
      this.#expiresAt = awaitsPlate ? input.now + WAIT_CHECK_MS : Infinity;
      // A refusal means that the records have changed, which leads to a new plan.
      for (const { job, ...start } of starts)
        if (isLeader()) await submit({ type: 'job.dispatch', id: job, ...start });
      for (const mix of mixes) if (isLeader()) await submit({ type: 'mix.request', ...mix });
      for (const wake of wakes) if (isLeader()) await submit({ type: 'printer.wake', ...wake });
    } finally {
      this.#isDispatching = false;
    }
  }
}

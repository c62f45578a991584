/** Has the mixed plates sliced that printers are about to start. It runs on the leader. */
import type { WantedMix } from '#shared/dispatch/model.ts';
import type { Shop } from '#shared/domain/model.ts';
import type { ShopAccess } from '../outbox/outbox.ts';

/** Plates are asked for ten minutes ahead, and dispatch itself asks for those of idle printers. */
const INTERVAL_MS = 10_000;

type Ports = Pick<ShopAccess, 'shop' | 'submit'> &
  Readonly<{
    isLeader: () => boolean;
    wanted: () => Promise<readonly WantedMix[]>;
    /** A monotonic clock, in milliseconds. */
    now: () => number;
    onError: (cause: unknown) => void;
  }>;

/** A shop without two orders for models has nothing to plan for. */
function mayMix({ slicers, jobs, parts }: Shop): boolean {
  if (slicers.size === 0) return false;
  const waiting = jobs
    .values()
    .filter((job) => job.order !== null && job.status === 'Queued' && parts.get(job.part)?.model);
  return waiting.take(2).toArray().length === 2;
}

export class Mixer {
  readonly #ports: Ports;
  #nextAt = -Infinity;

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  periodicTick(): void {
    const { isLeader, shop, now, onError } = this.#ports;
    if (now() < this.#nextAt || !isLeader()) return;
    this.#nextAt = now() + INTERVAL_MS;
    if (mayMix(shop())) void this.#request().catch(onError);
  }

  async #request(): Promise<void> {
    const { wanted, submit, isLeader } = this.#ports;
    for (const mix of await wanted()) if (isLeader()) await submit({ type: 'mix.request', ...mix });
  }
}

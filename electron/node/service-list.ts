/** Starts, notifies and stops the services that run next to a member's replica. */
import type { ChangeBatch } from '../api/workstation-interface.ts';
import type { Address, Hello, RejectionCode } from '../cluster/transport/types.ts';

/** Events may arrive before `start`, while the log is replayed, and after `stop`. Their handlers must not throw. */
type ServiceEvents = {
  changed: [batch: ChangeBatch];
  /** A snapshot has replaced the state. */
  reset: [];
  rosterChanged: [];
  peerConnected: [peer: string, hello: Hello, host: string];
  /** A peer rejected this node's connection. `peer` is null if it is unverified. */
  refused: [peer: string | null, code: RejectionCode];
  /** Leadership, connections or anything else that health reports show may have changed. */
  statusChanged: [];
  /** An error has stopped the replica, and `stop` follows. */
  failed: [];
  /** Fires about twice a second. */
  periodicTick: [];
};
type Listeners = { readonly [E in keyof ServiceEvents]?: (...args: ServiceEvents[E]) => void };

export type Service = Listeners &
  Readonly<{
    /** Called once the log has been replayed, with the transport's address. */
    start?: (bound: Address) => void | Promise<void>;
    /** Resolves once nothing more is written. If startup fails, it may be called without `start`. */
    stop?: () => unknown;
  }>;

export class ServiceList {
  readonly #services: Service[] = [];

  /** Services start and get events in the order in which they were added. */
  add<S extends Service>(service: S): S {
    this.#services.push(service);
    return service;
  }

  async start(bound: Address): Promise<void> {
    for (const service of this.#services) await service.start?.(bound);
  }

  emit<E extends keyof ServiceEvents>(event: E, ...args: ServiceEvents[E]): void {
    for (const service of this.#services as readonly Listeners[]) service[event]?.(...args);
  }

  /**
   * Stops the services that are in none of the `later` stages, and then each stage in turn. If any service fails,
   * it still stops the rest, and rejects with the first error.
   */
  async stop(later: readonly (readonly Service[])[]): Promise<void> {
    const first = this.#services.filter((service) => !later.flat().includes(service));
    const results: PromiseSettledResult<unknown>[] = [];
    for (const stage of [first, ...later])
      results.push(...(await Promise.allSettled(stage.map(async (service) => await service.stop?.()))));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }
}

import type { InternalCommand } from '#shared/domain/commands.ts';
import { DriverError } from '../drivers/driver.ts';
import { commit, NotCommitted, notCommitted, type ShopAccess } from '../outbox/outbox.ts';

export type TaskPorts = ShopAccess & Readonly<{ now: () => number; onError: (cause: unknown) => void }>;

/** Runs one piece of background work at a time, and pauses after a failure. */
export class Task {
  readonly #ports: TaskPorts;
  readonly #pauseMs: number;
  #isBusy = false;
  #resumeAt = -Infinity;
  #lackedMajority = false;

  constructor(ports: TaskPorts, pauseMs: number) {
    this.#ports = ports;
    this.#pauseMs = pauseMs;
  }

  get isReady(): boolean {
    return !this.#isBusy && this.#ports.now() >= this.#resumeAt;
  }

  /** Ends the current pause if it was caused by a failed commit, not by the printer. */
  hurry(): void {
    if (this.#lackedMajority) this.#resumeAt = -Infinity;
  }

  run(work: () => Promise<void>): void {
    this.#isBusy = true;
    void work()
      .catch((cause: unknown) => {
        this.#resumeAt = this.#ports.now() + this.#pauseMs;
        this.#lackedMajority = cause instanceof NotCommitted;
        if (!(cause instanceof DriverError || cause instanceof NotCommitted)) this.#ports.onError(cause);
      })
      .then(() => (this.#isBusy = false));
  }

  async catchUp(): Promise<void> {
    await this.#ports.barrier().catch(notCommitted);
  }

  commit(command: InternalCommand): Promise<void> {
    return commit(this.#ports, command);
  }
}

/**
 * Lets workstations restart one at a time, using a lock in the roster.
 * See docs/development/releasing.md.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Health } from '#shared/contract/health.ts';
import type { RestartBlocker } from '#shared/contract/updates.ts';
import type { RestartOptions } from '../../api/restart-interface.ts';
import { isUpdated, isWritable, restartBlocker } from './restart-blocker.ts';
import { restartingMember } from '../membership/roster/roster.ts';
import type { Roster, RosterCommand } from '../membership/roster/types.ts';

/** Long enough to enter a password and run an installer. */
const LOCK_MS = 10 * 60_000;
/** A learner that has just restarted needs 10 s to become eligible for a vote. */
const VOTE_HANDOVER_MS = 15_000;
const PRINTER_HANDOVER_MS = 5_000;
const POLL_MS = 200;
/** Log age advances only with entries, so in an idle shop it takes an attempt to make a lock expire. */
const RETRY_MS = 10_000;

type RestartPorts = Readonly<{
  self: string;
  roster: () => Roster;
  /** Log age, ms. */
  age: () => number;
  health: () => Health;
  submit: (command: RosterCommand) => Promise<unknown>;
  handOverVote: (timeoutMs: number) => Promise<void>;
  releasePrinters: () => void;
  ownsPrinters: () => boolean;
  /** Undoes both handovers. */
  resume: () => void;
}>;

export class RollingRestart {
  readonly #ports: RestartPorts;
  #wantsLock = false;
  #unlocking: Promise<unknown> | null = null;
  #stopped = false;

  constructor(ports: RestartPorts) {
    this.#ports = ports;
  }

  /**
   * Releases the lock after a restart or a cancellation, once this node is up to date. Also releases it for a member
   * that has come back with a newer data format, and cannot do so itself.
   */
  periodicTick(): void {
    const { self, roster, health, submit } = this.#ports;
    const id = roster().restartLock?.id;
    if (this.#stopped || id === undefined) return;
    const now = health();
    const isFinished = id === self ? !this.#wantsLock : isUpdated(now, id);
    if (!isFinished || now.staleMs > 0) return;
    const done = () => (this.#unlocking = null);
    this.#unlocking ??= submit({ type: 'roster.unlockRestart', id }).then(done, done);
  }

  stop(): void {
    this.#stopped = true;
  }

  /** See `PrepareRestart`. Calls must not overlap. */
  async prepare({ signal, onProgress }: RestartOptions): Promise<boolean> {
    const isActive = () => !signal.aborted && !this.#stopped;
    const mayProceed = () => isActive() && this.#blocker() === null;
    let retryAt = performance.now() + RETRY_MS;
    while (isActive()) {
      const blocker = this.#blocker();
      if (blocker !== null) onProgress(blocker);
      // Only an update ends this wait, and a read-only shop can neither grant the lock nor take over anything.
      else if (!isWritable(this.#ports.health())) return true;
      else if ((await this.#lock()) && mayProceed()) {
        onProgress(null);
        await this.#handOver();
        // Another workstation may have failed meanwhile.
        if (mayProceed()) return true;
        if (!this.#stopped) this.#ports.resume();
      }
      if (blocker?.reason === 'turn' && performance.now() >= retryAt) {
        retryAt = performance.now() + RETRY_MS;
        await this.#lock();
      }
      this.#wantsLock = false;
      await sleep(POLL_MS);
    }
    return false;
  }

  #blocker(): RestartBlocker | null {
    const { roster, age, health } = this.#ports;
    return restartBlocker(health(), restartingMember(roster(), age()));
  }

  async #lock(): Promise<boolean> {
    const { self, roster, submit } = this.#ports;
    this.#wantsLock = true;
    await this.#unlocking;
    return submit({ type: 'roster.lockRestart', id: self, forMs: LOCK_MS }).then(
      () => roster().restartLock?.id === self,
      () => false,
    );
  }

  /** The vote goes first, because a leader that has released its printers no longer assigns any. */
  async #handOver(): Promise<void> {
    const { self, health, handOverVote, releasePrinters, ownsPrinters } = this.#ports;
    await handOverVote(VOTE_HANDOVER_MS);
    releasePrinters();
    const until = performance.now() + PRINTER_HANDOVER_MS;
    while (!this.#stopped && ownsPrinters() && health().details.leader !== self && performance.now() < until)
      await sleep(POLL_MS);
  }
}

/**
 * Linearizable reads (ReadIndex, dissertation §6.4): request an index from the leader and wait until it is
 * applied locally. Concurrent reads share one request.
 */
import type { Index } from '../../raft/types.ts';
import { NotApplied } from '../errors.ts';

const READ_TIMEOUT_MS = 2_000;
/** Delay before retrying a rejected request. */
const RETRY_DELAY_MS = 20;

type Waiter = {
  readonly since: number;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
};

export class PendingReads {
  /** Reads whose index has not been requested yet. */
  #unsent: Waiter[] = [];
  /** Reads waiting for an index, by request reference. */
  readonly #awaitingIndex = new Map<number, Waiter[]>();
  /** Reads waiting for their index to be applied. */
  #awaitingApply: { index: Index; waiters: Waiter[] }[] = [];
  #nextRef = 1;
  #notBefore = 0;

  /**
   * Resolves once every write acknowledged before the call is applied locally.
   * @param now monotonic ms
   */
  add(now: number): Promise<void> {
    return new Promise((resolve, reject) => this.#unsent.push({ since: now, resolve, reject }));
  }

  get hasUnsent(): boolean {
    return this.#unsent.length > 0;
  }

  /** Returns the reference of a new request that covers all unsent reads, or null if none is due. */
  takeDue(now: number): number | null {
    if (this.#unsent.length === 0 || now < this.#notBefore) return null;
    const ref = this.#nextRef++;
    this.#awaitingIndex.set(ref, this.#unsent);
    this.#unsent = [];
    return ref;
  }

  /** Handles the read index from the leader. */
  onReadIndex(ref: number, index: Index, applied: Index): void {
    const waiters = this.#awaitingIndex.get(ref);
    if (waiters === undefined) return;
    this.#awaitingIndex.delete(ref);
    this.#awaitingApply.push({ index, waiters });
    this.applied(applied);
  }

  /** Requeues the reads of a failed request. */
  onReadIndexFailed(ref: number, now: number): void {
    const waiters = this.#awaitingIndex.get(ref);
    if (waiters === undefined) return;
    this.#awaitingIndex.delete(ref);
    this.#unsent = waiters.concat(this.#unsent);
    this.#notBefore = now + RETRY_DELAY_MS;
  }

  /** Resolves reads waiting for `index` or lower. */
  applied(index: Index): void {
    if (this.#awaitingApply.length === 0) return;
    const ready = this.#awaitingApply.filter((group) => group.index <= index);
    if (ready.length === 0) return;
    this.#awaitingApply = this.#awaitingApply.filter((group) => group.index > index);
    for (const { waiters } of ready) for (const { resolve } of waiters) resolve();
  }

  /** Rejects reads that have timed out. */
  expire(now: number, reason: () => string): void {
    this.#rejectWhere((waiter) => now - waiter.since >= READ_TIMEOUT_MS, reason);
  }

  stop(): void {
    this.#rejectWhere(
      () => true,
      () => 'this workstation is shutting down',
    );
  }

  #rejectWhere(shouldReject: (waiter: Waiter) => boolean, reason: () => string): void {
    if (this.#unsent.length + this.#awaitingIndex.size + this.#awaitingApply.length === 0) return;
    const keep = (waiters: Waiter[]): Waiter[] => {
      if (!waiters.some(shouldReject)) return waiters;
      for (const waiter of waiters) if (shouldReject(waiter)) waiter.reject(new NotApplied(reason()));
      return waiters.filter((waiter) => !shouldReject(waiter));
    };
    this.#unsent = keep(this.#unsent);
    for (const [ref, waiters] of this.#awaitingIndex) {
      const remaining = keep(waiters);
      if (remaining.length > 0) this.#awaitingIndex.set(ref, remaining);
      else this.#awaitingIndex.delete(ref);
    }
    for (const group of this.#awaitingApply) group.waiters = keep(group.waiters);
    this.#awaitingApply = this.#awaitingApply.filter((group) => group.waiters.length > 0);
  }
}

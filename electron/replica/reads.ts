/**
 * Linearizable reads (ReadIndex, dissertation §6.4): request an index from the leader and wait until it is
 * applied locally. Concurrent reads share one request.
 */
import type { Index } from '../raft/types.ts';
import { NotApplied } from './errors.ts';

const READ_MS = 2_000;
/** Delay before retrying a rejected request. */
const AGAIN_MS = 20;

type Waiter = {
  readonly since: number;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
};

export class Reads {
  /** Reads whose index has not been requested yet. */
  #fresh: Waiter[] = [];
  /** Reads waiting for an index, by request reference. */
  readonly #asked = new Map<number, Waiter[]>();
  /** Reads waiting for their index to be applied. */
  #answered: { index: Index; waiters: Waiter[] }[] = [];
  #nextRef = 1;
  #notBefore = 0;

  /**
   * Resolves once every write acknowledged before the call is applied locally.
   * @param now monotonic ms
   */
  add(now: number): Promise<void> {
    return new Promise((resolve, reject) => this.#fresh.push({ since: now, resolve, reject }));
  }

  get isAsking(): boolean {
    return this.#fresh.length > 0;
  }

  /** Returns the reference of a new request that covers all unsent reads, or null if none is due. */
  due(now: number): number | null {
    if (this.#fresh.length === 0 || now < this.#notBefore) return null;
    const ref = this.#nextRef++;
    this.#asked.set(ref, this.#fresh);
    this.#fresh = [];
    return ref;
  }

  /** Handles the read index from the leader. */
  readable(ref: number, index: Index, applied: Index): void {
    const waiters = this.#asked.get(ref);
    if (waiters === undefined) return;
    this.#asked.delete(ref);
    this.#answered.push({ index, waiters });
    this.applied(applied);
  }

  /** Requeues the reads of a failed request. */
  notReadable(ref: number, now: number): void {
    const waiters = this.#asked.get(ref);
    if (waiters === undefined) return;
    this.#asked.delete(ref);
    this.#fresh = waiters.concat(this.#fresh);
    this.#notBefore = now + AGAIN_MS;
  }

  /** Resolves reads waiting for `index` or lower. */
  applied(index: Index): void {
    if (this.#answered.length === 0) return;
    const ready = this.#answered.filter((group) => group.index <= index);
    if (ready.length === 0) return;
    this.#answered = this.#answered.filter((group) => group.index > index);
    for (const { waiters } of ready) for (const { resolve } of waiters) resolve();
  }

  /** Rejects reads that have timed out. */
  expire(now: number, reason: () => string): void {
    this.#giveUp((waiter) => now - waiter.since >= READ_MS, reason);
  }

  stop(): void {
    this.#giveUp(
      () => true,
      () => 'this workstation is shutting down',
    );
  }

  #giveUp(late: (waiter: Waiter) => boolean, reason: () => string): void {
    if (this.#fresh.length + this.#asked.size + this.#answered.length === 0) return;
    const keep = (waiters: Waiter[]): Waiter[] => {
      if (!waiters.some(late)) return waiters;
      for (const waiter of waiters) if (late(waiter)) waiter.reject(new NotApplied(reason()));
      return waiters.filter((waiter) => !late(waiter));
    };
    this.#fresh = keep(this.#fresh);
    for (const [ref, waiters] of this.#asked) {
      const kept = keep(waiters);
      if (kept.length > 0) this.#asked.set(ref, kept);
      else this.#asked.delete(ref);
    }
    for (const group of this.#answered) group.waiters = keep(group.waiters);
    this.#answered = this.#answered.filter((group) => group.waiters.length > 0);
  }
}

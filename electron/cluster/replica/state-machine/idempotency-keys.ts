/**
 * Replicated idempotency keys. A retried request is applied once and gets the original result, on any
 * workstation and across restarts.
 */
import { canonical } from '#shared/domain/canonical.ts';
import { hashOf, type HashSum } from './digest.ts';
import type { LogResult } from './envelope.ts';
import { EXPIRY_AGE, type Outcome } from './sessions.ts';

/** Maximum number of keys. The oldest is evicted first. */
export const MAX_KEYS = 10_000;

/** `command`: SHA-256 of the canonical command that first came with the key. */
export type KeyRecord = Readonly<{ key: string; command: string; age: number; answer: LogResult }>;

/** Digest text of a key. */
export const keyItem = ({ key, command, age, answer }: KeyRecord): string =>
  canonical(['key', key, command, age, answer]);

export class IdempotencyKeys {
  /** The records by key, in log order, so the oldest key comes first. */
  readonly #records = new Map<string, KeyRecord>();
  readonly #sum: HashSum;

  /** @param sum the state digest's running sum */
  constructor(sum: HashSum) {
    this.#sum = sum;
  }

  /** Runs `apply` unless the key has been used. Reusing a key for a different command returns `keyReused`. */
  applyOnce(key: string, command: string, age: number, apply: () => LogResult): Outcome {
    this.#expire(age);
    const first = this.#records.get(key);
    if (first !== undefined) {
      return first.command === command ? { kind: 'answered', answer: first.answer } : { kind: 'keyReused' };
    }
    const answer = apply();
    this.restore({ key, command, age, answer });
    return { kind: 'answered', answer };
  }

  /** Results for keys that start with `prefix`, indexed by the rest of the key. */
  resultsByKeyPrefix(prefix: string): ReadonlyMap<string, LogResult> {
    const found = new Map<string, LogResult>();
    for (const { key, answer } of this.#records.values())
      if (key.startsWith(prefix)) found.set(key.slice(prefix.length), answer);
    return found;
  }

  /** A copy of the current records, oldest first. */
  records(): readonly KeyRecord[] {
    return [...this.#records.values()];
  }

  /** Adds a record as the newest one. */
  restore(record: KeyRecord): void {
    this.#records.set(record.key, record);
    this.#sum.add(hashOf(keyItem(record)));
  }

  #expire(age: number): void {
    for (const oldest of this.#records.values()) {
      if (oldest.age >= age - EXPIRY_AGE && this.#records.size < MAX_KEYS) return;
      this.#records.delete(oldest.key);
      this.#sum.remove(hashOf(keyItem(oldest)));
    }
  }
}

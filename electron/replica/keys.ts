/**
 * Idempotency keys inside the state machine: a request that a client repeats, on whichever
 * workstation and after whatever restart, is applied once and gets the first answer.
 */
import type { Item, Items } from './digest.ts';
import type { LogAnswer } from './envelope.ts';
import { jsonBytes } from './json-bytes.ts';
import { EXPIRY_AGE, type Outcome } from './sessions.ts';

/** Keys kept at most; the oldest goes first. */
export const MAX_KEYS = 10_000;

/** `command`: SHA-256 of the canonical command that first came with the key. */
export type KeyRecord = Readonly<{ key: string; command: string; age: number; answer: LogAnswer }>;

/** A key as the digest counts it. */
export const keyItem = (record: KeyRecord): string => written(record).text();

const written = ({ key, command, age, answer }: KeyRecord) =>
  jsonBytes().value(['key', key, command, age, answer], 'as made');

class Kept implements Item {
  hash: string | null = null;
  isGone = false;
  readonly record: KeyRecord;
  /** The one that came after it. To get at a map's oldest entry costs as much as the map has holes. */
  next: Kept | null = null;

  constructor(record: KeyRecord) {
    this.record = record;
  }
  text(): Uint8Array {
    return written(this.record).bytes();
  }
}

export class Keys {
  /** In log order. */
  readonly #kept = new Map<string, Kept>();
  #oldest: Kept | null = null;
  #newest: Kept | null = null;
  readonly #items: Items;

  constructor(items: Items) {
    this.#items = items;
  }

  /**
   * Runs `apply` unless the key was used before; the same key for another command is refused.
   * @param earlier what the command would have been under earlier rules: the shop may have been raised in between
   */
  once(
    key: string,
    command: string,
    age: number,
    apply: () => LogAnswer,
    earlier: () => string | null = () => null,
  ): Outcome {
    this.#expire(age);
    const first = this.#kept.get(key)?.record;
    if (first !== undefined) {
      const isSame = first.command === command || first.command === earlier();
      return isSame ? { kind: 'answered', answer: first.answer } : { kind: 'keyReused' };
    }
    const answer = apply();
    this.restore({ key, command, age, answer });
    return { kind: 'answered', answer };
  }

  /** What was answered to those that begin so, by the rest of the key. */
  answers(prefix: string): ReadonlyMap<string, LogAnswer> {
    const found = new Map<string, LogAnswer>();
    for (const [key, kept] of this.#kept)
      if (key.startsWith(prefix)) found.set(key.slice(prefix.length), kept.record.answer);
    return found;
  }

  records(): KeyRecord[] {
    return Array.from(this.#kept.values(), ({ record }) => record);
  }

  /** Takes in what came last, or puts back a record of a snapshot. @param hash of its item, where that is known */
  restore(record: KeyRecord, hash: string | null = null): void {
    const kept = new Kept(record);
    kept.hash = hash;
    this.#items.add(kept);
    this.#kept.set(record.key, kept);
    if (this.#newest === null) this.#oldest = kept;
    else this.#newest.next = kept;
    this.#newest = kept;
  }

  #expire(age: number): void {
    for (let oldest = this.#oldest; oldest !== null; oldest = oldest.next) {
      if (oldest.record.age >= age - EXPIRY_AGE && this.#kept.size < MAX_KEYS) break;
      this.#kept.delete(oldest.record.key);
      this.#items.remove(oldest);
      this.#oldest = oldest.next;
    }
    if (this.#oldest === null) this.#newest = null;
  }
}

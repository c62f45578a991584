/**
 * Idempotency keys inside the state machine: a request that a client repeats, on whichever
 * workstation and after whatever restart, is applied once and gets the first answer.
 */
import { ByteQueue } from './byte-queue.ts';
import { hashOf, type HashSum } from './digest.ts';
import type { LogAnswer } from './envelope.ts';
import { jsonBytes } from './json-bytes.ts';
import { Positions } from './positions.ts';
import { EXPIRY_AGE, type Outcome } from './sessions.ts';

/** Keys kept at most; the oldest goes first. */
export const MAX_KEYS = 10_000;

/** `command`: SHA-256 of the canonical command that first came with the key. */
export type KeyRecord = Readonly<{ key: string; command: string; age: number; answer: LogAnswer }>;

/** A key as the digest counts it. */
export const keyItem = (record: KeyRecord): string => written(record).text();

const written = ({ key, command, age, answer }: KeyRecord) =>
  jsonBytes().value(['key', key, command, age, answer], 'as made');

/** A key is kept as bytes: its age, the hash of its item, and from here on that item. */
const [AGE_AT, HASH_AT, ITEM_AT] = [0, 8, 40];

function recordOf(kept: Buffer): KeyRecord {
  type Item = readonly ['key', string, string, number, LogAnswer];
  const [, key, command, age, answer] = JSON.parse(kept.toString('utf8', ITEM_AT)) as Item;
  return { key, command, age, answer };
}

function* recordsOf(all: Iterable<Buffer>): Generator<KeyRecord> {
  for (const kept of all) yield recordOf(kept);
}

/** Where keys are, counted from the one that it began with. */
type Table = Readonly<{ first: number; positions: Positions }>;

export class Keys {
  /** In log order. */
  readonly #kept = new ByteQueue();
  /** Where the newest ones are, and where as many before them: nothing is taken out of either, the older goes as a whole. */
  #newer = this.#newTable();
  #older = this.#newTable();
  readonly #sum: HashSum;

  /** @param sum of the state's digest */
  constructor(sum: HashSum) {
    this.#sum = sum;
  }

  /** Runs `apply` unless the key was used before; the same key for another command is refused. */
  once(key: string, command: string, age: number, apply: () => LogAnswer): Outcome {
    this.#expire(age);
    const first = this.#find(this.#newer, key) ?? this.#find(this.#older, key);
    if (first !== undefined) {
      return first.command === command ? { kind: 'answered', answer: first.answer } : { kind: 'keyReused' };
    }
    const answer = apply();
    this.restore({ key, command, age, answer });
    return { kind: 'answered', answer };
  }

  /** What was answered to those that begin so, by the rest of the key. @param prefix of whole characters */
  answers(prefix: string): ReadonlyMap<string, LogAnswer> {
    const found = new Map<string, LogAnswer>();
    // To read every one would hold the event loop for 20 ms.
    const begin = Buffer.from(JSON.stringify(['key', prefix]).slice(0, -'"]'.length));
    for (const kept of this.#kept.holding(begin)) {
      if (kept.indexOf(begin, ITEM_AT) !== ITEM_AT) continue;
      const { key, answer } = recordOf(kept);
      found.set(key.slice(prefix.length), answer);
    }
    return found;
  }

  /** Those of now, read as they are asked for. */
  records(): Iterable<KeyRecord> {
    return recordsOf(this.#kept.freeze());
  }

  /** Takes in what came last, or puts back a record of a snapshot. */
  restore(record: KeyRecord): void {
    this.#keep(record, written(record).bytes());
  }

  #keep(record: Pick<KeyRecord, 'key' | 'age'>, item: Uint8Array): void {
    const hash = hashOf(item);
    this.#sum.add(hash);
    if (this.#kept.end - this.#newer.first === MAX_KEYS)
      [this.#older, this.#newer] = [this.#newer, this.#newTable()];
    this.#newer.positions.set(record.key, this.#kept.end - this.#newer.first);
    const kept = this.#kept.push(ITEM_AT + item.length);
    kept.writeDoubleLE(record.age, AGE_AT);
    kept.write(hash, HASH_AT, 'latin1');
    kept.set(item, ITEM_AT);
  }

  #newTable(): Table {
    const first = this.#kept.end;
    return { first, positions: new Positions((position) => this.#at(first + position)?.key) };
  }

  #find({ first, positions }: Table, key: string): KeyRecord | undefined {
    const position = positions.get(key);
    return position === undefined ? undefined : this.#at(first + position);
  }

  #at(position: number): KeyRecord | undefined {
    const kept = this.#kept.at(position);
    return kept && recordOf(kept);
  }

  #expire(age: number): void {
    for (let oldest = this.#kept.oldest(); oldest !== undefined; oldest = this.#kept.oldest()) {
      if (oldest.readDoubleLE(AGE_AT) >= age - EXPIRY_AGE && this.#kept.size < MAX_KEYS) return;
      this.#sum.remove(oldest.toString('latin1', HASH_AT, ITEM_AT));
      this.#kept.shift();
    }
  }
}

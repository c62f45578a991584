/**
 * The state digest: the sum modulo 2^256 of the SHA-256 of every state item. A sum is order-independent and
 * can be updated incrementally.
 */
import { hash } from 'node:crypto';

/** The sum is stored in 32-bit limbs, most significant first. BigInt is five times slower. */
const LIMBS = 8;
const LIMB = 2 ** 32;

/** Maximum number of unhashed items. Bounds the cost of reading the digest to about 4 ms. */
export const WAITING = 2_048;

export class HashSum {
  readonly #limbs = new Uint32Array(LIMBS);

  /** @param bytes from `hashOf` */
  add(bytes: string): void {
    this.#take(bytes, 1);
  }
  remove(bytes: string): void {
    this.#take(bytes, -1);
  }

  /** 64 hexadecimal digits. */
  toString(): string {
    return Array.from(this.#limbs, (limb) => limb.toString(16).padStart(8, '0')).join('');
  }

  #take(bytes: string, times: 1 | -1): void {
    let carry = 0;
    for (let i = LIMBS - 1; i >= 0; i--) {
      const sum = (this.#limbs[i] ?? 0) + times * limbAt(bytes, i * 4) + carry;
      this.#limbs[i] = sum; // Stored modulo 2^32.
      carry = Math.floor(sum / LIMB);
    }
  }
}

/** SHA-256 as a 32-character binary string, Node's cheapest hash encoding. */
export const hashOf = (text: string): string => hash('sha256', text, 'binary');

/** A piece of state covered by the digest. State holders implement this directly to save allocations. */
export type Item = {
  /** `hashOf(text())`, or null until the item is hashed. */
  hash: string | null;
  /** Position in the pending ring buffer. Set by the digest. */
  place: number;
  /** Called at most once, and never for a short-lived item. */
  readonly text: () => string;
};

export const itemOf = (text: () => string): Item => ({ hash: null, place: 0, text });

/** Notified exactly once when a state item is added and once when it is removed. */
export type Items = Readonly<{
  add: (item: Item) => void;
  remove: (item: Item) => void;
}>;

export class Digest implements Items {
  /** Exposed for state that is hashed eagerly and has no item. */
  readonly sum = new HashSum();
  readonly #mostWaiting: number;
  /**
   * Ring buffer of unhashed items; null for those already removed. Most items are short-lived (a result until
   * it is acknowledged, an activity until its segment is sealed) and so are never serialised or hashed.
   */
  readonly #waiting: (Item | null)[];
  #oldest = 0;
  /** Number of slots from the oldest item to the newest. */
  #taken = 0;

  constructor(mostWaiting = WAITING) {
    this.#mostWaiting = mostWaiting;
    this.#waiting = new Array<Item | null>(mostWaiting + 1).fill(null);
  }

  add(item: Item): void {
    item.place = (this.#oldest + this.#taken++) % this.#waiting.length;
    this.#waiting[item.place] = item;
    if (this.#taken > this.#mostWaiting) this.#countOldest();
  }

  remove(item: Item): void {
    if (item.hash !== null) this.sum.remove(item.hash);
    else this.#waiting[item.place] = null;
  }

  /**
   * Hashes pending items one per step until `items` more fit, so that adding them or reading the digest is
   * cheap.
   */
  *makeRoom(items = this.#mostWaiting): Generator<undefined, void> {
    const enough = Math.max(0, this.#mostWaiting - items);
    while (this.#taken > enough) if (this.#countOldest()) yield;
  }

  /** 64 hexadecimal digits. */
  toString(): string {
    while (this.#taken > 0) this.#countOldest();
    return this.sum.toString();
  }

  /** Returns false if the item had already been removed. */
  #countOldest(): boolean {
    const item = this.#waiting[this.#oldest] ?? null;
    this.#waiting[this.#oldest] = null;
    this.#oldest = (this.#oldest + 1) % this.#waiting.length;
    this.#taken -= 1;
    if (item === null) return false;
    item.hash = hashOf(item.text());
    this.sum.add(item.hash);
    return true;
  }
}

function limbAt(bytes: string, at: number): number {
  return (
    bytes.charCodeAt(at) * 0x1_00_00_00 +
    bytes.charCodeAt(at + 1) * 0x1_00_00 +
    bytes.charCodeAt(at + 2) * 0x1_00 +
    bytes.charCodeAt(at + 3)
  );
}

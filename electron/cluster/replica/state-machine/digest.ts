/**
 * The state digest: the sum modulo 2^256 of the SHA-256 of every state item. A sum is order-independent and
 * can be updated incrementally.
 */
import { hash } from 'node:crypto';

/** The sum is stored in 32-bit limbs, most significant first. BigInt is five times slower. */
const LIMBS = 8;
const LIMB = 2 ** 32;

/** Maximum number of unhashed items. Bounds the cost of reading the digest to about 4 ms. */
export const MAX_PENDING_ITEMS = 2_048;

export class HashSum {
  readonly #limbs = new Uint32Array(LIMBS);

  /** @param bytes from `hashOf` */
  add(bytes: string): void {
    this.#accumulate(bytes, 1);
  }
  remove(bytes: string): void {
    this.#accumulate(bytes, -1);
  }

  /** 64 hexadecimal digits. */
  toString(): string {
    return Array.from(this.#limbs, (limb) => limb.toString(16).padStart(8, '0')).join('');
  }

  #accumulate(bytes: string, sign: 1 | -1): void {
    let carry = 0;
    for (let i = LIMBS - 1; i >= 0; i--) {
      const sum = (this.#limbs[i] ?? 0) + sign * limbAt(bytes, i * 4) + carry;
      this.#limbs[i] = sum; // Stored modulo 2^32.
      carry = Math.floor(sum / LIMB);
    }
  }
}

/** SHA-256 as a 32-character binary string, Node's cheapest hash encoding. */
export const hashOf = (text: string): string => hash('sha256', text, 'binary');

/** A piece of state covered by the digest. State holders implement this directly to save allocations. */
export type DigestItem = {
  /** `hashOf(text())`, or null until the item is hashed. */
  hash: string | null;
  /** Position in the pending ring buffer. Set by the digest. */
  slot: number;
  /** Called at most once, and never for a short-lived item. */
  readonly text: () => string;
};

export const createDigestItem = (text: () => string): DigestItem => ({ hash: null, slot: 0, text });

/** Notified exactly once when a state item is added and once when it is removed. */
export type DigestSink = Readonly<{
  add: (item: DigestItem) => void;
  remove: (item: DigestItem) => void;
}>;

export class Digest implements DigestSink {
  /** Exposed for state that is hashed eagerly and has no item. */
  readonly sum = new HashSum();
  readonly #maxPending: number;
  /**
   * Ring buffer of unhashed items; null for those already removed. Most items are short-lived (a result until
   * it is acknowledged, an activity until its segment is sealed) and so are never serialised or hashed.
   */
  readonly #pending: (DigestItem | null)[];
  #oldest = 0;
  /** Number of slots from the oldest item to the newest. */
  #used = 0;

  constructor(maxPending = MAX_PENDING_ITEMS) {
    this.#maxPending = maxPending;
    this.#pending = new Array<DigestItem | null>(maxPending + 1).fill(null);
  }

  add(item: DigestItem): void {
    item.slot = (this.#oldest + this.#used++) % this.#pending.length;
    this.#pending[item.slot] = item;
    if (this.#used > this.#maxPending) this.#hashOldest();
  }

  remove(item: DigestItem): void {
    if (item.hash !== null) this.sum.remove(item.hash);
    else this.#pending[item.slot] = null;
  }

  /**
   * Hashes pending items one per step until `items` more fit, so that adding them or reading the digest is
   * cheap.
   */
  *reserve(items = this.#maxPending): Generator<undefined, void> {
    const target = Math.max(0, this.#maxPending - items);
    while (this.#used > target) if (this.#hashOldest()) yield;
  }

  /** 64 hexadecimal digits. */
  toString(): string {
    while (this.#used > 0) this.#hashOldest();
    return this.sum.toString();
  }

  /** Returns false if the item had already been removed. */
  #hashOldest(): boolean {
    const item = this.#pending[this.#oldest] ?? null;
    this.#pending[this.#oldest] = null;
    this.#oldest = (this.#oldest + 1) % this.#pending.length;
    this.#used -= 1;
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

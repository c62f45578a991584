/**
 * The digest of a replica's state: the sum modulo 2^256 of the SHA-256 of each of its items. A sum
 * does not depend on order and is kept up by adding and subtracting single items.
 */
import { hash } from 'node:crypto';

/** The sum is kept in limbs of 32 bits, the most significant first: big integers cost five times as much. */
const LIMBS = 8;
const LIMB = 2 ** 32;

/** Items that wait to be hashed at most: what the sum costs whoever asks for it, some 4 ms. */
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

/** The SHA-256 of a text as 32 characters below 256: the cheapest form in which Node hands out a hash. */
export const hashOf = (text: string): string => hash('sha256', text, 'binary');

/** A part of the state while the digest counts it. Whoever keeps the part is the item: every change makes several. */
export type Item = {
  /** `hashOf` its text, once that was counted; null at first. */
  hash: string | null;
  /** Where it waits to be hashed: the digest's to say. */
  place: number;
  /** Asked for once, or never where the item goes again soon. */
  readonly text: () => string;
};

export const itemOf = (text: () => string): Item => ({ hash: null, place: 0, text });

/** Told of every item of state that comes and goes, once of each. */
export type Items = Readonly<{
  add: (item: Item) => void;
  remove: (item: Item) => void;
}>;

export class Digest implements Items {
  /** For what is hashed as it comes, and keeps no item. */
  readonly sum = new HashSum();
  readonly #mostWaiting: number;
  /**
   * A ring of what came since it was last hashed; null where that went again. Most of what a change adds does so soon (an
   * answer once it was seen, an activity once its segment is full): it is never hashed, nor even put into words.
   */
  readonly #waiting: (Item | null)[];
  #oldest = 0;
  /** From the oldest to the newest. */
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

  /** Hashes what waits, one by one, until so many more fit: then nothing is left to do when they come, or the sum is asked for. */
  *makeRoom(items = this.#mostWaiting): Generator<undefined, void> {
    const enough = Math.max(0, this.#mostWaiting - items);
    while (this.#taken > enough) if (this.#countOldest()) yield;
  }

  /** 64 hexadecimal digits. */
  toString(): string {
    while (this.#taken > 0) this.#countOldest();
    return this.sum.toString();
  }

  /** Whether it was still there. */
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

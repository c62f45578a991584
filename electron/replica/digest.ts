/**
 * The digest of a replica's state: the sum modulo 2^256 of the SHA-256 of each of its items. A sum
 * does not depend on order and is kept up by adding and subtracting single items.
 */
import { hash } from 'node:crypto';

/** The sum is kept in limbs of 32 bits, the most significant first: big integers cost five times as much. */
const LIMBS = 8;
const LIMB = 2 ** 32;

/** Items that wait to be hashed at most: what the sum costs whoever asks for it, some 4 ms. */
const WAITING = 2_048;
/** Those that were dealt with are cut off when they are so many. */
const MAX_DONE = 4_096;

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
export const hashOf = (text: string | Uint8Array): string => hash('sha256', text, 'binary');

/** A part of the state while the digest counts it. Whoever keeps the part is the item: every change makes several. */
export type Item = {
  /** `hashOf` its text, once that was counted; null at first, unless whoever adds it has the text at hand. */
  hash: string | null;
  isGone: boolean;
  /** As it is or in UTF-8, to be hashed at once. Asked for once, or never where the item goes again soon. */
  readonly text: () => string | Uint8Array;
};

export const itemOf = (text: () => string): Item => ({ hash: null, isGone: false, text });

/** Told of every item of state that comes and goes. */
export type Items = Readonly<{
  add: (item: Item) => void;
  remove: (item: Item) => void;
}>;

export class Digest implements Items {
  readonly #sum = new HashSum();
  readonly #mostWaiting: number;
  /**
   * What came since it was last hashed, the oldest first; some of it went again. Most of what a change adds does so soon
   * (an answer once it was seen, an activity once its segment is full): it is never hashed, nor even put into words.
   */
  #waiting: Item[] = [];
  /** How many at its front are dealt with. */
  #done = 0;

  constructor(mostWaiting = WAITING) {
    this.#mostWaiting = mostWaiting;
  }

  add(item: Item): void {
    if (item.hash !== null) return this.#sum.add(item.hash);
    this.#waiting.push(item);
    if (this.#left() > this.#mostWaiting) this.#countOldest();
  }

  remove(item: Item): void {
    if (item.hash !== null) this.#sum.remove(item.hash);
    item.isGone = true;
  }

  /** Hashes what waits, one by one, until so many more fit: then nothing is left to do when they come, or the sum is asked for. */
  *makeRoom(items = this.#mostWaiting): Generator<undefined, void> {
    const enough = Math.max(0, this.#mostWaiting - items);
    while (this.#left() > enough) {
      this.#countOldest();
      yield;
    }
  }

  /** 64 hexadecimal digits. */
  toString(): string {
    while (this.#left() > 0) this.#countOldest();
    return this.#sum.toString();
  }

  /** How many wait, but for those at the front that have gone: they cost nothing. */
  #left(): number {
    while (this.#waiting[this.#done]?.isGone === true) this.#done += 1;
    if (this.#done >= MAX_DONE || this.#done === this.#waiting.length) {
      this.#waiting = this.#waiting.slice(this.#done);
      this.#done = 0;
    }
    return this.#waiting.length - this.#done;
  }

  #countOldest(): void {
    const item = this.#waiting[this.#done];
    if (item === undefined) return;
    item.hash = hashOf(item.text());
    this.#sum.add(item.hash);
    this.#done += 1;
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

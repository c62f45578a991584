/**
 * Where the newest record of each id is, in an archive or among the keys, without the ids: a `Map` of those of 100,000 jobs and their prints takes
 * 10 MB, all of which the garbage collector goes through again and again. A hash table with linear probing (Knuth, TAOCP 3, §6.4).
 */
import { randomInt } from 'node:crypto';
import { fnv1a } from '../../shared/domain/fnv.ts';

const FIRST_SLOTS = 256;
/** An id that is not there takes a dozen looks at most on average, at numbers that lie side by side. */
const FULLEST = 0.8;
/** Unlike that of other runs, so that nobody can choose ids that collide. */
const SEED = randomInt(2 ** 32);

const hashOf = (id: string) => fnv1a(id, SEED);

export class Positions {
  readonly #idAt: (position: number) => string | undefined;
  readonly #hashOf: (id: string) => number;
  #hashes = new Int32Array(FIRST_SLOTS);
  /** One more than the position; 0: the slot is free. */
  #places = new Uint32Array(FIRST_SLOTS);
  #size = 0;

  /**
   * @param idAt the id at a position that was set before: asked only where all of the hash is the same
   * @param hash of an id: a signed integer of 32 bits
   */
  constructor(idAt: (position: number) => string | undefined, hash: (id: string) => number = hashOf) {
    this.#idAt = idAt;
    this.#hashOf = hash;
  }

  get(id: string): number | undefined {
    const place = this.#places[this.#slotOf(this.#hashOf(id), id)] ?? 0;
    return place === 0 ? undefined : place - 1;
  }

  set(id: string, position: number): void {
    const hash = this.#hashOf(id);
    const slot = this.#slotOf(hash, id);
    if (this.#places[slot] === 0) this.#size += 1;
    this.#hashes[slot] = hash;
    this.#places[slot] = position + 1;
    if (this.#size > FULLEST * this.#places.length) this.#grow();
  }

  /** That of the id, or the free one that would be. @param id null: one that is not here */
  #slotOf(hash: number, id: string | null): number {
    const mask = this.#places.length - 1;
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const place = this.#places[slot] ?? 0;
      if (place === 0) return slot;
      if (id !== null && this.#hashes[slot] === hash && this.#idAt(place - 1) === id) return slot;
    }
  }

  #grow(): void {
    const [hashes, places] = [this.#hashes, this.#places];
    this.#hashes = new Int32Array(2 * places.length);
    this.#places = new Uint32Array(2 * places.length);
    places.forEach((place, old) => {
      if (place === 0) return;
      const hash = hashes[old] ?? 0;
      const slot = this.#slotOf(hash, null);
      this.#hashes[slot] = hash;
      this.#places[slot] = place;
    });
  }
}

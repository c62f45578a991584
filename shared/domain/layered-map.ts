/** A copy-on-write view of a table. Iteration order is unspecified. */
import type { Id } from './text.ts';

export class LayeredMap<V extends object> implements ReadonlyMap<Id, V> {
  readonly #below: ReadonlyMap<Id, V>;
  /** Null marks a deleted record. */
  readonly #above = new Map<Id, V | null>();
  #size: number;

  constructor(below: ReadonlyMap<Id, V>) {
    this.#below = below;
    this.#size = below.size;
  }

  get size(): number {
    return this.#size;
  }
  get(id: Id): V | undefined {
    const above = this.#above.get(id);
    return above === undefined ? this.#below.get(id) : (above ?? undefined);
  }
  has(id: Id): boolean {
    return this.get(id) !== undefined;
  }

  /** Returns the overlay's own value: null if deleted, undefined if not overridden. */
  above(id: Id): V | null | undefined {
    return this.#above.get(id);
  }
  put(id: Id, value: V | null): void {
    this.#size += Number(value !== null) - Number(this.has(id));
    this.#above.set(id, value);
  }

  /** Writes during iteration affect only the entries not yet visited. */
  *entries(): MapIterator<[Id, V]> {
    const added = [...this.#above.keys()].filter((id) => !this.#below.has(id));
    for (const id of [...this.#below.keys(), ...added]) {
      const value = this.get(id);
      if (value !== undefined) yield [id, value];
    }
    return undefined;
  }
  *keys(): MapIterator<Id> {
    for (const [id] of this.entries()) yield id;
    return undefined;
  }
  *values(): MapIterator<V> {
    for (const [, value] of this.entries()) yield value;
    return undefined;
  }
  [Symbol.iterator](): MapIterator<[Id, V]> {
    return this.entries();
  }
  forEach(each: (value: V, id: Id, map: ReadonlyMap<Id, V>) => void): void {
    for (const [id, value] of this.entries()) each(value, id, this);
  }
}

/** A copy-on-write view of a table. Iteration order is unspecified. */
import type { Table } from '../model.ts';
import type { Id, OptionalId } from '../text.ts';

export class OverlayMap<V extends object> implements Table<V> {
  readonly #base: Table<V>;
  /** Null marks a deleted record. */
  readonly #overrides = new Map<Id, V | null>();
  #size: number;

  constructor(base: Table<V>) {
    this.#base = base;
    this.#size = base.size;
  }

  get size(): number {
    return this.#size;
  }
  get(id: OptionalId): V | undefined {
    if (id === null || id === undefined) return undefined;
    const override = this.#overrides.get(id);
    return override === undefined ? this.#base.get(id) : (override ?? undefined);
  }
  has(id: OptionalId): boolean {
    return this.get(id) !== undefined;
  }

  /** Returns the overlay's own value: null if deleted, undefined if not overridden. */
  getOverride(id: Id): V | null | undefined {
    return this.#overrides.get(id);
  }
  put(id: Id, value: V | null): void {
    this.#size += Number(value !== null) - Number(this.has(id));
    this.#overrides.set(id, value);
  }

  /** Writes during iteration affect only the entries not yet visited. */
  *entries(): MapIterator<[Id, V]> {
    const added = [...this.#overrides.keys()].filter((id) => !this.#base.has(id));
    for (const id of [...this.#base.keys(), ...added]) {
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
  forEach(callback: (value: V, id: Id, map: ReadonlyMap<Id, V>) => void): void {
    for (const [id, value] of this.entries()) callback(value, id, this);
  }
}

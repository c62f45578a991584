import { fnv1a } from './fnv.ts';
import { Groups } from './groups.ts';
import { lowerCase } from './letter-case.ts';
import type { Filament } from './model.ts';
import type { Id } from './text.ts';

type Named = Pick<Filament, 'maker' | 'material' | 'colour'>;

/** What makes two products one: maker, material and colour name, whatever their letter case. */
export const productKey = ({ maker, material, colour }: Named): string =>
  JSON.stringify([material, lowerCase(maker), lowerCase(colour)]);

const keyOf = (filament: Filament | null | undefined) => (filament ? productKey(filament) : undefined);

/** A map that is full is built anew in one go, which with 65,536 products holds the event loop for 10 ms. Shards fill one by one. */
const SHARDS = 16;
const shardOf = (key: string) => fnv1a(key) & (SHARDS - 1);

/** Filaments by their product. */
export class Products {
  /** Each is made when it gets its first: most drafts have one product at most. */
  readonly #shards: (Groups | undefined)[] = [];

  /** @param key from `productKey` */
  of(key: string): Iterable<Id> {
    return this.#shards[shardOf(key)]?.of(key) ?? [];
  }

  take(id: Id, before: Filament | undefined, after: Filament | null): void {
    const [from, to] = [keyOf(before), keyOf(after)];
    if (from === to) return;
    if (from !== undefined) this.#shards[shardOf(from)]?.move(id, from, undefined);
    if (to !== undefined) (this.#shards[shardOf(to)] ??= new Groups()).move(id, undefined, to);
  }
}

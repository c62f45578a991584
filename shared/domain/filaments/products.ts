import { fnv1a } from '../state/fnv.ts';
import { Groups } from '../state/groups.ts';
import { lowerCase } from '../letter-case.ts';
import type { Filament } from '../model.ts';
import type { Id } from '../text.ts';

type ProductIdentity = Pick<Filament, 'maker' | 'material' | 'colour'>;

/** Identifies a product by maker, material and colour name, ignoring case. */
export const productKey = ({ maker, material, colour }: ProductIdentity): string =>
  JSON.stringify([material, lowerCase(maker), lowerCase(colour)]);

const keyOf = (filament: Filament | null | undefined) => (filament ? productKey(filament) : undefined);

/** Rehashing one Map of 65,536 products blocks the event loop for 10 ms. Shards rehash separately. */
const SHARDS = 16;
const shardOf = (key: string) => fnv1a(key) & (SHARDS - 1);

/** Indexes filaments by product key. */
export class ProductIndex {
  /** Created lazily, since most drafts touch at most one product. */
  readonly #shards: (Groups | undefined)[] = [];

  /** @param key from `productKey` */
  idsFor(key: string): Iterable<Id> {
    return this.#shards[shardOf(key)]?.membersOf(key) ?? [];
  }

  update(id: Id, before: Filament | undefined, after: Filament | null): void {
    const [from, to] = [keyOf(before), keyOf(after)];
    if (from === to) return;
    if (from !== undefined) this.#shards[shardOf(from)]?.move(id, from, undefined);
    if (to !== undefined) (this.#shards[shardOf(to)] ??= new Groups()).move(id, undefined, to);
  }
}

/** Helpers for selectors over immutable tables. */

/** Memoises `compute` by argument identity, without keeping the argument alive. */
export function weakMemo<A extends object, R>(compute: (argument: A) => R): (argument: A) => R {
  const cache = new WeakMap<A, R>();
  return (argument) => {
    const cached = cache.get(argument);
    if (cached !== undefined) return cached;
    const result = compute(argument);
    cache.set(argument, result);
    return result;
  };
}

const collator = new Intl.Collator('en', { numeric: true });

/** Compares ids in natural order: `P-2` before `P-10`. */
export function byId(a: Readonly<{ id: string }>, b: Readonly<{ id: string }>): number {
  return collator.compare(a.id, b.id);
}

/** Compares names in natural order, then ids. */
export function byName<E extends Readonly<{ id: string; name: string }>>(a: E, b: E): number {
  return collator.compare(a.name, b.name) || byId(a, b);
}

/** `Map.groupBy`, which Node 20 does not have. */
export function groupBy<K, V>(values: readonly V[], keyOf: (value: V) => K): ReadonlyMap<K, readonly V[]> {
  const groups = new Map<K, V[]>();
  for (const value of values) {
    const key = keyOf(value);
    const group = groups.get(key);
    if (group) group.push(value);
    else groups.set(key, [value]);
  }
  return groups;
}

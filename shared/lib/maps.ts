/** Adds `amount` to the total for `key`, which starts at 0. */
export function addTo<K>(totals: Map<K, number>, key: K, amount: number): void {
  totals.set(key, (totals.get(key) ?? 0) + amount);
}

/** A `Map` or a `WeakMap`. */
type Lookup<K, V> = { get(key: K): V | undefined; has(key: K): boolean; set(key: K, value: V): unknown };

/** The value for `key`, which is created if there is none. Not every supported browser has `Map.getOrInsertComputed`. */
export function getOrAdd<K, V>(map: Lookup<K, V>, key: K, create: (key: K) => V): V {
  const found = map.get(key);
  if (found !== undefined || map.has(key)) return found as V;
  const created = create(key);
  map.set(key, created);
  return created;
}

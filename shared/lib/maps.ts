/** Adds `amount` to the total for `key`, which starts at 0. */
export function addTo<K>(totals: Map<K, number>, key: K, amount: number): void {
  totals.set(key, (totals.get(key) ?? 0) + amount);
}

/** The value for `key`, which is created if there is none. Not every supported browser has `Map.getOrInsertComputed`. */
export function getOrAdd<K, V>(map: Map<K, V>, key: K, create: (key: K) => V): V {
  if (!map.has(key)) map.set(key, create(key));
  return map.get(key) as V;
}

const CACHE_SIZE = 4_096;

/**
 * Caches a function of a name. A shop has few distinct names, and the queue compares them for every job, printer and
 * spool.
 */
export function memoize<T>(compute: (text: string) => T): (text: string) => T {
  const cache = new Map<string, T>();
  return (text) => {
    let value = cache.get(text);
    if (value === undefined) {
      if (cache.size >= CACHE_SIZE) cache.clear();
      cache.set(text, (value = compute(text)));
    }
    return value;
  };
}

/** Structural sharing, so that identity comparisons detect only real changes. */

/**
 * Returns `next`, reusing every deeply equal part of `previous` (or `previous` itself if they are equal).
 * Mutates neither.
 * @param next plain JSON-like data
 */
export function sharing<T>(before: unknown, now: T): T {
  if (!isParted(before) || !isParted(now) || Array.isArray(before) !== Array.isArray(now)) return now;
  const known = new Map(Object.entries(before));
  const parts = Object.entries(now).map(([key, value]) => [key, sharing(known.get(key), value)] as const);
  const isSame =
    parts.length === known.size &&
    parts.every(([key, part]) => known.has(key) && Object.is(part, known.get(key)));
  // Safe casts: the result has the same data and shape as `next`.
  if (isSame) return before as T;
  return (Array.isArray(now) ? parts.map(([, part]) => part) : Object.fromEntries(parts)) as T;
}

/** True for objects and arrays. */
const isParted = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

/** Structural sharing, so that identity comparisons detect only real changes. */

/**
 * Returns `next`, reusing every deeply equal part of `previous` (or `previous` itself if they are equal).
 * Mutates neither.
 * @param next plain JSON-like data
 */
export function shareStructure<T>(previous: unknown, next: T): T {
  if (!isContainer(previous) || !isContainer(next) || Array.isArray(previous) !== Array.isArray(next))
    return next;
  const previousEntries = new Map(Object.entries(previous));
  const parts = Object.entries(next).map(
    ([key, value]) => [key, shareStructure(previousEntries.get(key), value)] as const,
  );
  const isSame =
    parts.length === previousEntries.size &&
    parts.every(([key, part]) => previousEntries.has(key) && Object.is(part, previousEntries.get(key)));
  // Safe casts: the result has the same data and shape as `next`.
  if (isSame) return previous as T;
  return (Array.isArray(next) ? parts.map(([, part]) => part) : Object.fromEntries(parts)) as T;
}

/** True for objects and arrays. */
const isContainer = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

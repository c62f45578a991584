/** Adds from first to last, so that rounding is the same on every workstation. The sum of nothing is 0. */
export function sum(values: Iterable<number>): number {
  let total = 0;
  for (const value of values) total += value;
  return total;
}

/** Like `sum`, for a field of each item or what a function returns for it. */
export function sumBy<K extends string>(items: readonly Record<NoInfer<K>, number>[], field: K): number;
export function sumBy<T>(items: readonly T[], amountOf: (item: T) => number): number;
export function sumBy<T extends Record<string, number>>(
  items: readonly T[],
  by: string | ((item: T) => number),
): number {
  let total = 0;
  for (const item of items) total += typeof by === 'string' ? (item[by] ?? NaN) : by(item);
  return total;
}

/** Removes repeated values, and keeps the order. */
export const distinct = <T>(values: Iterable<T>): T[] => [...new Set(values)];

/** Keeps the first item with each key, in order. */
export function distinctBy<T>(items: Iterable<T>, keyOf: (item: T) => unknown): T[] {
  const firsts = new Map<unknown, T>();
  for (const item of items) {
    const key = keyOf(item);
    if (!firsts.has(key)) firsts.set(key, item);
  }
  return [...firsts.values()];
}

/**
 * Binary search: the index of the first item from `start` on that is not before the target, or else the length.
 * The items that are before it must come first.
 */
export function partitionPoint<T>(items: readonly T[], isBefore: (item: T) => boolean, start = 0): number {
  let low = start;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const item = items[middle];
    if (item !== undefined && isBefore(item)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The items that tie for the lowest cost, in their order. */
export function lowestBy<T>(items: readonly T[], cost: (item: T) => number): readonly T[] {
  if (items.length < 2) return items;
  const costs = items.map(cost);
  const lowest = Math.min(...costs);
  return items.filter((_, position) => costs[position] === lowest);
}

/** Helpers for selectors over immutable tables. */

import { compareNatural } from '#shared/lib/strings.ts';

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

/** Compares ids in natural order: `P-2` before `P-10`. */
export function byId(a: Readonly<{ id: string }>, b: Readonly<{ id: string }>): number {
  return compareNatural(a.id, b.id);
}

/** Compares names in natural order, then ids. */
export function byName<E extends Readonly<{ id: string; name: string }>>(a: E, b: E): number {
  return compareNatural(a.name, b.name) || byId(a, b);
}

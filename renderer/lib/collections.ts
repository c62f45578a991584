/** Helpers for selectors over immutable tables. */

import { compareNatural } from '#shared/lib/strings.ts';

export { weakMemo } from '#shared/lib/weak-memo.ts';

/** Compares ids in natural order: `P-2` before `P-10`. */
export function byId(a: Readonly<{ id: string }>, b: Readonly<{ id: string }>): number {
  return compareNatural(a.id, b.id);
}

/** Compares names in natural order, then ids. */
export function byName<E extends Readonly<{ id: string; name: string }>>(a: E, b: E): number {
  return compareNatural(a.name, b.name) || byId(a, b);
}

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

/**
 * The keys in the order in which they were shown before. A new one takes the place of one that has gone, as a filament that
 * is added for an order does, or else goes to the end.
 */
export function inKnownOrder(known: readonly string[], keys: readonly string[]): string[] {
  const added = keys.filter((key) => !known.includes(key));
  return [...known.flatMap((key) => (keys.includes(key) ? key : (added.shift() ?? []))), ...added];
}

/** Splits the names of materials and colours into words, as format 13 did. */
import { getOrAdd } from '../../lib/maps.ts';

/** Caches a function of a name, since years of prints have only a few. An export may have any number. */
export function memoize<T>(compute: (text: string) => T): (text: string) => T {
  const cache = new Map<string, T>();
  return (text) => {
    if (cache.size >= 4_096) cache.clear();
    return getOrAdd(cache, text, compute);
  };
}

/** Maps each key, and each of its space-separated other spellings, to the key. */
export const spellings = (table: Record<string, string>): ReadonlyMap<string, string> =>
  new Map(
    Object.entries(table).flatMap(([word, others]) =>
      [word, ...others.split(' ').filter(Boolean)].map((spelling) => [spelling, word] as const),
    ),
  );

/** Runs of letters or of digits. */
export const wordsOf = (text: string): string[] =>
  text.match(/[0-9]+|[a-zA-Z\u00c0-\u1fff\u3001-\uffff]+/g) ?? [];

/** Splits an unknown word in two, such as `PLACF` or `hellblau`, at the first place that `accepts` allows. */
export function splitCompound(word: string, accepts: (head: string, tail: string) => boolean): string[] {
  for (let i = 2; i <= word.length - 2; i++)
    if (accepts(word.slice(0, i), word.slice(i))) return [word.slice(0, i), word.slice(i)];
  return [word];
}

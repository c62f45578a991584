import type { Figure, Must, Spread } from './part.ts';

/** The median of an even sample lies between the two in the middle. Throws on an empty sample. */
export function spread(sample: readonly number[]): Spread {
  const sorted = [...sample].sort((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  const [below, above] = [sorted[Math.floor(middle)], sorted[Math.ceil(middle)]];
  if (below === undefined || above === undefined) throw new RangeError('There is nothing in the sample.');
  return { median: (below + above) / 2, least: Math.min(...sorted), most: Math.max(...sorted) };
}

/** Throws on an empty sample. */
export const figureOf = (
  what: string,
  unit: Figure['unit'],
  sample: readonly number[],
  must?: Must,
): Figure => ({
  kind: 'figure',
  what,
  unit,
  times: sample.length,
  ours: spread(sample),
  ...(must === undefined ? {} : { must }),
});

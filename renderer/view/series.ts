/** Values over time, as a line. Pure. */

/** At even steps, the newest last; null where nothing is known. */
export type Series = readonly (number | null)[];

/** Room for a line: its size in pixels, how many values fill its width, and which value its height. */
export type Plot = Readonly<{ width: number; height: number; points: number; most: number }>;

/** What is left free all round, for the width of the line. */
export const EDGE = 1.5;

/** Of an SVG path that ends at the right: zero is at the bottom, and where nothing is known there is a gap. */
export function seriesPath(series: Series, { width, height, points, most }: Plot): string {
  const x = (n: number) => round(EDGE + ((n + points - series.length) * (width - 2 * EDGE)) / (points - 1));
  const y = (value: number) => round(height - EDGE - (value * (height - 2 * EDGE)) / most);
  return series
    .map((value, n) => {
      if (value === null) return '';
      const before = series[n - 1] ?? null;
      // A point alone is drawn as one, by its round end.
      return before === null ? `M${x(n)} ${y(value)}h0` : `L${x(n)} ${y(value)}`;
    })
    .join('');
}

const round = (value: number) => Math.round(value * 10) / 10;

/** Its greatest value; 0 where it has none. */
export const mostOf = (series: Series): number => Math.max(0, ...series.map((value) => value ?? 0));

/** The top of an axis that has room for this value, which is above zero: 1, 2 or 5 times a power of ten. */
export function axisTop(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 2, 5].find((times) => times * power >= value) ?? 10);
}

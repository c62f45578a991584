/** Plots a time series as an SVG path. */

/** Evenly spaced samples, newest last; null for a missing sample. */
export type Series = readonly (number | null)[];

/** The size in pixels, the number of samples across (`points`) and the y-axis maximum (`most`). */
export type Plot = Readonly<{ width: number; height: number; points: number; max: number }>;

/** Leaves room for the stroke width. */
export const PLOT_PADDING = 1.5;

/** Returns right-aligned path data, with zero at the bottom and gaps for missing samples. */
export function seriesPath(series: Series, { width, height, points, max }: Plot): string {
  const x = (n: number) =>
    round(PLOT_PADDING + ((n + points - series.length) * (width - 2 * PLOT_PADDING)) / (points - 1));
  const y = (value: number) => round(height - PLOT_PADDING - (value * (height - 2 * PLOT_PADDING)) / max);
  return series
    .map((value, n) => {
      if (value === null) return '';
      const before = series[n - 1] ?? null;
      // The round line cap draws an isolated sample as a dot.
      return before === null ? `M${x(n)} ${y(value)}h0` : `L${x(n)} ${y(value)}`;
    })
    .join('');
}

const round = (value: number) => Math.round(value * 10) / 10;

/** Returns 0 for an empty series. */
export const seriesMax = (series: Series): number => Math.max(0, ...series.map((value) => value ?? 0));

/** Rounds a positive value up to 1, 2 or 5 times a power of ten. */
export function axisTop(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 2, 5].find((times) => times * power >= value) ?? 10);
}

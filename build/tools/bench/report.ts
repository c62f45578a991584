/** Formats benchmark results as a Markdown table. */
import { median } from '#electron/test/support/statistics.ts';
import type { Measurements } from './benchmarks.ts';

export type Result = Readonly<{ name: string; rounds: readonly Measurements[] }>;

export const number = new Intl.NumberFormat('en', { maximumSignificantDigits: 3 });

function summarise(values: readonly number[]): string {
  const range = `${number.format(Math.min(...values))}–${number.format(Math.max(...values))}`;
  return `${number.format(median(values))} (${range})`;
}

/** Compares the first result with each of the others. Ratios are taken per round, which cancels out drift. */
export function formatResults([own, ...others]: readonly Result[]): string {
  if (own === undefined) return '';
  const header = [
    'Median (range)',
    own.name,
    ...others.flatMap(({ name }) => [name, `${own.name} / ${name}`]),
  ];
  const rows = Object.keys(own.rounds[0] ?? {}).map((label) => {
    const valuesOf = ({ rounds }: Result) => rounds.map((round) => round[label] ?? NaN);
    const ours = valuesOf(own);
    const comparisons = others
      .map(valuesOf)
      .flatMap((theirs) => [theirs, ours.map((value, round) => value / (theirs[round] ?? NaN))]);
    return [label, ...[ours, ...comparisons].map(summarise)];
  });
  return formatTable(header, rows);
}

export function formatTable(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = header.map((title, n) => Math.max(title.length, ...rows.map((row) => row[n]?.length ?? 0)));
  return [header, widths.map((width) => '-'.repeat(width)), ...rows]
    .map((row) => `| ${row.map((cell, n) => cell.padEnd(widths[n] ?? 0)).join(' | ')} |`)
    .join('\n');
}

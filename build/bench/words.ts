/** Figures of the benchmark as its table has them. */
import { ms } from '../../electron/testing/figures.ts';
import type { Figure, Rates, Result, Side, Spread } from './part.ts';

export const share = (value: number): string => `${value.toFixed(2)} ×`;

const rate = ({ median, least, most }: Spread) =>
  `${Math.round(median)}/s (${Math.round(least)}–${Math.round(most)})`;
/** There are none where a load got nothing done. */
const latencies = ({ p50, p99 }: Side) =>
  Number.isNaN(p50.most) ? '' : `${ms(p50.median)} / ${ms(p99.median)}`;

const failures = ({ refused, unanswered }: Side) =>
  (refused === 0 ? '' : `, ${refused} refused`) + (unanswered === 0 ? '' : `, ${unanswered} unanswered`);

const ETCD = 'etcd';
const headerOf = (beside: string) => {
  const [ours, theirs] = [
    ['PrintRaft', 'p50 / p99'],
    [beside, 'p50 / p99'],
  ];
  return ['what', ...ours, ...theirs, 'ratio', 'must', 'aim'];
};
const FIGURES = ['what', 'times', 'PrintRaft', 'etcd', 'must'];

/** As Markdown: a table of rates for each that ours stand beside, one of other figures, and a line for each that there is none of. */
export function tables(results: readonly Result[]): string {
  const rates = results.filter((result) => result.kind === 'rates');
  const others = new Set(rates.map(({ beside = ETCD }) => beside));
  const figures = results.filter((result) => result.kind === 'figure').map(cellsOfFigure);
  return [
    ...[...others].map((other) =>
      table(headerOf(other), rates.filter(({ beside = ETCD }) => beside === other).map(cells)),
    ),
    ...(figures.length === 0 ? [] : [table(FIGURES, figures)]),
    ...results
      .filter((result) => result.kind === 'left out')
      .map(({ what, why }) => `Not measured: ${what} (${why}).`),
  ].join('\n\n');
}

function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [header, header.map(() => '---'), ...rows];
  return lines.map((line) => `| ${line.join(' | ')} |`).join('\n');
}

/** Of what is little, the tenths count. */
function amount(value: number, unit: Figure['unit']): string {
  if (unit === 'ms') return ms(value);
  if (unit === '×') return share(value);
  return `${value < 10 ? Number(value.toFixed(1)) : Math.round(value)} ${unit}`.trimEnd();
}
const amounts = ({ median, least, most }: Spread, unit: Figure['unit']) =>
  `${amount(median, unit)} (${amount(least, unit)}–${amount(most, unit)})`;

function cellsOfFigure({ what, unit, times, ours, theirs, must = '' }: Figure): readonly string[] {
  return [what, `${times}`, amounts(ours, unit), theirs === undefined ? '' : amounts(theirs, unit), must];
}

function cells({ what, ours, theirs, ratio, must = '', aim = '' }: Rates): readonly string[] {
  return [
    what,
    rate(ours.perSecond) + failures(ours),
    latencies(ours),
    theirs === undefined ? '' : rate(theirs.perSecond),
    theirs === undefined ? '' : latencies(theirs),
    ratio === undefined ? '' : `${share(ratio.median)} (${ratio.least.toFixed(2)}–${ratio.most.toFixed(2)})`,
    must,
    aim,
  ];
}

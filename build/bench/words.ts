/** Figures of the benchmark as its table has them. */
import { ms } from '../../electron/testing/figures.ts';
import { verdictOf } from './musts.ts';
import type { Figure, Must, Rates, Result, Side, Spread } from './part.ts';

const share = (value: number): string => `${value.toFixed(2)} ×`;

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
  return ['what', ...ours, ...theirs, 'ratio', 'aim', 'must', 'verdict'];
};
const FIGURES = ['what', 'times', 'measured', 'etcd', 'must', 'verdict'];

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

/** How many musts were met and missed, and a line for everything that was missed or is not known. */
export function summary(results: readonly Result[]): string {
  const met = results.filter((result) => verdictOf(result) === 'met');
  const missed = results.filter((result) => verdictOf(result) === 'missed');
  const open = results.filter((result) => 'must' in result && verdictOf(result) === null);
  return [
    `Musts: ${met.length} met, ${missed.length} missed.`,
    ...missed.map(({ what }) => `- missed: ${what}`),
    ...open.map(({ what }) => `- not judged: ${what}`),
    ...results.filter(({ kind }) => kind === 'left out').map(({ what }) => `- not measured: ${what}`),
  ].join('\n');
}

function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [header, header.map(() => '---'), ...rows];
  return lines.map((line) => `| ${line.join(' | ')} |`).join('\n');
}

/** Of what is little, the tenths count. */
function amount(value: number, unit: Figure['unit']): string {
  if (unit === 'ms') return ms(value);
  if (unit === '×') return share(value);
  if (unit === '/s') return `${Math.round(value)}/s`;
  // What is just above a must of 1 % is not to look like it.
  if (unit === '%') return `${value.toFixed(2)} %`;
  return `${value < 10 ? Number(value.toFixed(1)) : Math.round(value)} ${unit}`.trimEnd();
}
const amounts = ({ median, least, most }: Spread, unit: Figure['unit']) =>
  `${amount(median, unit)} (${amount(least, unit)}–${amount(most, unit)})`;

function bounds({ median = {}, worst, times }: Must, unit: Figure['unit']): string {
  const bound = (words: string, value?: number) =>
    value === undefined ? [] : [`${words} ${amount(value, unit)}`];
  return [
    ...bound('median ≥', median.atLeast),
    ...bound('median ≤', median.atMost),
    ...bound(times === undefined ? 'worst ≤' : `worst of ${times} ≤`, worst),
  ].join(', ');
}

/** The cells of its must and of its verdict. */
function judged(result: Rates | Figure, unit: Figure['unit']): readonly string[] {
  const verdict = verdictOf(result);
  return [bounds(result.must ?? {}, unit), verdict === 'missed' ? '**missed**' : (verdict ?? '')];
}

function cellsOfFigure(figure: Figure): readonly string[] {
  const { what, unit, times, ours, theirs } = figure;
  return [
    what,
    `${times}`,
    amounts(ours, unit),
    theirs === undefined ? '' : amounts(theirs, unit),
    ...judged(figure, unit),
  ];
}

function cells(rates: Rates): readonly string[] {
  const { what, ours, theirs, ratio, aim } = rates;
  return [
    what,
    rate(ours.perSecond) + failures(ours),
    latencies(ours),
    theirs === undefined ? '' : rate(theirs.perSecond) + failures(theirs),
    theirs === undefined ? '' : latencies(theirs),
    ratio === undefined ? '' : `${share(ratio.median)} (${ratio.least.toFixed(2)}–${ratio.most.toFixed(2)})`,
    aim === undefined ? '' : share(aim),
    ...judged(rates, '×'),
  ];
}

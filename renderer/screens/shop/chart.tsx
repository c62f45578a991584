import { useWords } from '../../store/language.ts';
import { axisTop, EDGE, mostOf, type Series, seriesPath } from '../../view/series.ts';
import { STEPS } from '../../view/trends.ts';

const SIZE = { width: 300, height: 48 } as const;
/** Keeps tiny values from filling the chart. */
const LEAST_TOP = 10;

const across = (y: number) => `M0 ${y}H${SIZE.width}`;

type ChartProps = Readonly<{
  name: string;
  /** The formatted current value, or null if unknown. */
  figure: string | null;
  series: Series;
  /** Formats a value with its unit. */
  say: (value: number) => string;
  /** Shorter format for the axis. */
  sayShortly?: (value: number) => string;
  /** Names the plotted series if `figure` has several values. */
  legend?: string;
}>;

/** A description list item with a metric's current value and a five-minute line chart. */
export function Chart({ name, figure, series, say, sayShortly = say, legend }: ChartProps) {
  const { t, number } = useWords();
  const most = mostOf(series);
  const top = axisTop(Math.max(LEAST_TOP, most));
  const told = series.some((value) => value !== null)
    ? t('shop.details.peak', { name, value: say(most) })
    : t('shop.details.noPeak', { name });
  return (
    <div>
      <dt>{name}</dt>
      <dd>{figure ?? '–'}</dd>
      <dd className="chart">
        <svg
          role="img"
          aria-label={told}
          viewBox={`0 0 ${SIZE.width} ${SIZE.height}`}
          preserveAspectRatio="none"
        >
          <path className="chart-grid" d={across(EDGE) + across(SIZE.height - EDGE)} />
          <path d={seriesPath(series, { ...SIZE, points: STEPS, most: top })} />
        </svg>
        <div className="chart-values" aria-hidden>
          <span>{sayShortly(top)}</span>
          <span>{number(0)}</span>
        </div>
        <div className="chart-times" aria-hidden>
          <span>{t('shop.details.earliest')}</span>
          {legend !== undefined && <span className="chart-legend">{legend}</span>}
          <span>{t('shop.details.latest')}</span>
        </div>
      </dd>
    </div>
  );
}

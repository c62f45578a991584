import { useWords } from '../../store/language.ts';
import { axisTop, EDGE, mostOf, type Series, seriesPath } from '../../view/series.ts';
import { STEPS } from '../../view/trends.ts';

const SIZE = { width: 300, height: 48 } as const;
/** No axis ends lower: next to nothing is not to look like a lot. */
const LEAST_TOP = 10;

const across = (y: number) => `M0 ${y}H${SIZE.width}`;

type ChartProps = Readonly<{
  name: string;
  /** How it is now; null where that is not known. */
  figure: string | null;
  series: Series;
  /** Puts a value into words, with its unit. */
  say: (value: number) => string;
  /** The same for the axis, where those words are too long. */
  sayShortly?: (value: number) => string;
  /** What the line is, where the figure tells more than one thing. */
  legend?: string;
}>;

/** An item of a description list: a metric, and its line over the last five minutes. */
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

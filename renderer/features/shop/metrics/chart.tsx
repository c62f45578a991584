import { useTranslator } from '../../../store/preferences/language-store.ts';
import { axisTop, PLOT_PADDING, seriesMax, type Series, seriesPath } from '../time-series.ts';
import { STEPS } from '../trend-samples.ts';

const SIZE = { width: 300, height: 48 } as const;
/** Keeps tiny values from filling the chart. */
const MIN_AXIS_TOP = 10;

const horizontalLine = (y: number) => `M0 ${y}H${SIZE.width}`;

type ChartProps = Readonly<{
  name: string;
  /** The formatted current value, or null if unknown. */
  currentValue: string | null;
  series: Series;
  /** Formats a value with its unit. */
  format: (value: number) => string;
  /** Shorter format for the axis. */
  formatAxis?: (value: number) => string;
  /** Names the plotted series if `figure` has several values. */
  legend?: string;
}>;

/** A description list item with a metric's current value and a five-minute line chart. */
export function Chart({
  name,
  currentValue,
  series,
  format,
  formatAxis: formatAxis = format,
  legend,
}: ChartProps) {
  const { t, number } = useTranslator();
  const peak = seriesMax(series);
  const top = axisTop(Math.max(MIN_AXIS_TOP, peak));
  const ariaLabel = series.some((value) => value !== null)
    ? t('shop.details.peak', { name, value: format(peak) })
    : t('shop.details.noPeak', { name });
  return (
    <div>
      <dt>{name}</dt>
      <dd>{currentValue ?? '–'}</dd>
      <dd className="chart">
        <svg
          role="img"
          aria-label={ariaLabel}
          viewBox={`0 0 ${SIZE.width} ${SIZE.height}`}
          preserveAspectRatio="none"
        >
          <path
            className="chart-grid"
            d={horizontalLine(PLOT_PADDING) + horizontalLine(SIZE.height - PLOT_PADDING)}
          />
          <path d={seriesPath(series, { ...SIZE, points: STEPS, max: top })} />
        </svg>
        <div className="chart-values" aria-hidden>
          <span>{formatAxis(top)}</span>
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

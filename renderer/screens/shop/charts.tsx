import type { Health, Times } from '../../../shared/contract/health.ts';
import { useNow } from '../../parts/time.tsx';
import { useWords } from '../../store/language.ts';
import { useTrends } from '../../store/trends.ts';
import { axisTop, EDGE, mostOf, seriesPath } from '../../view/series.ts';
import { MEGABYTE, type Metric, seriesOf, STEPS } from '../../view/trends.ts';

const SIZE = { width: 300, height: 48 } as const;
/** No axis ends lower: next to nothing is not to look like a lot. */
const LEAST_TOP = 10;

const useSeries = (metric: Metric) => seriesOf(useTrends(), metric, useNow());

/** The main metrics of this workstation: how each is now, and was in the last five minutes. */
export function Charts({ details }: Readonly<{ details: Health['details'] }>) {
  const { t, number, megabytes } = useWords();
  const rate = useSeries('rate').at(-1) ?? null;
  const { quickness, waiting } = details;
  const tenths = (value: number) => number(Math.round(value * 10) / 10);
  const ms = (value: number) => t('shop.details.ms', { ms: tenths(value) });
  const perSecond = (value: number) => t('shop.details.perSecond', { number: tenths(value) });
  const times = (of: Times) =>
    of === null
      ? t('shop.details.none')
      : t('shop.details.times', { median: number(of.medianMs), worst: number(of.worstMs) });
  const queues = t('shop.details.waitingFor', {
    answer: number(waiting.answer),
    append: number(waiting.append),
    disk: number(waiting.disk),
    apply: number(waiting.apply),
  });
  return (
    <section className="charts" aria-label={t('shop.details.lately')}>
      <p className="muted">{t('shop.details.explained')}</p>
      <dl>
        <Chart metric="rate" now={rate === null ? '–' : perSecond(rate)} say={perSecond} />
        <Chart metric="write" now={times(quickness.write)} say={ms} />
        <Chart metric="disk" now={times(quickness.disk)} say={ms} />
        <Chart metric="delay" now={ms(quickness.delayMs)} say={ms} />
        <Chart
          metric="memory"
          now={megabytes(details.residentBytes)}
          say={(mb) => megabytes(mb * MEGABYTE)}
        />
        <Chart metric="waiting" now={queues} say={number} />
      </dl>
    </section>
  );
}

/** @param say puts a value of that metric into words, with its unit */
function Chart({
  metric,
  now,
  say,
}: Readonly<{ metric: Metric; now: string; say: (value: number) => string }>) {
  const { t } = useWords();
  const series = useSeries(metric);
  const most = mostOf(series);
  const top = axisTop(Math.max(LEAST_TOP, most));
  const name = t(`shop.details.${metric}`);
  const told = series.some((value) => value !== null)
    ? t('shop.details.peak', { name, value: say(most) })
    : t('shop.details.noPeak', { name });
  const across = (y: number) => `M0 ${y}H${SIZE.width}`;
  return (
    <div>
      <dt>{name}</dt>
      <dd>{now}</dd>
      <dd className="chart">
        <span aria-hidden>{say(top)}</span>
        <svg
          role="img"
          aria-label={told}
          viewBox={`0 0 ${SIZE.width} ${SIZE.height}`}
          preserveAspectRatio="none"
        >
          <path className="chart-grid" d={across(EDGE) + across(SIZE.height - EDGE)} />
          <path d={seriesPath(series, { ...SIZE, points: STEPS, most: top })} />
        </svg>
      </dd>
    </div>
  );
}

import { useSyncExternalStore } from 'react';
import type { Health, Times } from '../../../shared/contract/health.ts';
import { useWords } from '../../store/language.ts';
import { createNow } from '../../store/now.ts';
import { useTrends } from '../../store/trends.ts';
import { MEGABYTE, type Metric, seriesOf, silentSteps, STEP_MS } from '../../view/trends.ts';
import { Chart } from './chart.tsx';

/** Advances the charts even when no samples arrive. */
const clock = createNow(STEP_MS);

/** This workstation's main metrics over the last five minutes. */
export function Charts({ details }: Readonly<{ details: Health['details'] }>) {
  const { t, number, megabytes } = useWords();
  const trends = useTrends();
  const now = useSyncExternalStore(clock.subscribe, clock.get, clock.get);
  const rate = seriesOf(trends, 'rate', now).at(-1) ?? null;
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
  const of = (metric: Metric, figure: string | null) => ({
    name: t(`shop.details.${metric}`),
    figure: silentSteps(trends, now) > 0 ? null : figure,
    series: seriesOf(trends, metric, now),
  });
  return (
    <section className="charts" aria-label={t('shop.details.lately')}>
      <p aria-hidden>{t('shop.details.lately')}</p>
      <dl>
        <Chart
          {...of('rate', rate === null ? null : perSecond(rate))}
          say={perSecond}
          sayShortly={(value) => t('shop.details.perSecondShort', { number: number(value) })}
        />
        <Chart {...of('write', times(quickness.write))} say={ms} legend={t('shop.details.lines.median')} />
        <Chart {...of('disk', times(quickness.disk))} say={ms} legend={t('shop.details.lines.median')} />
        <Chart {...of('delay', t('shop.details.delayed', { ms: tenths(quickness.delayMs) }))} say={ms} />
        <Chart {...of('memory', megabytes(details.residentBytes))} say={(mb) => megabytes(mb * MEGABYTE)} />
        <Chart {...of('waiting', queues)} say={number} legend={t('shop.details.lines.queue')} />
      </dl>
    </section>
  );
}

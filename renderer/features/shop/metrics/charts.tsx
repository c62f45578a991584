import { useSyncExternalStore } from 'react';
import type { Health, Latency } from '#shared/contract/health.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { createClock } from '../../../lib/clock.ts';
import { useTrends } from '../trends-store.ts';
import { MEGABYTE, type Metric, seriesOf, silentSteps, STEP_MS } from '../trend-samples.ts';
import { Chart } from './chart.tsx';

/** Advances the charts even when no samples arrive. */
const clock = createClock(STEP_MS);

/** This workstation's main metrics over the last five minutes. */
export function Charts({ details }: Readonly<{ details: Health['details'] }>) {
  const { t, number, megabytes } = useTranslator();
  const trends = useTrends();
  const now = useSyncExternalStore(clock.subscribe, clock.get, clock.get);
  const rate = seriesOf(trends, 'rate', now).at(-1) ?? null;
  const { latency, waiting } = details;
  const tenths = (value: number) => number(Math.round(value * 10) / 10);
  const ms = (value: number) => t('shop.details.ms', { ms: tenths(value) });
  const perSecond = (value: number) => t('shop.details.perSecond', { number: tenths(value) });
  const times = (of: Latency) =>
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
    currentValue: silentSteps(trends, now) > 0 ? null : figure,
    series: seriesOf(trends, metric, now),
  });
  return (
    <section className="charts" aria-label={t('shop.details.recent')}>
      <p aria-hidden>{t('shop.details.recent')}</p>
      <dl>
        <Chart
          {...of('rate', rate === null ? null : perSecond(rate))}
          format={perSecond}
          formatAxis={(value) => t('shop.details.perSecondShort', { number: number(value) })}
        />
        <Chart {...of('write', times(latency.write))} format={ms} legend={t('shop.details.lines.median')} />
        <Chart {...of('disk', times(latency.disk))} format={ms} legend={t('shop.details.lines.median')} />
        <Chart {...of('delay', t('shop.details.delayed', { ms: tenths(latency.delayMs) }))} format={ms} />
        <Chart
          {...of('memory', megabytes(details.residentBytes))}
          format={(mb) => megabytes(mb * MEGABYTE)}
        />
        <Chart {...of('waiting', queues)} format={number} legend={t('shop.details.lines.queue')} />
      </dl>
    </section>
  );
}

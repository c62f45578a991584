import { type RefObject, useEffect, useRef, useState } from 'react';
import { TEMPERATURE_INTERVAL_MS, type TemperatureSample } from '#shared/contract/printer-control.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { TimeChart } from '../../../components/charts/time-chart.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { formatTemperature } from '../live/format-live.ts';
import { temperatureSeries } from './temperature-series.ts';
import { useClients } from '../../../store/clients.ts';

/** A connected printer's recent temperatures. */
export function TemperatureChart({ printer }: Readonly<{ printer: string }>) {
  const translator = useTranslator();
  const { t, timeOfDay } = translator;
  const samples = useSamples(printer);
  const section = useRef<HTMLElement>(null);
  const wasSeen = useWasSeen(section);
  const series = temperatureSeries(translator, samples);
  const max = samples.at(-1)?.at ?? 0;
  const min = Math.min(samples[0]?.at ?? max, max - 2 * MINUTE_MS);
  return (
    <section ref={section} className="page-part" aria-labelledby="printer-temperatures">
      <h2 id="printer-temperatures">{t('live.chart.title')}</h2>
      {series.length === 0 ? (
        <p className="muted">{t('live.chart.empty')}</p>
      ) : (
        <>
          {wasSeen ? (
            <TimeChart
              label={t('live.chart.label', { printer })}
              series={series}
              x={{ min, max, step: MINUTE_MS, format: timeOfDay }}
              formatY={(value) => formatTemperature(translator, value)}
            />
          ) : (
            <div className="time-chart" />
          )}
          <p className="temperature-legend">
            {series
              .filter(({ dashed }) => !dashed)
              .map(({ label, colour }) => (
                <span key={label}>
                  <i style={{ borderColor: colour }} />
                  {label}
                </span>
              ))}
            <span>
              <i data-dashed />
              {t('live.chart.targets')}
            </span>
          </p>
        </>
      )}
    </section>
  );
}

/** The chart's library is slow to load, and the chart is usually out of view. */
function useWasSeen(element: RefObject<HTMLElement | null>): boolean {
  const [wasSeen, setSeen] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) setSeen(true);
    });
    if (element.current !== null) observer.observe(element.current);
    return () => observer.disconnect();
  }, [element]);
  return wasSeen;
}

function useSamples(printer: string): readonly TemperatureSample[] {
  const { request } = useClients();
  const [samples, setSamples] = useState<readonly TemperatureSample[]>([]);
  useEffect(() => {
    // While the window is disconnected, the last samples stay and are marked as stale.
    const load = () =>
      void request('temperatures', { printer }).then(
        (result) => setSamples(result.samples),
        () => undefined,
      );
    load();
    const timer = setInterval(load, TEMPERATURE_INTERVAL_MS);
    return () => clearInterval(timer);
  }, [request, printer]);
  return samples;
}

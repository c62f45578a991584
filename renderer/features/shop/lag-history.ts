/** A workstation's recent replication lag, as a sparkline and as text. */
import type { Translator } from '#shared/i18n/translator.ts';
import { seriesMax, type Series, seriesPath } from './time-series.ts';

/** Lag in changes, newest last; null while there was no contact. */
export type Lags = Series;

/** Samples kept per workstation. */
export const POINTS = 30;

export function withLag(lags: Lags, lag: number | null): Lags {
  return [...lags, lag].slice(-POINTS);
}

/** Keeps a lag of one change from looking like a thousand. */
const MIN_AXIS_MAX = 10;

/** Returns SVG path data, with gaps for missing samples. */
export function lagPath(lags: Lags, size: Readonly<{ width: number; height: number }>): string {
  return seriesPath(lags, { ...size, points: POINTS, max: Math.max(MIN_AXIS_MAX, seriesMax(lags)) });
}

/** The sparkline's text alternative. */
export function formatLagHistory({ t, number }: Pick<Translator, 't' | 'number'>, lags: Lags): string {
  const samples = lags.filter((lag) => lag !== null);
  if (samples.length === 0) return t('shop.workstation.lag.none');
  const max = Math.max(...samples);
  const lag =
    max === 0
      ? t('shop.workstation.lag.current')
      : t('shop.workstation.lag.behind', { count: max, number: number(max) });
  return samples.length === lags.length ? lag : t('shop.workstation.lag.gaps', { lag });
}

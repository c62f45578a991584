/** A workstation's recent replication lag, as a sparkline and as text. */
import type { Words } from '../../shared/words/words.ts';
import { mostOf, type Series, seriesPath } from './series.ts';

/** Lag in changes, newest last; null while there was no contact. */
export type Lags = Series;

/** Samples kept per workstation. */
export const POINTS = 30;

export function withLag(lags: Lags, lag: number | null): Lags {
  return [...lags, lag].slice(-POINTS);
}

/** Keeps a lag of one change from looking like a thousand. */
const LEAST_HEIGHT = 10;

/** Returns SVG path data, with gaps for missing samples. */
export function lagPath(lags: Lags, size: Readonly<{ width: number; height: number }>): string {
  return seriesPath(lags, { ...size, points: POINTS, most: Math.max(LEAST_HEIGHT, mostOf(lags)) });
}

/** The sparkline's text alternative. */
export function lagHistoryWords({ t, number }: Pick<Words, 't' | 'number'>, lags: Lags): string {
  const heard = lags.filter((lag) => lag !== null);
  if (heard.length === 0) return t('shop.workstation.lag.none');
  const most = Math.max(...heard);
  const lag =
    most === 0
      ? t('shop.workstation.lag.current')
      : t('shop.workstation.lag.behind', { count: most, number: number(most) });
  return heard.length === lags.length ? lag : t('shop.workstation.lag.gaps', { lag });
}

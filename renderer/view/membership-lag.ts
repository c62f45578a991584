/** How far a workstation was behind lately, as a line and in words. Pure. */
import type { Words } from '../../shared/words/words.ts';
import { mostOf, type Series, seriesPath } from './series.ts';

/** Changes behind; null while nothing is heard of it. The newest is last. */
export type Lags = Series;

/** So many are kept of each. */
export const POINTS = 30;

export function withLag(lags: Lags, lag: number | null): Lags {
  return [...lags, lag].slice(-POINTS);
}

/** What fills the height where there is less: one change is not to look like a thousand. */
const LEAST_HEIGHT = 10;

/** Of an SVG path of that size: up is behind, and where nothing was heard there is a gap. */
export function lagPath(lags: Lags, size: Readonly<{ width: number; height: number }>): string {
  return seriesPath(lags, { ...size, points: POINTS, most: Math.max(LEAST_HEIGHT, mostOf(lags)) });
}

/** The same for who does not see the line. */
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

import { type RefObject, useMemo } from 'react';
import { getOrAdd } from '#shared/lib/maps.ts';
import { useSize } from '../../../lib/use-size.ts';
import type { Measure } from './labels.ts';

/** The font of a track, as in `timeline.css`. Its heaviest weight is measured, so that any text fits. */
const FONT = { weight: 600, rem: 0.82 };

/** The width of a track and of texts on it, in rem. */
export type Ruler = Readonly<{ width: number; measure: Measure }>;

/** Null before the first layout. */
export function useRuler(track: RefObject<HTMLElement | null>): Ruler | null {
  const pixels = useSize(track)?.width;
  return useMemo(() => {
    const canvas = document.createElement('canvas').getContext('2d');
    if (pixels === undefined || canvas === null) return null;
    const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
    canvas.font = `${FONT.weight} ${FONT.rem * rem}px ${getComputedStyle(document.body).fontFamily}`;
    const widths = new Map<string, number>();
    return {
      width: pixels / rem,
      measure: (text) => getOrAdd(widths, text, () => canvas.measureText(text).width / rem),
    };
  }, [pixels]);
}

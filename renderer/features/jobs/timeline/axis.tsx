/** The times above the rows, and the lines and hours behind them. */
import { periodsOf } from '#shared/dispatch/hours.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { startOfDay } from '../../../lib/dates.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useShopSettings } from '../../../store/replica/replica-store.ts';
import { gapsIn, placeIn, styleOf, ticksIn } from './time-scale.ts';
import type { Scale } from './timeline-row.tsx';

/** In rem: the least distance between two ticks, and the space that a label needs besides its text. */
const TICK_WIDTH = 4.4;
const PADDING = 0.6;

/** Each tick, with its distance from the left as a share of the view. */
const ticksOf = ({ view, ruler }: Scale) =>
  ticksIn(view, ruler.width / TICK_WIDTH).map((at) => ({
    at,
    left: (at - view.startAt) / (view.endAt - view.startAt),
    isMidnight: at === startOfDay(at),
  }));

/** A label that would meet the first one or the end of the axis is left out. */
export function AxisLabels({ scale }: Readonly<{ scale: Scale }>) {
  const { t, locale, timeOfDay } = useTranslator();
  const { now, view, ruler } = scale;
  const day = new Intl.DateTimeFormat(locale, { weekday: 'short', day: 'numeric' });
  const first = view.startAt === now ? t('jobs.timeline.now') : timeOfDay(view.startAt);
  const shareOf = (text: string) => (ruler.measure(text) + PADDING) / ruler.width;
  return (
    <>
      <span data-strong>{first}</span>
      {ticksOf(scale).map(({ at, left, isMidnight }) => {
        const text = isMidnight ? day.format(at) : timeOfDay(at);
        return (
          left >= shareOf(first) &&
          left + shareOf(text) <= 1 && (
            <span key={at} data-strong={isMidnight || undefined} style={{ left: `${100 * left}%` }}>
              {text}
            </span>
          )
        );
      })}
    </>
  );
}

export function Backdrop({ scale }: Readonly<{ scale: Scale }>) {
  const { staffedHours, quietHours, timeZone } = useShopSettings();
  const { view } = scale;
  const days = Math.ceil((view.endAt - view.startAt) / DAY_MS);
  const periods = {
    unstaffed:
      staffedHours.length === 0 ? [] : gapsIn(view, periodsOf(staffedHours, timeZone, view.startAt, days)),
    quiet: periodsOf(quietHours, timeZone, view.startAt, days),
  };
  return (
    <div aria-hidden className="timeline-row timeline-backdrop">
      <div className="timeline-track">
        {Object.entries(periods).flatMap(([kind, all]) =>
          all.map((period, n) => {
            const place = placeIn(view, period);
            return place && <span key={`${kind}${n}`} data-kind={kind} style={styleOf(place)} />;
          }),
        )}
        {ticksOf(scale).map(({ at, left, isMidnight }) => (
          <span key={at} data-kind={isMidnight ? 'midnight' : 'tick'} style={{ left: `${100 * left}%` }} />
        ))}
      </div>
    </div>
  );
}

import { RefreshCcw, TriangleAlert } from 'lucide-react';
import { memo, useMemo, useState } from 'react';
import type { Forecast, TimelineEntry } from '#shared/dispatch/forecast.ts';
import { type Period, periodsOf } from '#shared/dispatch/hours.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { type RowPosition, VirtualList } from '../../../components/virtual-list.tsx';
import { routeHref } from '../../../shell/route.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { printersInOrder } from '../../../store/replica/printer-selectors.ts';
import { jobView } from '../../../store/replica/names.ts';
import { useRecord, useShopSettings } from '../../../store/replica/replica-store.ts';
import { useDeepSelector } from '../../../store/replica/use-deep-selector.ts';
import { DispatchSettingsButton } from '../../dispatch/dispatch-settings.tsx';
import { PauseDispatch } from '../../dispatch/pause-dispatch.tsx';
import { useForecast } from '../../dispatch/plan-store.ts';
import { PrinterWait } from '../../dispatch/reasons.tsx';
import { gapsIn, placeIn, ticksIn } from './time-scale.ts';

const RANGES_IN_DAYS = [0.25, 1, 3, 7, 14];
const LEGEND = ['running', 'planned', 'late', 'unstaffed', 'quiet'] as const;

type Scale = Readonly<{ view: Period } & Record<'unstaffed' | 'quiet' | 'ticks', readonly Period[]>>;

/** Each printer's running and expected prints. */
export function Timeline() {
  const { t } = useTranslator();
  const forecast = useForecast();
  return forecast === null ? <p className="muted">{t('jobs.timeline.planning')}</p> : <Chart {...forecast} />;
}

function Chart({ timelines, now }: Pick<Forecast, 'timelines'> & Readonly<{ now: number }>) {
  const { t, locale, timeOfDay } = useTranslator();
  const [days, setDays] = useState(1);
  const { staffedHours, quietHours, timeZone } = useShopSettings();
  const printers = useDeepSelector(({ tables }) =>
    printersInOrder(tables.printers).flatMap(({ id, retired }) => (retired ? [] : [id])),
  );
  const scale = useMemo((): Scale => {
    const view = { startAt: now, endAt: now + days * DAY_MS };
    const unstaffed =
      staffedHours.length === 0 ? [] : gapsIn(view, periodsOf(staffedHours, timeZone, now, Math.ceil(days)));
    return {
      view,
      unstaffed,
      quiet: periodsOf(quietHours, timeZone, now, Math.ceil(days)),
      ticks: ticksIn(view),
    };
  }, [now, days, staffedHours, quietHours, timeZone]);
  const formatTick = (at: number) =>
    days <= 1 ? timeOfDay(at) : new Date(at).toLocaleDateString(locale, { weekday: 'short', day: 'numeric' });
  return (
    <section className="timeline" aria-label={t('jobs.timeline.title')}>
      <div className="timeline-tools">
        <div className="segments" role="group" aria-label={t('jobs.timeline.range')}>
          {RANGES_IN_DAYS.map((count) => (
            <button key={count} type="button" aria-pressed={count === days} onClick={() => setDays(count)}>
              {count < 1
                ? t('jobs.timeline.hours', { hours: String(count * 24) })
                : t('jobs.timeline.days', { count })}
            </button>
          ))}
        </div>
        <div className="button-row">
          <PauseDispatch />
          <DispatchSettingsButton />
        </div>
        <p aria-hidden className="timeline-legend">
          {LEGEND.map((kind) => (
            <span key={kind}>
              <i data-kind={kind} />
              {t(`jobs.timeline.${kind}`)}
            </span>
          ))}
          <span>
            <RefreshCcw size={12} />
            {t('jobs.timeline.spoolChange')}
          </span>
        </p>
      </div>
      <div className="card">
        <div aria-hidden className="timeline-row timeline-axis">
          <div className="timeline-track">
            {scale.ticks.map((tick) => (
              <span key={tick.startAt} data-kind="ticks" style={{ ...placeIn(scale.view, tick) }}>
                <span>{formatTick(tick.startAt)}</span>
              </span>
            ))}
          </div>
        </div>
        <VirtualList as="ul" items={printers} getKey={String} rowHeight={39}>
          {(id, position) => <Row printer={id} entries={timelines.get(id)} scale={scale} {...position} />}
        </VirtualList>
      </div>
      <p className="hint">{t('jobs.timeline.assumes')}</p>
    </section>
  );
}

type RowProps = Readonly<{ printer: string; entries?: readonly TimelineEntry[]; scale: Scale }> & RowPosition;

const Row = memo(function Row({ printer, entries = [], scale, ...position }: RowProps) {
  const { printerName } = useTranslator();
  const { view } = scale;
  return (
    <li {...position} className="timeline-row">
      <a className="timeline-printer wrap" href={routeHref('printers', printer)}>
        {printerName(printer)}
      </a>
      <div className="timeline-track">
        {(['unstaffed', 'quiet', 'ticks'] as const).flatMap((kind) =>
          scale[kind].map((period, n) => {
            const style = placeIn(view, period);
            return style && <span key={`${kind}${n}`} data-kind={kind} style={style} />;
          }),
        )}
        {entries.map(
          (entry, n) =>
            entry.startAt < view.endAt && <Bar key={n} printer={printer} entry={entry} view={view} />,
        )}
        {entries.length === 0 && <PrinterWait printer={printer} />}
      </div>
    </li>
  );
});

/** The width in rem that a name needs on two lines, beside this many icons. */
function labelWidth(name: string, icons: number): number {
  const longestWord = Math.max(...name.split(' ').map(({ length }) => length));
  return ((name.length + longestWord) / 2) * 0.5 + 0.5 + icons * 1.1;
}

/** Opens its job. A short bar has no room for text, so its name and tooltip say everything. */
function Bar({ printer, entry, view }: Readonly<{ printer: string; entry: TimelineEntry; view: Period }>) {
  const { t, upcoming } = useTranslator();
  const job = useRecord('jobs', entry.job);
  const name = jobView(job)?.name ?? t('live.external');
  const kind = entry.late ? 'late' : entry.print !== null || entry.job === null ? 'running' : 'planned';
  const changesSpool = entry.loads.some(({ link }) => !link);
  const from = upcoming(entry.startAt, view.startAt);
  const to = upcoming(entry.endAt, view.startAt);
  const lines = [
    name,
    job?.customer,
    t('jobs.timeline.times', { from, to }),
    t(`jobs.timeline.${kind}`),
    changesSpool && t('jobs.timeline.spoolChange'),
    !entry.estimated && t('jobs.timeline.guess'),
  ].filter(Boolean);
  return (
    <a
      className="timeline-bar"
      href={job ? routeHref('jobs', job.id) : routeHref('printers', printer)}
      data-kind={kind}
      data-estimated={entry.estimated}
      style={{
        ...placeIn(view, entry),
        fontSize: `${labelWidth(name, Number(entry.late) + Number(changesSpool))}rem`,
      }}
      title={lines.join('\n')}
      aria-label={lines.join(', ')}
    >
      {entry.late && <TriangleAlert size={12} />}
      {changesSpool && <RefreshCcw size={12} />}
      <span>{name}</span>
    </a>
  );
}

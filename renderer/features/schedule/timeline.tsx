import { ChevronDown, ChevronRight, RefreshCcw, TriangleAlert } from 'lucide-react';
import { memo, useMemo, useState } from 'react';
import type { Forecast, TimelineEntry } from '../../../shared/dispatch/forecast.ts';
import { DAY, type Period, periodsOf } from '../../../shared/dispatch/hours.ts';
import { settingsOf } from '../../../shared/domain/settings/schema.ts';
import { type RowPosition, VirtualList } from '../../components/virtual-list.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { printersInOrder } from '../../store/replica/printer-selectors.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { useShopTimeZone } from '../../store/replica/time-zone.ts';
import { useDeepSelector } from '../../store/replica/use-deep-selector.ts';
import { useForecast } from '../dispatch/plan-store.ts';
import { PrinterWait } from '../dispatch/reasons.tsx';
import { ShortList } from './short-list.tsx';
import { gapsIn, placeIn, ticksIn } from './time-scale.ts';

const RANGES_IN_DAYS = [0.25, 1, 3, 7, 14];
const LEGEND = ['running', 'planned', 'late', 'unstaffed', 'quiet'] as const;

type Scale = Readonly<{ view: Period } & Record<'unstaffed' | 'quiet' | 'ticks', readonly Period[]>>;

/** The jobs that will be late, and each printer's expected prints. */
export function Timeline() {
  const { t } = useTranslator();
  const forecast = useForecast();
  if (forecast === null) return <p className="muted">{t('schedule.planning')}</p>;
  const { late, timelines, now } = forecast;
  return (
    <>
      {late.length === 0 && <p className="muted">{t('schedule.late.none')}</p>}
      <ShortList title={t('schedule.late.title')} className="card late-jobs" items={late} initial={5}>
        {(entry) => <LateJob key={entry.job} {...entry} now={now} />}
      </ShortList>
      {timelines.size > 0 && <Chart timelines={timelines} now={now} />}
    </>
  );
}

function useJobName(job: string | null): string {
  const { t } = useTranslator();
  const file = useReplica(({ tables }) => tables.jobs.get(job ?? '')?.file ?? '');
  return job === null ? t('live.external') : t('schedule.job', { job, file });
}

function LateJob({ job, dueAt, finishAt, now }: Forecast['late'][number] & Readonly<{ now: number }>) {
  const { t, deadline, timestamp, duration } = useTranslator();
  const name = useJobName(job);
  const timeZone = useShopTimeZone();
  return (
    <li>
      <span className="dispatch-text">{name}</span>
      <span className="muted">{t('schedule.late.due', { time: deadline(dueAt, timeZone, now) })}</span>
      <span className="mark card-reason">
        {finishAt === null
          ? t('schedule.late.unplanned')
          : t('schedule.late.expected', {
              time: timestamp(finishAt, now),
              duration: duration(finishAt - dueAt),
            })}
      </span>
    </li>
  );
}

function Chart({ timelines, now }: Pick<Forecast, 'timelines'> & Readonly<{ now: number }>) {
  const { t, locale, timeOfDay } = useTranslator();
  const [days, setDays] = useState(1);
  const { staffedHours, quietHours, timeZone } = useReplica(({ tables }) => settingsOf(tables));
  const printers = useDeepSelector(({ tables }) =>
    printersInOrder(tables.printers).flatMap(({ id, retired }) => (retired ? [] : [id])),
  );
  const scale = useMemo((): Scale => {
    const view = { startAt: now, endAt: now + days * DAY };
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
    <section className="timeline" aria-label={t('schedule.timeline.title')}>
      <div className="timeline-tools">
        <div className="segments" role="group" aria-label={t('schedule.timeline.range')}>
          {RANGES_IN_DAYS.map((count) => (
            <button key={count} type="button" aria-pressed={count === days} onClick={() => setDays(count)}>
              {count < 1
                ? t('schedule.timeline.hours', { hours: String(count * 24) })
                : t('schedule.timeline.days', { count })}
            </button>
          ))}
        </div>
        <p aria-hidden className="timeline-legend">
          {LEGEND.map((kind) => (
            <span key={kind}>
              <i data-kind={kind} />
              {t(`schedule.timeline.${kind}`)}
            </span>
          ))}
          <span>
            <RefreshCcw size={12} />
            {t('schedule.timeline.spoolChange')}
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
        <VirtualList as="ul" items={printers} getKey={String} rowHeight={62}>
          {(id, position) => <Row printer={id} entries={timelines.get(id)} scale={scale} {...position} />}
        </VirtualList>
      </div>
      <p className="hint">{t('schedule.timeline.assumes')}</p>
    </section>
  );
}

type RowProps = Readonly<{ printer: string; entries?: readonly TimelineEntry[]; scale: Scale }> & RowPosition;

/** The bars are only a picture. The row's button shows the same prints as text. */
const Row = memo(function Row({ printer, entries = [], scale, ...position }: RowProps) {
  const { t, printerName, timestamp } = useTranslator();
  const [isOpen, setIsOpen] = useState(false);
  const { view } = scale;
  const last = entries.at(-1);
  const Chevron = isOpen ? ChevronDown : ChevronRight;
  return (
    <li {...position} className="timeline-row">
      <div className="timeline-printer">
        <a className="truncate" href={routeHref('printers', printer)}>
          {printerName(printer)}
        </a>
        {last === undefined ? (
          <span className="muted">{t('schedule.timeline.nothing')}</span>
        ) : (
          <button
            type="button"
            className="button quiet small"
            aria-expanded={isOpen}
            onClick={() => setIsOpen(!isOpen)}
          >
            <Chevron aria-hidden size={13} />
            {t('schedule.timeline.prints', {
              count: entries.length,
              time: timestamp(last.endAt, view.startAt),
            })}
          </button>
        )}
      </div>
      <div aria-hidden className="timeline-track">
        {(['unstaffed', 'quiet', 'ticks'] as const).flatMap((kind) =>
          scale[kind].map((period, n) => {
            const style = placeIn(view, period);
            return style && <span key={`${kind}${n}`} data-kind={kind} style={style} />;
          }),
        )}
        {entries.map((entry, n) => entry.startAt < view.endAt && <Bar key={n} entry={entry} view={view} />)}
      </div>
      {last === undefined && <PrinterWait printer={printer} />}
      {isOpen && (
        <ol className="timeline-prints">
          {entries.map((entry, n) => (
            <PrintText key={n} entry={entry} now={view.startAt} />
          ))}
        </ol>
      )}
    </li>
  );
});

const isRunning = ({ job, print }: TimelineEntry) => print !== null || job === null;

function useTimes({ startAt, endAt }: Period, now: number): string {
  const { t, timestamp } = useTranslator();
  return t('schedule.timeline.times', { from: timestamp(startAt, now), to: timestamp(endAt, now) });
}

function Bar({ entry, view }: Readonly<{ entry: TimelineEntry; view: Period }>) {
  const { t, timeOfDay } = useTranslator();
  const name = useJobName(entry.job);
  const times = useTimes(entry, view.startAt);
  const kind = entry.late ? 'late' : isRunning(entry) ? 'running' : 'planned';
  return (
    <span
      className="timeline-bar"
      data-kind={kind}
      data-estimated={entry.estimated}
      style={{ ...placeIn(view, entry) }}
      title={`${name}\n${times}`}
    >
      <span className="truncate">
        {entry.late && <TriangleAlert size={12} />}
        {entry.loads.length > 0 && <RefreshCcw size={12} />}
        {name}
      </span>
      <span className="truncate">{t('schedule.timeline.until', { time: timeOfDay(entry.endAt) })}</span>
    </span>
  );
}

function PrintText({ entry, now }: Readonly<{ entry: TimelineEntry; now: number }>) {
  const { t, andList } = useTranslator();
  const name = useJobName(entry.job);
  const times = useTimes(entry, now);
  const spools = entry.loads.flatMap(({ spool, link }) => (link ? [] : spool));
  return (
    <li>
      <span className="muted">{times}</span>
      <span className="dispatch-text">{name}</span>
      {entry.late && <span className="mark">{t('schedule.timeline.late')}</span>}
      {isRunning(entry) && <span className="muted">{t('schedule.timeline.running')}</span>}
      {spools.length > 0 && (
        <span className="muted">{t('schedule.timeline.loadFirst', { spools: andList(spools) })}</span>
      )}
      {!entry.estimated && <span className="muted">{t('schedule.timeline.guess')}</span>}
    </li>
  );
}

import { ChartGantt, ChevronLeft, ChevronRight, RefreshCcw, TriangleAlert } from 'lucide-react';
import { memo, useDeferredValue, useMemo, useRef, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Forecast } from '#shared/dispatch/forecast.ts';
import { HORIZON_MS } from '#shared/dispatch/schedule.ts';
import { EmptyState } from '../../../components/empty-state.tsx';
import { VirtualList } from '../../../components/virtual-list.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { printersInOrder } from '../../../store/replica/printer-selectors.ts';
import { useReplica, useShopSettings } from '../../../store/replica/replica-store.ts';
import { DispatchSettingsButton } from '../../dispatch/dispatch-settings.tsx';
import { PauseDispatch } from '../../dispatch/pause-dispatch.tsx';
import { useForecastStatus } from '../../dispatch/forecast-store.ts';
import { useForecast } from '../../dispatch/plan-store.ts';
import { jobCounts } from '../selectors.ts';
import { AxisLabels, Backdrop } from './axis.tsx';
import type { TimelineShop } from './runs.ts';
import { legibleHours, RANGES_IN_HOURS, viewOf } from './time-scale.ts';
import { type Scale, TimelineRow } from './timeline-row.tsx';
import { useRuler } from './use-ruler.ts';

const LEGEND = ['running', 'planned', 'late', 'spoolChange', 'unstaffed', 'quiet'] as const;
/** The width in rem of a bar that names its part and its customer. */
const LABEL_WIDTH = 9.5;
/** A row's height in pixels, and about as many rows as fill a screen. */
const ROW_HEIGHT = 47;
const SCREENFUL = 12;

/** Each printer's running and expected prints. */
export function Timeline() {
  const { t } = useTranslator();
  // There may be a thousand bars, so they are drawn between other work.
  const forecast = useDeferredValue(useForecast());
  const shop = useDeferredValue(
    useReplica(
      useShallow(({ tables: { filaments, spools, printers, prints, jobs } }) => ({
        filaments,
        spools,
        printers,
        prints,
        jobs,
      })),
    ),
  );
  const hasFailed = useForecastStatus((status) => status.hasFailed);
  if (forecast === null)
    return <p className="muted">{t(hasFailed ? 'attention.titles.noForecast' : 'jobs.timeline.planning')}</p>;
  if (forecast.timelines.values().every((entries) => entries.length === 0)) return <NothingPlanned />;
  return <Chart timelines={forecast.timelines} now={forecast.now} shop={shop} />;
}

function NothingPlanned() {
  const { t } = useTranslator();
  const hasQueue = useReplica(({ tables }) => jobCounts(tables.jobs).Queued > 0);
  return (
    <EmptyState
      icon={<ChartGantt size={32} />}
      title={t('jobs.timeline.empty')}
      action={
        <div className="empty-actions">
          <DispatchSettingsButton />
        </div>
      }
    >
      {t(hasQueue ? 'jobs.timeline.allBlocked' : 'jobs.empty.ready')}
    </EmptyState>
  );
}

type ChartProps = Pick<Forecast, 'timelines'> & Readonly<{ now: number; shop: TimelineShop }>;
type Zoom = Readonly<{ hours: number; page: number }>;

const Chart = memo(function Chart({ timelines, now, shop }: ChartProps) {
  const { t, locale } = useTranslator();
  const track = useRef<HTMLDivElement>(null);
  const ruler = useRuler(track);
  // The first range suits the prints and the screen, and then stays until a person changes it.
  const [zoom, setZoom] = useState<Zoom | null>(null);
  if (zoom === null && ruler !== null)
    setZoom({ hours: legibleHours([...timelines.values()].flat(), now, ruler.width / LABEL_WIDTH), page: 0 });
  const { hours, page } = zoom ?? { hours: 0, page: 0 };
  const view = useMemo(() => viewOf(now, hours, page), [now, hours, page]);
  const shown = useDeferredValue(useMemo(() => zoom && { now, view }, [zoom, now, view]));
  const scale = useMemo(() => shown && ruler && { ...shown, ruler }, [shown, ruler]);
  const isLast = view.endAt >= now + HORIZON_MS;
  return (
    <section className="timeline" aria-label={t('jobs.timeline.title')}>
      <div className="timeline-tools">
        <div className="segments" role="group" aria-label={t('jobs.timeline.range')}>
          {RANGES_IN_HOURS.map((range) => (
            <button
              key={range}
              type="button"
              aria-pressed={range === hours}
              onClick={() => setZoom({ hours: range, page: 0 })}
            >
              {range < 24
                ? t('jobs.timeline.hours', { hours: String(range) })
                : t('jobs.timeline.days', { count: range / 24 })}
            </button>
          ))}
        </div>
        <div className="button-row">
          <PauseDispatch />
          <DispatchSettingsButton />
        </div>
        <Legend />
      </div>
      <div className="card">
        <div className="timeline-row timeline-axis">
          <div className="timeline-pages">
            <button
              type="button"
              className="button icon quiet"
              aria-label={t('jobs.timeline.earlier')}
              title={t('jobs.timeline.earlier')}
              aria-disabled={page === 0}
              onClick={() => setZoom({ hours, page: Math.max(0, page - 1) })}
            >
              <ChevronLeft size={16} />
            </button>
            <span aria-live="polite">
              {new Date(view.startAt).toLocaleDateString(locale, {
                weekday: 'short',
                day: 'numeric',
                month: 'short',
              })}
            </span>
            <button
              type="button"
              className="button icon quiet"
              aria-label={t('jobs.timeline.later')}
              title={t('jobs.timeline.later')}
              aria-disabled={isLast}
              onClick={() => setZoom({ hours, page: isLast ? page : page + 1 })}
            >
              <ChevronRight size={16} />
            </button>
          </div>
          <div ref={track} aria-hidden className="timeline-track">
            {scale && <AxisLabels scale={scale} />}
          </div>
        </div>
        {scale && <Rows timelines={timelines} shop={shop} scale={scale} />}
      </div>
      <p className="hint">{t('jobs.timeline.assumes')}</p>
    </section>
  );
});

const Rows = memo(function Rows({
  timelines,
  shop,
  scale,
}: Omit<ChartProps, 'now'> & Readonly<{ scale: Scale }>) {
  const printers = printersInOrder(shop.printers).flatMap(({ id, retired }) => (retired ? [] : [id]));
  return (
    <div className="timeline-rows">
      <Backdrop scale={scale} />
      <VirtualList as="ul" items={printers} getKey={String} rowHeight={ROW_HEIGHT} shortList={SCREENFUL}>
        {(id, position) => (
          <TimelineRow printer={id} entries={timelines.get(id)} shop={shop} scale={scale} {...position} />
        )}
      </VirtualList>
    </div>
  );
});

/** It leaves out the hours that the shop has not set. */
function Legend() {
  const { t } = useTranslator();
  const { staffedHours, quietHours } = useShopSettings();
  const signs = {
    running: <i data-kind="running" />,
    planned: <i data-kind="planned" />,
    late: <TriangleAlert size={13} className="timeline-late" />,
    spoolChange: <RefreshCcw size={13} />,
    unstaffed: staffedHours.length > 0 && <i data-kind="unstaffed" />,
    quiet: quietHours.length > 0 && <i data-kind="quiet" />,
  };
  return (
    <p aria-hidden className="timeline-legend">
      {LEGEND.map(
        (name) =>
          signs[name] && (
            <span key={name}>
              {signs[name]}
              {t(`jobs.timeline.${name}`)}
            </span>
          ),
      )}
    </p>
  );
}

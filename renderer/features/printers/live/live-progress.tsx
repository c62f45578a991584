import { useNow } from '../../../components/time.tsx';
import { useLivePrinter } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { reportedLeftMs, reportedProgressOf } from '../progress-selectors.ts';

type LiveProgressProps = Readonly<{
  printer: string;
  /** Adds the layer and the expected end. */
  detailed?: boolean;
}>;

/** The progress of an upload, or of a print as its printer reports it. */
export function LiveProgress({ printer, detailed = false }: LiveProgressProps) {
  const { t, number, duration, timestamp } = useTranslator();
  const now = useNow();
  const progress = useLivePrinter(printer, reportedProgressOf);
  const leftMs = useLivePrinter(printer, (live) => reportedLeftMs(live, now)) ?? null;
  if (!progress) return null;
  const { uploading, percent, paused, stale } = progress;
  const left = leftMs === null ? '' : t('printers.wall.left', { time: duration(leftMs) });
  return (
    <div className="progress live-progress" data-paused={paused} data-stale={stale}>
      <p className="live-figures">
        <strong>{percent === null ? '–' : t('live.percent', { percent: number(percent) })}</strong>
        <span>{uploading ? t('live.sending') : left}</span>
      </p>
      <div
        role="progressbar"
        className="progress-bar"
        aria-label={t(uploading ? 'live.uploadTo' : 'live.progressOn', { printer })}
        aria-valuenow={percent ?? undefined}
      >
        <span style={{ inlineSize: `${percent ?? 0}%` }} />
      </div>
      {detailed && (
        <p className="live-figures muted">
          <Layer printer={printer} />
          {leftMs !== null && !paused && !stale && (
            <span>{t('printers.progress.done', { moment: timestamp(now + leftMs, now) })}</span>
          )}
        </p>
      )}
    </div>
  );
}

/** Empty if the printer does not report layers. */
function Layer({ printer }: Readonly<{ printer: string }>) {
  const { t, number } = useTranslator();
  const { layer, layers } = useLivePrinter(printer, reportedProgressOf) ?? {};
  if (!layer) return <span />;
  return (
    <span>
      {t(layers ? 'live.layerOf' : 'live.layer', { layer: number(layer), layers: number(layers ?? 0) })}
    </span>
  );
}

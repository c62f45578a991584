import { VideoOff } from 'lucide-react';
import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { distinct } from '#shared/lib/arrays.ts';
import { EmptyState } from '../../../components/empty-state.tsx';
import { useLive } from '../../../store/live/live-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { PrinterLink } from '../printer-link.tsx';
import { ProgressFigures, StateBand } from '../tile/tile-parts.tsx';
import { useCondition } from '../use-condition.ts';
import { useSteadyOrder } from '../use-steady-order.ts';
import { PrinterCamera } from './printer-camera.tsx';

type CameraGridProps = Readonly<{ ids: readonly string[]; filter: unknown }>;

/** The pictures of those printers that have a camera. */
export function CameraGrid({ ids, filter }: CameraGridProps) {
  const { t, printerName } = useTranslator();
  const [ordered, handlers] = useSteadyOrder(ids, filter);
  const shown = useLive(useShallow(({ statuses }) => ordered.filter((id) => statuses.get(id)?.camera)));
  const obstacles = useLive(useShallow(({ statuses }) => ids.map((id) => statuses.get(id)?.cameraObstacle)));
  const kinds = distinct(obstacles.flatMap((obstacle) => obstacle ?? [])).sort();
  if (shown.length + kinds.length === 0)
    return (
      <EmptyState icon={<VideoOff size={32} />} title={t('cameras.noneTitle')}>
        {t('cameras.none')}
      </EmptyState>
    );
  return (
    <>
      <div className="camera-grid" {...handlers}>
        {shown.map((id) => (
          <CameraTile key={id} id={id} />
        ))}
      </div>
      {kinds.map((kind) => (
        <p key={kind} className="hint camera-off">
          <VideoOff size={15} />
          {ids
            .filter((_, index) => obstacles[index] === kind)
            .map((id) => printerName(id))
            .sort()
            .join(', ')}
          : {t(`cameras.${kind}`)}
        </p>
      ))}
    </>
  );
}

const CameraTile = memo(function CameraTile({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  const condition = useCondition(id);
  if (!condition) return null;
  return (
    <article
      className="card camera-tile"
      data-tone={condition.tone}
      aria-label={t('printers.card', { printer: id })}
    >
      <header>
        <h2>
          <PrinterLink printer={id} />
        </h2>
        <StateBand condition={condition}>
          <ProgressFigures printer={id} brief />
        </StateBand>
      </header>
      <PrinterCamera printer={id} place="grid" />
    </article>
  );
});

import { VideoOff } from 'lucide-react';
import { useShallow } from 'zustand/react/shallow';
import { distinct } from '#shared/lib/arrays.ts';
import { EmptyState } from '../../../components/empty-state.tsx';
import { useLive } from '../../../store/live/live-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { FEW_PRINTERS, PrinterTiles } from '../tile/printer-tiles.tsx';

type CameraGridProps = Readonly<{ ids: readonly string[]; filter: unknown }>;

/** The pictures of those printers that have a camera. */
export function CameraGrid({ ids, filter }: CameraGridProps) {
  const { t, printerName } = useTranslator();
  const shown = useLive(useShallow(({ statuses }) => ids.filter((id) => statuses.get(id)?.camera)));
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
      <PrinterTiles ids={shown} filter={filter} roomy={shown.length <= FEW_PRINTERS} camera="grid" />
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

import { Video, VideoOff } from 'lucide-react';
import { useRef, useState } from 'react';
import { formatCameraProblem } from '#shared/contract/camera.ts';
import { useLive } from '../../../store/live/live-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { EnlargeablePicture } from './enlargeable-picture.tsx';
import { useCamera } from './use-camera.ts';

const PLACES = {
  card: { size: 'small', intervalMs: 2_000, hasText: false, enlarges: true },
  wall: { size: 'small', intervalMs: 2_000, hasText: false, enlarges: false },
  grid: { size: 'small', intervalMs: 1_500, hasText: true, enlarges: true },
  page: { size: 'small', intervalMs: 500, hasText: true, enlarges: true },
  dialog: { size: 'large', intervalMs: 500, hasText: true, enlarges: false },
} as const;

type CameraProps = Readonly<{ printer: string; place: keyof typeof PLACES }>;

/** A printer's camera picture, if it has a camera. */
export function PrinterCamera(props: CameraProps) {
  const { t } = useTranslator();
  const hasCamera = useLive(({ statuses }) => statuses.get(props.printer)?.camera === true);
  const obstacle = useLive(({ statuses }) => statuses.get(props.printer)?.cameraObstacle);
  if (hasCamera) return <Picture key={props.printer} {...props} />;
  if (!obstacle || !PLACES[props.place].hasText) return null;
  return (
    <p className="hint camera-off">
      <VideoOff size={15} />
      {t(`cameras.${obstacle}`)}
    </p>
  );
}

function Picture({ printer, place }: CameraProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { size, intervalMs, hasText, enlarges } = PLACES[place];
  const element = useRef<HTMLDivElement>(null);
  const { source, isStale, problem } = useCamera(printer, size, intervalMs, element);
  const [broken, setBroken] = useState<string | null>(null);
  const title = t('cameras.picture', { printer });
  const isBroken = source !== null && source === broken;
  const isFailing = isStale || isBroken || problem !== null;
  const text = isFailing
    ? formatCameraProblem(translator, isBroken ? { code: 'unreadable', detail: '' } : problem)
    : t('cameras.loading');
  const Icon = isFailing ? VideoOff : Video;
  return (
    <div ref={element} className="camera" data-place={place} data-outdated={isStale}>
      {source === null || isBroken ? (
        hasText ? (
          <p className="hint">{text}</p>
        ) : (
          <Icon role="img" aria-label={text} size={18} />
        )
      ) : (
        <>
          <img src={source} alt={title} onError={() => setBroken(source)} />
          {isStale && (
            <p className="camera-label">
              {t('cameras.stale')}
              {hasText && problem !== null && <small>{text}</small>}
            </p>
          )}
        </>
      )}
      {enlarges && (
        <EnlargeablePicture
          className="camera-cover"
          title={title}
          large={<PrinterCamera printer={printer} place="dialog" />}
        />
      )}
    </div>
  );
}

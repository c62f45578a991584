import { Video, VideoOff } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { CAMERA_STALE_MS } from '../../../../shared/contract/camera.ts';
import { poll } from '../../../lib/poll.ts';
import { useLive } from '../../../store/live/live-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useClients } from '../../../store/clients.ts';

const INTERVALS_MS = { page: 500, card: 2_000, wall: 2_000 };

type CameraProps = Readonly<{ printer: string; place: keyof typeof INTERVALS_MS }>;

/** A printer's camera picture, if it has a camera. It is refreshed only while it is on screen. */
export function PrinterCamera(props: CameraProps) {
  const hasCamera = useLive(({ statuses }) => statuses.get(props.printer)?.camera === true);
  return hasCamera ? <Picture key={props.printer} {...props} /> : null;
}

function Picture({ printer, place }: CameraProps) {
  const { t } = useTranslator();
  const client = useClients().devices;
  const element = useRef<HTMLDivElement>(null);
  const [source, setSource] = useState<string | null>(null);
  const [stale, setStale] = useState(false);
  useEffect(() => {
    let known: string | undefined;
    let expiry: ReturnType<typeof setTimeout> | undefined;
    const expireIn = (ms: number) => {
      clearTimeout(expiry);
      setStale(ms <= 0);
      expiry = setTimeout(() => setStale(true), ms);
    };
    const refresh = async (signal: AbortSignal) => {
      if (expiry === undefined) expireIn(CAMERA_STALE_MS);
      const frame = await client.frame(printer, known, signal);
      if (signal.aborted || frame === null || frame.base64 === null) return;
      known = frame.id;
      setSource(`data:image/jpeg;base64,${frame.base64}`);
      expireIn(CAMERA_STALE_MS - frame.ageMs);
    };
    let stop: (() => void) | undefined;
    const observer = new IntersectionObserver((entries) => {
      stop?.();
      if (entries.at(-1)?.isIntersecting === true) stop = poll(refresh, INTERVALS_MS[place]);
    });
    if (element.current !== null) observer.observe(element.current);
    return () => {
      observer.disconnect();
      stop?.();
      clearTimeout(expiry);
    };
  }, [client, printer, place]);
  const placeholder = t(stale ? 'cameras.none' : 'cameras.loading');
  const Icon = stale ? VideoOff : Video;
  return (
    <div ref={element} className="camera" data-place={place} data-outdated={stale}>
      {source === null ? (
        place === 'page' ? (
          <p className="hint">{placeholder}</p>
        ) : (
          <Icon role="img" aria-label={placeholder} size={18} />
        )
      ) : (
        <>
          <img src={source} alt={t('cameras.picture', { printer })} onError={() => setSource(null)} />
          {stale && <span className="camera-label">{t('cameras.stale')}</span>}
        </>
      )}
    </div>
  );
}

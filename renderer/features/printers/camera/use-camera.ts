import { type RefObject, useEffect, useState } from 'react';
import { CAMERA_STALE_MS, type CameraProblem, type CameraSize } from '#shared/contract/camera.ts';
import { poll } from '../../../lib/poll.ts';
import { useClients } from '../../../store/clients.ts';

/** The latest picture of a printer's camera, as a data URL. It is refreshed only while `element` is on screen. */
export function useCamera(
  printer: string,
  size: CameraSize,
  intervalMs: number,
  element: RefObject<Element | null>,
) {
  const client = useClients().printers;
  const [source, setSource] = useState<string | null>(null);
  const [isStale, setIsStale] = useState(false);
  const [problem, setProblem] = useState<CameraProblem | null>(null);
  useEffect(() => {
    let known: string | undefined;
    let expiry: ReturnType<typeof setTimeout> | undefined;
    const expireIn = (ms: number) => {
      clearTimeout(expiry);
      setIsStale(ms <= 0);
      expiry = setTimeout(() => setIsStale(true), ms);
    };
    const refresh = async (signal: AbortSignal) => {
      if (expiry === undefined) expireIn(CAMERA_STALE_MS);
      const reply = await client.frame(printer, size, known, signal);
      if (signal.aborted || reply === null) return;
      const { frame, problem: next } = reply;
      setProblem((last) => (last?.code === next?.code && last?.detail === next?.detail ? last : next));
      if (frame === null || frame.base64 === null) return;
      known = frame.id;
      setSource(`data:${frame.type};base64,${frame.base64}`);
      expireIn(CAMERA_STALE_MS - frame.ageMs);
    };
    let stop: (() => void) | undefined;
    const observer = new IntersectionObserver((entries) => {
      stop?.();
      if (entries.at(-1)?.isIntersecting === true) stop = poll(refresh, intervalMs);
    });
    if (element.current !== null) observer.observe(element.current);
    return () => {
      observer.disconnect();
      stop?.();
      clearTimeout(expiry);
    };
  }, [client, printer, size, element, intervalMs]);
  return { source, isStale, problem };
}

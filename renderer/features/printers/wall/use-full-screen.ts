import { useEffect, useSyncExternalStore } from 'react';
import { getBridge } from '../../../net/bridge.ts';

function subscribe(listener: () => void): () => void {
  document.addEventListener('fullscreenchange', listener);
  return () => document.removeEventListener('fullscreenchange', listener);
}

export type FullScreen = Readonly<{
  /** False in the desktop app, which enters full screen only through its menu. */
  supported: boolean;
  on: boolean;
  toggle: () => void;
}>;

function exitFullScreen(): void {
  if (document.fullscreenElement !== null) void document.exitFullscreen();
}

/** Controls full-screen mode and exits it on unmount. */
export function useFullScreen(): FullScreen {
  const on = useSyncExternalStore(subscribe, () => document.fullscreenElement !== null);
  useEffect(() => exitFullScreen, []);
  return {
    supported: getBridge(window) === null && document.fullscreenEnabled,
    on,
    toggle: () => {
      // If the browser refuses, nothing changes and the button still shows the right state.
      const request = on ? document.exitFullscreen() : document.documentElement.requestFullscreen();
      request.catch(() => undefined);
    },
  };
}

/** Status shown outside the window: the tray icon and notifications. */
import { join } from 'node:path';
import type { PageActionId } from '#shared/contract/actions.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { Logger } from '../platform/logging/logger.ts';
import type { Workstation } from '../api/workstation-interface.ts';
import { notifierAdapter, trayAdapter } from './electron-adapters.ts';
import { watchNotifications } from './notifications/watcher.ts';
import { createNotifier } from './notifications/notifier.ts';
import type { Settings } from './settings/settings.ts';
import type { TranslatorStore } from './settings/translator-store.ts';
import { syncTray } from './tray/watcher.ts';
import { failedView, startingView, type TrayView } from './tray/model.ts';
import { openTray } from './tray/tray.ts';
import type { Allows } from '#shared/contract/requirements.ts';

export type StatusIndicatorOptions = Readonly<{
  /** Directory of the generated icons. */
  icons: string;
  show: () => void;
  quit: () => void;
  /** Shows the window and dispatches the action to the page. */
  dispatch: (id: PageActionId) => void;
  /** Whether the window has focus. */
  isFocused: () => boolean;
  settings: Pick<Settings, 'get'>;
  translatorStore: TranslatorStore;
  log: Logger;
}>;

export type StatusIndicators = Readonly<{
  /** Shows the starting state. */
  starting: () => void;
  /** Tracks this workstation, replacing any previous one, and shows only what `allows` permits. */
  setWorkstation: (workstation: Workstation, allows: Allows) => void;
  /** Says whether the computer is being kept awake. */
  setAwake: (isAwake: boolean) => void;
  /** Shows why no workstation is running. */
  failed: (formatReason: (translator: Translator) => string) => void;
  close: () => void;
}>;

/** Creates the tray icon in the starting state. Call once Electron is ready. Never throws. */
export function createStatusIndicators(options: StatusIndicatorOptions): StatusIndicators {
  const { icons, show, quit, dispatch, isFocused, settings, translatorStore, log } = options;
  const tray = openTray({
    adapter: trayAdapter,
    translator: translatorStore.translator(),
    platform: process.platform,
    icons,
    dispatch: { show, quit, newJob: () => dispatch('newJob'), wall: () => dispatch('wall') },
    log,
  });
  // macOS and Windows add the app icon to notifications themselves.
  const icon = process.platform === 'linux' ? { icon: join(icons, 'app', '64x64.png') } : {};
  const notify = createNotifier({ adapter: notifierAdapter, ...icon, show, log });
  let stops: readonly (() => void)[] = [];
  /** Starts updating the tray and returns a cleanup function. Called again when the language changes. */
  let bindTray: () => () => void = () => () => undefined;
  let unbindTray = bindTray();
  let isAwake = false;
  const stopNotifications = () => {
    for (const stop of stops) stop();
    stops = [];
  };
  const rebindTray = () => {
    unbindTray();
    unbindTray = bindTray();
  };
  const setTraySource = (next: typeof bindTray) => {
    stopNotifications();
    bindTray = next;
    rebindTray();
  };
  const staticSource = (view: (translator: Translator) => TrayView) => () => {
    tray.show(view(translatorStore.translator()));
    return () => undefined;
  };
  const unsubscribe = translatorStore.subscribe(rebindTray);
  return {
    starting: () => setTraySource(staticSource(startingView)),
    setWorkstation: (workstation, allows) => {
      setTraySource(() => syncTray(translatorStore.translator(), workstation, tray, allows, isAwake));
      stops = [
        watchNotifications(workstation, {
          notify,
          isFocused,
          translator: translatorStore.translator,
          // Whoever is at the computer should learn that the shop is read-only.
          isEnabled: (kind) => settings.get().notices[kind] && (kind === 'readOnly' || allows('shop.view')),
        }),
      ];
    },
    setAwake: (next) => {
      isAwake = next;
      rebindTray();
    },
    failed: (formatReason) =>
      setTraySource(staticSource((translator) => failedView(translator, formatReason(translator)))),
    close: () => {
      setTraySource(() => () => undefined);
      unsubscribe();
      tray.close();
    },
  };
}

/** Renders a view to the native tray, updating only what changed. Errors are logged, not thrown. */
import { join } from 'node:path';
import type { Menu, MenuItemConstructorOptions, NativeImage, Tray } from 'electron';
import type { Logger } from '../../platform/logging/logger.ts';
import { colourIcon, templateIcon } from './icon-files.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { startingView, type TrayAction, type TrayItem, type TrayView } from './model.ts';
import { awaitPanel, type PanelCallbacks } from './panel.ts';

/** The injected Electron APIs. */
export type TrayAdapter = Readonly<{
  createTray: (
    image: NativeImage,
  ) => Pick<Tray, 'setImage' | 'setToolTip' | 'setContextMenu' | 'on' | 'destroy'>;
  buildMenu: (items: MenuItemConstructorOptions[]) => ReturnType<typeof Menu.buildFromTemplate>;
  loadImage: (file: string) => NativeImage;
}>;

export type TrayOptions = Readonly<{
  adapter: TrayAdapter;
  translator: Translator;
  platform: NodeJS.Platform;
  /** Directory of the generated icons. */
  icons: string;
  dispatch: Readonly<Record<TrayAction, () => void>>;
  log: Logger;
  /** Overrides Linux panel detection. */
  panel?: (events: PanelCallbacks) => () => void;
}>;

export type TrayHandle = Readonly<{
  show: (view: TrayView) => void;
  close: () => void;
}>;

/**
 * Creates the tray icon. On Linux it is recreated if the panel starts after the app, as can happen at login:
 * Chromium looks for a panel once and only re-registers if it found one.
 */
export function openTray(options: TrayOptions): TrayHandle {
  const { adapter, platform, icons, dispatch: actions, log, translator } = options;
  const isMac = platform === 'darwin';
  let view = startingView(translator);
  let rendered: Partial<TrayView> = {};
  let tray: ReturnType<TrayAdapter['createTray']> | null = null;

  const image = ({ icon }: TrayView) =>
    adapter.loadImage(join(icons, isMac ? templateIcon(icon) : colourIcon(icon)));
  const menu = ({ menu: items }: TrayView) => adapter.buildMenu(items.map((item) => menuItem(item, actions)));

  const render = () => {
    if (tray === null) return;
    try {
      if (view.icon !== rendered.icon) tray.setImage(image(view));
      if (view.tooltip !== rendered.tooltip) tray.setToolTip(view.tooltip);
      if (JSON.stringify(view.menu) !== JSON.stringify(rendered.menu)) tray.setContextMenu(menu(view));
      rendered = view;
    } catch (cause) {
      log.warn({ err: cause }, 'Could not update the tray icon.');
    }
  };
  const remove = () => {
    tray?.destroy();
    tray = null;
    rendered = {};
  };
  const create = () => {
    try {
      remove();
      tray = adapter.createTray(image(view));
      rendered = { icon: view.icon };
      // On macOS a click already opens the menu.
      if (!isMac) tray.on('click', actions.show);
    } catch (cause) {
      log.warn({ err: cause }, 'Could not create the tray icon.');
    }
    render();
  };

  const waitForPanel = options.panel ?? (platform === 'linux' ? awaitPanel : null);
  const stopWaiting = waitForPanel?.({ onReady: create, onLateReady: create });
  if (waitForPanel === null) create();
  return {
    show: (next) => {
      view = next;
      render();
    },
    close: () => {
      stopWaiting?.();
      remove();
    },
  };
}

function menuItem(item: TrayItem, actions: TrayOptions['dispatch']): MenuItemConstructorOptions {
  switch (item.kind) {
    case 'separator':
      return { type: 'separator' };
    case 'text':
      return { label: item.label, enabled: false };
    case 'action':
      return { label: item.label, click: () => actions[item.action]() };
  }
}

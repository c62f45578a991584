/** The application menu template: standard items plus the page actions that specify a menu. */
import type { MenuItemConstructorOptions } from 'electron';
import {
  isShopless,
  type MenuName,
  PAGE_ACTIONS,
  type PageAction,
  type PageActionId,
} from '#shared/contract/actions.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { Allows } from '#shared/contract/requirements.ts';

/** What the window shows: a shop, onboarding (`unjoined`), or neither because no workstation is running. */
export type MenuContext = 'shop' | 'unjoined' | 'nowhere';

export type MenuOptions = Readonly<{
  platform: NodeJS.Platform;
  translator: Translator;
  /** Determines which actions are enabled. */
  context: MenuContext;
  /** What the window's user may do. */
  allows: Allows;
  /** Shows the window and dispatches the action to the page. */
  dispatch: (id: PageActionId) => void;
  /** Works even when the UI is not loaded. */
  openLogs: () => void;
}>;

/** Shortcuts already used by standard items. */
const RESERVED_SHORTCUTS: ReadonlySet<string> = new Set(['CmdOrCtrl+Z']);
const SEPARATOR = { type: 'separator' } as const;

/** The menu provides the standard shortcuts even while the bar is hidden. Alt reveals the bar. */
export function buildAppMenu({
  platform,
  translator: { t },
  context,
  allows,
  dispatch,
  openLogs,
}: MenuOptions): MenuItemConstructorOptions[] {
  const isMac = platform === 'darwin';
  // The developer tools could capture the next person's PIN.
  const canInspect = context === 'nowhere' || allows('settings.manage');
  const item = ({ id, chord, needs }: PageAction): MenuItemConstructorOptions => ({
    id,
    label: t(`actions.names.${id}`),
    click: () => dispatch(id),
    enabled: isShopless(id) ? context !== 'nowhere' : context === 'shop' && allows(needs),
    // Display only. The page handles the shortcut, because it knows when to ignore it.
    ...(chord !== undefined &&
      !RESERVED_SHORTCUTS.has(chord) && { accelerator: chord, registerAccelerator: false }),
  });
  const actionItems = (name: MenuName) => PAGE_ACTIONS.filter(({ menu }) => menu === name).map(item);
  const file: MenuItemConstructorOptions = {
    label: t('actions.menu.file'),
    submenu: [
      ...actionItems('file'),
      SEPARATOR,
      { label: t('actions.menu.close'), role: 'close' },
      // On macOS, Quit is in the app menu.
      ...(isMac
        ? []
        : [{ label: t('actions.menu.quit'), role: 'quit', accelerator: 'CommandOrControl+Q' } as const]),
    ],
  };
  const edit: MenuItemConstructorOptions = {
    label: t('actions.menu.edit'),
    submenu: [
      { role: 'undo', label: t('actions.menu.undo') },
      { role: 'redo', label: t('actions.menu.redo') },
      SEPARATOR,
      { role: 'cut', label: t('actions.menu.cut') },
      { role: 'copy', label: t('actions.menu.copy') },
      { role: 'paste', label: t('actions.menu.paste') },
      { role: 'selectAll', label: t('actions.menu.selectAll') },
      SEPARATOR,
      ...actionItems('edit'),
    ],
  };
  const view: MenuItemConstructorOptions = {
    label: t('actions.menu.view'),
    submenu: [
      ...actionItems('view'),
      SEPARATOR,
      { role: 'reload', label: t('actions.menu.reload') },
      SEPARATOR,
      { role: 'resetZoom', label: t('actions.menu.resetZoom') },
      { role: 'zoomIn', label: t('actions.menu.zoomIn') },
      { role: 'zoomOut', label: t('actions.menu.zoomOut') },
      SEPARATOR,
      { role: 'togglefullscreen', label: t('actions.menu.fullScreen') },
      { role: 'toggleDevTools', label: t('actions.menu.devTools'), enabled: canInspect },
    ],
  };
  const go: MenuItemConstructorOptions = { label: t('actions.menu.go'), submenu: actionItems('go') };
  const help: MenuItemConstructorOptions = {
    label: t('actions.menu.help'),
    role: 'help',
    submenu: [
      ...actionItems('help'),
      SEPARATOR,
      { id: 'logs', label: t('actions.menu.logs'), click: openLogs, enabled: canInspect },
    ],
  };
  return isMac ? [macAppMenu(t), file, edit, view, go, macWindowMenu(t), help] : [file, edit, view, go, help];
}

/** The standard macOS app menu, spelled out because Electron's default is English only. */
const macAppMenu = (t: Translator['t']): MenuItemConstructorOptions => ({
  role: 'appMenu',
  // macOS ignores this label and shows the app name.
  label: 'PrintRaft',
  submenu: [
    { role: 'about', label: t('actions.names.about') },
    SEPARATOR,
    { role: 'services', label: t('actions.menu.services') },
    SEPARATOR,
    { role: 'hide', label: t('actions.menu.hide') },
    { role: 'hideOthers', label: t('actions.menu.hideOthers') },
    { role: 'unhide', label: t('actions.menu.showAll') },
    SEPARATOR,
    { role: 'quit', label: t('actions.menu.quit') },
  ],
});

const macWindowMenu = (t: Translator['t']): MenuItemConstructorOptions => ({
  role: 'window',
  label: t('actions.menu.window'),
  submenu: [
    { role: 'minimize', label: t('actions.menu.minimize') },
    { role: 'zoom', label: t('actions.menu.zoom') },
    SEPARATOR,
    { role: 'front', label: t('actions.menu.toFront') },
  ],
});

/** Start at login on Windows and macOS, using Electron's login item API. */
import { HIDDEN_FLAG, type LoginItem } from './login-item.ts';

type LoginItems = Readonly<{
  openAtLogin: boolean;
  /** macOS only. */
  status?: string;
  /** Windows only. Whether the executable starts at login with any arguments. */
  executableWillLaunchAtLogin?: boolean;
  launchItems?: readonly Readonly<{ scope: string; enabled: boolean }>[];
}>;

/** The subset of Electron's `app` that is used here. */
export type LoginItemAdapter = Readonly<{
  getLoginItemSettings: (options?: { args?: string[] }) => LoginItems;
  setLoginItemSettings: (settings: { openAtLogin: boolean; args?: string[] }) => void;
}>;

export function createNativeLoginItem(adapter: LoginItemAdapter, platform: NodeJS.Platform): LoginItem {
  const args = [HIDDEN_FLAG];
  return {
    getStatus({ t }) {
      if (platform === 'darwin') {
        const { openAtLogin, status } = adapter.getLoginItemSettings();
        const message = status === 'requires-approval' ? t('settings.login.approve') : null;
        return Promise.resolve({ on: openAtLogin, fixed: false, message });
      }
      const items = adapter.getLoginItemSettings({ args });
      // Users can disable the installer's machine-wide entry only in Windows itself.
      const machineWide = items.launchItems?.find(({ scope }) => scope === 'machine');
      if (machineWide === undefined)
        return Promise.resolve({ on: items.openAtLogin, fixed: false, message: null });
      return Promise.resolve({
        on: machineWide.enabled,
        fixed: true,
        message: t('settings.login.everybody'),
      });
    },
    set(on) {
      adapter.setLoginItemSettings(
        platform === 'darwin' ? { openAtLogin: on } : { openAtLogin: on, args: [...args] },
      );
      return Promise.resolve();
    },
  };
}
